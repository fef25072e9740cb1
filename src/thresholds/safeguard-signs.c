/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads the signs of harm from the packs, and assesses a child's facts against them. */
#include "safeguard-signs-private.h"

#include <string.h>

#include "safeguard-counts-as-private.h"
#include "safeguard-keys-private.h"

/* A sign that an area defines as a number or a choice. Any value counts unless it means "none". */
typedef struct
{
  guint slot;
  gboolean is_number;
  guint64 harmless; /* a bit for each choice that means "none" */
} ValuedSign;

/* Two related flags. */
typedef struct
{
  guint fact, other; /* indexes */
  guint slot, other_slot;
} Pair;

struct _SafeguardSigns
{
  SafeguardVocabulary *lowest;
  SafeguardVocabulary *vocabulary;
  GArray *asks;              /* guint: facts that ask for significant harm */
  gboolean unanswerable;     /* one of those facts is not a flag in this policy */
  GArray *valued;            /* of ValuedSign */
  GArray *kinds;             /* of Pair: a broad sign, and a serious kind of it */
  GArray *over;              /* of Pair: a sign, and what ends it */
  GArray *over_in_law;       /* the same among the facts of the lowest layers */
  GArray *needs;             /* of Pair: a sign, and a fact needed to decide on it */
  GArray *next;              /* of Pair: a sign, and what is asked next */
  GArray *outcomes;          /* of Pair: a sign, and a fact that says how it ended */
  GArray *counts_as;         /* of Pair: a general fact, and one that counts as it */
  guint64 *particular_words; /* the second fact of each of those pairs */
  guint n_flag_words;
  guint n_known_words;
  guint64 *ask_words;   /* @asks, as a set of flags */
  guint64 *sign_words;  /* the facts that are signs of harm */
  guint64 *stand_words; /* the signs that are enough alone */
  guint64 *wide_words;  /* the signs that are enough until their serious kinds are ruled out */
  int first;            /* the fact for any sign, or SAFEGUARD_NO_FACT */
  GPtrArray *ids;       /* of the signs, borrowed from the vocabulary */
  GArray *slots;        /* guint: the signs' slots */
  GPtrArray *social_care, *family; /* the names of the roles in each group */
};

void
safeguard_signs_free (SafeguardSigns *self)
{
  if (self == NULL)
    return;

  safeguard_vocabulary_unref (self->lowest);
  safeguard_vocabulary_unref (self->vocabulary);
  g_array_unref (self->asks);
  g_array_unref (self->outcomes);
  g_array_unref (self->valued);
  g_array_unref (self->kinds);
  g_array_unref (self->over);
  g_array_unref (self->over_in_law);
  g_array_unref (self->needs);
  g_array_unref (self->next);
  g_array_unref (self->counts_as);
  g_free (self->particular_words);
  g_free (self->ask_words);
  g_free (self->sign_words);
  g_free (self->stand_words);
  g_free (self->wide_words);
  g_ptr_array_unref (self->ids);
  g_array_unref (self->slots);
  g_ptr_array_unref (self->social_care);
  g_ptr_array_unref (self->family);
  g_free (self);
}

static gboolean
is_flag (const SafeguardVocabulary *vocabulary, int fact)
{
  return fact != SAFEGUARD_NO_FACT
         && safeguard_vocabulary_get_fact (vocabulary, (guint)fact)->type == SAFEGUARD_FACT_FLAG;
}

static gboolean
has_flag (const guint64 *words, guint slot)
{
  return (words[slot / 64] >> (slot % 64) & 1) != 0;
}

static void
add_valued_sign (SafeguardSigns *self, guint fact)
{
  static const char *const none[] = {"none", "no", "never", "absent", "unknown", "not-known", NULL};
  const SafeguardFactDeclaration *declared = safeguard_vocabulary_get_fact (self->vocabulary, fact);
  ValuedSign sign = {safeguard_vocabulary_get_slot (self->vocabulary, fact),
                     declared->type == SAFEGUARD_FACT_NUMBER, 0};

  for (guint i = 0; declared->values != NULL && declared->values[i] != NULL; i++)
    if (g_strv_contains (none, declared->values[i]))
      sign.harmless |= G_GUINT64_CONSTANT (1) << i;
  g_array_append_val (self->valued, sign);
}

