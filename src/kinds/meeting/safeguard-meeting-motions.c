/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Which votes are on the same motion, and which referrals are still waiting for a decision. */
#include "safeguard-meeting-motions-private.h"

#include "safeguard-kind-meeting-private.h"
#include "safeguard-meeting-private.h"
#include "safeguard-name-key-private.h"
#include "safeguard-step-wording-private.h"

/* Whether @text has one of the words that the packs list under `motions.@key`. */
static gboolean
has_listed_word (const SafeguardVote *vote, const char *key, const char *text)
{
  g_auto (GStrv) listed = g_strsplit (
      safeguard_step_wording_peek (vote->governance->layers, "meeting", "motions", key), " ", -1);
  g_auto (GStrv) words = g_str_tokenize_and_fold (text, NULL, NULL);

  for (char **word = words; *word != NULL; word++)
    if (g_strv_contains ((const char *const *)listed, *word))
      return TRUE;

  return FALSE;
}

static const char *
get_decision (const SafeguardVote *vote)
{
  return vote->unlisted != NULL ? vote->unlisted : vote->rule->id;
}

/* Two such votes may be about different children. */
static gboolean
may_be_about_child (const SafeguardVote *vote)
{
  return safeguard_vote_rule_is_to_notify (vote->rule)
         || has_listed_word (vote, "about-a-child", get_decision (vote));
}

static gboolean
is_budget (const SafeguardVote *vote)
{
  return vote->rule != vote->governance->other_votes && !may_be_about_child (vote)
         && has_listed_word (vote, "need-no-item", vote->rule->id);
}

const char *
safeguard_vote_get_subject (const SafeguardVote *vote, SafeguardEvent *event)
{
  return vote->unlisted != NULL || vote->rule != vote->governance->other_votes
             ? vote->unlisted
             : safeguard_event_peek_particular (event, "item");
}

/* --- the votes of one record */

GHashTable *
safeguard_motions_new (void)
{
  return safeguard_name_table_new (SAFEGUARD_NAME_OF_PERSON, NULL,
                                   (GDestroyNotify)g_hash_table_unref);
}

SafeguardVote *
safeguard_motions_add (GHashTable *motions, SafeguardVote *vote, SafeguardEvent *event)
{
  const char *item = safeguard_event_peek_particular (event, "item");

  if (item == NULL ? !is_budget (vote) : may_be_about_child (vote))
    return NULL;
  if (!g_hash_table_contains (motions, get_decision (vote)))
    g_hash_table_insert (motions, (gpointer)get_decision (vote),
                         safeguard_name_table_new (SAFEGUARD_NAME_OF_PERSON, NULL, NULL));

  GHashTable *by_item = g_hash_table_lookup (motions, get_decision (vote));
  gpointer key = (gpointer)(item != NULL ? item : "");

  /* A reply by email often leaves out the item of the only budget motion. */
  if (item == NULL && g_hash_table_size (by_item) == 1)
    {
      GHashTableIter iter;

      g_hash_table_iter_init (&iter, by_item);
      g_hash_table_iter_next (&iter, &key, NULL);
    }

  SafeguardVote *earlier = g_hash_table_lookup (by_item, key);

  g_hash_table_insert (by_item, key, vote);

  return earlier;
}

static SafeguardVoterEntry *
ensure_entry (SafeguardVote *vote, const SafeguardVoterEntry *like)
{
  for (guint i = 0; i < vote->entries->len; i++)
    if (g_str_equal (((SafeguardVoterEntry *)vote->entries->pdata[i])->voter, like->voter))
      return vote->entries->pdata[i];

  SafeguardVoterEntry *entry = g_new (SafeguardVoterEntry, 1);

  *entry = (SafeguardVoterEntry){g_strdup (like->voter), like->seat, like->place};
  g_ptr_array_add (vote->entries, entry);

  return entry;
}

static int
compare_places (gconstpointer a, gconstpointer b)
{
  guint one = (guint)(*(SafeguardVoterEntry *const *)a)->place;
  guint other = (guint)(*(SafeguardVoterEntry *const *)b)->place;

  return (one > other) - (one < other);
}

void
safeguard_vote_replace (SafeguardVote *vote, SafeguardVote *earlier)
{
  earlier->is_replaced = vote->replaces_another = TRUE;
  for (guint i = 0; i < earlier->entries->len; i++)
    {
      const SafeguardVoterEntry *old = earlier->entries->pdata[i];
      SafeguardVoterEntry *entry = ensure_entry (vote, old);

      entry->conflict |= old->conflict;
      if (entry->ballot != 0)
        continue;
      entry->ballot = old->ballot;
      entry->is_not_attending = old->is_not_attending;
    }
  g_ptr_array_sort (vote->entries, compare_places);
}

/* --- referrals */

static gboolean
is_waiting (const SafeguardMeetingDecision *decision)
{
  return decision->vote != NULL && decision->vote->outcome == SAFEGUARD_VOTE_OUTCOME_REFERRED
         && !decision->vote->vote->is_replaced && !decision->vote->is_followed_up;
}

