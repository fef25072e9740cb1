// SPDX-License-Identifier: LGPL-2.1-or-later
// Runs in browsers that understand nothing else here, so it is written as they were.
(function () {
  var starting = document.getElementById('starting');
  starting.hidden = false;
  setTimeout(function () {
    if (document.body.contains(starting))
      starting.textContent = 'This page does not work in this browser. Try Edge, Chrome or Firefox, '
        + 'or ask your IT team whether WebAssembly is turned off.';
  }, 10000);
})();
