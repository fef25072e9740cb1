/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads a quorum phrase, such as "half of the members and all three partners". */
#include "safeguard-short-private.h"

#include "safeguard-node-remedy-private.h"
#include "safeguard-overlay-area-private.h"
#include "safeguard-partner-ids-private.h"

#include <string.h>

#define MAX_LENGTH 500
#define CHOICES                                                                                    \
  "'all three partners', 'two partners', 'the police', 'health or nhs-trust', '2 of school, "      \
  "probation, health', '5 members', '3 agencies', or 'half', 'more than half', 'a third' or 'two " \
  "thirds' followed by 'of the members'"

typedef struct
{
  SafeguardShort *overlay;
  const SafeguardNode *phrase;
  const SafeguardNode *size;
  SafeguardNode *all; /* the list of conditions */
  GPtrArray *named;   /* the ids of the agencies in them so far */
} Quorum;

static SafeguardNode *
add (Quorum *self, SafeguardNode *parent, const char *key, SafeguardNodeKind kind)
{
  return safeguard_amendment_add (self->overlay->own, parent, key, kind, self->phrase);
}

/* Adds the condition {@key: {}}, and returns the inner map. */
static SafeguardNode *
add_condition (Quorum *self, const char *key)
{
  return add (self, add (self, self->all, NULL, SAFEGUARD_NODE_MAP), key, SAFEGUARD_NODE_MAP);
}

static void
add_count (Quorum *self, SafeguardNode *map, const char *key, guint count)
{
  g_autofree char *text = g_strdup_printf ("%u", count);

  safeguard_amendment_add_text (self->overlay->own, map, key, text)->quoted = FALSE;
}

/* @count of the agencies in @ids are present. */
static void
add_present (Quorum *self, guint count, const GPtrArray *ids)
{
  SafeguardNode *present = add_condition (self, "present"), *list;

  g_ptr_array_extend (self->named, (GPtrArray *)ids, NULL, NULL);
  if (count == ids->len || count == 1)
    list = add (self, present, count == ids->len ? "all" : "any", SAFEGUARD_NODE_LIST);
  else
    {
      SafeguardNode *at_least = add (self, present, "at-least", SAFEGUARD_NODE_MAP);

      add_count (self, at_least, "count", count);
      list = add (self, at_least, "of", SAFEGUARD_NODE_LIST);
    }
  for (guint i = 0; i < ids->len; i++)
    safeguard_amendment_add_text (self->overlay->own, list, NULL, ids->pdata[i]);
}

static gboolean
reject (Quorum *self, const char *part)
{
  const char *remedy
      = g_str_has_suffix (part, "chair")
            ? "A quorum counts agencies, not roles. Name the chair's agency instead. Or add the "
              "chair to 'actors', and record that as their agency at each meeting."
            : "Use " CHOICES ". Join them with 'and'.";

  safeguard_node_complain_with_remedy (self->phrase, self->overlay->log,
                                       SAFEGUARD_ERROR_WRONG_VALUE, remedy,
                                       "'%.60s' is not a quorum phrase or a known agency", part);
  return FALSE;
}

/* For a phrase that may not mean what its author expects, but that version 1.3 accepted. */
static void
warn (Quorum *self, const char *part, const char *problem, const char *remedy)
{
  SafeguardComplaint complaint = {SAFEGUARD_ERROR_WRONG_VALUE, remedy, .is_warning = TRUE};

  safeguard_node_complain_full (self->phrase, self->overlay->log, &complaint,
                                "in a quorum, '%.60s' %s", part, problem);
}

static const char *
skip (const char *text, const char *prefix)
{
  return g_str_has_prefix (text, prefix) ? text + strlen (prefix) : text;
}

/* The ids of the councils' areas. */
static const char *const *
get_areas (SafeguardShort *self)
{
  const char *const *shared = safeguard_partners_get_councils (self->layers);

  return shared != NULL
             ? shared
             : safeguard_pack_get_areas (safeguard_layers_get_pack (self->layers, self->layer));
}

