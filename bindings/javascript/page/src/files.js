// SPDX-License-Identifier: LGPL-2.1-or-later
import {saveFile} from './record.js';

export const DOCX = 'application/vnd.openxmlformats-officedocument.wordprocessingml.document';
export const MB = 1024 * 1024;
// The library reads no longer list.
const MOST_OF_LIST = 256 * MB;
const XLSX = 'application/vnd.openxmlformats-officedocument.spreadsheetml.sheet';

/** @param {string} name */
export const ending = name => name.toLowerCase().split('.').pop() ?? '';

/**
 * Returns an error from the library as sentences: the problem, then the fix.
 * @param {{message: string, remedy?: string | null}} error
 */
export const describeError = ({message, remedy}) => [/[.?]$/.test(message) ? message : `${message}.`, remedy].filter(Boolean).join(' ');

/**
 * What is wrong with a file before anybody reads it.
 * @param {File} file
 * @param {boolean} [withXml]
 * @param {string} [types] the types of file to suggest
 */
export async function refusal(file, withXml = true, types = withXml ? 'Excel, CSV or XML' : 'Excel or CSV') {
  const first = new Uint8Array(await file.slice(0, 8).arrayBuffer());
  const isOld = first[0] === 0xd0 && first[1] === 0xcf;
  if (file.size === 0)
    return `“${file.name}” is empty. Choose a different file.`;
  if (isOld && ending(file.name) === 'xlsx')
    return `“${file.name}” is password protected. Use Excel to save a copy without a password. Open the copy here, then delete it.`;
  if (isOld || ending(file.name) === 'xls')
    return `“${file.name}” is in an old Excel format. Save it as an .xlsx file, then try again.`;
  if (!['xlsx', 'ods', 'csv', 'tsv', 'txt', ...withXml ? ['xml'] : []].includes(ending(file.name)))
    return `“${file.name}” is not a supported type of file. Choose an ${types} file.`;
  if (file.size > MOST_OF_LIST && ending(file.name) !== 'xml')
    return `“${file.name}” must be no larger than ${MOST_OF_LIST / MB} MB. Split it into smaller files.`;
  return null;
}

/**
 * @param {string} name
 * @param {string} text the file in base64
 * @param {string} type
 */
export function saveBase64(name, text, type) {
  const plain = atob(text);
  saveFile(name, new Uint8Array(plain.length).map((_, at) => plain.charCodeAt(at)), type);
}

/**
 * @param {string} name
 * @param {string} text the workbook in base64
 */
export const saveWorkbook = (name, text) => saveBase64(name, text, XLSX);