static void
add_sign (SafeguardSigns *self, const char *id, guint64 *words)
{
  int fact = safeguard_vocabulary_find (self->vocabulary, id);

  if (fact != SAFEGUARD_NO_FACT && !is_flag (self->vocabulary, fact))
    {
      if (words == self->sign_words)
        add_valued_sign (self, (guint)fact);
      return;
    }
  if (!safeguard_vocabulary_add_flag_to_set (self->vocabulary, fact, words)
      || words != self->sign_words)
    return;

  guint slot = safeguard_vocabulary_get_slot (self->vocabulary, (guint)fact);

  g_ptr_array_add (self->ids,
                   (gpointer)safeguard_vocabulary_get_fact (self->vocabulary, (guint)fact)->id);
  g_array_append_val (self->slots, slot);
}

/* A sign's other name is still a sign, even if an area declares it as a separate fact. */
static void
add_named (SafeguardSigns *self, const char *id, guint64 *words)
{
  int lowest = safeguard_vocabulary_find (self->lowest, id);
  const char *const *also = lowest != SAFEGUARD_NO_FACT
                                ? safeguard_vocabulary_get_fact (self->lowest, (guint)lowest)->also
                                : NULL;

  add_sign (self, id, words);
  for (guint i = 0; also != NULL && also[i] != NULL; i++)
    add_sign (self, also[i], words);
}

static void
add_pair (const SafeguardVocabulary *vocabulary, const char *id, const char *other, GArray *pairs)
{
  int fact = safeguard_vocabulary_find (vocabulary, id);
  int second = safeguard_vocabulary_find (vocabulary, other);

  if (!is_flag (vocabulary, fact) || !is_flag (vocabulary, second))
    return;

  Pair pair = {(guint)fact, (guint)second, safeguard_vocabulary_get_slot (vocabulary, (guint)fact),
               safeguard_vocabulary_get_slot (vocabulary, (guint)second)};
  g_array_append_val (pairs, pair);
}

/* {sign: fact}, or {sign: [fact...]} */
static void
read_pairs (SafeguardSigns *self, const SafeguardNode *map, GArray *pairs, SafeguardIssueLog *log)
{
  if (map == NULL || !safeguard_node_is_map (map, log))
    return;

  SAFEGUARD_NODE_FOREACH (child, map)
    {
      g_autofree const char **others = safeguard_node_as_texts (child, log);

      for (guint i = 0; others != NULL && others[i] != NULL; i++)
        add_pair (self->vocabulary, child->key, others[i], pairs);
    }
}

static void
read_signs (SafeguardSigns *self, const SafeguardNode *node, guint64 *words, SafeguardIssueLog *log)
{
  g_autofree const char **ids = safeguard_node_as_texts (node, log);

  for (guint i = 0; ids != NULL && ids[i] != NULL; i++)
    add_named (self, ids[i], words);
}

/* "duty-social-worker" and "Duty social worker" are one role. */
static char *
spell_role (const char *by)
{
  g_autofree char *lower = g_utf8_strdown (by, -1);
  GString *out = g_string_new (" ");

  for (const char *c = lower; *c != '\0'; c = g_utf8_next_char (c))
    {
      gunichar letter = g_utf8_get_char (c);

      if (g_unichar_isalnum (letter))
        g_string_append_unichar (out, letter);
      else if (letter != '\'' && letter != 0x2019 && out->str[out->len - 1] != ' ')
        g_string_append_c (out, ' ');
    }
  if (out->str[out->len - 1] != ' ')
    g_string_append_c (out, ' ');

  return g_string_free (out, FALSE);
}

static void
read_roles (GPtrArray *roles, const SafeguardNode *node, SafeguardIssueLog *log)
{
  g_autofree const char **names = safeguard_node_as_texts (node, log);

  for (guint i = 0; names != NULL && names[i] != NULL; i++)
    g_ptr_array_add (roles, spell_role (names[i]));
}

static void
read_asks (SafeguardSigns *self, const SafeguardNode *node, SafeguardIssueLog *log)
{
  g_autofree const char **asks = safeguard_node_as_texts (node, log);

  for (guint i = 0; asks != NULL && asks[i] != NULL; i++)
    {
      int fact = safeguard_vocabulary_find (self->vocabulary, asks[i]);

      if (safeguard_vocabulary_add_flag_to_set (self->vocabulary, fact, self->ask_words))
        g_array_append_val (self->asks, fact);
      else
        /* A fact that an area has redefined or switched off can never be answered "no". */
        self->unanswerable = TRUE;
    }
}

/* Only the first layer can say when danger or harm has ended. Adding more ways would weaken the
 * law. */
