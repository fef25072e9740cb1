// SPDX-License-Identifier: LGPL-2.1-or-later
// Every screen of the app, by its address.
import {guided} from './guide.js';
import {withRecord} from './records/record-screen.js';
import {about, accessibility} from './screens/about.js';
import {business} from './screens/business.js';
import {caseload} from './screens/caseload.js';
import {concern} from './screens/concern.js';
import {disagreement} from './screens/disagreement.js';
import {due} from './screens/due.js';
import {fund} from './screens/fund.js';
import {incident} from './screens/incident.js';
import {meeting} from './screens/meeting.js';
import {pack} from './screens/pack.js';
import {records} from './screens/records.js';
import {report} from './screens/report.js';
import {rules} from './screens/rules.js';
import {search} from './screens/search.js';
import {start} from './screens/start.js';
import {who} from './screens/who.js';
import {year} from './screens/year.js';

/** @type {Record<string, import('./types').ScreenType>} */
export const screens = {
  start: {make: start},

  due: withRecord(due),

  concern,

  incident: withRecord(incident),

  disagreement: withRecord(disagreement),

  meeting: withRecord(meeting),
  audit: withRecord(business.audit),
  risk: withRecord(business.risk),
  process: withRecord(business.process),
  partnership: withRecord(business.partnership),
  who: {isSaved: true, make: (tools, answers) => guided(who, tools, answers)},

  fund: withRecord(fund),

  caseload: {keepsFiles: true, make: caseload},

  year: {keepsFiles: true, make: year},
  report: {keepsFiles: true, make: report},

  rules: {make: rules},
  pack: {isSaved: true, make: (tools, answers) => pack(tools, answers, tools.checkFields)},

  records: {keepsFiles: true, make: records},
  search: {make: (tools, answers) => guided(search, tools, answers)},
  about: {make: about},
  accessibility: {make: accessibility},
};
