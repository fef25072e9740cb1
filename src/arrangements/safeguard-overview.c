/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Collects the lines of an overview, and writes them as text, as JSON and in a document. */
#include "safeguard-overview-parts-private.h"

#include "safeguard-authorities-private.h"
#include "safeguard-duties-ruling-private.h"
#include "safeguard-meeting-private.h"

static const struct
{
  const char *id, *meaning;
} origins[] = {
    [SAFEGUARD_WHOSE_OWN] = {"own", "the partnership's own rule"},
    [SAFEGUARD_WHOSE_ADOPTED] = {"adopted", "adopted from the model"},
    [SAFEGUARD_WHOSE_SUGGESTED] = {"suggested", "only a suggestion, so never overdue"},
    [SAFEGUARD_WHOSE_NATIONAL] = {"national", "law or national guidance"},
    [SAFEGUARD_WHOSE_EXPIRED] = {"expired", "from arrangements that have expired"},
};

typedef struct
{
  const char *id, *label;
  SafeguardWhose whose;
  GString *text;
} Line;

typedef struct
{
  const char *id, *title;
  GArray *lines;
} Section;

struct _SafeguardOverview
{
  GStringChunk *strings;
  char *title, *key;
  GArray *sections;
  guint origins_used; /* a bit for each */

  /* The current rule, and the position of its first line. */
  const char *id, *label;
  guint first_line;
};

/* --- collecting */

const SafeguardPolicyItemParts *
safeguard_overview_get_item (GListModel *items, guint position)
{
  return position < g_list_model_get_n_items (items)
             ? safeguard_policy_item_peek_parts (safeguard_list_peek (items, position))
             : NULL;
}

SafeguardWhose
safeguard_citations_find_whose (GListModel *citations)
{
  SafeguardBasis basis = safeguard_citations_get_basis (citations, SAFEGUARD_BASIS_MODEL);

  if (basis == SAFEGUARD_BASIS_LOCAL)
    return safeguard_citations_are_of_model (citations) ? SAFEGUARD_WHOSE_ADOPTED
                                                        : SAFEGUARD_WHOSE_OWN;
  if (basis == SAFEGUARD_BASIS_EXPIRED)
    return SAFEGUARD_WHOSE_EXPIRED;

  return basis == SAFEGUARD_BASIS_MODEL ? SAFEGUARD_WHOSE_SUGGESTED : SAFEGUARD_WHOSE_NATIONAL;
}

static void
clear_line (gpointer line)
{
  g_string_free (((Line *)line)->text, TRUE);
}

static void
clear_section (gpointer section)
{
  g_array_unref (((Section *)section)->lines);
}

static const char *
keep_capitalised (SafeguardOverview *self, const char *text)
{
  char *kept = g_string_chunk_insert (self->strings, text);

  *kept = g_ascii_toupper (*kept);

  return g_strstrip (g_strdelimit (kept, "\r\n", ' '));
}

static GArray *
get_current_lines (SafeguardOverview *self)
{
  return g_array_index (self->sections, Section, self->sections->len - 1).lines;
}

void
safeguard_overview_begin_section (SafeguardOverviewMaker *self, const char *id, const char *title)
{
  Section section
      = {g_string_chunk_insert (self->out->strings, id), keep_capitalised (self->out, title),
         g_array_new (FALSE, FALSE, sizeof (Line))};

  g_array_set_clear_func (section.lines, clear_line);
  g_array_append_val (self->out->sections, section);
  self->has_own_timescale = FALSE;
}

void
safeguard_overview_begin_rule (SafeguardOverviewMaker *self, const char *id, const char *label)
{
  self->out->id = g_string_chunk_insert (self->out->strings, id);
  self->out->label = keep_capitalised (self->out, label);
  self->out->first_line = get_current_lines (self->out)->len;
}

static GString *
ensure_line (SafeguardOverview *self, SafeguardWhose whose)
{
  GArray *lines = get_current_lines (self);

  for (guint i = self->first_line; i < lines->len; i++)
    if (g_array_index (lines, Line, i).whose == whose)
      return g_string_append_c (g_array_index (lines, Line, i).text, ' ');

  Line line = {self->id, self->label, whose, g_string_new (NULL)};

  g_array_append_val (lines, line);
  self->origins_used |= 1u << whose;

  return line.text;
}

void
safeguard_overview_add_sentence (SafeguardOverviewMaker *self,
                                 SafeguardWhose whose,
                                 const char *format,
                                 ...)
{
  GString *text = ensure_line (self->out, whose);
  va_list arguments;

  va_start (arguments, format);
  g_autofree char *sentence = g_strdup_vprintf (format, arguments);
  va_end (arguments);
  g_string_append (text, keep_capitalised (self->out, sentence));
  if (!g_str_has_suffix (text->str, "."))
    g_string_append_c (text, '.');
}

static char *
make_title (const SafeguardLayers *layers)
{
  const char *asked = safeguard_layers_get_asked (layers);
  g_autofree char *name
      = safeguard_area_to_name (asked != NULL ? asked : safeguard_layers_get_area (layers));
  g_autofree char *date = safeguard_day_number_to_text (safeguard_layers_get_on (layers));

  return g_strdup_printf ("Arrangements for %s as at %s", name, date);
}

static char *
make_key (guint used)
{
  GString *key = g_string_new (NULL);

  for (guint i = SAFEGUARD_WHOSE_OWN; i < G_N_ELEMENTS (origins); i++)
    if ((used & 1u << i) != 0)
      g_string_append_printf (key, "%s'%s' is %s", key->len > 0 ? "; " : "Key: ", origins[i].id,
                              origins[i].meaning);
  g_string_append (key, key->len > 0 ? "." : "No rules are included for these subjects.");

  return g_string_free (key, FALSE);
}

