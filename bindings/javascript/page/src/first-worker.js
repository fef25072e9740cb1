// SPDX-License-Identifier: LGPL-2.1-or-later
// Runs before the browser reads the module, which is most of the page.
import {startSpareWorker} from './new-worker.js';

startSpareWorker();
