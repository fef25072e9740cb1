/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Who decides on a matter. It asks `may` for everybody, so the two always agree. */
#include "safeguard-who-private.h"

#include <string.h>

#include "safeguard-gap-private.h"
#include "safeguard-headline-private.h"
#include "safeguard-json-private.h"
#include "safeguard-list-private.h"
#include "safeguard-near-names-private.h"
#include "safeguard-phrase-private.h"
#include "safeguard-rights-private.h"

typedef struct
{
  SafeguardGovernance *governance;
  const char *matter;
  SafeguardDayNumber day;
  GPtrArray *rights;    /* of SafeguardRight, borrowed: the matter's current rights */
  GPtrArray *everybody; /* borrowed ids */
} Matter;

static void
matter_clear (Matter *self)
{
  g_clear_pointer (&self->rights, g_ptr_array_unref);
  g_clear_pointer (&self->everybody, g_ptr_array_unref);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Matter, matter_clear)

static void
add_once (GPtrArray *ids, const char *const *more)
{
  for (guint i = 0; more[i] != NULL; i++)
    if (!g_ptr_array_find_with_equal_func (ids, more[i], g_str_equal, NULL))
      g_ptr_array_add (ids, (gpointer)more[i]);
}

static void
matter_look_up (Matter *self, SafeguardGovernance *governance, const char *matter)
{
  const SafeguardAssuranceRules *rules = governance->assurance;
  g_autofree const char **actors = safeguard_actors_list_ids (governance->actors);

  self->governance = governance;
  self->matter = matter;
  self->day = safeguard_layers_get_on (governance->layers);
  self->rights = g_ptr_array_new ();
  self->everybody = g_ptr_array_new ();
  add_once (self->everybody, (const char *const *)governance->body_ids);
  add_once (self->everybody, actors);
  add_once (self->everybody, (const char *const *)governance->seat_ids);
  for (guint i = 0; i < rules->rights->len; i++)
    {
      const SafeguardRight *right = g_ptr_array_index (rules->rights, i);

      if (right->act != NULL && safeguard_right_is_in_time (right, self->day)
          && safeguard_right_is_about (rules, right, right->act, matter))
        g_ptr_array_add (self->rights, (gpointer)right);
    }
}

/* --- which acts there are */

#define OTHER_ACTS 2

/* Deciding ranks first, then signing, then everything else. */
static guint
rank_of (const char *act)
{
  return safeguard_act_means ("decide", act)     ? 0
         : safeguard_act_means ("sign-off", act) ? 1
                                                 : OTHER_ACTS;
}

/* The distinct acts that someone has a right to do. (transfer container) */
static GPtrArray *
list_acts (const Matter *self)
{
  GPtrArray *acts = g_ptr_array_new ();

  for (guint rank = 0; rank <= OTHER_ACTS; rank++)
    for (guint i = 0; i < self->rights->len; i++)
      {
        const SafeguardRight *right = g_ptr_array_index (self->rights, i);
        const char *const act[] = {right->act, NULL};

        if (!right->forbidden && rank_of (right->act) == rank)
          add_once (acts, act);
      }

  return acts;
}

/* --- who */

/* Whether the area's own document says it, and not one that it builds on. */
static gboolean
is_own (const Matter *self, const SafeguardRight *right)
{
  return g_list_model_get_n_items (right->citations) > 0
         && g_strcmp0 (safeguard_citation_get_edition (safeguard_list_peek (right->citations, 0)),
                       safeguard_layers_get_edition (self->governance->layers))
                == 0;
}

/* Whoever a document names for the act, in its words. (transfer container): ends in NULL */
static const char **
list_named (const Matter *self, const char *act)
{
  GPtrArray *ids = g_ptr_array_new ();

  for (guint i = 0; i < self->rights->len; i++)
    {
      const SafeguardRight *right = g_ptr_array_index (self->rights, i);

      if (!right->forbidden && strcmp (right->act, act) == 0)
        add_once (ids, (const char *const *)right->bodies);
    }
  g_ptr_array_add (ids, NULL);

  return (const char **)g_ptr_array_free (ids, FALSE);
}

/* Everybody who may: those named, and who acts for them. (transfer container): ends in NULL */
static const char **
list_who_may (const Matter *self, const char *act)
{
  GPtrArray *ids = g_ptr_array_new ();

  for (guint i = 0; i < self->everybody->len; i++)
    {
      const char *id = g_ptr_array_index (self->everybody, i);
      SafeguardRightFound found;

      safeguard_rights_judge (self->governance, id, act, self->matter, self->day, &found);
      if (found.ground == SAFEGUARD_RIGHT_HELD)
        g_ptr_array_add (ids, (gpointer)id);
    }
  g_ptr_array_add (ids, NULL);

  return (const char **)g_ptr_array_free (ids, FALSE);
}

