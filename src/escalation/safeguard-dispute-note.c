/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Works out the subject, the parties and the process of a disagreement from a note. */
#include "safeguard-escalation-private.h"

#include <string.h>

#include "safeguard-list-private.h"
#include "safeguard-organisation-private.h"
#include "safeguard-places-private.h"

#define MAX_NAME_WORDS 6
/* Looking up a name is slow, and a note says early on who disagrees. */
#define MAX_PARTY_WORDS 500
#define PARTNERS "between-partners"
#define PRACTITIONERS "between-practitioners"

typedef struct
{
  const SafeguardActors *actors;
  GPtrArray *ids;     /* the parties that the policy knows; borrowed */
  GPtrArray *unknown; /* the names of the others; borrowed */
  GPtrArray *names;   /* of all of them, for people to read; borrowed */
  gboolean has_post;  /* a practitioner or a team is named, not only agencies */
} Parties;

static char *
join_words (char *const *words, guint n)
{
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < n; i++)
    g_string_append_printf (text, "%s%s", i > 0 ? " " : "", words[i]);

  return g_string_free (text, FALSE);
}

/* Adds the party that @name is the whole name of. Returns FALSE if there is none. */
static gboolean
take_name (Parties *self, const char *name)
{
  g_autofree char *id = g_strdelimit (g_strdup (name), " ", '-');
  const char *actor = safeguard_actors_find (self->actors, id, NULL);

  /* Any words may come before "academy", so a longer name could include another party. */
  if (actor == NULL && safeguard_common_names_find (name) == NULL
      && !safeguard_places_are_force_initials (name))
    return FALSE;

  g_autoptr (SafeguardOrganisation) who = safeguard_organisation_resolve (self->actors, name);
  SafeguardCalled called = who->called;

  if (actor == NULL)
    actor = who->agency;
  safeguard_texts_add_once (actor != NULL ? self->ids : self->unknown,
                            actor != NULL ? actor : called.name);

  gboolean is_post = called.kind == SAFEGUARD_CALLED_POST || called.kind == SAFEGUARD_CALLED_TEAM;

  safeguard_texts_add_once (self->names, is_post || actor == NULL
                                             ? called.name
                                             : safeguard_actors_name (self->actors, actor));
  self->has_post = self->has_post || is_post;

  return TRUE;
}

/* Takes the longest name at the start of @words. Returns how many words to skip. */
static guint
take_party (Parties *self, char *const *words)
{
  guint n = 0;

  while (n < MAX_NAME_WORDS && words[n] != NULL && strcmp (words[n], ",") != 0)
    n++;
  for (; n > 0; n--)
    {
      g_autofree char *name = join_words (words, n);
      /* "social care's decision" has lost its apostrophe. */
      g_autofree char *owner = strlen (name) > 3 && g_str_has_suffix (name, "s")
                                   ? g_strndup (name, strlen (name) - 1)
                                   : NULL;

      if (take_name (self, name) || (owner != NULL && take_name (self, owner)))
        return n;
    }

  return 1;
}

static void
read_parties (Parties *self, const char *note)
{
  g_auto (GStrv) words = safeguard_words_list_party_words (note);
  g_autofree const char **all
      = safeguard_words_name_all_partners (note) ? safeguard_actors_list_ids (self->actors) : NULL;

  for (guint i = 0; i < MAX_PARTY_WORDS && words[i] != NULL;)
    i += take_party (self, words + i);
  for (guint i = 0; all != NULL && all[i] != NULL; i++)
    if (safeguard_actors_is_partner (self->actors, all[i]))
      {
        safeguard_texts_add_once (self->ids, all[i]);
        safeguard_texts_add_once (self->names, safeguard_actors_name (self->actors, all[i]));
      }
}

