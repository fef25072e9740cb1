// SPDX-License-Identifier: LGPL-2.1-or-later
// Reads a file by the rule of the library's safeguard_encoding_to_utf8(), for text that the page parses itself.

// How a UTF-8 character looks in Windows-1252, which has one character for each byte.
const UTF8_CHARACTER = /[Â-ß][\x80-¿Œ-™]|[à-ï][\x80-¿Œ-™]{2}|[ð-ô][\x80-¿Œ-™]{3}/g;

/**
 * @param {Uint8Array} bytes
 * @returns {string | null} null if the bytes are not UTF-8
 */
function readUtf8(bytes) {
  try {
    return new TextDecoder('utf-8', {fatal: true}).decode(bytes);
  } catch (error) {
    if (error instanceof TypeError)
      return null;
    throw error;
  }
}

/** @param {Blob} file */
export async function textOf(file) {
  const bytes = new Uint8Array(await file.arrayBuffer());
  const [first, second] = bytes;
  if ((first === 0xff && second === 0xfe) || (first > 0 && second === 0))
    return new TextDecoder('utf-16le').decode(bytes);
  if ((first === 0xfe && second === 0xff) || (first === 0 && second > 0))
    return new TextDecoder('utf-16be').decode(bytes);
  return readUtf8(bytes) ?? new TextDecoder('windows-1252').decode(bytes)
    .replace(UTF8_CHARACTER, (found, at) => readUtf8(bytes.subarray(at, at + found.length)) ?? found);
}