static void
read_over (SafeguardSigns *self, const SafeguardNode *node, SafeguardIssueLog *log)
{
  if (node != NULL && self->over->len > 0)
    safeguard_node_complain (node, log, SAFEGUARD_ERROR_NARROWED_DUTY, NULL,
                             "only the national rules can say when danger or harm has ended, so "
                             "this setting is ignored");
  else
    read_pairs (self, node, self->over, log);
}

static void
read_harm (SafeguardSigns *self, const SafeguardNode *node, SafeguardIssueLog *log)
{
  const SafeguardNode *signs = safeguard_node_get (node, "signs");
  const SafeguardNode *stand = safeguard_node_get (node, "stand");
  g_autofree const char **ids = safeguard_node_as_texts (signs, log);

  read_asks (self, safeguard_node_get (node, "asks"), log);
  if (self->first == SAFEGUARD_NO_FACT && ids != NULL && ids[0] != NULL)
    self->first = safeguard_vocabulary_find (self->vocabulary, ids[0]);
  read_signs (self, signs, self->sign_words, log);
  /* A fact that is enough alone is a sign, even if it is not also listed as one. */
  read_signs (self, stand, self->sign_words, log);
  read_signs (self, stand, self->stand_words, log);
  read_pairs (self, safeguard_node_get (node, "kinds"), self->kinds, log);
  read_over (self, safeguard_node_get (node, "over-with"), log);
  read_pairs (self, safeguard_node_get (node, "decided-with"), self->needs, log);
  read_pairs (self, safeguard_node_get (node, "ask-next"), self->next, log);
  /* The law says who decides for children's social care. Another layer must not let other people
   * end a sign. */
  if (self->social_care->len == 0)
    read_roles (self->social_care, safeguard_node_get (node, "social-care"), log);
  read_roles (self->family, safeguard_node_get (node, "family"), log);
}

/* Most of the facts that are asked next make a sign more serious, and so never expire. */
static void
list_outcomes (SafeguardSigns *self)
{
  g_array_append_vals (self->outcomes, self->over->data, self->over->len);
  g_array_append_vals (self->outcomes, self->needs->data, self->needs->len);
  for (guint i = 0; i < self->next->len; i++)
    {
      const Pair *pair = &g_array_index (self->next, Pair, i);

      if (strcmp (safeguard_vocabulary_get_ids (self->vocabulary)[pair->other], "child-back") == 0)
        g_array_append_vals (self->outcomes, pair, 1);
    }
}

SafeguardSigns *
safeguard_signs_compile (SafeguardLayers *layers,
                         SafeguardVocabulary *lowest,
                         SafeguardVocabulary *vocabulary,
                         SafeguardIssueLog *log)
{
  SafeguardSigns *self = g_new0 (SafeguardSigns, 1);

  self->lowest = safeguard_vocabulary_ref (lowest);
  self->vocabulary = safeguard_vocabulary_ref (vocabulary);
  self->asks = g_array_new (FALSE, FALSE, sizeof (guint));
  self->valued = g_array_new (FALSE, FALSE, sizeof (ValuedSign));
  self->kinds = g_array_new (FALSE, FALSE, sizeof (Pair));
  self->over = g_array_new (FALSE, FALSE, sizeof (Pair));
  self->over_in_law = g_array_new (FALSE, FALSE, sizeof (Pair));
  self->needs = g_array_new (FALSE, FALSE, sizeof (Pair));
  self->next = g_array_new (FALSE, FALSE, sizeof (Pair));
  self->n_flag_words = safeguard_vocabulary_get_n_flag_words (vocabulary);
  self->n_known_words = safeguard_vocabulary_get_n_values_known_words (vocabulary);
  self->outcomes = g_array_new (FALSE, FALSE, sizeof (Pair));
  self->counts_as = g_array_new (FALSE, FALSE, sizeof (Pair));
  self->particular_words = g_new0 (guint64, self->n_flag_words + 1);
  self->ask_words = g_new0 (guint64, self->n_flag_words + 1);
  self->sign_words = g_new0 (guint64, self->n_flag_words + 1);
  self->stand_words = g_new0 (guint64, self->n_flag_words + 1);
  self->wide_words = g_new0 (guint64, self->n_flag_words + 1);
  self->first = SAFEGUARD_NO_FACT;
  self->ids = g_ptr_array_new ();
  self->slots = g_array_new (FALSE, FALSE, sizeof (guint));
  self->social_care = g_ptr_array_new_with_free_func (g_free);
  self->family = g_ptr_array_new_with_free_func (g_free);

  /* A layer can add to the lists, but cannot remove anything. */
  for (guint i = 0; i < safeguard_layers_get_n_packs (layers); i++)
    {
      const SafeguardNode *node
          = safeguard_pack_find (safeguard_layers_get_pack (layers, i), "thresholds.harm");

      if (node != NULL && safeguard_node_check_keys (node, safeguard_pack_harm_keys, log))
        read_harm (self, node, log);
      read_pairs (
          self, safeguard_pack_find (safeguard_layers_get_pack (layers, i), "thresholds.counts-as"),
          self->counts_as, log);
    }
  for (guint i = 0; i < self->counts_as->len; i++)
    safeguard_vocabulary_add_flag_to_set (self->vocabulary,
                                          (int)g_array_index (self->counts_as, Pair, i).other,
                                          self->particular_words);
  for (guint i = 0; i < self->kinds->len; i++)
    safeguard_vocabulary_add_flag_to_set (
        self->vocabulary, (int)g_array_index (self->kinds, Pair, i).fact, self->wide_words);
  for (guint i = 0; i < self->over->len; i++)
    {
      const Pair *pair = &g_array_index (self->over, Pair, i);

      add_pair (lowest, safeguard_vocabulary_get_fact (vocabulary, pair->fact)->id,
                safeguard_vocabulary_get_fact (vocabulary, pair->other)->id, self->over_in_law);
    }
  list_outcomes (self);

  return self;
}

