// SPDX-License-Identifier: LGPL-2.1-or-later
// Runs in browsers that understand nothing else here, so it is written as they were.
(function () {
  var starting = document.getElementById('starting');
  var loading = starting.textContent;
  function fail() {
    starting.textContent = 'This page does not work in this browser. Try Edge, Chrome or Firefox, '
      + 'or ask your IT team whether WebAssembly is turned off.';
  }
  starting.hidden = false;
  // An old browser cannot read the other scripts.
  window.onerror = fail;
  setTimeout(function () {
    if (starting.textContent === loading)
      starting.textContent = 'This page is still loading, which takes longer on a slow computer. If a child may be at risk, do not wait for it.';
  }, 10000);
})();
