/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Makes an overlay from a partnership's changes, and finds the answers that the pack reader
 * rejects. */
#include "safeguard-own-rules-private.h"

#include <string.h>

#include "safeguard-adopts-private.h"
#include "safeguard-authorities-private.h"
#include "safeguard-beside-private.h"
#include "safeguard-bundled-model-private.h"
#include "safeguard-error-private.h"
#include "safeguard-headline-private.h"
#include "safeguard-json-strings-private.h"
#include "safeguard-list-private.h"
#include "safeguard-overlay-area-private.h"
#include "safeguard-own-rules-form-private.h"
#include "safeguard-overview-private.h"

#define PRINT(...) SAFEGUARD_OWN_PRINT (&self->form, __VA_ARGS__)
#define QUOTE(text) SAFEGUARD_OWN_QUOTE (&self->form, text)
#define ASK(...) safeguard_own_form_ask (&self->form, (SafeguardOwnQuestion){__VA_ARGS__})

/* The overlay keeps the answers under this key, so that it can be opened and changed again. */
#define ANSWERS "x-answers"
#define EARLIER "earlier-editions"
/* These two answers are about one amendment, so they are not stored with the others. */
#define AMENDS "amends"
#define CHANGES_FROM "changes-from"
#define MAX_FILE_PROBLEMS 10

typedef struct
{
  SafeguardOwnForm form;
  const SafeguardNode *answers;
  SafeguardPack *file;  /* the partnership's own pack, which the changes go on top of; or NULL */
  GHashTable *rejected; /* from key to the pack reader's reason */
  const char *area;
  const char *by;
  SafeguardDayNumber from;
  SafeguardDayNumber base_from; /* when the arrangements that it changes start; or 0 */
  gboolean adopts_model;
  SafeguardPolicy *policy;      /* the last that was loaded, or NULL */
  const SafeguardPack *expired; /* the edition that is adopted again; or NULL */
  const char *overlay;          /* NULL if there is none */
  GPtrArray *problems;          /* that belong to no question */
  GPtrArray *warnings;
  const SafeguardNode *saved_changes; /* an overlay that was opened without its pack; or NULL */
  const char *saved_text;
  GPtrArray *editions; /* of SafeguardPack: the overlay that is amended, after its earlier ones */
  GPtrArray *edition_texts;
  guint n_kept;             /* how many of those come before the new edition */
  SafeguardDayNumber start; /* of the new edition */
} OwnRules;

static void
own_rules_init (OwnRules *self,
                SafeguardCatalogue *catalogue,
                const SafeguardNode *answers,
                SafeguardDayNumber today)
{
  *self = (OwnRules){.answers = answers,
                     .rejected = g_hash_table_new (g_str_hash, g_str_equal),
                     .editions
                     = g_ptr_array_new_with_free_func ((GDestroyNotify)safeguard_pack_unref),
                     .edition_texts = g_ptr_array_new (),
                     .problems = g_ptr_array_new (),
                     .warnings = g_ptr_array_new ()};
  safeguard_own_form_init (&self->form, g_object_ref (catalogue), answers, today);
}

