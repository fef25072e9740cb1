/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-year-subjects-private.h"

#include <string.h>

#include "safeguard-compare-private.h"
#include "safeguard-json-strings-private.h"
#include "safeguard-shown-private.h"

/* Two lines of a terminal, allowing for wrapping. */
#define SENTENCE 140

void
safeguard_year_put_past_day (SafeguardListing *listing,
                             SafeguardDayNumber day,
                             SafeguardDayNumber on)
{
  safeguard_listing_put_day (listing, day != SAFEGUARD_SOME_DAY && day <= on ? day : 0);
}

gboolean
safeguard_year_asks_owner (const SafeguardYearAsked *asked, const char *owner)
{
  return asked->owner == NULL || g_strcmp0 (asked->owner, owner) == 0;
}

gboolean
safeguard_year_asks_group (const SafeguardYearAsked *asked, const char *group)
{
  return asked->group == NULL || g_strcmp0 (asked->group, group) == 0;
}

const char *
safeguard_year_name (const char *ref, const char *title)
{
  if (ref != NULL)
    return ref;

  return title != NULL ? title : "unnamed";
}

const char *
safeguard_year_key_or_total (const char *name)
{
  return g_strcmp0 (name, "all") == 0 ? "'all'" : safeguard_year_name (name, "all");
}

char *
safeguard_year_say_day (SafeguardDayNumber day)
{
  return safeguard_listing_say_number (day, SAFEGUARD_COLUMN_DAY);
}

char *
safeguard_year_say_some (const GPtrArray *texts, gsize most)
{
  GString *said = g_string_new (NULL);

  for (guint i = 0; i < texts->len; i++)
    {
      g_autofree char *text = safeguard_shown_text (texts->pdata[i]);
      gsize behind = i + 1 < texts->len ? strlen (", and 99 more") : 0;

      if (i > 0 && said->len + strlen (", ") + strlen (text) + behind > most)
        {
          g_string_append_printf (said, ", and %u more", texts->len - i);
          break;
        }
      g_string_append (said, i > 0 ? ", " : "");
      if ((gsize)g_utf8_strlen (text, -1) <= most)
        g_string_append (said, text);
      else
        g_string_append (
            g_string_append_len (said, text, g_utf8_offset_to_pointer (text, (glong)most) - text),
            "...");
    }

  return g_string_free (said, FALSE);
}

void
safeguard_year_report_some (GPtrArray *lines, const char *before, const GPtrArray *texts)
{
  g_autofree char *some
      = safeguard_year_say_some (texts, SENTENCE - MIN (strlen (before), SENTENCE / 2));

  if (texts->len > 0)
    g_ptr_array_add (lines, g_strdup_printf ("%s: %s.", before, some));
}

SafeguardYearGrouped *
safeguard_year_grouped_new (void)
{
  return g_tree_new_full (safeguard_compare_string_keys, NULL, NULL,
                          (GDestroyNotify)g_ptr_array_unref);
}

void
safeguard_year_grouped_add (SafeguardYearGrouped *self, const char *name, const char *ref)
{
  GPtrArray *refs = g_tree_lookup (self, name);

  if (refs == NULL)
    {
      refs = g_ptr_array_new ();
      g_tree_insert (self, (char *)name, refs);
    }
  g_ptr_array_add (refs, (char *)ref);
}

static gboolean
add_group (gpointer name, gpointer refs, gpointer builder)
{
  safeguard_json_add_strings (builder, name, refs);

  return FALSE;
}

void
safeguard_year_add_grouped (SafeguardJson *builder, const char *name, SafeguardYearGrouped *of)
{
  safeguard_json_set_name (builder, name);
  safeguard_json_begin_object (builder);
  g_tree_foreach (of, add_group, builder);
  safeguard_json_end_object (builder);
}

void
safeguard_year_sort_refs (GPtrArray *refs)
{
  g_ptr_array_sort (refs, safeguard_compare_strings);
}