/* The area of a partner that is a council, or NULL. */
static const char *
find_area (Quorum *self, const char *partner)
{
  g_autofree char *path = g_strconcat ("actors/", partner, "/council", NULL);
  const SafeguardNode *area = safeguard_short_find (self->overlay, path);

  if (g_str_equal (partner, "local-authority"))
    return get_areas (self->overlay)[0];

  return area != NULL ? area->text : NULL;
}

/* The partner that an @id such as "hartlepool-borough-council" means, or NULL. */
static const char *
find_council (Quorum *self, const char *id)
{
  static const char *const endings[]
      = {"", "-council", "-borough-council", "-city-council", "-county-council", NULL};
  g_autoptr (GPtrArray) partners = safeguard_partners_list (self->overlay->layers);
  const SafeguardNode *first = safeguard_short_find (self->overlay, SAFEGUARD_PACK_FIRST_COUNCIL);
  g_autofree char *first_id
      = first != NULL && first->text != NULL ? safeguard_short_make_id (first->text) : NULL;

  if (g_strcmp0 (first_id, id) == 0)
    id = get_areas (self->overlay)[0];
  for (guint i = 0; i < partners->len; i++)
    {
      const char *area = find_area (self, partners->pdata[i]);

      if (area != NULL && g_str_has_prefix (id, area)
          && g_strv_contains (endings, id + strlen (area)))
        return partners->pdata[i];
    }

  return NULL;
}

/* Terms of reference often name these members, which the national packs have no actor for. */
static const char *
find_agency (Quorum *self, const char *name)
{
  static const char *const members[][2] = {{"public-health", "public health"},
                                           {"health-visiting", "health visiting"},
                                           {"lay-member", "a lay member"}};
  const char *found = safeguard_short_find_actor (self->overlay, name);
  g_autofree char *id = safeguard_short_make_id (name);

  if (found == NULL)
    found = find_council (self, id);
  for (guint i = 0; found == NULL && i < G_N_ELEMENTS (members); i++)
    if (g_str_equal (id, members[i][0]))
      {
        found = members[i][0];
        safeguard_short_add_actor (self->overlay, found, members[i][1], self->phrase);
      }

  return found == NULL && g_str_equal (id, "education")
             ? safeguard_short_find_actor (self->overlay, "school")
             : found;
}

/* Adds the actors that @text lists, divided by commas or "or". */
static gboolean
read_agencies (Quorum *self, const char *text, GPtrArray *ids)
{
  g_auto (GStrv) names = g_regex_split_simple (", or |, | or ", text, 0, 0);

  for (char **name = names; *name != NULL; name++)
    {
      const char *id = find_agency (self, skip (skip (*name, "a "), "an "));

      if (id == NULL)
        return reject (self, *name);
      if (g_str_equal (id, "partnership-chair"))
        warn (self, *name,
              "counts only someone whose agency is 'partnership-chair', whatever their role",
              "Record that agency for the chair at each meeting, or name the chair's own agency in "
              "the quorum.");
      else if (g_str_has_suffix (id, "safeguarding-partners"))
        warn (self, *name, "counts as one agency when it is in a list",
              "To require every partner, join 'all partners' to the rest with 'and'.");
      if (!g_ptr_array_find_with_equal_func (ids, id, g_str_equal, NULL))
        g_ptr_array_add (ids, (char *)id);
    }

  return ids->len > 0 || reject (self, text);
}