static void
own_rules_clear (OwnRules *self)
{
  g_clear_object (&self->policy);
  g_ptr_array_unref (self->edition_texts);
  g_ptr_array_unref (self->editions);
  g_ptr_array_unref (self->warnings);
  g_ptr_array_unref (self->problems);
  g_hash_table_unref (self->rejected);
  g_clear_pointer (&self->file, safeguard_pack_unref);
  g_object_unref (self->form.interview.catalogue);
  safeguard_own_form_clear (&self->form);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (OwnRules, own_rules_clear)

static const char *
describe_issue (OwnRules *self, SafeguardIssue *issue, const char *remedy)
{
  const char *message = safeguard_issue_get_message (issue);

  return PRINT ("%s%s%s%s", safeguard_own_form_capitalise (&self->form, message),
                g_str_has_suffix (message, ".") ? "" : ".", remedy != NULL ? " " : "",
                remedy != NULL ? remedy : "");
}

static void
add_problem (OwnRules *self, SafeguardIssue *issue)
{
  const char *text = describe_issue (self, issue, safeguard_issue_get_remedy (issue));
  guint line = safeguard_issue_get_line (issue);

  g_ptr_array_add (self->problems, (char *)(line > 0 ? PRINT ("Line %u: %s", line, text) : text));
}

static const char *
get_area_name (OwnRules *self)
{
  return safeguard_own_form_take (&self->form, safeguard_area_to_name (self->area));
}

/* --- who adopted the rules, and when */

static void
ask_expired (OwnRules *self)
{
  static const char *const choices[]
      = {"replace", "No, replace them with the model", "adopt",
         "Yes, and use the model for anything that they do not cover", NULL};
  const SafeguardPack *expired = safeguard_interview_find_expired_on (
      self->form.interview.catalogue, self->area, self->from);

  self->expired = NULL;
  if (expired == NULL || !self->adopts_model)
    return;
  safeguard_own_form_add_row (&self->form, "expired-edition", "Your expired arrangements", NULL);
  if (ASK ("expired-edition", "Do you still follow your expired arrangements?",
           .current = choices[0], .choices = choices)
      != NULL)
    self->expired = expired;
  safeguard_own_form_show (&self->form,
                           self->expired != NULL ? "Adopted again" : "Replaced by the model");
}

/* Returns FALSE if an answer that the overlay needs is missing. */
static gboolean
ask_adoption (OwnRules *self)
{
  static const char *const scopes[]
      = {"model", "Adopt them too, so that answers give them as our rules", "changes",
         "Keep them as suggestions", NULL};
  SafeguardOwnForm *form = &self->form;

  form->subject = "Adoption";
  safeguard_own_form_add_row (form, "adoption", "Whose rules", NULL);
  self->area = ASK ("area", "Which council's area are the rules for?",
                    .read = safeguard_reply_read_council);
  self->by = ASK ("adopted-by", "Who adopted the rules?",
                  "Give a group or a post, such as the lead safeguarding partners. Do not name a "
                  "person.",
                  .read = safeguard_reply_read_text);

  gboolean has_date = ASK ("first-day", "When were they adopted?",
                           "For example, 1 April 2026 or today. The rules apply to matters that "
                           "start on or after this date.",
                           .read = safeguard_reply_read_start_date)
                      != NULL;

  self->adopts_model
      = ASK ("adopts", "What should happen to the model rules that you do not change?",
             "The model is a set of typical local rules. It is used wherever your area has no rule "
             "of its own.",
             scopes[0], .choices = scopes)
        == NULL;
  if (self->area == NULL)
    safeguard_own_form_reject (form, "area", "Choose the council.");
  if (self->by == NULL)
    safeguard_own_form_reject (form, "adopted-by", "Type who adopted the rules.");
  if (!has_date)
    safeguard_own_form_reject (form, "first-day", "Type the date when the rules were adopted.");
  if (self->area == NULL || self->by == NULL || !has_date)
    return FALSE;

  SafeguardOwnQuestion *date = safeguard_own_form_find (form, "first-day", NULL);

  /* "Today" must keep its meaning when the answers are read again. */
  self->from = (SafeguardDayNumber)date->number;
  date->typed = safeguard_own_form_format_date (form, self->from);
  safeguard_own_form_show (form, get_area_name (self));
  safeguard_own_form_show (form, PRINT ("Adopted by %s on %s", self->by, date->typed));
  safeguard_own_form_show (form, self->adopts_model ? "The model rules below are adopted too"
                                                    : "The model rules below remain suggestions");
  if (self->base_from > self->from)
    safeguard_own_form_show (
        form,
        PRINT (
            "Used for matters from %s, when the arrangements that are included for your area start",
            safeguard_own_form_format_date (form, self->base_from)));
  ask_expired (self);

  return TRUE;
}

/* --- editions */

/* Adds the editions in @text, oldest first. */
static gboolean
read_editions (OwnRules *self, const char *text, gboolean is_latest)
{
  g_autoptr (SafeguardIssueLog) log = safeguard_issue_log_new (FALSE);
  g_autoptr (SafeguardPack) pack
      = text != NULL ? safeguard_pack_read (AMENDS, text, strlen (text), log) : NULL;

  if (pack == NULL)
    return FALSE;

  const SafeguardNode *earlier = safeguard_pack_find (pack, EARLIER);
  /* The key is written last. */
  const char *end = earlier != NULL ? strstr (text, "\n" EARLIER ":") : NULL;

  SAFEGUARD_NODE_FOREACH (edition, earlier)
    if (!is_latest || end == NULL || !read_editions (self, edition->text, FALSE))
      return FALSE;
  g_ptr_array_add (self->editions, g_steal_pointer (&pack));
  g_ptr_array_add (
      self->edition_texts,
      (char *)PRINT ("%.*s", end != NULL ? (int)(end + 1 - text) : (int)strlen (text), text));

  return TRUE;
}

static gboolean
is_stored (OwnRules *self, const SafeguardOwnRow *row, const SafeguardOwnQuestion *question)
{
  return question->typed != NULL && question->problem == NULL
         && !g_hash_table_contains (self->form.left_out, row->id);
}

static gboolean
has_same_answers (OwnRules *self, const SafeguardNode *stored)
{
  for (guint i = 0; i < self->form.rows->len; i++)
    {
      const SafeguardOwnRow *row = self->form.rows->pdata[i];

      for (guint j = 0; j < row->questions->len; j++)
        {
          const SafeguardOwnQuestion *question
              = &g_array_index (row->questions, SafeguardOwnQuestion, j);

          if (g_strcmp0 (is_stored (self, row, question) ? question->typed : NULL,
                         safeguard_node_say (stored, question->key))
              != 0)
            return FALSE;
        }
    }

  return TRUE;
}

/* Returns the answer, or @usual. The answer is not given back, or it would date the next change. */
static SafeguardDayNumber
ask_start (OwnRules *self, SafeguardDayNumber usual)
{
  SafeguardOwnForm *form = &self->form;

  form->subject = "Editions";
  safeguard_own_form_add_row (form, CHANGES_FROM, "Date of your latest changes", NULL);

  gboolean is_given = ASK (CHANGES_FROM, "When do your latest changes start?",
                           "They replace your earlier rules for matters that start on or after "
                           "this date.",
                           .read = safeguard_reply_read_start_date)
                      != NULL;
  SafeguardOwnQuestion *question = safeguard_own_form_find (form, CHANGES_FROM, NULL);
  SafeguardDayNumber start
      = MAX (self->start, is_given ? (SafeguardDayNumber)question->number : usual);

  question->current = safeguard_own_form_format_date (form, start);
  question->is_changed = FALSE;
  if (question->problem == NULL)
    question->typed = NULL;
  safeguard_own_form_show (form,
                           PRINT ("Used for matters that start on or after %s", question->current));
  safeguard_own_form_show (form, "Earlier matters keep the rules that they started with");

  return start;
}

/* A change to rules that are in force must not move the due dates of open matters. */
static void
date_edition (OwnRules *self)
{
  guint n = self->editions->len;
  const SafeguardPack *last = n > 0 ? self->editions->pdata[n - 1] : NULL;
  SafeguardDayNumber usual = self->form.interview.today;

  if (last != NULL && safeguard_pack_is_for_area (last, self->area))
    {
      const SafeguardNode *stored = safeguard_pack_find (last, ANSWERS);
      SafeguardDayNumber from = safeguard_pack_get_from (last);

      usual = MAX (usual, from);
      if (has_same_answers (self, stored))
        {
          usual = from;
          n--;
        }
      /* The rules are adopted again, or the date of their adoption is corrected. */
      else if (self->file == NULL && (self->start > from || (n == 1 && self->start < from)))
        usual = self->start;
    }
  else
    n = 0;
  if (n > 0 || (self->file != NULL && !has_same_answers (self, NULL)))
    self->start = ask_start (self, usual);
  while (n > 0 && safeguard_pack_get_from (self->editions->pdata[n - 1]) >= self->start)
    n--;
  self->n_kept = n;
}

/* --- the overlay */

static const char *
get_id (OwnRules *self)
{
  const char *id = PRINT ("%s-own-rules", self->area);

  return self->file != NULL ? PRINT ("%s-changes", safeguard_pack_get_id (self->file)) : id;
}

/* Changes to a shared partnership's rules apply to all its councils. */
static const char *
list_areas (OwnRules *self)
{
  if (!self->form.is_shared)
    return self->area;

  g_autofree char *areas = g_strjoinv (", ", (char **)safeguard_pack_get_areas (self->file));

  return PRINT ("[%s]", areas);
}

static void
write_answers (OwnRules *self, GString *text)
{
  g_string_append (text, has_same_answers (self, NULL) ? ANSWERS ": {}\n" : ANSWERS ":\n");
  for (guint i = 0; i < self->form.rows->len; i++)
    {
      const SafeguardOwnRow *row = self->form.rows->pdata[i];

      for (guint j = 0; j < row->questions->len; j++)
        {
          const SafeguardOwnQuestion *question
              = &g_array_index (row->questions, SafeguardOwnQuestion, j);

          if (is_stored (self, row, question))
            g_string_append_printf (text, "  %s: %s\n", question->key, QUOTE (question->typed));
        }
    }
}

/* Returns NULL if the partnership has its own pack and has changed nothing. */
static const char *
write_overlay (OwnRules *self)
{
  static const char *const headings[SAFEGUARD_OWN_N_PARTS] = {
      "contacts:\n", "thresholds:\n  levels:\n",  "governance:\n  bodies:\n",
      "  votes:\n",  "escalation:\n  ladders:\n", "timescales:\n",
      "funding:\n",
  };
  GString *const *parts = self->form.parts;
  g_autoptr (GString) text = g_string_new (NULL);
  const char *start
      = safeguard_own_form_take (&self->form, safeguard_day_number_to_iso (self->start));

  g_string_printf (
      text, "safeguard-pack: 1\nid: %s\noverlays: %s\ntitle: %s\nin-force: {from: %s}\n",
      self->n_kept > 0 ? PRINT ("%s-%s", get_id (self), start) : get_id (self), list_areas (self),
      QUOTE (PRINT ("%s's own rules", get_area_name (self))), start);
  if (self->adopts_model)
    g_string_append_printf (
        text, "adopts: {%smodel: %d, by: %s}\n",
        self->expired != NULL ? PRINT ("edition: %s, ", safeguard_pack_get_id (self->expired)) : "",
        SAFEGUARD_MODEL_YEAR, QUOTE (self->by));

  gsize length = text->len;

  for (guint i = 0; i < SAFEGUARD_OWN_N_PARTS; i++)
    if (parts[i]->len > 0)
      g_string_append_printf (
          text, "%s%s%s",
          i == SAFEGUARD_OWN_VOTES && parts[SAFEGUARD_OWN_BODIES]->len == 0 ? "governance:\n" : "",
          headings[i], parts[i]->str);
  if (self->file != NULL && text->len == length && self->n_kept == 0)
    return NULL;
  if (self->file != NULL)
    g_string_append_printf (text, SAFEGUARD_PACK_CHANGES_TO ": %s\n",
                            QUOTE (safeguard_pack_get_id (self->file)));
  write_answers (self, text);
  if (self->n_kept > 0)
    g_string_append (text, "needs-library: \"1.4\"\n" EARLIER ":\n");
  for (guint i = 0; i < self->n_kept; i++)
    g_string_append_printf (text, "  - %s\n", QUOTE (self->edition_texts->pdata[i]));

  return PRINT ("%s", text->str);
}

/* `policy check` finds some errors that loading does not, such as a step that ends too late. */
static gboolean
check_overlay (SafeguardCatalogue *catalogue, const SafeguardPackText *overlay, GError **error)
{
  g_autoptr (GListModel) issues = safeguard_catalogue_check_text (catalogue, overlay);

  for (guint i = 0; i < g_list_model_get_n_items (issues); i++)
    if (safeguard_issue_get_severity (safeguard_list_peek (issues, i))
        == SAFEGUARD_ISSUE_SEVERITY_ERROR)
      {
        safeguard_error_set_issue (error, safeguard_list_peek (issues, i));
        return FALSE;
      }

  return TRUE;
}

/* The rules that apply with the overlay, as a user would get them. */
static SafeguardLayers *
load (OwnRules *self, GError **error)
{
  SafeguardCatalogue *below = self->form.interview.catalogue;
  const char *text = self->overlay = write_overlay (self);
  g_autoptr (GBytes) bytes = text != NULL ? g_bytes_new (text, strlen (text)) : NULL;
  SafeguardPackText overlay = {.name = "answers", .bytes = bytes};

  if (bytes != NULL && self->form.before != NULL && !check_overlay (below, &overlay, error))
    return NULL;

  g_autoptr (SafeguardCatalogue) catalogue
      = bytes != NULL ? safeguard_catalogue_with_text (below, &overlay, NULL, error)
                      : g_object_ref (below);
  g_autoptr (SafeguardPolicy) policy
      = catalogue != NULL
            ? safeguard_catalogue_get_best (
                  catalogue, self->area, MAX (self->start, self->form.interview.today), TRUE, error)
            : NULL;

  g_set_object (&self->policy, policy);

  return policy != NULL ? safeguard_layers_ref (safeguard_policy_peek_layers (policy)) : NULL;
}

/* Fills in the form from the start. Returns FALSE if the adoption is incomplete. */
static gboolean
fill_in (OwnRules *self)
{
  SafeguardOwnForm *form = &self->form;
  GHashTableIter iter;
  gpointer key, problem;

  g_ptr_array_set_size (form->rows, 0);
  g_ptr_array_set_size (form->warnings, 0);
  for (guint i = 0; i < SAFEGUARD_OWN_N_PARTS; i++)
    g_string_truncate (form->parts[i], 0);
  if (self->file == NULL && !ask_adoption (self))
    return FALSE;
  for (guint i = 0; i < form->rows->len; i++)
    ((SafeguardOwnRow *)form->rows->pdata[i])->is_adoption = TRUE;
  self->start = MAX (self->from, self->base_from);
  if (form->before == NULL)
    return TRUE;
  safeguard_own_form_add_contacts (form);
  safeguard_own_form_add_levels (form);
  safeguard_own_form_add_groups (form);
  safeguard_own_form_add_reviews (form);
  safeguard_own_form_add_escalation (form);
  safeguard_own_form_add_fund (form);
  g_hash_table_iter_init (&iter, self->rejected);
  while (g_hash_table_iter_next (&iter, &key, &problem))
    safeguard_own_form_reject (form, key, problem);
  date_edition (self);

  return TRUE;
}

/* --- finding the answers that cannot be used */

/* The error belongs to the changed question that its path names, or otherwise to the first one that
 * has a remedy. */
static void
reject_row (OwnRules *self, const char *key, const GError *error)
{
  SafeguardIssue *issue = safeguard_error_peek_issue (error);
  const char *path = safeguard_issue_get_path (issue);
  SafeguardOwnRow *row = NULL;
  const SafeguardOwnQuestion *blamed = safeguard_own_form_find (&self->form, key, &row);

  for (guint i = 0; blamed != NULL && i < row->questions->len; i++)
    {
      const SafeguardOwnQuestion *question
          = &g_array_index (row->questions, SafeguardOwnQuestion, i);
      const char *last_word = strrchr (question->key, '-');

      if (question->is_changed && question->remedy != NULL
          && (blamed->remedy == NULL
              || (path != NULL && last_word != NULL && g_str_has_suffix (path, last_word + 1))))
        blamed = question;
    }
  if (blamed != NULL)
    g_hash_table_insert (self->rejected, (char *)blamed->key,
                         (char *)(blamed->hides_reason
                                      ? blamed->remedy
                                      : describe_issue (self, issue, blamed->remedy)));
}

typedef struct
{
  const char *subject;
  const char *id;
  const char *key; /* of its first changed question */
} ChangedRow;

static gboolean
can_load (OwnRules *self, GError **error)
{
  fill_in (self);

  g_autoptr (SafeguardLayers) layers = load (self, error);

  return layers != NULL;
}

/* Uses all of @rows apart from the one at @except, or none of them if they do not load together. */
static gboolean
try_together (OwnRules *self, const GArray *rows, guint except)
{
  for (guint i = 0; i < rows->len; i++)
    if (i != except)
      g_hash_table_remove (self->form.left_out, g_array_index (rows, ChangedRow, i).id);
  if (can_load (self, NULL))
    return TRUE;
  for (guint i = 0; i < rows->len; i++)
    g_hash_table_add (self->form.left_out, (char *)g_array_index (rows, ChangedRow, i).id);

  return FALSE;
}

/* Tries each of @rows that is still left out. Returns whether any of them could be used. */
static gboolean
try_each (OwnRules *self, const GArray *rows, gboolean should_reject)
{
  gboolean is_any_used = FALSE;

  SAFEGUARD_ARRAY_FOREACH (const ChangedRow, row, rows)
    {
      g_autoptr (GError) error = NULL;

      if (!g_hash_table_remove (self->form.left_out, row->id))
        continue;
      if (can_load (self, &error))
        {
          is_any_used = TRUE;
          continue;
        }
      if (should_reject)
        reject_row (self, row->key, error);
      g_hash_table_add (self->form.left_out, (char *)row->id);
    }

  return is_any_used;
}

/* Some answers are valid only together, as when two levels swap names. So this tries all of a
 * subject's @rows, then all but one, and only then one at a time. The later of two answers that
 * conflict is rejected. */
static void
try_subject (OwnRules *self, const GArray *rows)
{
  gboolean is_settled = rows->len == 1;

  for (guint except = rows->len + 1; !is_settled && except-- > 0;)
    is_settled = try_together (self, rows, except);
  while (!is_settled)
    is_settled = !try_each (self, rows, FALSE);
  try_each (self, rows, TRUE);
}

static void
leave_out_rejected (OwnRules *self)
{
  /* The changed rows of each subject. The subject with the latest answer comes last. */
  g_autoptr (GPtrArray) subjects = g_ptr_array_new_with_free_func ((GDestroyNotify)g_array_unref);

  SAFEGUARD_NODE_FOREACH (answer, self->answers)
    {
      SafeguardOwnRow *row = NULL;
      const SafeguardOwnQuestion *question
          = safeguard_own_form_find (&self->form, answer->key, &row);
      GArray *rows = NULL;

      if (question == NULL || !question->is_changed || row->is_adoption
          || !g_hash_table_add (self->form.left_out, (char *)row->id))
        continue;
      for (guint i = 0; rows == NULL && i < subjects->len; i++)
        if (g_str_equal (g_array_index ((GArray *)subjects->pdata[i], ChangedRow, 0).subject,
                         row->subject))
          rows = g_ptr_array_steal_index (subjects, i);
      if (rows == NULL)
        rows = g_array_new (FALSE, FALSE, sizeof (ChangedRow));
      g_array_append_vals (rows, &(ChangedRow){row->subject, row->id, question->key}, 1);
      g_ptr_array_add (subjects, rows);
    }
  for (guint i = 0; i < subjects->len; i++)
    try_subject (self, subjects->pdata[i]);
  fill_in (self);
}

/* An overlay cannot change an area's rules on a date before they start. */
static SafeguardDayNumber
find_base_start (const SafeguardLayers *layers)
{
  SafeguardDayNumber start = 0;

  for (guint i = 0; i < safeguard_layers_get_n_packs (layers); i++)
    {
      const SafeguardPack *pack = safeguard_layers_get_pack (layers, i);

      if (!safeguard_own_is_national (pack) && !safeguard_own_is_model (pack)
          && safeguard_pack_get_beside (pack) == NULL)
        start = MAX (start, safeguard_pack_get_from (pack));
    }

  return start;
}

static void
apply_answers (OwnRules *self)
{
  SafeguardOwnForm *form = &self->form;
  g_autoptr (GError) error = NULL;

  if (!fill_in (self))
    return;
  form->before = load (self, &error);
  if (form->before != NULL)
    {
      self->base_from = find_base_start (form->before);
      fill_in (self);
      form->after = load (self, NULL);
      if (form->after == NULL && self->answers != NULL)
        leave_out_rejected (self);
      if (form->after == NULL)
        form->after = load (self, &error);
    }
  if (form->after != NULL)
    {
      fill_in (self);
      g_ptr_array_extend (self->warnings, form->warnings, NULL, NULL);
      return;
    }
  g_ptr_array_add (self->problems,
                   (char *)describe_issue (self, safeguard_error_peek_issue (error), NULL));
  self->overlay = NULL;
}

/* --- a pack that the partnership already has */

static void
check_file (OwnRules *self, const SafeguardPackText *file)
{
  g_autoptr (GListModel) issues
      = safeguard_catalogue_check_text (self->form.interview.catalogue, file);

  for (guint i = 0; i < g_list_model_get_n_items (issues); i++)
    {
      SafeguardIssue *issue = safeguard_list_peek (issues, i);

      if (safeguard_issue_get_severity (issue) == SAFEGUARD_ISSUE_SEVERITY_ERROR)
        {
          if (self->problems->len < MAX_FILE_PROBLEMS)
            add_problem (self, issue);
        }
      else if (safeguard_issue_get_code (issue) == SAFEGUARD_ERROR_LOOSER_TIMESCALE)
        g_ptr_array_add (self->warnings,
                         (char *)PRINT ("Line %u of the file allows more time than the national or "
                                        "local rule for the same duty. Check that timescale.",
                                        safeguard_issue_get_line (issue)));
    }
}

static gboolean
open_file (OwnRules *self, const SafeguardPackText *file)
{
  g_autoptr (GError) error = NULL;

  check_file (self, file);
  if (self->problems->len > 0)
    return FALSE;

  SafeguardCatalogue *with
      = safeguard_catalogue_with_text (self->form.interview.catalogue, file, &self->file, &error);

  if (with == NULL)
    {
      add_problem (self, safeguard_error_peek_issue (error));
      return FALSE;
    }
  g_object_unref (self->form.interview.catalogue);
  self->form.interview.catalogue = with;

  const SafeguardNode *by = safeguard_adopts_get (self->file, "by");

  self->area = safeguard_pack_get_area (self->file);
  self->form.is_shared = safeguard_pack_get_areas (self->file)[1] != NULL;
  self->from = safeguard_pack_get_from (self->file);
  self->by = by != NULL ? by->text : NULL;

  return TRUE;
}

/* --- the answer */

static const char *
describe_use (OwnRules *self)
{
  SafeguardDayNumber today = self->form.interview.today;
  SafeguardDayNumber to = self->file != NULL ? safeguard_pack_get_to (self->file) : 0;
  const char *from = safeguard_own_form_format_date (&self->form, self->from);
  const char *rules = PRINT ("%s's own rules%s", get_area_name (self),
                             self->by != NULL ? PRINT (", adopted by %s", self->by) : "");
  const char *comma = self->by != NULL ? "," : "";

  if (to != 0 && to < today)
    return PRINT ("%s%s expired on %s.", rules, comma,
                  safeguard_own_form_format_date (&self->form, to));
  if (self->from > today)
    return PRINT ("%s%s start on %s. They are not used for earlier dates.", rules, comma, from);

  return PRINT ("Using %s%s %s.%s", rules, self->by != NULL ? " on" : ", in force since", from,
                self->start > MAX (self->from, self->base_from)
                    ? PRINT (" The latest changes apply to matters that start on or after %s.",
                             safeguard_own_form_format_date (&self->form, self->start))
                    : "");
}

static void
write_saved_changes (OwnRules *self, SafeguardJson *builder)
{
  safeguard_json_set_name (builder, "saved_changes");
  safeguard_json_begin_object (builder);
  safeguard_json_add_text (
      builder, "file",
      PRINT ("%s-changes.yaml",
             safeguard_node_say (self->saved_changes, SAFEGUARD_PACK_CHANGES_TO)));
  safeguard_json_set_name (builder, "answers");
  safeguard_json_begin_object (builder);
  SAFEGUARD_NODE_FOREACH (answer, self->answers)
    if (answer->text != NULL)
      safeguard_json_add_text (builder, answer->key, answer->text);
  safeguard_json_add_text (builder, AMENDS, self->saved_text);
  safeguard_json_end_object (builder);
  safeguard_json_end_object (builder);
}

static void
write_overview (OwnRules *self, SafeguardJson *builder)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardArrangements) rules
      = safeguard_arrangements_new_for_policy (self->policy, &error);
  g_autoptr (SafeguardOverview) overview = rules != NULL ? safeguard_overview_new (rules) : NULL;

  if (overview != NULL)
    safeguard_overview_write (overview, builder);
  else
    g_ptr_array_add (self->warnings,
                     (char *)describe_issue (self, safeguard_error_peek_issue (error), NULL));
}

