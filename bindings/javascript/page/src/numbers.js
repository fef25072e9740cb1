// SPDX-License-Identifier: LGPL-2.1-or-later
import {copyDetails} from './rules/copy.js';
import {ownOfficer, rulesInUse} from './rules/in-use.js';

export const numbers = {
  get policy() {
    return copyDetails.policy;
  },
  get officer() {
    return ownOfficer(rulesInUse()?.area);
  },
};
