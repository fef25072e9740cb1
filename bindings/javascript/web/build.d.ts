// SPDX-License-Identifier: LGPL-2.1-or-later

/** Defined when the package is built. */
declare const LIBRARY_VERSION: string;
declare module '*.txt' {
  const text: string;
  export default text;
}
