/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Matches the names in a question by their words. Spelling is never corrected, because a lay member
 * is not a lead member. */
#include "safeguard-near-names-private.h"

#include "safeguard-assurance-private.h"
#include "safeguard-governance-unlisted-private.h"
#include "safeguard-offices-private.h"
#include "safeguard-rights-private.h"
#include "safeguard-stem-private.h"
#include "safeguard-who-private.h"

#include <string.h>

#define MAX_NAME_BYTES 200

/* A list of words has a space before and after each word. */
#define SMALL_WORDS " the a an and or of on for to about s its their our "
#define GROUP_WORDS SMALL_WORDS "group subgroup sub committee subcommittee meeting meetings "
#define QUESTION_WORDS SMALL_WORDS "who what is are role "
#define ASKING_WORDS QUESTION_WORDS "length two team operation "
/* These words do not change the matter. Any other word could: "the school budget". */
#define NEUTRAL_WORDS                                                                              \
  SMALL_WORDS "any all other future new relevant allocation allocations level levels lscb scp "

/* --- words */

static const char *
spell_out (const char *word)
{
  static const char *const words[][2]
      = {{"qa", "quality assurance"}, {"yos", "youth offending service"},
         {"ceo", "chief executive"},  {"caf", "common assessment framework"},
         {"exec", "executive"},       {"chairman", "chair"},
         {"chairwoman", "chair"},     {"chairperson", "chair"},
         {"advisor", "adviser"}};

  for (guint i = 0; i < G_N_ELEMENTS (words); i++)
    if (strcmp (word, words[i][0]) == 0)
      return words[i][1];

  return word;
}

/* The stems of the words of @text that are not in @ignored. */
static GStrv
list_stems (const char *text, const char *ignored)
{
  g_autofree char *key = safeguard_governance_make_key (text, ignored);
  g_auto (GStrv) words = g_strsplit (key, " ", -1);
  g_autoptr (GStrvBuilder) stems = g_strv_builder_new ();

  for (guint i = 0; words[i] != NULL; i++)
    {
      g_auto (GStrv) parts = g_strsplit (spell_out (words[i]), " ", -1);

      for (guint j = 0; parts[j] != NULL; j++)
        {
          g_autoptr (GString) stem = g_string_new (parts[j]);

          safeguard_stem_cut_inflection (stem);
          g_strv_builder_add (stems, stem->str);
        }
    }

  return g_strv_builder_end (stems);
}

static gboolean
is_name (const char *said)
{
  return strlen (said) <= MAX_NAME_BYTES && g_utf8_validate (said, -1, NULL);
}

static gboolean
has_words (const char *name, const char *said, const char *ignored)
{
  g_auto (GStrv) own = list_stems (name, ignored);
  g_auto (GStrv) asked = list_stems (said, ignored);

  for (guint i = 0; asked[i] != NULL; i++)
    if (!g_strv_contains ((const char *const *)own, asked[i]))
      return FALSE;

  return asked[0] != NULL;
}

static gboolean
has_same_words (const char *name, const char *said, const char *ignored)
{
  return has_words (name, said, ignored) && has_words (said, name, ignored);
}

/* Whether @said is the last word of @name, or the last before "of", "for" or a bracket. */
static gboolean
is_main_noun (const char *name, const char *said)
{
  static const char *const ends[] = {" of ", " for ", " (", ", "};
  g_autofree char *head = g_strdup (name);

  for (guint i = 0; i < G_N_ELEMENTS (ends); i++)
    {
      char *end = strstr (head, ends[i]);

      if (end != NULL)
        *end = '\0';
    }

  const char *space = strrchr (head, ' ');

  return has_words (space != NULL ? space : head, said, ASKING_WORDS);
}

/* One word says too little, unless it is the main noun: a child is not a child protection team. */
static gboolean
is_part_of_name (const char *name, const char *said)
{
  if (!has_words (name, said, ASKING_WORDS))
    return FALSE;

  g_auto (GStrv) asked = list_stems (said, QUESTION_WORDS);

  return g_strv_length (asked) > 1 || is_main_noun (name, said);
}

gboolean
safeguard_name_has_words (const char *name, const char *said)
{
  return is_name (said)
         && (is_part_of_name (name, said)
             || safeguard_likeness (said, name) >= SAFEGUARD_LIKENESS_SAME - 1);
}

gboolean
safeguard_name_has_every_word (const char *name, const char *said)
{
  return is_name (said) && is_part_of_name (name, said) && has_words (name, said, QUESTION_WORDS);
}

/* Collects matches, and gives a result only if they all agree. */
typedef struct
{
  const char *id;
  gboolean several;
} Match;

