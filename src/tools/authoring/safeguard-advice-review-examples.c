/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The review's rows for cases, reviews, disputes, meetings and the fund. Each example is a short
 * history, which may continue an earlier example. */
#include "safeguard-advice-review-parts-private.h"

#include "area/safeguard-plan-private.h"
#include "area/safeguard-result-private.h"
#include "safeguard-error-parts-private.h"
#include "safeguard-policy-private.h"

/* A process may go round in a circle. */
#define MAX_STAGES 12

typedef struct
{
  SafeguardAdviceReview *review;
  const SafeguardNode *section;
  SafeguardListing *table;
  const char *group; /* the id that `$group` stands for, or NULL */
} Examples;

/* (transfer floating) */
static GVariant *
to_variant (const Examples *self, const SafeguardNode *node)
{
  gboolean is_map = node->kind == SAFEGUARD_NODE_MAP;
  GVariantBuilder builder;
  gint64 number;

  if (node->kind == SAFEGUARD_NODE_SCALAR)
    {
      if (g_str_equal (node->text, "true") || g_str_equal (node->text, "false"))
        return g_variant_new_boolean (g_str_equal (node->text, "true"));
      if (g_ascii_string_to_signed (node->text, 10, 0, G_MAXINT64, &number, NULL))
        return g_variant_new_int64 (number);

      return g_variant_new_string (g_str_equal (node->text, "$group") ? self->group : node->text);
    }
  g_variant_builder_init (&builder, is_map ? G_VARIANT_TYPE_VARDICT : G_VARIANT_TYPE_STRING_ARRAY);
  SAFEGUARD_NODE_FOREACH (child, node)
    if (is_map)
      g_variant_builder_add (&builder, "{sv}", child->key, to_variant (self, child));
    else
      g_variant_builder_add (&builder, "s", child->text);

  return g_variant_builder_end (&builder);
}

/* An event is its type, or a map from its type to its fields. */
static gboolean
add_events (const Examples *self,
            SafeguardAreaRecord *record,
            const SafeguardNode *example,
            GError **error)
{
  SAFEGUARD_NODE_FOREACH (event, safeguard_node_get (example, "events"))
    {
      const SafeguardNode *map = event->kind == SAFEGUARD_NODE_MAP ? event->first : NULL;
      g_autoptr (GVariant) fields
          = map != NULL ? g_variant_ref_sink (to_variant (self, map)) : NULL;

      if (safeguard_area_record_add (record, map != NULL ? map->key : event->text, fields, error)
          == NULL)
        return FALSE;
    }

  return TRUE;
}

/* The open tasks and advice that are not yet in @seen, which gets their ids. (transfer full) */
static char *
list_new_tasks (const Examples *self, SafeguardResult *result, GHashTable *seen)
{
  const GPtrArray *items = safeguard_list_peek_all (safeguard_result_peek_checklist (result));
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < items->len; i++)
    {
      const SafeguardItemParts *item = safeguard_checklist_item_peek_parts (items->pdata[i]);
      gboolean is_advice = item->state == SAFEGUARD_ITEM_STATE_ADVICE;
      gboolean is_coming
          = safeguard_node_list_has (safeguard_node_get (self->section, "show"), "later-tasks")
            && item->state == SAFEGUARD_ITEM_STATE_LATER && item->due != 0;

      if ((!safeguard_item_parts_is_open (item) && !is_coming && !is_advice)
          || !g_hash_table_add (seen, g_strdup (item->id)))
        continue;

      g_autofree char *task = safeguard_advice_review_describe_task (self->review, items->pdata[i]);

      g_string_append_printf (text, "\n• %s%s", is_advice ? "Advice: " : "", task);
    }

  return g_string_free (text, FALSE);
}

/* (transfer full) */
static char *
describe (const Examples *self, SafeguardResult *result, GHashTable *seen)
{
  g_autoptr (SafeguardSummary) summary = safeguard_ruling_get_summary (SAFEGUARD_RULING (result));
  g_autofree char *tasks = list_new_tasks (self, result, seen);
  GString *text = g_string_new (NULL);

  if (safeguard_node_list_has (safeguard_node_get (self->section, "show"), "headline")
      || *tasks == '\0')
    g_string_append (text, safeguard_summary_get_headline (summary));
  if (safeguard_node_list_has (safeguard_node_get (self->section, "show"), "tasks"))
    g_string_append (text, tasks);
  if (safeguard_node_list_has (safeguard_node_get (self->section, "show"), "rule")
      && safeguard_summary_get_rule (summary) != NULL)
    g_string_append_printf (text, "\n%s", safeguard_summary_get_rule (summary));

  return g_strchug (g_string_free (text, FALSE));
}