static gboolean
read_partners (Quorum *self, const char *part, guint count, guint total, gboolean is_all)
{
  g_autoptr (GPtrArray) ids = safeguard_partners_list (self->overlay->layers);

  /* People say "all three partners" even where two councils share the partnership. */
  if ((total != 0 && total != 3 && total != ids->len)
      || (is_all ? count != 0 && count != 3 && count != ids->len : count > ids->len))
    {
      g_ptr_array_add (ids, NULL);

      g_autofree char *names = g_strjoinv (", ", (char **)ids->pdata);

      safeguard_node_complain_with_remedy (
          self->phrase, self->overlay->log, SAFEGUARD_ERROR_WRONG_VALUE,
          "Correct the number. To add a partner, list its council in 'overlays' or give an actor "
          "'partner: true'.",
          "'%.60s' does not fit the %u partners: %.300s", part, ids->len - 1, names);
      return FALSE;
    }
  if (!is_all && total != 0 && total != ids->len)
    warn (self, part, "does not match the number of partners, so any partner counts",
          "Correct the number, or list the agencies that count.");
  add_present (self, is_all ? ids->len : count, ids);

  return TRUE;
}

static gboolean
read_some_of (Quorum *self, guint count, const char *list)
{
  g_autoptr (GPtrArray) ids = g_ptr_array_new ();

  if (!read_agencies (self, list, ids))
    return FALSE;
  if (count >= ids->len)
    {
      safeguard_node_complain_with_remedy (
          self->phrase, self->overlay->log, SAFEGUARD_ERROR_WRONG_VALUE,
          "Separate the agencies with commas, not 'and'. Inside {...}, put the phrase in quotation "
          "marks.",
          "'%u of' needs a list of more than %u agencies", count, count);
      return FALSE;
    }
  add_present (self, count, ids);

  return TRUE;
}

/* "half of the members" as "half"; or NULL. */
static const char *
find_fraction (const char *text)
{
  static const char *const fractions[][2] = {
      {"half", "half"},         {"more-than-half", "more-than-half"}, {"a-third", "a-third"},
      {"one-third", "a-third"}, {"a-majority", "more-than-half"},     {"two-thirds", "two-thirds"},
  };
  static const char *const endings[] = {"", "-of-the-members", "-the-members", "-of-members", NULL};
  g_autofree char *spelt
      = g_str_has_prefix (text, "50%") ? g_strconcat ("half", skip (text, "50%"), NULL) : NULL;
  g_autofree char *id = safeguard_short_make_id (spelt != NULL ? spelt : text);

  for (guint i = 0; i < G_N_ELEMENTS (fractions); i++)
    if (g_str_has_prefix (id, fractions[i][0])
        && g_strv_contains (endings, id + strlen (fractions[i][0])))
      return fractions[i][1];

  return NULL;
}

static gboolean
read_fraction (Quorum *self, const char *part, const char *fraction)
{
  if (self->size == NULL)
    safeguard_node_complain_with_remedy (
        self->phrase, self->overlay->log, SAFEGUARD_ERROR_MISSING_KEY,
        "Give the group a 'size', such as 'size: 9'.", "'%.60s' needs the number of members", part);
  else
    safeguard_amendment_add_text (self->overlay->own, add_condition (self, "members"), "at-least",
                                  fraction);

  return self->size != NULL;
}

/* At least @count "members" or "agencies" are present. */
static gboolean
read_at_least (Quorum *self, const char *key, guint count)
{
  guint64 size = 0;

  if (self->size != NULL && self->size->text != NULL
      && g_ascii_string_to_unsigned (self->size->text, 10, 1, G_MAXUINT, &size, NULL)
      && size < count)
    {
      safeguard_node_complain_with_remedy (
          self->phrase, self->overlay->log, SAFEGUARD_ERROR_OUT_OF_RANGE,
          "Correct the quorum or the size.",
          "the quorum needs %u %s, but the size of the group is %u", count, key, (guint)size);
      return FALSE;
    }
  add_count (self, add_condition (self, key), "at-least", count);

  return TRUE;
}

/* A plain count of agencies would include the family, so this uses the model's list for
 * conferences. */