static void
match_add (Match *self, const char *id)
{
  self->several |= self->id != NULL && strcmp (self->id, id) != 0;
  self->id = id;
}

static const char *
match_get (const Match *self)
{
  return self->several ? NULL : self->id;
}

/* --- groups, agencies and posts */

static const SafeguardBody *
find_group (SafeguardGovernance *self, const char *said)
{
  SafeguardNaming naming;
  const SafeguardBody *body = safeguard_governance_match_group (self, said, &naming, NULL);
  Match match = {0};

  if (body != NULL && naming != SAFEGUARD_NAMING_UNLISTED)
    return body;
  for (guint i = 0; i < self->bodies->len; i++)
    {
      body = g_ptr_array_index (self->bodies, i);
      if (has_same_words (body->id, said, GROUP_WORDS)
          || has_same_words (body->name, said, GROUP_WORDS))
        match_add (&match, body->id);
    }

  return match_get (&match) != NULL ? safeguard_governance_find_body (self, match.id, NULL) : NULL;
}

/* What is left of "chair of the board" or "board chair" without the chair. NULL if @said does not
 * ask for a chair. */
static char *
remove_chair (const char *said)
{
  g_autofree char *key
      = safeguard_governance_make_key (said, ASKING_WORDS "should will must can does do ");
  g_auto (GStrv) words = g_strsplit (key, " ", -1);
  guint n = g_strv_length (words);

  if (n > 0 && has_same_words ("chair", words[0], ""))
    return g_strjoinv (" ", words + 1);
  if (n == 0 || !has_same_words ("chair", words[n - 1], ""))
    return NULL;
  g_clear_pointer (&words[n - 1], g_free);

  return g_strjoinv (" ", words);
}

/* Only a group has a chair, so "the rapid review" can mean the Rapid Review Panel. */
static const SafeguardBody *
find_chaired (SafeguardGovernance *self, const char *said)
{
  const SafeguardBody *body = find_group (self, said);
  Match match = {0};

  if (body != NULL)
    return body;
  for (guint i = 0; i < self->bodies->len; i++)
    {
      body = g_ptr_array_index (self->bodies, i);
      if (has_same_words (body->name, said, GROUP_WORDS "panel "))
        match_add (&match, body->id);
    }

  return match_get (&match) != NULL ? safeguard_governance_find_body (self, match.id, NULL) : NULL;
}

const SafeguardBody *
safeguard_near_chaired_group (SafeguardGovernance *self, const char *said)
{
  g_autofree char *group = is_name (said) ? remove_chair (said) : NULL;

  return group != NULL && *group != '\0' ? find_chaired (self, group) : NULL;
}

static gboolean
means_partnership (const SafeguardGovernance *self, const char *group)
{
  g_autofree char *called = safeguard_offices_find_called (self, group);
  const char *own = safeguard_actors_find (self->actors, called, NULL);
  const char *id = own != NULL ? own : called;

  return *group == '\0' || strcmp (group, "board") == 0 || strcmp (id, "partnership") == 0
         || strcmp (id, "safeguarding-partners") == 0;
}

/* @group is empty for "the chair", which means the chair of the partnership. */
static const char *
find_chair (SafeguardGovernance *self, const char *group)
{
  gboolean is_whole = means_partnership (self, group);
  const SafeguardBody *body = is_whole ? safeguard_governance_find_body (self, "partnership", NULL)
                                       : find_chaired (self, group);
  const char *national = safeguard_actors_find (self->actors, "partnership-chair", NULL);
  const char *chair = body != NULL ? safeguard_who_find_chair (self, body) : NULL;

  if (!is_whole)
    return chair;
  if (chair != NULL
      && safeguard_citations_get_basis (body->citations, SAFEGUARD_BASIS_LOCAL)
             != SAFEGUARD_BASIS_EXPIRED)
    return chair;

  return national != NULL ? national
                          : safeguard_actors_find (self->actors, "independent-chair", NULL);
}

static const char *
find_data_controller (SafeguardGovernance *self, const char *said)
{
  SafeguardProvision *rule
      = safeguard_provisions_find (self->assurance, "information", "controller", NULL);
  const char *const *who = rule != NULL ? safeguard_provision_get_values (rule, "who") : NULL;
  gboolean has_one_controller = who != NULL && who[0] != NULL && who[1] == NULL;

  if (!has_one_controller)
    return NULL;

  /* The text must have "controller", and can have the rest of that title. */
  if (has_words (said, "controller", "")
      && has_words ("designated data controller", said, ASKING_WORDS))
    return who[0];

  return NULL;
}

