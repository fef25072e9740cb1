/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads the `agencies` of a handle's or a simple file's event as a record reads what is typed. */
#include "safeguard-entry-names-private.h"

#include "area/safeguard-area-private.h"
#include "area/safeguard-area-record-private.h"
#include "safeguard-document-private.h"
#include "safeguard-document-write-private.h"
#include "safeguard-event-fields-private.h"

#define AGENCIES "agencies"

gboolean
safeguard_agencies_may_be_listed (const SafeguardNode *fields)
{
  static const SafeguardField any = {.name = (char *)AGENCIES, .type = SAFEGUARD_FIELD_TEXTS};
  const SafeguardNode *value = safeguard_node_get (fields, AGENCIES);

  return value != NULL && safeguard_typed_list_applies (&any, value);
}

typedef struct
{
  SafeguardContext context;
  const SafeguardField *field;
  const SafeguardNode *fields;
  gboolean is_guess;
} Division;

/* A list that a record would reject is left as it is, for the subject's own rules to check. */
static void
write_fields (gpointer data, SafeguardJson *json)
{
  Division *self = data;

  safeguard_json_begin_object (json);
  SAFEGUARD_NODE_FOREACH (value, self->fields)
    {
      safeguard_json_set_name (json, value->key);
      if (!g_str_equal (value->key, AGENCIES))
        safeguard_field_write_value (value, json);
      else if (!safeguard_typed_list_store (&self->context, self->field, value, json,
                                            &self->is_guess, NULL))
        self->field = NULL;
    }
  safeguard_json_end_object (json);
}

SafeguardDocument *
safeguard_agencies_divide (SafeguardAreaRecord *earlier,
                           const char *type,
                           const SafeguardNode *fields,
                           gboolean *is_guess)
{
  if (type == NULL || !safeguard_agencies_may_be_listed (fields))
    return NULL;

  g_autoptr (SafeguardFields) described = safeguard_area_record_get_fields (earlier, type, NULL);
  g_autoptr (SafeguardPolicy) policy
      = safeguard_area_get_policy (earlier->area, safeguard_area_get_now (earlier->area).day, NULL);
  Division division
      = {.context = {.policy = policy, .stored = SAFEGUARD_RECORD (earlier)->events},
         .field = described != NULL ? safeguard_fields_find (described, AGENCIES) : NULL,
         .fields = fields};

  if (division.field == NULL || policy == NULL)
    return NULL;

  g_autoptr (SafeguardDocument) copy
      = safeguard_document_write ("event", write_fields, &division, NULL);

  *is_guess |= division.is_guess;

  return division.field != NULL ? g_steal_pointer (&copy) : NULL;
}
