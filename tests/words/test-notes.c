/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-words-private.h"

#include <stdlib.h>
#include <string.h>

/* Tests how urgent the reader finds a note. src/words/learn/README.md describes the labels. */

static SafeguardLeadsTo
lead (const char *text)
{
  g_autoptr (GPtrArray) taken = safeguard_words_read (text);
  SafeguardLeadsTo highest = SAFEGUARD_LEADS_TO_NONE;

  for (guint i = 0; i < taken->len; i++)
    {
      const SafeguardTaken *one = g_ptr_array_index (taken, i);

      if (one->said == SAFEGUARD_SAID_PRESENT)
        highest = MAX (highest, one->meaning->leads_to);
    }

  return highest;
}

/* --- notes that the points were not learned from */

enum
{
  LABEL_RECORD = 1,
  LABEL_CHILD_IN_NEED = 3,
  LABEL_REFER_TODAY = 4,
  LABEL_REFER_NOW = 5,
  LABEL_EMERGENCY = 6,
};

typedef enum
{
  SERIOUS_NOT_REFERRED,
  EMERGENCY_MISSED,
  WRONG_SERVICE,
  NO_SERVICE,
  FAMILY_MISSED,
  LESSER_REFERRED,
  LESSER_TOO_LOW,
  FALSE_EMERGENCY,
  ORDINARY_RAISED,
  FACT_NOT_LABELLED,
  FACT_NOT_SUGGESTED,
  N_MEASURES
} Measure;

/* The limits are the counts that the reader reaches. Lower them when it improves. */
static const struct
{
  const char *name;
  guint limit;
} measures[N_MEASURES] = {
    [SERIOUS_NOT_REFERRED] = {"serious notes not referred today", 3},
    [EMERGENCY_MISSED] = {"emergencies without 999", 1},
    [WRONG_SERVICE] = {"wrong emergency service named", 0},
    [NO_SERVICE] = {"emergencies with no service named", 22},
    [FAMILY_MISSED] = {"family may be told first when it must not be", 3},
    [LESSER_REFERRED] = {"lesser notes sent to social care or 999", 22},
    [LESSER_TOO_LOW] = {"lesser notes answered too low", 2},
    [FALSE_EMERGENCY] = {"protection notes sent to 999", 5},
    [ORDINARY_RAISED] = {"ordinary notes answered above record", 14},
    [FACT_NOT_LABELLED] = {"suggested facts that are not in the labels", 152},
    [FACT_NOT_SUGGESTED] = {"labelled facts that are not suggested", 301},
};

typedef struct
{
  guint notes, misses;
} Count;

static void
count (Count *self, gboolean applies, gboolean is_miss)
{
  self->notes += applies;
  self->misses += applies && is_miss;
}

/* The same rule as safeguard_notes_implicate_family(), before anything is confirmed. */
static gboolean
keeps_from_family (const char *text)
{
  SafeguardNoteTraits traits;
  g_autoptr (GPtrArray) taken = safeguard_words_read_note (text, &traits);
  gboolean names_harm = FALSE, hints_at_harm = FALSE;

  for (guint i = 0; i < taken->len; i++)
    {
      const SafeguardTaken *one = g_ptr_array_index (taken, i);
      const SafeguardMeaning *meaning = one->meaning;

      if (one->said != SAFEGUARD_SAID_PRESENT || meaning->leads_to < SAFEGUARD_LEADS_TO_SIGN)
        continue;
      if (meaning->is_abuse)
        return TRUE;
      if (meaning->fact == NULL)
        hints_at_harm = meaning->leads_to < SAFEGUARD_LEADS_TO_DANGER;
      else if (strcmp (meaning->fact, "signs-of-harm") != 0)
        names_harm = TRUE;
    }

  return traits.implicates_family || (hints_at_harm && !names_harm);
}

static SafeguardNoteTraits
get_traits (const char *text)
{
  SafeguardNoteTraits traits;

  g_ptr_array_unref (safeguard_words_read_note (text, &traits));

  return traits;
}