static gboolean
is_harmful (const ValuedSign *sign, guint64 value)
{
  return sign->is_number ? value != 0 : (sign->harmless >> value & 1) == 0;
}

/* @words is the part of a packed case after the flags: which values are known, then the values. */
static gboolean
has_valued_sign (const SafeguardSigns *self, const guint64 *words)
{
  for (guint i = 0; i < self->valued->len; i++)
    {
      const ValuedSign *sign = &g_array_index (self->valued, ValuedSign, i);
      guint64 value = words[self->n_known_words + sign->slot];

      if (has_flag (words, sign->slot) && is_harmful (sign, value))
        return TRUE;
    }

  return FALSE;
}

guint64
safeguard_signs_get_present (const SafeguardSigns *self, const guint64 *words, guint i)
{
  const guint64 *absent = words + self->n_flag_words;
  guint64 present = words[i] & ~absent[i];

  for (guint j = 0; j < self->over->len; j++)
    {
      const Pair *pair = &g_array_index (self->over, Pair, j);

      if (pair->slot / 64 == i && has_flag (words, pair->other_slot)
          && !has_flag (absent, pair->other_slot))
        present &= ~(G_GUINT64_CONSTANT (1) << (pair->slot % 64));
    }

  return present;
}

/* Whether any broad sign that is present has a serious kind that has not been ruled out. */
static gboolean
may_be_grave (const SafeguardSigns *self, const guint64 *words, guint i, guint64 wide)
{
  const guint64 *absent = words + self->n_flag_words;

  for (guint j = 0; j < self->kinds->len; j++)
    {
      const Pair *pair = &g_array_index (self->kinds, Pair, j);

      if (pair->slot / 64 == i && (wide >> (pair->slot % 64) & 1) != 0
          && (!has_flag (absent, pair->other_slot) || has_flag (words, pair->other_slot)))
        return TRUE;
    }

  return FALSE;
}

SafeguardHarm
safeguard_signs_judge (const SafeguardSigns *self, const guint64 *words, const guint64 *decided)
{
  SafeguardHarm harm = {.answer = SAFEGUARD_ANSWER_UNDECIDED,
                        .danger = 0,
                        .sign = FALSE,
                        .stands = FALSE,
                        .weighed = FALSE,
                        .owed = FALSE,
                        .enquiries = FALSE};
  gboolean all_absent = TRUE, any_decided = FALSE;

  if (self->asks->len == 0)
    return harm;

  harm.answer = SAFEGUARD_ANSWER_UNDETERMINED;
  for (guint i = 0; i < self->n_flag_words; i++)
    {
      const guint64 present = safeguard_signs_get_present (self, words, i);
      const guint64 absent = words[self->n_flag_words + i] & ~words[i];
      /* Once a hospital has seen the child, an overdose is no longer an emergency, but is still a
       * sign. */
      const guint64 signs = words[i] & ~words[self->n_flag_words + i] & self->sign_words[i];
      const guint64 open = decided != NULL ? signs & ~decided[i] : signs;

      if ((present & self->ask_words[i]) != 0)
        harm.answer = SAFEGUARD_ANSWER_YES;
      all_absent = all_absent && (self->ask_words[i] & ~absent) == 0;
      any_decided = any_decided || signs != open;
      harm.sign = harm.sign || open != 0;
      harm.stands = harm.stands || (open & self->stand_words[i]) != 0
                    || ((open & self->wide_words[i]) != 0
                        && may_be_grave (self, words, i, open & self->wide_words[i]));
    }
  harm.sign = harm.sign || has_valued_sign (self, words + 2 * self->n_flag_words);
  harm.weighed = any_decided && !harm.sign;
  if (all_absent && !self->unanswerable)
    harm.answer = SAFEGUARD_ANSWER_NO;

  return harm;
}

