// SPDX-License-Identifier: LGPL-2.1-or-later

/** The version of the library, put in when the page is built. */
declare const VERSION: string;