static gboolean
is_final (const SafeguardMeetingDecision *decision)
{
  if (decision->is_in_doubt && decision->confirmed == 0)
    return FALSE;
  if (decision->vote == NULL)
    return TRUE;

  const SafeguardVoteRuling *ruling = decision->vote;
  gboolean is_lost = ruling->counted == SAFEGUARD_VOTE_OUTCOME_NOT_CARRIED
                     && ruling->vote->quorate != SAFEGUARD_QUORATE_NO;

  return !ruling->vote->is_replaced && (decision->is_agreed || is_lost);
}

static gboolean
is_same_name (const char *one, const char *other)
{
  return one != NULL && other != NULL
         && safeguard_name_matches (one, other, SAFEGUARD_NAME_OF_PERSON);
}

/* Whether @text has every word of @subject, apart from an opening "the". Both may be NULL. */
static gboolean
mentions (const char *text, const char *subject)
{
  if (subject != NULL && g_ascii_strncasecmp (subject, "the ", strlen ("the ")) == 0)
    subject += strlen ("the ");

  return text != NULL && subject != NULL && g_str_match_string (subject, text, FALSE);
}

static gboolean
is_about (const SafeguardMeetingDecision *later, const SafeguardMeetingDecision *referred)
{
  const SafeguardVote *vote = referred->vote->vote;
  const char *item = safeguard_event_peek_particular (referred->event, "item");
  const char *later_item = safeguard_event_peek_particular (later->event, "item");
  gboolean is_general = vote->rule == vote->governance->other_votes;
  gboolean items_differ = item != NULL && later_item != NULL && !is_same_name (item, later_item);
  const char *subject
      = is_general ? safeguard_vote_get_subject (vote, referred->event) : vote->rule->about;
  const SafeguardVote *again = later->vote != NULL ? later->vote->vote : NULL;

  if (may_be_about_child (vote) && items_differ)
    return FALSE;
  if (again != NULL && again->rule != again->governance->other_votes)
    return g_str_equal (again->rule->id, vote->rule->id);
  if (again == NULL && has_listed_word (vote, "put-off", later->what))
    return FALSE;
  /* A vote with no subject can only be matched by another. */
  if (subject == NULL && is_general)
    return again != NULL;

  return mentions (later->what, subject) || mentions (later_item, subject)
         || (vote->unlisted == NULL && is_same_name (item, later_item));
}

typedef struct
{
  SafeguardReferral referral;
  SafeguardDayNumber day;
} Entry;

static int
compare_days (gconstpointer a, gconstpointer b)
{
  const Entry *one = a, *other = b;

  /* On one date, a referral comes before the decision that answers it. */
  return one->day != other->day
             ? (int)one->day - (int)other->day
             : is_waiting (&other->referral.decision) - is_waiting (&one->referral.decision);
}

/* Removes the referrals that @entry decides. One decision is never about two children. */
static void
settle (GArray *waiting, const SafeguardReferral *entry, const char *body)
{
  for (guint i = 0; i < waiting->len; i++)
    {
      const SafeguardMeetingDecision *referred
          = &g_array_index (waiting, SafeguardReferral, i).decision;
      const SafeguardVote *vote = referred->vote->vote;

      if (!safeguard_vote_ruling_goes_to (referred->vote, body)
          || !is_about (&entry->decision, referred))
        continue;

      gboolean is_one_of_many = may_be_about_child (vote)
                                || (vote->rule == vote->governance->other_votes
                                    && safeguard_vote_get_subject (vote, referred->event) == NULL);

      g_array_remove_index (waiting, i--);
      if (is_one_of_many)
        return;
    }
}

GArray *
safeguard_meetings_list_referrals (const GPtrArray *results)
{
  g_autoptr (GArray) entries = g_array_new (FALSE, FALSE, sizeof (Entry));
  GArray *waiting = g_array_new (FALSE, FALSE, sizeof (SafeguardReferral));

  for (guint i = 0; i < results->len; i++)
    {
      g_autoptr (GArray) decisions = safeguard_meeting_list_decisions (results->pdata[i]);

      for (guint j = 0; j < decisions->len; j++)
        {
          SafeguardMeetingDecision one = g_array_index (decisions, SafeguardMeetingDecision, j);

          g_array_append_vals (entries,
                               &(Entry){{i, one}, safeguard_event_peek_moment (one.event)->day}, 1);
        }
    }
  g_array_sort (entries, compare_days);
  for (guint i = 0; i < entries->len; i++)
    {
      const SafeguardReferral *one = &g_array_index (entries, Entry, i).referral;
      const SafeguardMeetingRuling *meeting
          = safeguard_result_get_meeting (results->pdata[one->position]);

      if (is_waiting (&one->decision))
        g_array_append_vals (waiting, one, 1);
      else if (meeting != NULL && is_final (&one->decision))
        settle (waiting, one, meeting->meeting->body->id);
    }

  return waiting;
}