void
safeguard_signs_end_over (const SafeguardSigns *self, SafeguardFacts *facts)
{
  for (guint i = 0; i < self->over_in_law->len; i++)
    {
      const Pair *pair = &g_array_index (self->over_in_law, Pair, i);

      if (safeguard_facts_get_flag (facts, pair->other) == SAFEGUARD_TRUTH_PRESENT)
        safeguard_facts_clear (facts, pair->fact);
    }
}

static gboolean
is_among (const SafeguardSigns *self, guint fact, const guint64 *words)
{
  return is_flag (self->vocabulary, (int)fact)
         && has_flag (words, safeguard_vocabulary_get_slot (self->vocabulary, fact));
}

gboolean
safeguard_signs_has (const SafeguardSigns *self, guint fact)
{
  return is_among (self, fact, self->sign_words);
}

gboolean
safeguard_signs_is_standing (const SafeguardSigns *self, guint fact)
{
  return is_among (self, fact, self->stand_words) || is_among (self, fact, self->wide_words);
}

int
safeguard_signs_get_needed (const SafeguardSigns *self, guint fact)
{
  for (guint i = 0; i < self->needs->len; i++)
    if (g_array_index (self->needs, Pair, i).fact == fact)
      return (int)g_array_index (self->needs, Pair, i).other;

  return SAFEGUARD_NO_FACT;
}

int
safeguard_signs_get_first (const SafeguardSigns *self)
{
  return self->first;
}

const GArray *
safeguard_signs_get_asks (const SafeguardSigns *self)
{
  return self->asks;
}

const GPtrArray *
safeguard_signs_get_ids (const SafeguardSigns *self)
{
  return self->ids;
}

static void
add_known (const SafeguardSigns *self,
           const SafeguardFacts *facts,
           gboolean standing,
           GStrvBuilder *out)
{
  const guint64 *present = safeguard_facts_peek_words (facts);

  for (guint i = 0; i < self->slots->len; i++)
    {
      guint slot = g_array_index (self->slots, guint, i);

      if (has_flag (present, slot)
          && (has_flag (self->stand_words, slot) || has_flag (self->wide_words, slot)) == standing)
        g_strv_builder_add (out, g_ptr_array_index (self->ids, i));
    }
}

char **
safeguard_signs_list (const SafeguardSigns *self, const SafeguardFacts *facts)
{
  g_autoptr (GStrvBuilder) signs = g_strv_builder_new ();

  add_known (self, facts, TRUE, signs);
  add_known (self, facts, FALSE, signs);

  return g_strv_builder_end (signs);
}

gboolean
safeguard_signs_is_asked_next (const SafeguardSigns *self, guint fact)
{
  for (guint i = 0; i < self->next->len; i++)
    if (g_array_index (self->next, Pair, i).other == fact)
      return TRUE;

  return FALSE;
}

/* An area can declare another name of a sign as a fact of its own. */
static gboolean
is_name_of (const SafeguardSigns *self, guint fact, guint sign)
{
  const char *const *ids = safeguard_vocabulary_get_ids (self->vocabulary);
  int lowest = fact != sign ? safeguard_vocabulary_find (self->lowest, ids[sign]) : -1;
  const char *const *also
      = lowest >= 0 ? safeguard_vocabulary_get_fact (self->lowest, (guint)lowest)->also : NULL;

  return fact == sign || (also != NULL && g_strv_contains (also, ids[fact]));
}

