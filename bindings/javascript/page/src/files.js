// SPDX-License-Identifier: LGPL-2.1-or-later
/* eslint-env browser */
import {saveFile} from './record.js';

export const MB = 1024 * 1024;
// The library reads no longer list.
const MOST_OF_LIST = 256 * MB;
const XLSX = 'application/vnd.openxmlformats-officedocument.spreadsheetml.sheet';

/** @param {string} name */
export const ending = name => name.toLowerCase().split('.').pop() ?? '';

/**
 * What is wrong with a file before anybody reads it.
 * @param {File} file
 * @param {boolean} [withXml]
 */
export async function refusal(file, withXml = true) {
  const first = new Uint8Array(await file.slice(0, 8).arrayBuffer());
  const isOld = first[0] === 0xd0 && first[1] === 0xcf;
  if (file.size === 0)
    return `There is nothing in “${file.name}”.`;
  if (isOld && ending(file.name) === 'xlsx')
    return `“${file.name}” has a password. Open it in Excel, save a copy without one, open that here, then delete the copy.`;
  if (isOld || ending(file.name) === 'xls')
    return `“${file.name}” is an old kind of Excel file. Save it as .xlsx, then open it here.`;
  if (!['xlsx', 'ods', 'csv', 'tsv', 'txt', ...withXml ? ['xml'] : []].includes(ending(file.name)))
    return `We do not know what “${file.name}” is. We read ${withXml ? 'Excel, CSV and XML' : 'Excel and CSV'}.`;
  if (file.size > MOST_OF_LIST && ending(file.name) !== 'xml')
    return `“${file.name}” is too large for this browser: ${MOST_OF_LIST / MB} MB can be read. Save fewer rows in each of several files.`;
  return null;
}

/**
 * @param {string} name
 * @param {string} text the workbook in base64
 */
export function saveWorkbook(name, text) {
  const plain = atob(text);
  saveFile(name, new Uint8Array(plain.length).map((_, at) => plain.charCodeAt(at)), XLSX);
}