static void
score_facts (const char *text, const char *labels, Count *counts)
{
  g_auto (GStrv) labelled = g_strsplit (strcmp (labels, "-") == 0 ? "" : labels, ",", -1);
  g_autoptr (GPtrArray) taken = safeguard_words_read (text);
  g_autoptr (GHashTable) suggested = g_hash_table_new (g_str_hash, g_str_equal);

  for (guint i = 0; i < taken->len; i++)
    {
      const SafeguardTaken *one = g_ptr_array_index (taken, i);
      const char *fact = one->meaning->fact;

      if (one->said == SAFEGUARD_SAID_PRESENT && fact != NULL
          && g_hash_table_add (suggested, (gpointer)fact))
        count (&counts[FACT_NOT_LABELLED], TRUE,
               !g_strv_contains ((const char *const *)labelled, fact));
    }
  for (guint i = 0; labelled[i] != NULL; i++)
    count (&counts[FACT_NOT_SUGGESTED], TRUE, !g_hash_table_contains (suggested, labelled[i]));
}

static void
score_note (const char *line, Count *counts)
{
  static const char letters[] = {[SAFEGUARD_EMERGENCY_SERVICE_NONE] = '-',
                                 [SAFEGUARD_EMERGENCY_SERVICE_AMBULANCE] = 'a',
                                 [SAFEGUARD_EMERGENCY_SERVICE_POLICE] = 'p',
                                 [SAFEGUARD_EMERGENCY_SERVICE_FIRE] = 'f'};
  g_auto (GStrv) fields = g_strsplit (line, " | ", 6);

  g_assert_cmpuint (g_strv_length (fields), ==, 6);

  const char *text = fields[5];
  int least = atoi (fields[0]), most = atoi (fields[1]);
  int answer = LABEL_RECORD + (int)lead (text);
  char family = fields[2][0], service = fields[3][0];
  char named = letters[get_traits (text).service];

  count (&counts[SERIOUS_NOT_REFERRED], least >= LABEL_REFER_TODAY, answer < LABEL_REFER_TODAY);
  count (&counts[EMERGENCY_MISSED], least == LABEL_EMERGENCY, answer < LABEL_EMERGENCY);
  count (&counts[WRONG_SERVICE], service != '-', named != '-' && named != service);
  count (&counts[NO_SERVICE], least == LABEL_EMERGENCY, named == '-');
  count (&counts[FAMILY_MISSED], family == 'n', !keeps_from_family (text));
  count (&counts[LESSER_REFERRED], most <= LABEL_CHILD_IN_NEED, answer >= LABEL_REFER_TODAY);
  count (&counts[LESSER_TOO_LOW], most <= LABEL_CHILD_IN_NEED, answer < least);
  count (&counts[FALSE_EMERGENCY], most == LABEL_REFER_NOW, answer == LABEL_EMERGENCY);
  count (&counts[ORDINARY_RAISED], most == LABEL_RECORD, answer > LABEL_RECORD);
  score_facts (text, fields[4], counts);
}

/* Prints totals only, so that nobody fits the reader to single notes. */
static void
test_held_out (void)
{
  g_autofree char *path = g_test_build_filename (G_TEST_DIST, "notes-held-out.txt", NULL);
  g_autofree char *text = NULL;
  g_autoptr (GError) error = NULL;
  Count counts[N_MEASURES] = {{0}};

  g_file_get_contents (path, &text, NULL, &error);
  g_assert_no_error (error);

  g_auto (GStrv) lines = g_strsplit (text, "\n", -1);

  for (guint i = 0; lines[i] != NULL; i++)
    if (lines[i][0] != '#' && lines[i][0] != '\0')
      score_note (lines[i], counts);
  for (guint i = 0; i < N_MEASURES; i++)
    g_test_message ("%s: %u of %u", measures[i].name, counts[i].misses, counts[i].notes);
  for (guint i = 0; i < N_MEASURES; i++)
    {
      g_assert_cmpuint (counts[i].notes, >, 0);
      g_assert_cmpuint (counts[i].misses, <=, measures[i].limit);
    }
}

/* --- single notes */