static gboolean
read_others (Quorum *self, const char *part, guint count)
{
  const SafeguardNode *needs = safeguard_short_find_model (
      self->overlay, "governance/bodies/child-protection-conference/quorum/rows/"
                     "model-social-care-and-two/when/all");
  g_autoptr (GPtrArray) ids = safeguard_partners_list (self->overlay->layers);

  SAFEGUARD_NODE_FOREACH (agency,
                          safeguard_node_find_rule_path (needs->first->next, "present/at-least/of"))
    if (safeguard_short_find_actor (self->overlay, agency->text) != NULL
        && !g_ptr_array_find_with_equal_func (ids, agency->text, g_str_equal, NULL))
      g_ptr_array_add (ids, (char *)agency->text);
  for (guint i = ids->len; i-- > 0;)
    if (g_ptr_array_find_with_equal_func (self->named, ids->pdata[i], g_str_equal, NULL))
      g_ptr_array_remove_index (ids, i);
  if (count > ids->len)
    return reject (self, part);
  add_present (self, count, ids);

  return TRUE;
}

/* "of the four statutory partners" as "statutory partners". @total is the number, or 0. */
static const char *
skip_total (const char *text, guint *total)
{
  const char *rest = NULL;

  text = skip (skip (skip (text, "out "), "of "), "the ");
  *total = safeguard_short_read_count (text, &rest);

  return *total > 0 ? rest : text;
}

/* "a representative from each partner" as "each partner". */
static const char *
skip_representative (const char *text)
{
  const char *who = skip (skip (skip (text, "a "), "one "), "1 ");
  const char *rest = skip (skip (skip (who, "representative "), "member "), "person ");

  if (g_str_has_prefix (rest, "from ") || g_str_has_prefix (rest, "for ")
      || (rest != who && g_str_has_prefix (rest, "of ")))
    /* "One from A, B" does not mean both. */
    return strstr (rest, " each ") != NULL
                   || (strchr (rest, ',') == NULL && !g_str_has_suffix (rest, "partners"))
               ? strchr (rest, ' ') + 1
               : text;

  return text;
}

static gboolean
read_councils (Quorum *self, const char *part, gboolean needs_all)
{
  g_autoptr (GPtrArray) ids = safeguard_partners_list (self->overlay->layers);

  for (guint i = ids->len; i-- > 0;)
    if (find_area (self, ids->pdata[i]) == NULL)
      g_ptr_array_remove_index (ids, i);
  if (ids->len < 2)
    return reject (self, part);
  add_present (self, needs_all ? ids->len : 1, ids);

  return TRUE;
}

static gboolean
read_part (Quorum *self, const char *part)
{
  const char *text = skip_representative (skip (part, "at least ")), *rest = NULL;
  const char *counted = skip (skip (skip (text, "all "), "each "), "every ");
  guint count = safeguard_short_read_count (counted, &rest), total;
  const char *noun = skip_total (count > 0 ? rest : counted, &total);
  g_autoptr (GPtrArray) ids = g_ptr_array_new ();

  if (find_fraction (text) != NULL)
    return read_fraction (self, part, find_fraction (text));
  if (g_regex_match_simple ("^(statutory )?((lead |delegated )?safeguarding )?partners?$", noun, 0,
                            0)
      && (count > 0 || counted != text || g_str_has_suffix (text, " partners")))
    return read_partners (self, part, count, total, count == 0 || counted != text);
  if (g_strv_contains ((const char *const[]){"both councils", "all councils", "each council", NULL},
                       text))
    return read_councils (self, part, TRUE);
  if (g_strv_contains ((const char *const[]){"either council", "any council", "one council", NULL},
                       text))
    return read_councils (self, part, FALSE);
  /* "four of the six members" */
  if (count > 0 && (total == 0 || count <= total) && g_str_equal (noun, "members"))
    return read_at_least (self, "members", count);
  if (count > 0 && g_str_has_prefix (rest, "of "))
    return read_some_of (self, count, skip (rest, "of "));

  if (count > 0 && g_str_equal (rest, "member"))
    return read_at_least (self, "members", count);
  if (count > 0 && (g_str_equal (rest, "agencies") || g_str_equal (rest, "agency")))
    return read_at_least (self, "agencies", count);
  if (count > 0 && self->named->len > 0
      && (g_str_equal (rest, "other agencies") || g_str_equal (rest, "other agency")))
    return read_others (self, part, count);
  if (!read_agencies (self, skip (text, "either "), ids))
    return FALSE;
  add_present (self, strstr (text, " or ") != NULL ? 1 : ids->len, ids);

  return TRUE;
}

