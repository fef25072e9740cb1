// SPDX-License-Identifier: LGPL-2.1-or-later
// The same with all that it takes in one file, for a page that is one file itself.
import wasm from './packed.txt';
import worker from './worker.txt';
import {parts} from './engine.mjs';
import {unpack} from './unpack.mjs';

parts.wasm = () => unpack(wasm);
parts.worker = () => new Worker(URL.createObjectURL(new Blob([worker], {type: 'text/javascript'})));

export * from './index.mjs';
