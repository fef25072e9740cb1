// SPDX-License-Identifier: LGPL-2.1-or-later
/* eslint-env node */
'use strict';
const addon = require('./safeguard.node');
const {answerBy, open, Door, SafeguardError} = require('./door.cjs');

answerBy(addon);

module.exports = {open, version: addon.version(), Door, SafeguardError};