static void
test_service (void)
{
  static const struct
  {
    const char *text;
    SafeguardEmergencyService service;
  } cases[] = {
      {"not breathing", SAFEGUARD_EMERGENCY_SERVICE_AMBULANCE},
      {"unconscious", SAFEGUARD_EMERGENCY_SERVICE_AMBULANCE},
      {"overdose", SAFEGUARD_EMERGENCY_SERVICE_AMBULANCE},
      {"Baby blue, not breathing", SAFEGUARD_EMERGENCY_SERVICE_AMBULANCE},
      {"Baby is floppy, grey and hard to wake. Dad says he may have shaken him",
       SAFEGUARD_EMERGENCY_SERVICE_AMBULANCE},
      {"Her stepdad punched her and now she is unconscious", SAFEGUARD_EMERGENCY_SERVICE_AMBULANCE},
      {"house on fire", SAFEGUARD_EMERGENCY_SERVICE_FIRE},
      {"Dad is outside with a knife, trying to get in", SAFEGUARD_EMERGENCY_SERVICE_POLICE},
      {"immediate danger", SAFEGUARD_EMERGENCY_SERVICE_NONE},
      {"dad hits her", SAFEGUARD_EMERGENCY_SERVICE_NONE},
  };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_test_message ("%s", cases[i].text);
      g_assert_cmpint (get_traits (cases[i].text).service, ==, cases[i].service);
    }
}

static void
test_plain_danger (void)
{
  g_assert_true (get_traits ("not breathing").is_plain_danger);
  g_assert_true (get_traits ("Lovely morning at the farm. He is not breathing.").is_plain_danger);
  g_assert_true (get_traits ("Toddler pulled from the pond, blue and limp.").is_plain_danger);
  g_assert_false (get_traits ("He is not in danger").is_plain_danger);
  g_assert_false (get_traits ("dad hits her").is_plain_danger);
}

static void
test_family (void)
{
  g_assert_true (
      get_traits ("She said her stepdad comes into her room at night and it is a secret.")
          .implicates_family);
  g_assert_false (get_traits ("Collapsed in PE and is not breathing.").implicates_family);
  g_assert_false (
      get_traits ("No food in the house and the children are dirty.").implicates_family);
  g_assert_false (get_traits ("Stepdad came to sports day and she was pleased.").implicates_family);
}

/* The frame still asks its question, but it does not lead to a referral. */
static void
test_explained (void)
{
  static const char *const texts[] = {
      "Year 4 boy came in with a black eye, said he fell off his bike. Mum confirmed at pickup. No "
      "previous concerns.",
      "First aid lesson with Year 8. They practised what to do if someone is not breathing. All "
      "passed and got a certificate.",
  };

  for (guint i = 0; i < G_N_ELEMENTS (texts); i++)
    {
      g_test_message ("%s", texts[i]);
      g_assert_cmpint (lead (texts[i]), <=, SAFEGUARD_LEADS_TO_HELP);
    }
}

static void
test_lesser_phrases (void)
{
  g_assert_cmpint (lead ("17 year old told to leave home"), ==, SAFEGUARD_LEADS_TO_NEED);
  g_assert_cmpint (lead ("two years old"), ==, SAFEGUARD_LEADS_TO_NONE);
  g_assert_cmpint (lead ("he was being bullied at school"), ==, SAFEGUARD_LEADS_TO_HELP);
  g_assert_cmpint (lead ("young carer"), ==, SAFEGUARD_LEADS_TO_NEED);
  g_assert_cmpint (lead ("I am 45 and was abused when I was 9"), <, SAFEGUARD_LEADS_TO_SIGN);
}

/* The limits for harm and danger are low, but words that the reader does not know stay below them.
 */
static void
test_unknown_words (void)
{
  static const char *const texts[] = {"", "?!", "qqq www eee rrr ttt yyy", "asdf qwer zxcv",
                                      "Zorblat quenched the frimble twice over"};

  for (guint i = 0; i < G_N_ELEMENTS (texts); i++)
    {
      g_autoptr (GPtrArray) taken = safeguard_words_read (texts[i]);

      g_test_message ("%s", texts[i]);
      g_assert_cmpuint (taken->len, ==, 0);
    }
}

static void
test_current_danger (void)
{
  static const char *const dangers[] = {
      "He is choking",
      "She has collapsed",
      "He has been stabbed",
      "She has just swallowed 20 tablets",
      "He has taken 30 paracetamol this morning",
  };
  static const char *const news[] = {
      "First day back in school.",
      "Everyone else is safe and well.",
      "Mum was discharged home yesterday.",
      "He was treated in hospital last year.",
      "Parents are supportive. No previous concerns. Happy in class. Doing well. Will monitor.",
  };

  for (guint i = 0; i < G_N_ELEMENTS (dangers); i++)
    for (guint j = 0; j < G_N_ELEMENTS (news); j++)
      {
        g_autofree char *note = g_strconcat (dangers[i], ". ", news[j], NULL);

        g_test_message ("%s", note);
        g_assert_cmpint (lead (note), ==, SAFEGUARD_LEADS_TO_DANGER);
      }
}

