/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The review's rows for signs. Each is the answer to a new concern that has only that sign. */
#include "safeguard-advice-review-parts-private.h"

#include "area/safeguard-plan-private.h"
#include "area/safeguard-result-private.h"
#include "safeguard-citation-label-private.h"
#include "safeguard-level-ruling-private.h"
#include "safeguard-summary-step-private.h"

typedef enum
{
  PARENTS_TOLD,
  NOT_REFERRED,
  PARENTS_NOT_TOLD,
  IN_NEED,
  N_GROUPS,
} Group;

typedef struct
{
  char *id, *name;
  SafeguardResult *result;
  SafeguardSummary *summary;
  GPtrArray *steps; /* of strings */
  char **answer;
} Sign;

static void
sign_free (Sign *self)
{
  g_free (self->id);
  g_free (self->name);
  g_object_unref (self->result);
  g_object_unref (self->summary);
  g_ptr_array_unref (self->steps);
  g_strfreev (self->answer);
  g_free (self);
}

G_DEFINE_AUTOPTR_CLEANUP_FUNC (Sign, sign_free)

static const SafeguardItemParts *
find_item (const Sign *sign, const SafeguardSummaryStep *step)
{
  const GPtrArray *items = safeguard_list_peek_all (safeguard_result_peek_checklist (sign->result));

  for (guint i = 0; i < items->len; i++)
    if (g_strcmp0 (safeguard_checklist_item_get_id (items->pdata[i]), step->checklist_id) == 0)
      return safeguard_checklist_item_peek_parts (items->pdata[i]);

  g_assert_not_reached ();
}

/* (transfer full) */
static char *
name_source (const SafeguardItemParts *item)
{
  return item->basis != SAFEGUARD_BASIS_MODEL && g_list_model_get_n_items (item->citations) > 0
             ? safeguard_citation_to_label (safeguard_list_peek (item->citations, 0), FALSE)
             : g_strdup ("suggestion");
}

static GPtrArray *
list_steps (SafeguardAdviceReview *self, const Sign *sign)
{
  const GPtrArray *steps = safeguard_list_peek_all (safeguard_summary_get_steps (sign->summary));
  GPtrArray *texts = g_ptr_array_new_with_free_func (g_free);

  for (guint i = 0; i < steps->len; i++)
    {
      const SafeguardSummaryStep *step = steps->pdata[i];
      const SafeguardItemParts *item = find_item (sign, step);
      g_autofree char *by = step->due != 0 && item->clock != NULL
                                ? safeguard_advice_review_describe_limit (self, item->clock)
                                : g_strdup (step->by);
      g_autofree char *source = name_source (item);

      g_ptr_array_add (texts,
                       g_strdup_printf ("%s (%s; %s%s%s)", step->act,
                                        step->who != NULL ? step->who : "anyone",
                                        by != NULL ? by : "", by != NULL ? "; " : "", source));
    }

  return texts;
}

/* @fact and @age may be NULL. */
static Sign *
evaluate (SafeguardAdviceReview *self, const char *fact, const char *age, GError **error)
{
  g_autoptr (SafeguardAreaRecord) record
      = safeguard_area_create (self->area, "concern", "example", error);
  g_auto (GVariantDict) facts = G_VARIANT_DICT_INIT (NULL);

  SAFEGUARD_NODE_FOREACH (absent, safeguard_node_find_path (self->wording, "signs.absent"))
    g_variant_dict_insert (&facts, absent->text, "b", FALSE);
  if (fact != NULL)
    g_variant_dict_insert (&facts, fact, "b", TRUE);
  if (age != NULL)
    g_variant_dict_insert (&facts, "age", "x", g_ascii_strtoll (age, NULL, 10));

  g_autoptr (GVariant) fields = g_variant_ref_sink (g_variant_dict_end (&facts));
  SafeguardResult *result
      = record != NULL && safeguard_area_record_add (record, "facts", fields, error) != NULL
            ? safeguard_area_record_evaluate (record, NULL, NULL, error)
            : NULL;

  if (result == NULL)
    return NULL;

  Sign *sign = g_new0 (Sign, 1);

  sign->result = result;
  sign->summary = safeguard_ruling_get_summary (SAFEGUARD_RULING (result));
  sign->steps = list_steps (self, sign);

  return sign;
}

static gboolean
has_effect (const Sign *sign, const Sign *blank)
{
  return safeguard_level_ruling_get_duty (safeguard_result_get_concern (sign->result)) != NULL
         || safeguard_summary_get_action (sign->summary)
                != safeguard_summary_get_action (blank->summary)
         || sign->steps->len > blank->steps->len;
}

