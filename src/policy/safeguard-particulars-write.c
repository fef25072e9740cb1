/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Writes reference information, such as contacts, definitions and figures, for `policy show`. */
#include "safeguard-particulars-private.h"

#include <string.h>

#include "safeguard-citation-private.h"
#include "safeguard-json-private.h"
#include "safeguard-telephones-private.h"

/* Each section's members, apart from id, name and citations. Both lists end in NULL. */
static const struct
{
  const char *section;
  const char *member;
  const char *texts[8];
  const char *lists[3];
} shown[] = {
    /* clang-format off */
    {"contacts", "contacts", {"for", "concerns", "email", "url", "checked", "note", "gap"}, {"telephone", "address"}},
    {"definitions", "definitions", {"says", "note", "gap"}, {NULL}},
    {"priorities", "priorities", {"says", "set", "period", "note", "gap"}, {"lead"}},
    {"commitments", "commitments", {"says", "set", "note", "gap"}, {NULL}},
    {"not-shown", "not_shown", {"says", "note", "gap"}, {NULL}},
    /* clang-format on */
};

static void
write_provision (SafeguardProvision *provision,
                 const char *const *texts,
                 const char *const *lists,
                 SafeguardJson *builder)
{
  static const char *const none[] = {NULL};

  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "id", safeguard_provision_get_id (provision));
  safeguard_json_add_text (builder, "name", safeguard_provision_get_name (provision));
  for (guint i = 0; texts[i] != NULL; i++)
    safeguard_json_add_text (builder, texts[i],
                             safeguard_provision_get_value (provision, texts[i]));
  for (guint i = 0; lists[i] != NULL; i++)
    {
      const char *const *values = safeguard_provision_get_values (provision, lists[i]);

      safeguard_json_add_texts (builder, lists[i], values != NULL ? values : none);
    }
  safeguard_json_add_list (builder, "citations", safeguard_provision_get_citations (provision),
                           safeguard_citation_write);
  safeguard_json_end_object (builder);
}

/* The council's unconfirmed numbers, for the hours that @contacts have no number for. */
static void
write_telephones (const SafeguardLayers *layers, const GPtrArray *contacts, SafeguardJson *builder)
{
  g_autoptr (GPtrArray) taken = g_ptr_array_new ();

  for (guint i = 0; i < contacts->len; i++)
    {
      SafeguardProvision *contact = g_ptr_array_index (contacts, i);
      const char *concerns = safeguard_provision_get_value (contact, "concerns");

      if (concerns != NULL && safeguard_provision_get_values (contact, "telephone") != NULL)
        g_ptr_array_add (taken, (gpointer)concerns);
    }
  g_ptr_array_add (taken, NULL);
  safeguard_telephones_write (layers, (const char *const *)taken->pdata, builder);
}

void
safeguard_particulars_write (const SafeguardParticulars *self,
                             const SafeguardLayers *layers,
                             const char *section,
                             SafeguardJson *builder)
{
  g_autoptr (GPtrArray) list = safeguard_particulars_list (self, section);
  guint kind = 0;

  while (strcmp (shown[kind].section, section) != 0)
    kind++;
  safeguard_json_begin_list (builder, shown[kind].member);
  for (guint i = 0; i < list->len; i++)
    write_provision (g_ptr_array_index (list, i), shown[kind].texts, shown[kind].lists, builder);
  if (strcmp (section, "contacts") == 0)
    write_telephones (layers, list, builder);
  safeguard_json_end_array (builder);
}

static void
write_figure (gpointer item, SafeguardJson *builder)
{
  SafeguardFigure *figure = item;
  const char *const *periods = safeguard_figure_get_periods (figure);

  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "id", safeguard_figure_get_id (figure));
  safeguard_json_add_text (builder, "name", safeguard_figure_get_name (figure));
  safeguard_json_add_text (builder, "unit", safeguard_figure_get_unit (figure));
  safeguard_json_set_name (builder, "values");
  safeguard_json_begin_object (builder);
  for (guint i = 0; periods[i] != NULL; i++)
    safeguard_json_add_texts (builder, periods[i],
                              safeguard_figure_get_values (figure, periods[i]));
  safeguard_json_end_object (builder);
  safeguard_json_add_text (builder, "note", safeguard_figure_get_note (figure));
  safeguard_json_add_text (builder, "gap", safeguard_figure_get_gap (figure));
  safeguard_json_add_text (builder, "disagreement", safeguard_figure_get_disagreement (figure));
  safeguard_json_add_list (builder, "citations", safeguard_figure_get_citations (figure),
                           safeguard_citation_write);
  safeguard_json_end_object (builder);
}

void
safeguard_figures_write (const SafeguardParticulars *self, SafeguardJson *builder)
{
  safeguard_json_add_items (builder, "figures", self->figures, write_figure);
}