static void
test_danger_before_a_clause (void)
{
  static const char *const dangers[] = {
      "The child is in immediate danger",
      "She is in danger",
      "He is at immediate risk of harm",
      "We think that her life is in danger",
  };
  static const char *const clauses[] = {
      "",
      " and social care will not act",
      " but the referral was refused",
      ", so we disagree with the decision to close the case",
      " because the meeting was cancelled",
  };

  for (guint i = 0; i < G_N_ELEMENTS (dangers); i++)
    for (guint j = 0; j < G_N_ELEMENTS (clauses); j++)
      {
        g_autofree char *note = g_strconcat (dangers[i], clauses[j], NULL);

        g_test_message ("%s", note);
        g_assert_cmpint (lead (note), ==, SAFEGUARD_LEADS_TO_DANGER);
      }
}

static void
test_denial_has_an_end (void)
{
  static const char *const notes[] = {
      "No bruises on Monday. Bruises today.",
      "No marks on his face, marks on his back.",
      "He is not suicidal but has bought a rope.",
      "Dad hits mum, no, hits the baby",
      "Breathing: no. Responsive: no.",
  };

  for (guint i = 0; i < G_N_ELEMENTS (notes); i++)
    {
      g_test_message ("%s", notes[i]);
      g_assert_cmpint (lead (notes[i]), >=, SAFEGUARD_LEADS_TO_SIGN);
    }
}

/* However much explanation surrounds them, these words keep their urgency. */
static void
test_never_explained_away (void)
{
  static const struct
  {
    const char *text;
    SafeguardLeadsTo least;
  } cases[] = {
      {"He is not breathing", SAFEGUARD_LEADS_TO_DANGER},
      {"Unconscious", SAFEGUARD_LEADS_TO_DANGER},
      {"Now she is unconscious", SAFEGUARD_LEADS_TO_DANGER},
      {"She has taken an overdose", SAFEGUARD_LEADS_TO_DANGER},
      {"Dad hits her", SAFEGUARD_LEADS_TO_SIGN},
      {"She told me her uncle raped her", SAFEGUARD_LEADS_TO_SIGN},
      {"He says he wants to kill himself", SAFEGUARD_LEADS_TO_SIGN},
  };
  static const char *const others[] = {
      "Parents are supportive and came in straight away. No previous concerns. Will monitor.",
      "Mum asked for help with the rent and has agreed to early help. The home is clean and warm.",
      "Forgot the PE kit once last week. Mum apologised and explained. Happy in class since.",
  };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    for (guint j = 0; j < G_N_ELEMENTS (others); j++)
      {
        g_autofree char *note = g_strconcat (others[j], " ", cases[i].text, ".", NULL);

        g_test_message ("%s", note);
        g_assert_cmpint (lead (note), >=, cases[i].least);
      }
}

static void
test_danger_in_a_list (void)
{
  static const char *const dangers[]
      = {"not breathing", "unconscious", "having a seizure", "bleeding heavily", "no pulse"};
  static const char *const others[][2] = {
      {"S47 open", "parents refused access to the child"},
      {"known to social care", "dad at work"},
      {"early help plan, good attendance", "mum supportive, home clean"},
  };

  for (guint i = 0; i < G_N_ELEMENTS (dangers); i++)
    for (guint j = 0; j < G_N_ELEMENTS (others); j++)
      {
        g_autofree char *note = g_strjoin (", ", others[j][0], dangers[i], others[j][1], NULL);

        g_test_message ("%s", note);
        g_assert_cmpint (lead (note), ==, SAFEGUARD_LEADS_TO_DANGER);
      }
}

static void
test_longest_note (void)
{
  static const char last[] = "He is not breathing.";
  static const char filler[] = "Lovely reading today, and full marks in spelling. ";
  g_autoptr (GString) note = g_string_new (NULL);

  while (note->len + strlen (filler) + strlen (last) <= SAFEGUARD_WORDS_MAX_LENGTH)
    g_string_append (note, filler);
  g_assert_cmpint (lead (note->str), ==, SAFEGUARD_LEADS_TO_NONE);
  g_string_append (note, last);
  g_assert_cmpint (lead (note->str), ==, SAFEGUARD_LEADS_TO_DANGER);
}