static SafeguardNode *
add_row (Quorum *self, SafeguardNode *rows, const char *id, const char *then)
{
  SafeguardNode *row = add (self, rows, NULL, SAFEGUARD_NODE_MAP);

  safeguard_amendment_add_text (self->overlay->own, row, "id", id);
  safeguard_amendment_add_text (self->overlay->own, row, "then", then);
  safeguard_short_cite (self->overlay, row, self->phrase);

  return row;
}

/* In lower case, with one space between words and after each comma, and no full stop. */
static char *
tidy (SafeguardShort *self, const char *phrase)
{
  g_autofree char *lower = g_ascii_strdown (phrase, -1);
  GString *text = g_string_new (NULL);

  for (const char *at = g_strstrip (lower); *at != '\0'; at++)
    if (*at == ',')
      g_string_append (text, ", ");
    else if (!g_ascii_isspace (*at))
      g_string_append_c (text, *at);
    else if (!g_str_has_suffix (text->str, " "))
      g_string_append_c (text, ' ');
  if (g_str_has_suffix (text->str, "."))
    g_string_truncate (text, text->len - 1);
  /* The "and" in Redcar and Cleveland does not join two phrases. */
  for (const char *const *area = get_areas (self); *area != NULL; area++)
    {
      g_autofree char *name = g_strdelimit (g_strdup (*area), "-", ' ');

      g_string_replace (text, name, *area, 0);
    }

  return g_string_free (text, FALSE);
}

gboolean
safeguard_short_read_quorum (SafeguardShort *self,
                             SafeguardNode *quorum,
                             const SafeguardNode *phrase,
                             const SafeguardNode *otherwise,
                             const SafeguardNode *size)
{
  static const char *const results[] = {"not-quorate", "chair-decides", NULL};
  int result = otherwise != NULL ? safeguard_node_as_choice (otherwise, results, self->log) : 0;
  g_autoptr (GPtrArray) named = g_ptr_array_new ();
  Quorum reading = {.overlay = self, .phrase = phrase, .size = size, .all = NULL, .named = named};

  if (result < 0)
    return FALSE;
  if (strlen (phrase->text) > MAX_LENGTH)
    {
      safeguard_node_complain_with_remedy (
          phrase, self->log, SAFEGUARD_ERROR_OUT_OF_RANGE, "Use 'rows' instead.",
          "a quorum phrase can have at most %d characters", MAX_LENGTH);
      return FALSE;
    }

  g_autofree char *text = tidy (self, phrase->text);
  g_auto (GStrv) parts = g_regex_split_simple (",? and ", text, 0, 0);
  SafeguardNode *rows = add (&reading, quorum, "rows", SAFEGUARD_NODE_LIST);
  SafeguardNode *met = add_row (&reading, rows, "quorum-met", "quorate");

  if (parts[0] == NULL)
    return reject (&reading, text);
  reading.all
      = add (&reading, add (&reading, met, "when", SAFEGUARD_NODE_MAP), "all", SAFEGUARD_NODE_LIST);
  for (char **part = parts; *part != NULL; part++)
    if (!read_part (&reading, *part))
      return FALSE;
  safeguard_amendment_add_text (
      self->own, add_row (&reading, rows, "quorum-not-met", results[result]), "when", "otherwise");
  safeguard_short_cite (self, quorum, phrase);

  return TRUE;
}
