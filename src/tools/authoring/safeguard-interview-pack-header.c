/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads the area and start date of a new pack, and writes its header and base layers. */
#include "safeguard-interview-inside-private.h"

#include <string.h>

#include "safeguard-authorities-private.h"
#include "safeguard-nearest-private.h"
#include "safeguard-pack-begun-private.h"
#include "safeguard-written-day-private.h"

#define NATIONAL "england"
/* The questions are about safeguarding partners, and there were none before 2018. */
#define FIRST_YEAR 2018
#define LAST_YEAR 2099
#define LONGEST_AREA 60

static const GPtrArray *
list_editions (const SafeguardInterview *self, const char *area)
{
  return safeguard_editions_get_of (safeguard_catalogue_peek_editions (self->catalogue), area);
}

/* Whether @pack is an earlier attempt at the same document. The new pack then takes its id. */
static gboolean
is_earlier_attempt (const SafeguardPack *pack, SafeguardDayNumber from)
{
  return !safeguard_pack_is_published (pack) && safeguard_pack_get_to (pack) == 0
         && safeguard_day_number_get_year (safeguard_pack_get_from (pack))
                == safeguard_day_number_get_year (from);
}

/* The latest edition in force on or after @from. A published pack that is only partial does not
 * count. */
static const SafeguardPack *
find_overlapping_edition (const SafeguardInterview *self, const char *area, SafeguardDayNumber from)
{
  const GPtrArray *editions = list_editions (self, area);

  for (guint i = editions->len; i-- > 0;)
    {
      const SafeguardPack *pack = g_ptr_array_index (editions, i);
      SafeguardDayNumber to = safeguard_pack_get_to (pack);

      if ((to == 0 || to >= from) && !is_earlier_attempt (pack, from)
          && !(safeguard_pack_is_published (pack) && safeguard_pack_get_in_part (pack) != NULL))
        return pack;
    }

  return NULL;
}

static void
reject_overlap (SafeguardReply *reply, const SafeguardPack *pack)
{
  SafeguardDayNumber to = safeguard_pack_get_to (pack);
  g_autofree char *last = to != 0 ? safeguard_day_number_to_text (to) : NULL;

  if (to != 0)
    safeguard_reply_refuse (reply, "The edition %s is in force until %s. Give a later date.",
                            safeguard_pack_get_id (pack), last);
  else
    safeguard_reply_refuse (reply,
                            "The edition %s is in force and has no end date. Give it an end date "
                            "first, or write an overlay.",
                            safeguard_pack_get_id (pack));
}

/* An unknown area may be new, or a typo. */
static void
take_unknown_area (SafeguardReply *reply, const char *text)
{
  g_auto (GStrv) spellings = safeguard_area_spellings (text);
  const char *id = spellings[g_strv_length (spellings) - 1];

  if (!g_ascii_isalpha (*id) || strlen (id) > LONGEST_AREA)
    {
      safeguard_reply_refuse (
          reply,
          "Type the name of the area, such as Milton Keynes. Use no more than %d characters.",
          LONGEST_AREA);
      return;
    }

  const char *nearest = safeguard_nearest (id, safeguard_authorities_get_names ());
  g_autofree char *name = safeguard_area_to_name (id);
  g_autofree char *said = nearest != NULL && safeguard_nearly_alike (id, nearest)
                              ? g_strdup_printf ("%s, a new area (or did you mean %s?)", name,
                                                 safeguard_authorities_find (nearest)->name)
                              : g_strdup_printf ("%s, a new area", name);

  safeguard_reply_take (reply, id, said);
}

void
safeguard_reply_read_area (const SafeguardInterview *interview,
                           SafeguardReply *reply,
                           const char *text)
{
  const char *area = safeguard_catalogue_find_area (interview->catalogue, text);

  if (area == NULL)
    {
      take_unknown_area (reply, text);
      return;
    }

  const SafeguardPack *endless = find_overlapping_edition (interview, area, G_MAXINT32 / 1000);
  g_autofree char *name = safeguard_area_to_name (area);

  if (endless != NULL && safeguard_pack_is_published (endless))
    reject_overlap (reply, endless);
  else
    safeguard_reply_take (reply, area, name);
}

/* Reads a date. A month or a year means its first day. Returns 0 on failure. */
static SafeguardDayNumber
read_day (const char *text, gboolean *is_about)
{
  SafeguardDayNumber day;

  *is_about = !safeguard_day_number_parse (text, NULL, &day, NULL);

  return *is_about ? safeguard_pack_read_beginning (text) : day;
}

