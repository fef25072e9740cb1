// SPDX-License-Identifier: LGPL-2.1-or-later

// No click takes longer. A list that opens may never report that the button was released.
const LONGEST_CLICK = 600;

/**
 * A click that leaves a field changes the screen, and the click is lost if its target moves before the button is released.
 * @param {HTMLElement} node
 * @returns {() => Promise<void>} waits for the end of a click in it
 */
export function clicksIn(node) {
  let clicked = Promise.resolve();
  node.addEventListener('pointerdown', () => {
    clicked = new Promise(done => {
      addEventListener('pointerup', () => setTimeout(done), {once: true});
      setTimeout(done, LONGEST_CLICK);
    });
  });
  return () => clicked;
}