static void
write_json (OwnRules *self, SafeguardJson *builder)
{
  gboolean is_usable = self->form.after != NULL;

  safeguard_json_add_text (builder, "area", is_usable ? self->area : NULL);
  safeguard_json_add_text (builder, "says", is_usable ? describe_use (self) : NULL);
  safeguard_json_add_boolean (builder, "uses_file", self->file != NULL);
  safeguard_json_add_text (builder, "file",
                           self->overlay != NULL ? PRINT ("%s.yaml", get_id (self)) : NULL);
  safeguard_json_add_text (builder, "pack", self->overlay);
  if (is_usable)
    write_overview (self, builder);
  safeguard_json_add_strings (builder, "problems", self->problems);
  safeguard_json_add_strings (builder, "warnings", self->warnings);
  if (self->saved_changes != NULL)
    write_saved_changes (self, builder);
  safeguard_own_form_write_json (&self->form, builder);
  safeguard_headline_keep (
      builder, NULL, is_usable ? describe_use (self) : "These rules cannot be used yet.", NULL);
}

/* Writes the answer, unless @builder is NULL, if @file is exactly what its stored answers give, or
 * has only the changes to another pack. Any other file that someone has edited is used as it is, so
 * that the edits are not lost. */
static gboolean
write_stored (SafeguardCatalogue *catalogue,
              const SafeguardPackText *file,
              SafeguardDayNumber today,
              SafeguardJson *builder)
{
  gsize length;
  const char *text = g_bytes_get_data (file->bytes, &length);
  g_autoptr (SafeguardDocument) stored
      = safeguard_document_read (file->name, text != NULL ? text : "", length, NULL);
  const SafeguardNode *root = stored != NULL ? safeguard_document_get_root (stored) : NULL;
  const SafeguardNode *answers = safeguard_node_get (root, ANSWERS);

  if (answers == NULL || answers->kind != SAFEGUARD_NODE_MAP)
    return FALSE;

  g_auto (OwnRules) rules;

  own_rules_init (&rules, catalogue, answers, today);
  rules.saved_text = safeguard_own_form_take (&rules.form, g_strndup (text, length));
  if (builder != NULL && safeguard_node_say (root, SAFEGUARD_PACK_CHANGES_TO) != NULL)
    {
      rules.saved_changes = root;
      g_ptr_array_add (rules.problems, (char *)"This file has only your changes. Open it together "
                                               "with the rules file that you changed.");
      write_json (&rules, builder);
      return TRUE;
    }
  if (read_editions (&rules, rules.saved_text, TRUE))
    apply_answers (&rules);

  g_autoptr (SafeguardDocument) written
      = rules.overlay != NULL
            ? safeguard_document_read (file->name, rules.overlay, strlen (rules.overlay), NULL)
            : NULL;

  if (written == NULL || !safeguard_node_equal (root, safeguard_document_get_root (written)))
    return FALSE;
  if (builder != NULL)
    write_json (&rules, builder);

  return TRUE;
}

void
safeguard_own_rules_write (SafeguardCatalogue *catalogue,
                           const SafeguardNode *answers,
                           const SafeguardPackText *file,
                           SafeguardDayNumber today,
                           SafeguardJson *builder)
{
  if (file != NULL && answers == NULL && write_stored (catalogue, file, today, builder))
    return;

  g_auto (OwnRules) rules;

  own_rules_init (&rules, catalogue, answers, today);

  const char *amends = safeguard_node_say (answers, AMENDS);

  /* A full set of answers amends the overlay that they came from. */
  if (file != NULL && safeguard_node_get (answers, "area") != NULL
      && write_stored (catalogue, file, today, NULL))
    {
      amends
          = safeguard_own_form_take (&rules.form, g_strndup (g_bytes_get_data (file->bytes, NULL),
                                                             g_bytes_get_size (file->bytes)));
      file = NULL;
    }
  if (amends != NULL && !read_editions (&rules, amends, TRUE))
    g_ptr_array_add (
        rules.problems,
        (char *)"The rules that you are amending cannot be read. Use the file as it was saved.");
  else if (file == NULL || open_file (&rules, file))
    apply_answers (&rules);
  write_json (&rules, builder);
}