/* "2025/26" is a financial year, which begins in April; "2025-28" begins with its first year. */
static SafeguardDayNumber
read_years (const char *first, const char *last)
{
  guint64 from, to;
  SafeguardDayNumber day;

  if (!g_ascii_string_to_unsigned (first, 10, 1000, 9999, &from, NULL)
      || !g_ascii_string_to_unsigned (last, 10, 0, 9999, &to, NULL))
    return 0;
  to += to < 100 ? from - from % 100 : 0;

  return to > from
                 && safeguard_day_number_from_ymd (
                     (guint)from, to == from + 1 ? G_DATE_APRIL : G_DATE_JANUARY, 1, &day)
                 && safeguard_day_number_check (day, NULL)
             ? day
             : 0;
}

/* The first day of "April 2025 - March 2027"; 0 unless a later end can be read too. */
static SafeguardDayNumber
read_period (const char *text, gboolean *is_about)
{
  static const char *const between[] = {" to ", " until ", "-", "–", "—", "/"};

  for (guint i = 0; i < G_N_ELEMENTS (between); i++)
    for (const char *at = strstr (text, between[i]); at != NULL; at = strstr (at + 1, between[i]))
      {
        g_autofree char *first = g_strstrip (g_strndup (text, (gsize)(at - text)));
        g_autofree char *last = g_strstrip (g_strdup (at + strlen (between[i])));
        gboolean ends_about;
        SafeguardDayNumber from = read_day (first, is_about);
        SafeguardDayNumber of_years = read_years (first, last);

        if (of_years != 0)
          return of_years;
        if (from != 0 && read_day (last, &ends_about) > from)
          return from;
      }

  return 0;
}

void
safeguard_reply_read_first_day (const SafeguardInterview *interview,
                                SafeguardReply *reply,
                                const char *text)
{
  const char *area = safeguard_interview_say (interview, "area", 0);
  gboolean is_about = FALSE;

  if (safeguard_written_take (&text, "from"))
    text += strspn (text, " ");

  SafeguardDayNumber day
      = g_ascii_strcasecmp (text, "today") == 0 ? interview->today : read_day (text, &is_about);
  gboolean is_period = day == 0;

  if (is_period)
    day = read_period (text, &is_about);
  reply->sort = is_about ? "about" : NULL;

  if (day == 0)
    safeguard_reply_refuse (reply,
                            "That is not a valid date. Include the year, for example 1 April 2027, "
                            "1/4/27, April 2027 or 2027.");
  else if (safeguard_day_number_get_year (day) <= FIRST_YEAR
           || safeguard_day_number_get_year (day) > LAST_YEAR)
    safeguard_reply_refuse (reply, "The start date must be in a year from %d to %d.",
                            FIRST_YEAR + 1, LAST_YEAR);
  else if (area != NULL && find_overlapping_edition (interview, area, day) != NULL)
    reject_overlap (reply, find_overlapping_edition (interview, area, day));
  else
    {
      g_autofree char *words = safeguard_day_number_to_text (day);
      g_autofree char *said = g_strconcat (
          words + strlen ("Mon "), reply->sort != NULL ? ", because no exact date was given" : "",
          is_period ? "; the end date is not recorded in the pack" : "", NULL);

      reply->number = day;
      safeguard_reply_take (reply, text, said);
    }
}

/* The default start: today, or the nearest date that no other edition covers. */
static SafeguardDayNumber
find_free_day (const SafeguardInterview *self, const char *area)
{
  const GPtrArray *national = list_editions (self, NATIONAL);
  SafeguardDayNumber day = self->today;

  if (national->len > 0
      && (day == 0 || safeguard_day_number_get_year (day) <= FIRST_YEAR
          || safeguard_day_number_get_year (day) > LAST_YEAR))
    day = safeguard_pack_get_from (g_ptr_array_index (national, national->len - 1));

  const SafeguardPack *other = find_overlapping_edition (self, area, day);

  return other == NULL                        ? day
         : safeguard_pack_get_to (other) != 0 ? safeguard_pack_get_to (other) + 1
                                              : safeguard_pack_get_from (other);
}

/* "stockport-2025", or with the full date if that year already has an edition. */
static const char *
make_id (SafeguardNewPack *self, const char *area, SafeguardDayNumber from, const char *iso)
{
  const GPtrArray *editions = list_editions (self->interview, area);
  const char *id
      = safeguard_new_pack_print (self, "%s-%u", area, safeguard_day_number_get_year (from));

  for (guint i = 0; i < editions->len; i++)
    if (is_earlier_attempt (g_ptr_array_index (editions, i), from))
      return safeguard_pack_get_id (g_ptr_array_index (editions, i));

  return safeguard_editions_find (safeguard_catalogue_peek_editions (self->interview->catalogue),
                                  id)
                 == NULL
             ? id
             : safeguard_new_pack_print (self, "%s-%s", area, iso);
}