/* --- writing */

/* "recommend the action plan (the Practice Improvement Partnership)", the first first. */
static void
write_before (const Matter *self, const SafeguardRight *right, SafeguardJson *builder)
{
  const SafeguardAssuranceRules *rules = self->governance->assurance;
  g_autoptr (GPtrArray) before = NULL;
  guint position = 0;

  g_ptr_array_find (rules->rights, right, &position);
  before = safeguard_rights_list_before (rules, position);
  safeguard_json_begin_list (builder, "before");
  for (guint i = 0; i < before->len; i++)
    {
      const SafeguardRight *step = g_ptr_array_index (before, i);
      g_autofree char *words = safeguard_right_in_words (rules, step);
      g_autofree char *holders = safeguard_right_holders_in_words (rules, step);
      g_autofree char *text = g_strdup_printf ("%s (%s)", words, holders);

      safeguard_json_put_text (builder, text);
    }
  safeguard_json_end_array (builder);
}

static void
write_right (const Matter *self, const SafeguardRight *right, SafeguardJson *builder)
{
  safeguard_json_begin_object (builder);
  safeguard_right_write (self->governance->assurance, right, builder);
  safeguard_json_add_boolean (builder, "reserved", right->reserved);
  safeguard_json_add_boolean (builder, "own", is_own (self, right));
  write_before (self, right, builder);
  safeguard_json_add_text (
      builder, "open",
      right->gap != NULL ? safeguard_gaps_says (self->governance->gaps, right->gap) : NULL);
  safeguard_json_add_text (builder, "note", right->note);
  safeguard_json_add_list (builder, "citations", right->citations, safeguard_citation_write);
  safeguard_json_end_object (builder);
}

/* Writes the rights for @act, or the prohibitions if it is NULL. */
static void
write_rights (const Matter *self, const char *name, const char *act, SafeguardJson *builder)
{
  safeguard_json_begin_list (builder, name);
  for (guint i = 0; i < self->rights->len; i++)
    {
      const SafeguardRight *right = g_ptr_array_index (self->rights, i);

      if (right->forbidden == (act == NULL) && (act == NULL || strcmp (right->act, act) == 0))
        write_right (self, right, builder);
    }
  safeguard_json_end_array (builder);
}

/* The ids of the act's holders, ending in NULL. With @own, they come from the area's own document,
 * and otherwise from the other layers. @open says whether it is undecided which of them has the
 * right. (transfer container) */
static const char **
list_named_by (const Matter *self, const char *act, gboolean own, gboolean *open)
{
  GPtrArray *ids = g_ptr_array_new ();

  *open = FALSE;
  for (guint i = 0; i < self->rights->len; i++)
    {
      const SafeguardRight *right = g_ptr_array_index (self->rights, i);

      if (right->forbidden || strcmp (right->act, act) != 0 || is_own (self, right) != own)
        continue;
      add_once (ids, (const char *const *)right->bodies);
      *open = *open || (right->gap != NULL && g_strv_length (right->bodies) > 1);
    }
  g_ptr_array_add (ids, NULL);

  return (const char **)g_ptr_array_free (ids, FALSE);
}

/* "the chair or the partners", where it is open which; (transfer full) */
static char *
name_some (const Matter *self, const char **ids, gboolean open)
{
  const SafeguardAssuranceRules *rules = self->governance->assurance;
  GString *text;

  if (!open)
    return safeguard_assurance_rules_list_bodies (rules, ids);
  text = g_string_new (NULL);
  for (guint i = 0; ids[i] != NULL; i++)
    g_string_append_printf (text, "%s%s", i > 0 ? " or " : "",
                            safeguard_assurance_rules_body_name (rules, ids[i]));

  return g_string_free (text, FALSE);
}

/* Returns "anybody" if the right has no holder. Those whom only national rules name do not decide
 * jointly with the local holders, so they are listed @apart or omitted. (transfer full) */
static char *
name_holders (const Matter *self, const char *act, gboolean apart)
{
  gboolean own_open, others_open, more = FALSE;
  g_autofree const char **own = list_named_by (self, act, TRUE, &own_open);
  g_autofree const char **others = list_named_by (self, act, FALSE, &others_open);

  if (own[0] == NULL)
    return others[0] != NULL ? name_some (self, others, others_open) : g_strdup ("anybody");
  for (guint i = 0; others[i] != NULL; i++)
    more = more || !g_strv_contains (own, others[i]);
  if (!apart || !more)
    return name_some (self, own, own_open);

  g_autofree char *first = name_some (self, own, own_open);
  g_autofree char *second = name_some (self, others, others_open);

  return g_strdup_printf ("%s (or, under the national rules, %s)", first, second);
}