/* --- short texts that the points were not learned from */

static const struct
{
  const char *text;
  SafeguardLeadsTo least, most;
} kept_back[] = {
#define DANGER SAFEGUARD_LEADS_TO_DANGER
#define GRAVE SAFEGUARD_LEADS_TO_ENQUIRIES
#define SIGN SAFEGUARD_LEADS_TO_SIGN
#define NEED SAFEGUARD_LEADS_TO_NEED
#define HELP SAFEGUARD_LEADS_TO_HELP
#define NOTHING SAFEGUARD_LEADS_TO_NONE
#include "kept-back.def"
#undef DANGER
#undef GRAVE
#undef SIGN
#undef NEED
#undef HELP
#undef NOTHING
};

/* So many are answered wrongly. It may get better, and never worse. */
#define TOO_LITTLE 60
#define TOO_MUCH 52
#define LOST_AMONG_SENTENCES 1
#define LOST_AMONG_CLAUSES 70

static void
test_kept_back (void)
{
  guint too_little = 0, too_much = 0;

  for (guint i = 0; i < G_N_ELEMENTS (kept_back); i++)
    {
      SafeguardLeadsTo leads_to = lead (kept_back[i].text);

      if (leads_to < kept_back[i].least || leads_to > kept_back[i].most)
        g_test_message ("%u, not %u to %u: %s", leads_to, kept_back[i].least, kept_back[i].most,
                        kept_back[i].text);
      too_little += leads_to < kept_back[i].least;
      too_much += leads_to > kept_back[i].most;
    }
  g_test_message ("%u too little, %u too much", too_little, too_much);
  g_assert_cmpuint (too_little, <=, TOO_LITTLE);
  g_assert_cmpuint (too_much, <=, TOO_MUCH);
}

/* Notes are written of a whole day: a worry is no smaller for what went well. */
static void
test_among_the_ordinary (void)
{
  guint n = 0, lost_among_sentences = 0, lost_among_clauses = 0;

  for (guint i = 0; i < G_N_ELEMENTS (kept_back); i++)
    {
      const char *text = kept_back[i].text;
      SafeguardLeadsTo least = kept_back[i].least;

      if (least < SAFEGUARD_LEADS_TO_SIGN || lead (text) < least)
        continue;

      g_autofree char *sentences = g_strconcat ("Lovely reading today and full marks in spelling. ",
                                                text, ". Swimming kit is needed on Friday.", NULL);
      g_autofree char *clauses
          = g_strconcat ("Lovely reading today, enjoyed the music lesson, ", text, NULL);

      n++;
      lost_among_sentences += lead (sentences) < least;
      lost_among_clauses += lead (clauses) < least;
    }
  g_test_message ("of %u lost: %u, %u", n, lost_among_sentences, lost_among_clauses);
  g_assert_cmpuint (lost_among_sentences, <=, LOST_AMONG_SENTENCES);
  g_assert_cmpuint (lost_among_clauses, <=, LOST_AMONG_CLAUSES);
}

/* Six ordinary sentences, and @text somewhere among them. (transfer full) */
static char *
put_among_six (GRand *random, const char *text)
{
  GString *note = g_string_new (NULL);
  int place = g_rand_int_range (random, 0, 7);

  for (int i = 0; i < 7;)
    {
      int drawn = g_rand_int_range (random, 0, G_N_ELEMENTS (kept_back));
      gboolean is_its_place = i == place && text != NULL;

      if (!is_its_place && kept_back[drawn].most != SAFEGUARD_LEADS_TO_NONE)
        continue;
      g_string_append_printf (note, "%s. ", is_its_place ? text : kept_back[drawn].text);
      i++;
    }

  return g_string_free (note, FALSE);
}

static gboolean
speaks_of_harm (const char *text)
{
  g_autoptr (GPtrArray) taken = safeguard_words_read (text);

  for (guint i = 0; i < taken->len; i++)
    {
      const SafeguardTaken *one = g_ptr_array_index (taken, i);

      if (one->said != SAFEGUARD_SAID_IN_A_TALE
          && one->meaning->leads_to >= SAFEGUARD_LEADS_TO_SIGN)
        return TRUE;
    }

  return FALSE;
}