/* Layers merge levels and stages by id, so a region is left out if both it and the area define
 * them. */
static gboolean
can_build_on (const SafeguardInterview *self, const char *region, SafeguardDayNumber from)
{
  static const char *const own[][2] = {{"levels", "thresholds/levels"},
                                       {"steps", "escalation/ladders/between-practitioners/stages"},
                                       {"steps", "escalation/ladders/between-partners/stages"}};
  const GPtrArray *editions = list_editions (self, region);
  gboolean is_in_force = FALSE;

  for (guint i = 0; i < editions->len; i++)
    {
      const SafeguardPack *pack = g_ptr_array_index (editions, i);
      SafeguardDayNumber to = safeguard_pack_get_to (pack);

      is_in_force |= safeguard_pack_get_from (pack) <= from && (to == 0 || from <= to);
      for (guint j = 0; j < G_N_ELEMENTS (own); j++)
        if (safeguard_interview_count (self, own[j][0]) > 0
            && safeguard_node_find_rule_path (safeguard_pack_get_root (pack), own[j][1]) != NULL)
          return FALSE;
    }

  return is_in_force;
}

/* England, and the regions that the area's last edition builds on. */
static void
write_layers (const SafeguardInterview *self,
              const char *area,
              SafeguardDayNumber from,
              GString *text)
{
  const GPtrArray *editions = list_editions (self, area);
  const char *const *below
      = editions->len > 0
            ? safeguard_pack_get_builds_on (g_ptr_array_index (editions, editions->len - 1))
            : NULL;

  g_string_append (text, "builds-on: [" NATIONAL);
  for (guint i = 0; below != NULL && below[i] != NULL; i++)
    if (!g_str_has_prefix (below[i], NATIONAL) && can_build_on (self, below[i], from))
      g_string_append_printf (text, ", %s", below[i]);
  g_string_append (text, "]\n");
}

const char *
safeguard_new_pack_write_frame (SafeguardNewPack *self, GString *text)
{
  const SafeguardInterview *interview = self->interview;
  const char *area = safeguard_interview_say (interview, "area", 0);
  const char *title = safeguard_interview_say (interview, "title", 0);
  const char *by = safeguard_interview_say (interview, "name", 0);
  const SafeguardReply *first = safeguard_interview_get (interview, "first-day", 0);
  SafeguardDayNumber from
      = first->value != NULL ? (SafeguardDayNumber)first->number : find_free_day (interview, area);
  g_autofree char *iso = safeguard_day_number_to_iso (from);
  g_autofree char *name = safeguard_area_to_name (area);
  const char *id = make_id (self, area, from, iso);
  const char *because
      = first->state == SAFEGUARD_REPLY_NOT_STATED
            ? "the document gives no start date, so this date is a placeholder"
        : first->value == NULL
            ? "the start date has not been given yet, so this date is a placeholder"
        : first->sort != NULL
            ? safeguard_new_pack_print (self, "the document says %s and gives no exact date",
                                        first->value)
            : NULL;

  title = safeguard_new_pack_quote (
      self, title != NULL
                ? title
                : safeguard_new_pack_print (self, "Safeguarding arrangements for %s", name));
  g_string_append_printf (text,
                          "# yaml-language-server: $schema=safeguard-pack.schema.json\n"
                          "safeguard-pack: 1\nid: %s\narea: %s\ntitle: %s\nin-force:\n  from: %s\n",
                          id, safeguard_new_pack_quote (self, area), title, iso);
  if (because != NULL)
    g_string_append_printf (text, "  verified: false\n  because: %s\n",
                            safeguard_new_pack_quote (self, because));
  write_layers (interview, area, from, text);
  g_string_append_printf (text, "sources:\n  arrangements:\n    title: %s\n", title);
  if (by != NULL)
    g_string_append_printf (text, "    by: %s\n", safeguard_new_pack_quote (self, by));

  g_autoptr (SafeguardIssueLog) ignored = safeguard_issue_log_new (FALSE);

  self->from = from;
  self->national = safeguard_editions_resolve (
      safeguard_catalogue_peek_editions (interview->catalogue), NATIONAL, from, NULL);
  self->actors = self->national != NULL ? safeguard_actors_compile (self->national, ignored) : NULL;

  return id;
}