/* Every fact that changes the answer by itself, at each age that the wording lists for it. */
static GPtrArray *
list_signs (SafeguardAdviceReview *self, GError **error)
{
  SafeguardVocabulary *vocabulary = self->thresholds->vocabulary;
  g_autoptr (GPtrArray) signs = g_ptr_array_new_with_free_func ((GDestroyNotify)sign_free);
  g_autoptr (Sign) blank = evaluate (self, NULL, NULL, error);

  if (blank == NULL)
    return NULL;
  for (guint i = 0; i < safeguard_vocabulary_get_n_facts (vocabulary); i++)
    {
      const SafeguardFactDeclaration *fact = safeguard_vocabulary_get_fact (vocabulary, i);
      const SafeguardNode *ages
          = safeguard_node_get (safeguard_node_find_path (self->wording, "signs.ages"), fact->id);
      g_autofree char *name = safeguard_vocabulary_name_fact (vocabulary, i);

      for (guint j = 0;
           fact->type == SAFEGUARD_FACT_FLAG && j < (ages != NULL ? ages->n_children : 1); j++)
        {
          const char *age = ages != NULL ? safeguard_node_get_nth_or (ages, j)->text : NULL;
          g_autoptr (Sign) sign = evaluate (self, fact->id, age, error);

          if (sign == NULL)
            return NULL;
          sign->id = g_strjoin ("/", fact->id, age, NULL);
          sign->name = g_strjoin (", aged ", name, age, NULL);
          if (has_effect (sign, blank))
            g_ptr_array_add (signs, g_steal_pointer (&sign));
        }
    }

  return g_steal_pointer (&signs);
}

static Group
find_group (const Sign *sign)
{
  SafeguardAction action = safeguard_summary_get_action (sign->summary);

  if (action <= SAFEGUARD_ACTION_CHILD_IN_NEED)
    return action == SAFEGUARD_ACTION_CHILD_IN_NEED ? IN_NEED : NOT_REFERRED;

  return safeguard_summary_get_tell_family (sign->summary) <= SAFEGUARD_TELL_FAMILY_YES
             ? PARENTS_TOLD
             : PARENTS_NOT_TOLD;
}

/* The cells that follow the sign in its row. (transfer full) */
static char **
describe_answer (const Sign *sign)
{
  static const char *const urgencies[] = {[SAFEGUARD_URGENCY_UNKNOWN] = "No date",
                                          [SAFEGUARD_URGENCY_NEXT] = "Not urgent",
                                          [SAFEGUARD_URGENCY_BY] = "By the due date",
                                          [SAFEGUARD_URGENCY_TODAY] = "Today",
                                          [SAFEGUARD_URGENCY_NOW] = "Now"};
  const char *family = safeguard_summary_get_family (sign->summary);
  g_autofree char *detail = NULL;
  g_autofree char *level
      = safeguard_level_ruling_make_heading (safeguard_result_get_concern (sign->result), &detail);
  g_autofree char *response
      = g_strjoin ("\n", urgencies[safeguard_summary_get_urgency (sign->summary)], level, NULL);
  g_autoptr (GString) advice = g_string_new (safeguard_summary_get_headline (sign->summary));

  if (!g_str_has_suffix (advice->str, "."))
    g_string_append_c (advice, '.');
  for (guint i = 0; i < sign->steps->len; i++)
    g_string_append_printf (advice, "\n• %s", (const char *)sign->steps->pdata[i]);

  return g_strdupv ((char *[]){response, advice->str,
                               (char *)(family != NULL ? family : "No advice is given."), NULL});
}

/* Adds one row for the sign at @first and every later one with the same answer. */
static void
add_row (SafeguardListing *table, const GPtrArray *signs, guint first)
{
  const char *const *answer = (const char *const *)((Sign *)signs->pdata[first])->answer;
  g_autoptr (GString) names = g_string_new (NULL);

  for (guint i = 0; i < signs->len; i++)
    {
      const Sign *sign = signs->pdata[i];

      if (!g_strv_equal ((const char *const *)sign->answer, answer))
        continue;
      if (i < first)
        return;

      g_autofree char *name = safeguard_summary_make_sentence (sign->name);

      g_string_append_printf (names, "%s%s [%s]", i > first ? "\n" : "", name, sign->id);
    }
  safeguard_listing_put_text (table, names->str);
  for (; *answer != NULL; answer++)
    safeguard_listing_put_text (table, *answer);
  safeguard_listing_put_text (table, SAFEGUARD_REVIEW_COMMENT);
}

gboolean
safeguard_advice_review_add_signs (SafeguardAdviceReview *self, GError **error)
{
  static const char *const sections[] = {[NOT_REFERRED] = "signs-not-referred",
                                         [PARENTS_TOLD] = "signs-parents-told",
                                         [PARENTS_NOT_TOLD] = "signs-parents-not-told",
                                         [IN_NEED] = "signs-of-need"};
  static const SafeguardListingColumn columns[] = {{"sign", "Signs"},
                                                   {"level", "How soon, and level"},
                                                   {"advice", "What to do (who; when; source)"},
                                                   {"family", "What to tell the parents"},
                                                   {"comment", SAFEGUARD_REVIEW_COMMENT_HEADING},
                                                   {NULL}};
  static const guint per_cents[] = {15, 12, 38, 21, 14};
  g_autoptr (GPtrArray) signs = list_signs (self, error);

  if (signs == NULL)
    return FALSE;
  safeguard_advice_review_begin (self, 1, "signs");
  for (guint i = 0; i < signs->len; i++)
    ((Sign *)signs->pdata[i])->answer = describe_answer (signs->pdata[i]);
  for (Group group = 0; group < N_GROUPS; group++)
    {
      SafeguardListing *table = safeguard_listing_new (sections[group], "Signs", columns);

      for (guint i = 0; i < signs->len; i++)
        if (find_group (signs->pdata[i]) == group)
          add_row (table, signs, i);
      if (safeguard_listing_get_n_rows (table) > 0)
        safeguard_advice_review_begin (self, 2, sections[group]);
      safeguard_paper_take_small_table (self->paper, table, per_cents);
    }

  return TRUE;
}