/* Adds the events of @example, after those of the examples that it continues. Their tasks go in
 * @seen. */
static SafeguardResult *
replay (const Examples *self,
        SafeguardAreaRecord *record,
        const SafeguardNode *example,
        GHashTable *seen,
        GError **error)
{
  const char *after = safeguard_node_say (example, "after");

  if (after != NULL)
    {
      g_autoptr (SafeguardResult) earlier
          = replay (self, record, safeguard_node_get (example->parent, after), seen, error);

      if (earlier == NULL)
        return NULL;
      g_free (list_new_tasks (self, earlier, seen));
    }

  return add_events (self, record, example, error)
             ? safeguard_area_record_evaluate (record, NULL, NULL, error)
             : NULL;
}

/* Whether @result offers @act as a way to another stage. */
static gboolean
leads_on (SafeguardResult *result, const char *act)
{
  const GPtrArray *steps = safeguard_list_peek_all (safeguard_result_get_next_steps (result));

  for (guint i = 0; i < steps->len; i++)
    if (g_strcmp0 (safeguard_next_step_get_act (steps->pdata[i]), act) == 0
        && safeguard_next_step_get_to (steps->pdata[i]) != NULL)
      return TRUE;

  return FALSE;
}

static void
add_row (const Examples *self, const char *title, const char *id, const char *answer)
{
  safeguard_advice_review_put_title (self->table, title, id);
  safeguard_listing_put_text (self->table, answer);
  safeguard_listing_put_text (self->table, SAFEGUARD_REVIEW_COMMENT);
}

static void
add_example (const Examples *self, const SafeguardNode *example, const char *title)
{
  const char *kind = safeguard_node_say (self->section, "kind"),
             *repeated = safeguard_node_say (example, "repeat");
  g_autoptr (GHashTable) seen = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardAreaRecord) record
      = safeguard_area_create (self->review->area, kind, "example", &error);
  g_autofree char *id = g_strjoin ("/", kind, example->key, self->group, NULL);
  g_autoptr (SafeguardResult) result
      = record != NULL ? replay (self, record, example, seen, &error) : NULL;

  for (guint n = 1; result != NULL; n++)
    {
      g_autofree char *answer = describe (self, result, seen);
      g_autofree char *numbered = g_strdup_printf ("%s/%u", id, n);

      add_row (self, n > 1 ? safeguard_node_say (example, "then") : title, n > 1 ? numbered : id,
               answer);
      if (repeated == NULL || n == MAX_STAGES || !leads_on (result, repeated))
        return;
      g_clear_object (&result);
      if (safeguard_area_record_add (record, repeated, NULL, &error) != NULL)
        result = safeguard_area_record_evaluate (record, NULL, NULL, &error);
    }

  /* An area's own rules may have no such vote, process or heading. */
  g_autofree char *failure = g_strconcat (
      "There is no answer for this area: ", safeguard_error_remove_tags (error), NULL);

  add_row (self, title, id, failure);
}

static void
add_for_each_group (Examples *self, const SafeguardNode *example)
{
  g_autoptr (GArray) groups
      = safeguard_layers_collect (self->review->thresholds->layers, "governance.bodies", NULL);

  SAFEGUARD_ARRAY_FOREACH (const SafeguardRule, group, groups)
    {
      const char *name = safeguard_node_say (group->node, "name");
      g_autofree char *title = g_strjoin (" ", name != NULL ? name : group->id,
                                          safeguard_node_say (example, "each-group"), NULL);

      /* A national body is not one of the partnership's. */
      if (safeguard_pack_get_basis (group->pack) == SAFEGUARD_BASIS_GUIDANCE)
        continue;
      self->group = group->id;
      add_example (self, example, title);
    }
  self->group = NULL;
}

void
safeguard_advice_review_add_examples (SafeguardAdviceReview *review, const SafeguardNode *section)
{
  static const SafeguardListingColumn columns[] = {{"example", "What happens"},
                                                   {"answer", "What libsafeguard says"},
                                                   {"comment", SAFEGUARD_REVIEW_COMMENT_HEADING},
                                                   {NULL}};
  static const guint per_cents[] = {23, 63, 14};
  Examples self
      = {review, section,
         safeguard_listing_new (section->key, safeguard_node_say (section, "heading"), columns)};

  SAFEGUARD_NODE_FOREACH (example, safeguard_node_get (section, "examples"))
    if (safeguard_node_get (example, "each-group") != NULL)
      add_for_each_group (&self, example);
    else
      add_example (&self, example, safeguard_node_say (example, "says"));
  safeguard_paper_take_small_table (review->paper, self.table, per_cents);
}