gboolean
safeguard_signs_is_outcome (const SafeguardSigns *self, int fact, int sign)
{
  for (guint i = 0; i < self->outcomes->len; i++)
    {
      const Pair *pair = &g_array_index (self->outcomes, Pair, i);

      if ((fact == SAFEGUARD_NO_FACT || pair->other == (guint)fact)
          && (sign == SAFEGUARD_NO_FACT || is_name_of (self, (guint)sign, pair->fact)))
        return TRUE;
    }

  return FALSE;
}

static void
add_others (const GArray *pairs, const SafeguardFacts *facts, GArray *out)
{
  for (guint i = 0; i < pairs->len; i++)
    {
      const Pair *pair = &g_array_index (pairs, Pair, i);

      if (safeguard_facts_get_flag (facts, pair->fact) == SAFEGUARD_TRUTH_PRESENT)
        g_array_append_val (out, pair->other);
    }
}

void
safeguard_signs_add_next (const SafeguardSigns *self, const SafeguardFacts *facts, GArray *out)
{
  add_others (self->kinds, facts, out);
  add_others (self->next, facts, out);
}

static gboolean
has_any (const char *role, const char *const *words)
{
  for (; *words != NULL; words++)
    if (strstr (role, *words) != NULL)
      return TRUE;

  return FALSE;
}

/* Matches "duty social worker", but not "teacher, as no social worker answered". */
static gboolean
is_social_care (const SafeguardSigns *self, const char *role)
{
  static const char *const others[] = {" no ", " not ", " former ", " ex ", " told ", NULL};

  for (guint i = 0; i < self->social_care->len; i++)
    if (strstr (role, self->social_care->pdata[i]) != NULL)
      return !has_any (role, others);

  return FALSE;
}

/* Matches "mother's partner", "father of the child" and "mum by telephone", but not "parent support
 * adviser". */
static gboolean
is_family (const SafeguardSigns *self, const char *role)
{
  static const char *const behind[]
      = {" of ", " by ", " on ", " at ", " via ", " for ", " around ", NULL};
  g_autofree char *who = g_strdup (role);

  for (guint i = 0; behind[i] != NULL; i++)
    {
      char *rest = strstr (who, behind[i]);

      if (rest != NULL)
        rest[1] = '\0';
    }
  for (guint i = 0; i < self->family->len; i++)
    if (g_str_has_suffix (who, self->family->pdata[i]))
      return TRUE;

  return FALSE;
}

/* Matches "adult social worker", but not "social care for children and adults". */
static gboolean
is_for_adults (const char *by)
{
  g_autofree char *role = spell_role (by);

  return has_any (role, (const char *const[]){" adult ", " adults ", NULL})
         && strstr (role, " child") == NULL;
}

/* The role can be in any part of @by, as in "Mum (by telephone)" or "A. N. Other, social
 * worker". */
SafeguardDecider
safeguard_signs_get_decider (const SafeguardSigns *self, const char *by)
{
  g_auto (GStrv) parts = g_strsplit_set (by, "(),;:/", -1);
  SafeguardDecider decider = SAFEGUARD_DECIDER_OTHER;

  for (guint i = 0; parts[i] != NULL; i++)
    {
      g_autofree char *role = spell_role (parts[i]);

      if (is_family (self, role))
        return SAFEGUARD_DECIDER_FAMILY;
      if (is_social_care (self, role) && !is_for_adults (by))
        decider = SAFEGUARD_DECIDER_SOCIAL_CARE;
    }

  return decider;
}

gboolean
safeguard_signs_is_particular (const SafeguardSigns *self, guint fact)
{
  return is_flag (self->vocabulary, (int)fact)
         && has_flag (self->particular_words,
                      safeguard_vocabulary_get_slot (self->vocabulary, fact));
}

gboolean
safeguard_signs_have_particular (const SafeguardSigns *self, const guint64 *words)
{
  for (guint i = 0; i < self->n_flag_words; i++)
    if ((words[i] & self->particular_words[i]) != 0)
      return TRUE;

  return FALSE;
}

void
safeguard_signs_add_general (const SafeguardSigns *self, guint64 *words)
{
  guint64 *absent = words + self->n_flag_words;

  for (guint i = 0; i < self->counts_as->len; i++)
    {
      const Pair *pair = &g_array_index (self->counts_as, Pair, i);

      if (!has_flag (words, pair->other_slot) || has_flag (absent, pair->other_slot))
        continue;
      safeguard_vocabulary_add_flag_to_set (self->vocabulary, (int)pair->fact, words);
      absent[pair->slot / 64] &= ~(G_GUINT64_CONSTANT (1) << (pair->slot % 64));
    }
}