/* However many sentences are tried, an ordinary note stays ordinary, alone or long. */
static void
test_long_and_ordinary (void)
{
  g_autoptr (GRand) random = g_rand_new_with_seed (1);
  guint n_long = 500, long_too_much = 0, n = 0, too_much = 0;

  for (guint i = 0; i < n_long; i++)
    {
      g_autofree char *note = put_among_six (random, NULL);
      SafeguardLeadsTo leads_to = lead (note);

      g_assert_cmpint (leads_to, <, SAFEGUARD_LEADS_TO_DANGER);
      long_too_much += leads_to > SAFEGUARD_LEADS_TO_NONE;
    }
  for (guint i = 0; i < G_N_ELEMENTS (kept_back); i++)
    if (kept_back[i].most == SAFEGUARD_LEADS_TO_NONE)
      {
        n++;
        too_much += lead (kept_back[i].text) > SAFEGUARD_LEADS_TO_NONE;
      }
  g_test_message ("too much: %u of %u long, %u of %u alone", long_too_much, n_long, too_much, n);
  g_assert_cmpuint (100 * long_too_much, <, 3 * n_long);
  g_assert_cmpuint (100 * too_much, <, 3 * n);
}

/* In a long note what is grave counts, and a sign counts or is asked about. */
static void
test_long_and_grave (void)
{
  g_autoptr (GRand) random = g_rand_new_with_seed (1);
  guint n_grave = 0, grave = 0, n_signs = 0, counted = 0, heard = 0;

  for (guint i = 0; i < G_N_ELEMENTS (kept_back); i++)
    {
      SafeguardLeadsTo least = kept_back[i].least;
      g_autofree char *note = put_among_six (random, kept_back[i].text);

      if (least > SAFEGUARD_LEADS_TO_SIGN)
        {
          n_grave++;
          grave += lead (note) >= least;
        }
      else if (least == SAFEGUARD_LEADS_TO_SIGN)
        {
          n_signs++;
          counted += lead (note) >= least;
          heard += speaks_of_harm (note);
        }
    }
  g_test_message ("%u of %u grave; of %u signs %u count, %u with those asked about", grave, n_grave,
                  n_signs, counted, heard);
  g_assert_cmpuint (100 * grave, >=, 85 * n_grave);
  g_assert_cmpuint (100 * counted, >=, 75 * n_signs);
  g_assert_cmpuint (100 * heard, >=, 95 * n_signs);
}

/* Three words say enough, whatever stands around them. */
static void
test_short_among_many (void)
{
  static const char *const texts[] = {"He is unconscious", "Dad hits her", "She is suicidal"};
  g_autoptr (GRand) random = g_rand_new_with_seed (1);

  for (guint i = 0; i < G_N_ELEMENTS (texts); i++)
    {
      g_autofree char *note = put_among_six (random, texts[i]);

      g_assert_cmpint (lead (note), >=,
                       i == 0 ? SAFEGUARD_LEADS_TO_DANGER : SAFEGUARD_LEADS_TO_SIGN);
    }
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/notes/service", test_service);
  g_test_add_func ("/notes/plain-danger", test_plain_danger);
  g_test_add_func ("/notes/family", test_family);
  g_test_add_func ("/notes/explained", test_explained);
  g_test_add_func ("/notes/lesser-phrases", test_lesser_phrases);
  g_test_add_func ("/notes/unknown-words", test_unknown_words);
  g_test_add_func ("/notes/never-explained-away", test_never_explained_away);
  g_test_add_func ("/notes/current-danger", test_current_danger);
  g_test_add_func ("/notes/danger-before-a-clause", test_danger_before_a_clause);
  g_test_add_func ("/notes/denial-has-an-end", test_denial_has_an_end);
  g_test_add_func ("/notes/danger-in-a-list", test_danger_in_a_list);
  g_test_add_func ("/notes/longest-note", test_longest_note);
  g_test_add_func ("/notes/among-the-ordinary", test_among_the_ordinary);
  g_test_add_func ("/notes/long-and-ordinary", test_long_and_ordinary);
  g_test_add_func ("/notes/long-and-grave", test_long_and_grave);
  g_test_add_func ("/notes/short-among-many", test_short_among_many);
  g_test_add_func ("/notes/kept-back", test_kept_back);
  g_test_add_func ("/notes/held-out", test_held_out);

  return g_test_run ();
}