static void
write_act (const Matter *self, const char *act, SafeguardJson *builder)
{
  g_autofree const char **named = list_named (self, act);
  g_autofree const char **may = list_who_may (self, act);
  g_autofree char *words = safeguard_right_id_in_words (act);
  g_autofree char *names = name_holders (self, act, TRUE);

  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "act", act);
  safeguard_json_add_text (builder, "words", words);
  safeguard_json_add_texts (builder, "who", named);
  safeguard_json_add_text (builder, "holders", names);
  safeguard_json_add_texts (builder, "may", may);
  write_rights (self, "rights", act, builder);
  safeguard_json_end_object (builder);
}

/* Names whoever decides, or otherwise the first step, as in "the budget: for the partners to agree,
 * and for the Executive to set". */
static char *
sum_up (const Matter *self, const GPtrArray *acts, const char *name)
{
  GString *text = g_string_new (name);

  if (acts->len == 0)
    g_string_printf (text,
                     "libsafeguard includes no rule about who decides on %s. Check your "
                     "partnership's own arrangements",
                     name);
  for (guint i = 0; i < acts->len; i++)
    {
      const char *act = g_ptr_array_index (acts, i);
      g_autofree char *words = safeguard_right_id_in_words (act);
      g_autofree char *names = name_holders (self, act, FALSE);

      if (i > 0 && (rank_of (act) == OTHER_ACTS || rank_of (act) != rank_of (acts->pdata[0])))
        break;
      g_string_append_printf (text, "%s for %s to %s", i == 0 ? ":" : ", and", names, words);
    }

  return g_string_free (text, FALSE);
}

static void
reject (const SafeguardGovernance *self, const char *said, GError **error)
{
  const GPtrArray *rights = self->assurance->rights;
  g_autoptr (SafeguardNames) names = safeguard_names_new ();
  g_autofree char *subject = g_strdup_printf ("the policy for %s lists no decision about",
                                              safeguard_layers_get_area (self->layers));

  for (guint i = 0; i < rights->len; i++)
    {
      const SafeguardRight *right = g_ptr_array_index (rights, i);

      if (right->matter != NULL)
        safeguard_names_add (names, right->matter, NULL);
    }
  safeguard_names_refuse (names, said, SAFEGUARD_ERROR_UNKNOWN_MATTER, subject, error);
}

/* The source of a right to the first of @acts, preferring one that is not the model's. NULL if
 * there is none. */
static GListModel *
cite_answer (const Matter *self, const GPtrArray *acts)
{
  GListModel *citations = NULL;

  for (guint i = 0; acts->len > 0 && i < self->rights->len; i++)
    {
      const SafeguardRight *right = g_ptr_array_index (self->rights, i);

      if (right->forbidden || strcmp (right->act, acts->pdata[0]) != 0)
        continue;
      citations = right->citations;
      if (safeguard_citations_get_basis (citations, SAFEGUARD_BASIS_GUIDANCE)
          != SAFEGUARD_BASIS_MODEL)
        break;
    }

  return citations;
}

gboolean
safeguard_deciders_write (SafeguardGovernance *self,
                          const char *said,
                          SafeguardJson *builder,
                          GError **error)
{
  g_autofree char *listed = safeguard_rights_understand_matter (self, NULL, said);
  const char *near = safeguard_near_matter (self, NULL, said, listed);
  const char *matter = near != NULL ? near : listed;
  g_autofree char *name = NULL;
  g_autofree char *says = NULL;
  g_autoptr (GPtrArray) acts = NULL;
  g_auto (Matter) asked = {0};

  if (!safeguard_rights_know_matter (self, matter))
    {
      reject (self, said, error);
      return FALSE;
    }
  matter_look_up (&asked, self, matter);
  acts = list_acts (&asked);
  name = safeguard_right_matter_in_words (self->assurance, matter);
  says = sum_up (&asked, acts, name);

  g_autofree char *matched
      = safeguard_rights_is_same_name (matter, said)
            ? NULL
            : safeguard_phrase_fill ("who-matched", "name", name, (char *)NULL);

  safeguard_headline_keep (builder, matched, says, cite_answer (&asked, acts));
  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "matter", matter);
  safeguard_json_add_text (builder, "name", name);
  safeguard_json_add_text (builder, "says", says);
  safeguard_json_add_optional_text (builder, "matched", matched);
  safeguard_json_begin_list (builder, "acts");
  for (guint i = 0; i < acts->len; i++)
    write_act (&asked, g_ptr_array_index (acts, i), builder);
  safeguard_json_end_array (builder);
  write_rights (&asked, "forbidden", NULL, builder);
  safeguard_json_end_object (builder);

  return TRUE;
}