/* If several processes fit, a note gets the likelier one. */
static const SafeguardLadder *
choose_process (SafeguardEscalation *escalation,
                const SafeguardDisputeSubject *subject,
                const char *matter,
                const SafeguardParties *parties,
                gboolean may_be_partners)
{
  const SafeguardLadder *ladder = NULL;
  gboolean of_partners
      = subject != NULL ? subject->topic != SAFEGUARD_TOPIC_CHILD : may_be_partners;

  /* Reviewing officers have their own process, even where we do not include it. */
  if (matter == NULL && subject != NULL
      && g_strcmp0 (subject->id, SAFEGUARD_MATTER_REVIEWING_OFFICER) == 0)
    return escalation->no_ladder;
  if (matter != NULL || (subject == NULL && may_be_partners))
    ladder = safeguard_escalation_choose (escalation, matter, matter != NULL, parties, NULL);

  gboolean another_may_apply
      = ladder != NULL && !ladder->otherwise
        && safeguard_escalation_find_passed_over (escalation, ladder, matter, parties) != NULL;

  if (ladder == NULL || another_may_apply)
    ladder = safeguard_escalation_find (escalation, of_partners ? PARTNERS : PRACTITIONERS, NULL);
  if (ladder == NULL)
    ladder = safeguard_escalation_find (escalation, of_partners ? PRACTITIONERS : PARTNERS, NULL);

  return ladder != NULL ? ladder : escalation->no_ladder;
}

/* "Subject: money. Parties: the police; a school." It repeats none of the note's own words. */
static char *
describe (const SafeguardDisputeSubject *subject,
          const Parties *parties,
          guint n_parties,
          gboolean is_concern)
{
  GString *text = g_string_new (NULL);
  guint n_named = parties->names->len;

  g_string_printf (text,
                   "Subject: %s. Parties: ", subject != NULL ? subject->name : "not identified");
  for (guint i = 0; i < n_named; i++)
    g_string_append_printf (text, "%s%s", i > 0 ? "; " : "",
                            (const char *)g_ptr_array_index (parties->names, i));
  if (n_parties > n_named)
    g_string_append (text, n_named > 0 ? " and others" : "more than two");
  else if (n_named == 0)
    g_string_append (text, "not identified");
  g_string_append_c (text, '.');
  if (is_concern)
    g_string_append (text,
                     " The note may describe harm to a child, which needs a separate assessment.");

  return g_string_free (text, FALSE);
}

SafeguardDispute *
safeguard_dispute_new_from_note (SafeguardEscalation *escalation,
                                 const char *id,
                                 const char *note,
                                 GError **error)
{
  g_autoptr (GPtrArray) ids = g_ptr_array_new ();
  g_autoptr (GPtrArray) unknown = g_ptr_array_new ();
  g_autoptr (GPtrArray) names = g_ptr_array_new ();
  Parties parties = {.actors = safeguard_procedure_peek_actors (escalation->no_ladder->procedure),
                     .ids = ids,
                     .unknown = unknown,
                     .names = names,
                     .has_post = FALSE};
  const SafeguardDisputeSubject *subject = safeguard_words_read_subject (note);
  const char *matter = subject != NULL && subject->id != NULL
                           ? safeguard_escalation_understand_matter (escalation, subject->id)
                           : NULL;
  SafeguardParties counted;

  read_parties (&parties, note);

  guint n_parties = MAX (ids->len + unknown->len, safeguard_words_say_many_agencies (note) ? 3 : 0);
  gboolean is_concern = safeguard_words_name_a_concern (note);
  g_autofree char *reading = describe (subject, &parties, n_parties, is_concern);

  g_ptr_array_add (ids, NULL);
  safeguard_parties_count (&counted, parties.actors, (const char *const *)ids->pdata,
                           n_parties > 0);
  counted.n = n_parties;

  gboolean has_many_agencies = n_parties > 2 && !parties.has_post && !is_concern;
  const SafeguardLadder *ladder
      = choose_process (escalation, subject, matter, &counted, has_many_agencies);
  SafeguardDispute *self = safeguard_dispute_new_on (
      escalation, ladder, id, ids->len > 1 ? (const char *const *)ids->pdata : NULL, error);

  if (self == NULL)
    return NULL;
  SAFEGUARD_PROCEEDING (self)->n_other_parties = n_parties - (ids->len - 1);
  SAFEGUARD_PROCEEDING (self)->parties_known = n_parties > 0;
  /* A note may leave parties out, but a stage for two agencies cannot suit three. */
  SAFEGUARD_PROCEEDING (self)->parties_guessed = !has_many_agencies;
  self->about = g_strdup (matter);
  self->subject = subject;
  self->was_found = matter != NULL;
  self->reading = g_steal_pointer (&reading);

  return self;
}
