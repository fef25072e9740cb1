/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* add-notes FILE NAME COUNT: adds notes to a record's file, and tries again after a conflict. */
#include <safeguard/safeguard.h>

static gboolean
add_note (SafeguardArea *area, const char *path, const char *text, GError **error)
{
  g_autoptr (SafeguardAreaRecord) record = safeguard_area_load_file (area, path, error);

  return record != NULL
         && safeguard_area_record_add (record, "note", SAFEGUARD_FIELDS ("text", text), error)
                != NULL
         && safeguard_area_record_save (record, path, error);
}

int
main (int argc, char **argv)
{
  g_autoptr (SafeguardArea) area = safeguard_area_open ("leeds", NULL);
  guint64 count = argc == 4 ? g_ascii_strtoull (argv[3], NULL, 10) : 0;

  for (guint i = 0; i < count;)
    {
      g_autofree char *text = g_strdup_printf ("%s %u", argv[2], i);
      g_autoptr (GError) error = NULL;

      if (add_note (area, argv[1], text, &error))
        g_print ("%u\n", i++);
      else if (!g_error_matches (error, SAFEGUARD_ERROR, SAFEGUARD_ERROR_SAVE_CONFLICT))
        g_error ("%s", error->message);
    }

  return 0;
}