SafeguardOverview *
safeguard_overview_new (SafeguardArrangements *arrangements)
{
  const SafeguardArrangementsParts *rules = safeguard_arrangements_peek_parts (arrangements);
  SafeguardOverview *self = g_new0 (SafeguardOverview, 1);
  g_autoptr (SafeguardTimescales) timescales
      = safeguard_policy_find_timescales_of_day (rules->whole);
  g_autoptr (GHashTable) shown = g_hash_table_new (g_str_hash, g_str_equal);
  SafeguardOverviewMaker maker
      = {.out = self,
         .rules = rules,
         .layers = safeguard_policy_peek_layers (rules->whole),
         .governance = safeguard_policy_get_governance (rules->whole, NULL),
         .timescales = timescales,
         .shown = shown};

  self->strings = g_string_chunk_new (4096);
  self->sections = g_array_new (FALSE, FALSE, sizeof (Section));
  g_array_set_clear_func (self->sections, clear_section);
  safeguard_overview_add_levels (&maker);
  safeguard_overview_add_groups (&maker);
  safeguard_overview_add_risks (&maker);
  safeguard_overview_add_reviews (&maker);
  safeguard_overview_add_escalation (&maker);
  safeguard_overview_add_fund (&maker);
  safeguard_overview_add_duties (&maker);
  safeguard_overview_add_other_timescales (&maker);
  for (guint i = self->sections->len; i-- > 0;)
    if (g_array_index (self->sections, Section, i).lines->len == 0)
      g_array_remove_index (self->sections, i);
  self->title = make_title (safeguard_policy_peek_layers (rules->policy));
  self->key = make_key (self->origins_used);

  return self;
}

void
safeguard_overview_free (SafeguardOverview *self)
{
  g_array_unref (self->sections);
  g_string_chunk_free (self->strings);
  g_free (self->title);
  g_free (self->key);
  g_free (self);
}

/* --- writing */

static void
write_section (const Section *section, SafeguardJson *json)
{
  safeguard_json_begin_object (json);
  safeguard_json_add_text (json, "id", section->id);
  safeguard_json_add_text (json, "title", section->title);
  safeguard_json_begin_list (json, "lines");
  SAFEGUARD_ARRAY_FOREACH (const Line, line, section->lines)
    {
      safeguard_json_begin_object (json);
      safeguard_json_add_text (json, "id", line->id);
      safeguard_json_add_text (json, "label", line->label);
      safeguard_json_add_text (json, "text", line->text->str);
      safeguard_json_add_text (json, "origin", origins[line->whose].id);
      safeguard_json_end_object (json);
    }
  safeguard_json_end_array (json);
  safeguard_json_end_object (json);
}

void
safeguard_overview_write (const SafeguardOverview *self, SafeguardJson *json)
{
  safeguard_json_set_name (json, "overview");
  safeguard_json_begin_object (json);
  safeguard_json_add_text (json, "title", self->title);
  safeguard_json_add_text (json, "key", self->key);
  safeguard_json_begin_list (json, "sections");
  for (guint i = 0; i < self->sections->len; i++)
    write_section (&g_array_index (self->sections, Section, i), json);
  safeguard_json_end_array (json);
  safeguard_json_end_object (json);
}

void
safeguard_overview_add_to_paper (const SafeguardOverview *self, SafeguardPaper *paper)
{
  static const SafeguardListingColumn columns[]
      = {{"label", "Subject"}, {"text", "Rule"}, {"origin", "Origin"}, {NULL}};
  static const guint per_cents[] = {27, 60, 13};

  safeguard_paper_add_heading (paper, 1, "The rules in brief");
  safeguard_paper_add_paragraph (paper, self->key);
  SAFEGUARD_ARRAY_FOREACH (const Section, section, self->sections)
    {
      SafeguardListing *table = safeguard_listing_new ("overview", section->title, columns);

      SAFEGUARD_ARRAY_FOREACH (const Line, line, section->lines)
        {
          safeguard_listing_put_text (table, line->label);
          safeguard_listing_put_text (table, line->text->str);
          safeguard_listing_put_text (table, origins[line->whose].id);
        }
      safeguard_paper_add_heading (paper, 2, section->title);
      safeguard_paper_take_small_table (paper, table, per_cents);
    }
}

/**
 * safeguard_arrangements_to_text:
 * @self: the arrangements
 *
 * Describes the levels, groups, risks, reviews, escalation, fund and recurring duties in about two
 * pages. Each line says whose rule it is. The wording is for people, and may change.
 *
 * Returns: (transfer full): the text, with one rule per line
 *
 * Since: 1.8
 */
char *
safeguard_arrangements_to_text (SafeguardArrangements *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_ARRANGEMENTS (self), NULL);

  /* A binding can create an empty object. */
  if (safeguard_arrangements_peek_parts (self)->policy == NULL)
    return g_strdup ("");

  g_autoptr (SafeguardOverview) overview = safeguard_overview_new (self);
  GString *text = g_string_new (overview->title);

  g_string_append_printf (text, "\n%s", overview->key);
  SAFEGUARD_ARRAY_FOREACH (const Section, section, overview->sections)
    {
      g_string_append_printf (text, "\n\n%s", section->title);
      SAFEGUARD_ARRAY_FOREACH (const Line, line, section->lines)
        g_string_append_printf (text, "\n  %-9s  %s – %s",
                                line->whose != SAFEGUARD_WHOSE_NONE ? origins[line->whose].id : "-",
                                line->label, line->text->str);
    }

  return g_string_free (text, FALSE);
}
