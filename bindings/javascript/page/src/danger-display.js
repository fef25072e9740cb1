// SPDX-License-Identifier: LGPL-2.1-or-later
// The 999 line and the red card, on every screen.
import {dangerCard} from './answer.js';
import {mostCertain} from './danger.js';
import {byId} from './elements.js';

/** @typedef {import('./types').Summary} Summary */

const SERVICES = {ambulance: 'Ask for an ambulance.', police: 'Ask for the police.', fire: 'Ask for the fire service.'};

/**
 * @param {Summary | null} summary the danger on the open screen
 * @param {Summary[]} elsewhere the danger on other screens, which keeps the 999 line red
 */
export function displayDanger(summary, elsewhere) {
  const card = byId('danger');
  const words = JSON.stringify(summary);
  const loudest = mostCertain([summary, ...elsewhere]);
  const isLoud = loudest !== null;
  for (const call of byId('loud').querySelectorAll('.sg-desk, .sg-touch'))
    call.textContent = loudest?.conditional ? 'If this is happening now, call 999.' : 'Call 999 now.';
  byId('ask-for').textContent = loudest?.emergency_service ? SERVICES[loudest.emergency_service] : '';
  byId('emergency').classList.toggle('sg-999--now', isLoud);
  byId('quiet').hidden = isLoud;
  byId('loud').hidden = !isLoud;
  // A screen reader would read the same words again at every key.
  if (byId('alert').textContent !== (summary?.headline ?? ''))
    byId('alert').textContent = summary?.headline ?? '';
  if (card.dataset.words !== words)
    card.replaceChildren(summary ? dangerCard(summary) : '');
  card.dataset.words = words;
}
