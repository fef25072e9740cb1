/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Adds and checks the fields that packs give to the event that opens a process. */
#include "safeguard-process-internal.h"

#include "area/safeguard-area-event-private.h"
#include "area/safeguard-result-private.h"

static gboolean
has_field (const SafeguardProcedure *procedure, const char *name)
{
  const SafeguardTypedEvent *opening = safeguard_procedure_peek_opening (procedure);

  return opening != NULL
         && safeguard_node_get (safeguard_node_get (opening->node, "fields"), name) != NULL;
}

/* The names of the processes that have the field. (transfer full) */
static char *
list_owners (const GPtrArray *procedures, const char *name)
{
  GString *names = g_string_new (NULL);

  for (guint i = 0; i < procedures->len; i++)
    if (has_field (procedures->pdata[i], name))
      g_string_append_printf (names, "%s%s", names->len > 0 ? "; " : "",
                              safeguard_procedure_get_name (procedures->pdata[i]));

  return g_string_free (names, FALSE);
}

void
safeguard_opening_add_fields (SafeguardFields *fields, const GPtrArray *procedures)
{
  guint first = fields->fields->len;

  for (guint i = 0; i < procedures->len; i++)
    safeguard_fields_add_typed (fields, safeguard_procedure_peek_opening (procedures->pdata[i]));
  for (guint i = first; i < fields->fields->len; i++)
    {
      SafeguardField *field = fields->fields->pdata[i];
      g_autofree char *help = field->description;
      g_autofree char *owners = list_owners (procedures, field->name);

      field->is_required = FALSE;
      field->description
          = g_strconcat ("Only for: ", owners, help != NULL ? ". " : ".", help, NULL);
    }
}

gboolean
safeguard_opening_check (const SafeguardProcedure *procedure,
                         const GPtrArray *procedures,
                         SafeguardEvent *opened,
                         GError **error)
{
  static const char *const common[] = {"process", "about", "parties", NULL};
  const SafeguardTypedEvent *opening = safeguard_procedure_peek_opening (procedure);
  const SafeguardNode *payload = safeguard_event_peek_payload (opened, NULL);

  for (guint i = 0; opening != NULL && i < opening->n_fields; i++)
    if (opening->fields[i].is_required
        && safeguard_node_get (payload, opening->fields[i].id) == NULL)
      return safeguard_field_error (error, SAFEGUARD_ERROR_MISSING_KEY, opening->fields[i].id, NULL,
                                    "the field is required");
  SAFEGUARD_NODE_FOREACH (value, payload)
    if (!g_strv_contains (common, value->key) && !has_field (procedure, value->key))
      for (guint i = 0; i < procedures->len; i++)
        if (has_field (procedures->pdata[i], value->key))
          return safeguard_field_error_with_remedy (error, SAFEGUARD_ERROR_UNKNOWN_KEY, value->key,
                                                    "Leave the field empty.",
                                                    "the field belongs to another process");

  return TRUE;
}
