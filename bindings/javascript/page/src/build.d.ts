// SPDX-License-Identifier: LGPL-2.1-or-later

/** Put in when the page is built: England's local authorities, and the version of the library. */
declare const AREAS: {value: string; label: string}[];
declare const VERSION: string;