static const char *
find_with_words (SafeguardGovernance *self, const char *said)
{
  g_autofree const char **actors = safeguard_actors_list_ids (self->actors);
  Match match = {0};

  for (guint i = 0; i < self->bodies->len; i++)
    {
      const SafeguardBody *body = g_ptr_array_index (self->bodies, i);

      if (is_part_of_name (body->name, said))
        match_add (&match, safeguard_offices_first (self, body->id));
    }
  for (guint i = 0; actors[i] != NULL; i++)
    if (is_part_of_name (safeguard_actors_name (self->actors, actors[i]), said))
      match_add (&match, safeguard_offices_first (self, actors[i]));
  for (guint i = 0; i < self->seats->len; i++)
    {
      const SafeguardSeat *seat = g_ptr_array_index (self->seats, i);

      if (is_part_of_name (seat->name, said))
        match_add (&match, safeguard_offices_first (self, seat->id));
    }

  return match_get (&match);
}

const char *
safeguard_near_office (SafeguardGovernance *self, const char *said)
{
  SafeguardCalled called;

  if (!is_name (said))
    return NULL;
  /* A name that all of England uses keeps its meaning: a teacher is not the head teacher. */
  safeguard_offices_look_up (self, said, &called);

  g_autofree char *chaired = remove_chair (said);

  /* In "chair of the LSCB", the words before LSCB are not the name of another place. */
  if (called.name != NULL && !(called.of_elsewhere && chaired != NULL))
    return NULL;

  const SafeguardBody *group = chaired == NULL ? find_group (self, said) : NULL;
  const char *found = chaired != NULL ? find_chair (self, chaired)
                      : group != NULL ? group->id
                                      : find_data_controller (self, said);

  return found != NULL ? found : find_with_words (self, said);
}

/* --- acts */

/* "review and update" is one act, if both words mean the same. */
static char *
find_pair (const SafeguardGovernance *self, const char *said)
{
  g_auto (GStrv) parts = g_strsplit (said, " and ", 2);

  if (g_strv_length (parts) != 2)
    return NULL;

  g_autofree char *first = safeguard_near_act (self, parts[0]);
  g_autofree char *second = safeguard_near_act (self, parts[1]);

  return first != NULL && second != NULL && safeguard_act_means (first, second)
             ? g_steal_pointer (&first)
             : NULL;
}

char *
safeguard_near_act (const SafeguardGovernance *self, const char *said)
{
  const GPtrArray *rights = self->assurance->rights;
  g_auto (GStrv) words = safeguard_right_words (TRUE);
  Match match = {0};

  if (!is_name (said))
    return NULL;
  for (guint i = 0; i < rights->len; i++)
    {
      const SafeguardRight *right = g_ptr_array_index (rights, i);

      if (has_same_words (right->act, said, SMALL_WORDS))
        match_add (&match, right->act);
    }
  for (guint i = 0; words[i] != NULL; i++)
    if (has_same_words (words[i], said, SMALL_WORDS))
      match_add (&match, words[i]);

  return match.id != NULL ? g_strdup (match_get (&match)) : find_pair (self, said);
}

/* --- matters */

typedef gboolean (*FitsFunc) (const SafeguardGovernance *self,
                              const SafeguardRight *right,
                              const char *said);

static gboolean
is_word_for (const char *matter, const char *said)
{
  g_auto (GStrv) words = safeguard_right_words (FALSE);

  for (guint i = 0; words[i] != NULL; i++)
    if (safeguard_matter_means (words[i], matter) && has_same_words (words[i], said, NEUTRAL_WORDS))
      return TRUE;

  return has_same_words (matter, said, NEUTRAL_WORDS);
}

static gboolean
names_matter (const SafeguardGovernance *self, const SafeguardRight *right, const char *said)
{
  return is_word_for (right->matter, said);
}

static gboolean
names_part_of_matter (const SafeguardGovernance *self,
                      const SafeguardRight *right,
                      const char *said)
{
  return has_words (right->matter, said, NEUTRAL_WORDS);
}

/* "risks above 12", where the note has "above 12". */
static gboolean
names_matter_and_terms (const SafeguardGovernance *self,
                        const SafeguardRight *right,
                        const char *said)
{
  g_autofree char *whole = g_strconcat (right->matter, " ", right->note, NULL);

  return has_words (said, right->matter, NEUTRAL_WORDS) && has_words (whole, said, NEUTRAL_WORDS);
}

static gboolean
means_agency (const SafeguardGovernance *self, const char *said)
{
  g_autofree char *id = safeguard_offices_find_called (self, said);

  return safeguard_rights_is_agency (self, id) || is_word_for ("organisation", said);
}

