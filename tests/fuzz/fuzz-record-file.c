/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The pieces of any file are inside it, in order, and do not overlap. */
#include "fuzz.h"

#include "loader/safeguard-loader-private.h"
#include "safeguard-encoding-private.h"

int
LLVMFuzzerTestOneInput (const uint8_t *data, size_t size)
{
  g_autoptr (GBytes) bytes = g_bytes_new (data, size);
  g_autoptr (GBytes) text = safeguard_encoding_decode_bytes ("a.json", bytes, NULL);
  g_autoptr (GArray) pieces = text != NULL ? safeguard_record_file_split (text) : NULL;
  SafeguardFileContent content = safeguard_record_file_inspect ("a.json", bytes);

  safeguard_record_file_inspect ("a.jsonl", bytes);
  safeguard_record_file_inspect ("a.txt", bytes);
  safeguard_file_is_archive ("a", bytes);
  if (pieces == NULL)
    return 0;
  g_assert_cmpint (content, !=, SAFEGUARD_FILE_OTHER);

  const char *last = g_bytes_get_data (text, NULL), *end = last + g_bytes_get_size (text);

  for (guint i = 0; i < pieces->len; i++)
    {
      const SafeguardRecordPiece *one = &g_array_index (pieces, SafeguardRecordPiece, i);
      SafeguardSlice piece = one->text;

      /* A list that is cut off after a whole record gets a last, damaged piece, so that the loss is
       * reported. That piece is not part of the file. */
      if (*piece.start == '[')
        {
          g_assert_true (i > 0 && i == pieces->len - 1 && one[-1].is_whole);
          g_assert_true (piece.length == 1 && !one->is_whole && !one->is_record);
          break;
        }
      g_assert_true (piece.start >= last && piece.start + piece.length <= end);
      last = piece.start + piece.length;
    }

  return 0;
}