static const char *
name_kind_of_recipient (const char *said)
{
  return has_words ("ofsted cqc hmic hmicfrs hmip inspectors", said, SMALL_WORDS) ? "inspectorate"
         : has_words ("dfe department education", said, SMALL_WORDS)              ? "department"
                                                                                  : said;
}

/* "the inspectorate" or "concerns to Ofsted", where the note is "to the relevant inspectorate". */
static gboolean
names_recipient (const SafeguardGovernance *self, const SafeguardRight *right, const char *said)
{
  if (right->note == NULL || !g_str_has_prefix (right->note, "to "))
    return FALSE;

  g_autofree char *spaced = g_strdelimit (g_strdup (said), "-", ' ');
  g_auto (GStrv) parts = g_strsplit (spaced, " to ", 2);
  gboolean has_object = g_strv_length (parts) == 2;
  const char *recipient = has_object ? parts[1] : said;
  gboolean is_in_note
      = has_words (right->note, recipient, NEUTRAL_WORDS)
        || has_words (right->note, name_kind_of_recipient (recipient), NEUTRAL_WORDS);

  if (!is_in_note)
    return FALSE;
  if (!has_object)
    return TRUE;

  /* The words before "to" must be the right's act, its matter or an agency. */
  return g_str_has_prefix (parts[0], right->act) || is_word_for (right->matter, parts[0])
         || means_agency (self, parts[0]);
}

/* "the chief executive of a partner", where the matter is a partner and the note is "its Chair or
 * Chief Executive". */
static gboolean
names_officer (const SafeguardGovernance *self, const SafeguardRight *right, const char *said)
{
  if (right->note == NULL || !g_str_has_prefix (right->note, "its ")
      || !safeguard_matter_means ("organisation", right->matter))
    return FALSE;

  g_autofree char *officers = g_strndup (right->note, strcspn (right->note, ",;"));
  g_autofree char *with_agency = g_strconcat (officers, " partner agency organisation", NULL);
  g_autofree char *spaced = g_strdelimit (g_strdup (said), "-", ' ');
  g_auto (GStrv) parts = g_strsplit (spaced, " of ", 2);

  return has_words (with_agency, said, NEUTRAL_WORDS)
         || (g_strv_length (parts) == 2 && has_words (officers, parts[0], NEUTRAL_WORDS)
             && means_agency (self, parts[1]));
}

static Match
match_matter (const SafeguardGovernance *self, const char *act, const char *said, FitsFunc fits)
{
  const GPtrArray *rights = self->assurance->rights;
  Match match = {0};

  for (guint i = 0; i < rights->len; i++)
    {
      const SafeguardRight *right = g_ptr_array_index (rights, i);

      if (right->matter == NULL)
        continue;
      if (act != NULL && !safeguard_act_means (act, right->act))
        continue;
      /* Another word for the matter that was already found is not a second match. */
      if (match.id != NULL && safeguard_matter_means (match.id, right->matter))
        continue;
      if (fits (self, right, said))
        match_add (&match, right->matter);
    }

  return match;
}

static gboolean
has_rule (const SafeguardGovernance *self, const char *act, const char *matter)
{
  const GPtrArray *rights = self->assurance->rights;

  for (guint i = 0; i < rights->len; i++)
    {
      const SafeguardRight *right = g_ptr_array_index (rights, i);

      if (right->matter != NULL
          && safeguard_right_is_about (self->assurance, right, act != NULL ? act : right->act,
                                       matter))
        return TRUE;
    }

  return FALSE;
}

const char *
safeguard_near_matter (const SafeguardGovernance *self,
                       const char *act,
                       const char *said,
                       const char *listed)
{
  gboolean is_known = safeguard_rights_know_matter (self, listed);
  /* The best kind of match is first. Terms are matched only if the answer shows the terms of every
   * rule, because "yes, under 12" would not answer a question about risks above 12. */
  const struct
  {
    gboolean applies;
    const char *act;
    FitsFunc fits;
  } kinds[] = {
      {!is_known, NULL, names_matter},
      {act != NULL, act, names_officer},
      {TRUE, act, names_recipient},
      {!is_known, act, names_part_of_matter},
      {!is_known && act != NULL, NULL, names_part_of_matter},
      {!is_known && act == NULL, NULL, names_matter_and_terms},
  };

  if (!is_name (said) || (is_known && has_rule (self, act, listed)))
    return NULL;
  for (guint i = 0; i < G_N_ELEMENTS (kinds); i++)
    {
      Match match = {0};

      if (kinds[i].applies)
        match = match_matter (self, kinds[i].act, said, kinds[i].fits);
      if (match.id != NULL)
        return match_get (&match);
    }

  return NULL;
}
