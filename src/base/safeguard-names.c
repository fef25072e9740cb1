/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Matches everyday names to ids, and suggests the nearest ids for a name that is not known. */
#include "safeguard-names-private.h"

#include <string.h>

#include "safeguard-issue-remedy-private.h"
#include "safeguard-name-words-private.h"
#include "safeguard-nearest-private.h"
#include "safeguard-name-key-private.h"
#include "safeguard-understood-forget-private.h"
#include "safeguard-understood-objects-private.h"

/* Shorter initials would match too many names. */
#define LEAST_INITIALS 3
/* The most names in one message. */
#define MAX_LISTED 8
/* A word with this much in common could be meant. */
#define LIKELY 30
/* No real name is this long. */
#define MAX_LENGTH 200

typedef struct
{
  const char *id;
  const char *said;
  GPtrArray *words; /* of @said; NULL until they are needed */
  char *agency_key; /* the same */
} Name;

/* --- the cache */

/* Enough for a different name in each event of a full record. The cache is emptied at this size, so
 * that hostile input cannot fill memory. */
#define MAX_KEPT_BYTES (1024 * 1024)
#define BYTES_PER_ENTRY 48
#define BYTES_PER_OBJECT 200

struct _SafeguardUnderstood
{
  GMutex lock;
  GHashTable *meanings; /* text -> id, or NULL */
  gsize size;
  GList link; /* in @caches */
};

static GQueue caches = G_QUEUE_INIT;
G_LOCK_DEFINE_STATIC (caches);

SafeguardUnderstood *
safeguard_understood_new (void)
{
  return safeguard_understood_new_for_objects (g_free);
}

SafeguardUnderstood *
safeguard_understood_new_for_objects (GDestroyNotify unref)
{
  SafeguardUnderstood *self = g_new0 (SafeguardUnderstood, 1);

  g_mutex_init (&self->lock);
  self->meanings = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, unref);
  self->link.data = self;
  G_LOCK (caches);
  g_queue_push_tail_link (&caches, &self->link);
  G_UNLOCK (caches);

  return self;
}

void
safeguard_understood_free (SafeguardUnderstood *self)
{
  if (self == NULL)
    return;

  G_LOCK (caches);
  g_queue_unlink (&caches, &self->link);
  G_UNLOCK (caches);
  g_mutex_clear (&self->lock);
  g_hash_table_unref (self->meanings);
  g_free (self);
}

gboolean
safeguard_understood_recall (SafeguardUnderstood *self, const char *said, char **meaning)
{
  gpointer found = NULL;
  gboolean known;

  g_mutex_lock (&self->lock);
  known = g_hash_table_lookup_extended (self->meanings, said, NULL, &found);
  *meaning = g_strdup (found);
  g_mutex_unlock (&self->lock);

  return known;
}

static void
forget (SafeguardUnderstood *self)
{
  g_hash_table_remove_all (self->meanings);
  self->size = 0;
}

void
safeguard_understood_forget_all (void)
{
  G_LOCK (caches);
  for (GList *one = caches.head; one != NULL; one = one->next)
    {
      SafeguardUnderstood *self = one->data;

      g_mutex_lock (&self->lock);
      forget (self);
      g_mutex_unlock (&self->lock);
    }
  G_UNLOCK (caches);
}

static void
keep (SafeguardUnderstood *self, const char *said, gpointer meaning, gsize size)
{
  g_mutex_lock (&self->lock);
  if (self->size >= MAX_KEPT_BYTES)
    forget (self);
  self->size += strlen (said) + size;
  g_hash_table_insert (self->meanings, g_strdup (said), meaning);
  g_mutex_unlock (&self->lock);
}

void
safeguard_understood_keep (SafeguardUnderstood *self, const char *said, const char *meaning)
{
  keep (self, said, g_strdup (meaning), BYTES_PER_ENTRY);
}

void
safeguard_understood_keep_object (SafeguardUnderstood *self, const char *said, gpointer object)
{
  keep (self, said, g_atomic_rc_box_acquire (object), BYTES_PER_OBJECT);
}

gpointer
safeguard_understood_recall_object (SafeguardUnderstood *self, const char *said)
{
  g_autoptr (GMutexLocker) locker G_GNUC_UNUSED = g_mutex_locker_new (&self->lock);
  gpointer found = g_hash_table_lookup (self->meanings, said);

  return found != NULL ? g_atomic_rc_box_acquire (found) : NULL;
}

/* --- names */

struct _SafeguardNames
{
  GArray *names; /* of Name */
  SafeguardUnderstood *understood;
};

static void
clear_name (gpointer name)
{
  g_clear_pointer (&((Name *)name)->words, g_ptr_array_unref);
  g_free (((Name *)name)->agency_key);
}

SafeguardNames *
safeguard_names_new (void)
{
  SafeguardNames *self = g_new0 (SafeguardNames, 1);

  self->names = g_array_new (FALSE, FALSE, sizeof (Name));
  g_array_set_clear_func (self->names, clear_name);
  self->understood = safeguard_understood_new ();

  return self;
}

void
safeguard_names_free (SafeguardNames *self)
{
  if (self == NULL)
    return;

  g_array_unref (self->names);
  safeguard_understood_free (self->understood);
  g_free (self);
}

void
safeguard_names_add (SafeguardNames *self, const char *id, const char *said)
{
  Name name = {id, said != NULL ? said : id};

  g_array_append_val (self->names, name);
}

/* --- words */

/* Words that are too common to distinguish names. The list is in alphabetical order. */
static gboolean
is_small (const char *word)
{
  static const char *const small[]
      = {"a",  "an", "and", "are", "at", "be", "been", "by", "for", "from", "had",  "has", "have",
         "in", "is", "it",  "of",  "on", "or", "the",  "to", "was", "were", "with", NULL};

  for (guint i = 0; small[i] != NULL && *small[i] <= *word; i++)
    if (*small[i] == *word && strcmp (small[i], word) == 0)
      return TRUE;

  return FALSE;
}

/* Changes "reviews" to "review", but leaves "process", "s" and "his" alone. */
static void
make_singular (char *word)
{
  gsize length = strlen (word);

  if (length > 4 && word[length - 1] == 's' && word[length - 2] != 's')
    word[length - 1] = '\0';
}

/* "S47", and "s" before "47", is how people write "section 47". */
static void
add_word (GPtrArray *words, const char *start, gsize length, gboolean to_the_letter)
{
  g_autofree char *word = g_ascii_strdown (start, (gssize)length);
  const char *last = words->len > 0 ? g_ptr_array_index (words, words->len - 1) : NULL;

  if (g_ascii_isdigit (*word) && g_strcmp0 (last, "s") == 0)
    {
      g_ptr_array_remove_index (words, words->len - 1);
      g_ptr_array_add (words, g_strdup ("section"));
    }
  if (word[0] == 's' && g_ascii_isdigit (word[1]))
    {
      g_ptr_array_add (words, g_strdup ("section"));
      g_ptr_array_add (words, g_strdup (word + 1));
      return;
    }
  if (!to_the_letter)
    make_singular (word);
  if (!is_small (word))
    g_ptr_array_add (words, g_steal_pointer (&word));
}

static gboolean
is_of_word (char c)
{
  return g_ascii_isalnum (c) || (guchar)c >= 0x80;
}

/* What phones and word processors write for an apostrophe. */
static const char curly[] = "\xe2\x80\x99";

/* A text's significant words in lower case, and singular unless @to_the_letter. An apostrophe does
 * not end a word. */
static GPtrArray *
split (const char *text, gboolean to_the_letter)
{
  GPtrArray *words = g_ptr_array_new_with_free_func (g_free);
  g_autoptr (GString) word = g_string_new (NULL);

  for (const char *c = text;; c++)
    {
      if (*c == *curly && g_str_has_prefix (c, curly))
        c += strlen (curly) - 1;
      else if (is_of_word (*c))
        g_string_append_c (word, *c);
      else if (*c != '\'' && word->len > 0)
        {
          add_word (words, word->str, word->len, to_the_letter);
          g_string_truncate (word, 0);
        }
      if (*c == '\0')
        return words;
    }
}

static GPtrArray *
words_of (const char *text)
{
  return split (text, FALSE);
}

static char *
join (GPtrArray *words)
{
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < words->len; i++)
    g_string_append (text, g_ptr_array_index (words, i));

  return g_string_free (text, FALSE);
}

static char *
initials_of (GPtrArray *words)
{
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < words->len; i++)
    g_string_append_c (text, ((const char *)g_ptr_array_index (words, i))[0]);

  return g_string_free (text, FALSE);
}

/* Whether @words is the initials of @others, as "icpc" is of "initial child protection
 * conference". */
static gboolean
are_initials (GPtrArray *words, GPtrArray *others)
{
  g_autofree char *initials = words->len == 1 ? initials_of (others) : NULL;

  return initials != NULL && strlen (initials) >= LEAST_INITIALS
         && strcmp (g_ptr_array_index (words, 0), initials) == 0;
}

/* "section 17" is not a typo for "section 47". */
static gboolean
have_same_digits (const char *a, const char *b)
{
  for (;; a++, b++)
    {
      while (*a != '\0' && !g_ascii_isdigit (*a))
        a++;
      while (*b != '\0' && !g_ascii_isdigit (*b))
        b++;
      if (*a != *b)
        return FALSE;
      if (*a == '\0')
        return TRUE;
    }
}

static guint
count_common (GPtrArray *words, GPtrArray *others)
{
  guint n = 0;

  for (guint i = 0; i < words->len; i++)
    n += g_ptr_array_find_with_equal_func (others, g_ptr_array_index (words, i), g_str_equal, NULL)
             ? 1
             : 0;

  return n;
}

/* Scores shared words. Having all the query's words matters most, and then having few others. */
static guint
weigh_words (GPtrArray *words, GPtrArray *others)
{
  guint common = count_common (words, others);

  if (common == 0)
    return 0;
  if (common == words->len)
    return SAFEGUARD_LIKENESS_ALL_WORDS + 30 * common / others->len;

  return 10 + 45 * common / MAX (words->len, others->len);
}

struct _SafeguardNameWords
{
  GPtrArray *words; /* none if the name is too long */
  char *joined;
};

SafeguardNameWords *
safeguard_name_words_new (const char *name)
{
  SafeguardNameWords *self = g_new (SafeguardNameWords, 1);

  self->words = words_of (strlen (name) <= MAX_LENGTH ? name : "");
  self->joined = join (self->words);

  return self;
}

void
safeguard_name_words_free (SafeguardNameWords *self)
{
  g_ptr_array_unref (self->words);
  g_free (self->joined);
  g_free (self);
}

static guint
rate_likeness (const SafeguardNameWords *said, const SafeguardNameWords *name)
{
  if (said->words->len == 0 || name->words->len == 0)
    return 0;
  if (strcmp (said->joined, name->joined) == 0)
    return SAFEGUARD_LIKENESS_SAME;
  if (are_initials (said->words, name->words))
    return SAFEGUARD_LIKENESS_SAME - 1;
  if (have_same_digits (said->joined, name->joined)
      && safeguard_nearly_spelt (said->joined, name->joined))
    return SAFEGUARD_LIKENESS_SAME - 5;

  return weigh_words (said->words, name->words);
}

guint
safeguard_likeness (const char *word, const char *name)
{
  g_autoptr (SafeguardNameWords) one = safeguard_name_words_new (word);
  g_autoptr (SafeguardNameWords) other = safeguard_name_words_new (name);

  return rate_likeness (one, other);
}

gboolean
safeguard_name_words_are_same (const SafeguardNameWords *said, const SafeguardNameWords *name)
{
  /* Comparing spellings is slow, so rule out most pairs first. Different letters can only score
   * as the same if @said has the words of @name and repeats some of them. */
  gboolean is_possible = strcmp (said->joined, name->joined) == 0
                         || (said->words->len > name->words->len
                             && count_common (said->words, name->words) == said->words->len);

  return is_possible && rate_likeness (said, name) == SAFEGUARD_LIKENESS_SAME;
}

gboolean
safeguard_name_is_future (const char *name)
{
  g_autofree char *text = g_utf8_make_valid (name, -1);
  g_auto (GStrv) words = g_str_tokenize_and_fold (text, NULL, NULL);

  for (char **word = words; *word != NULL; word++)
    if (g_str_equal (word[0], "to") && g_strcmp0 (word[1], "be") == 0)
      return TRUE;

  return FALSE;
}

/* --- exact meanings */

/* The only id with an equivalent name, or with these initials. */
static const char *
find_alone (SafeguardNames *self, const char *word, guint least)
{
  const char *found = NULL;

  for (guint i = 0; i < self->names->len; i++)
    {
      const Name *name = &g_array_index (self->names, Name, i);

      if (safeguard_likeness (word, name->said) < least)
        continue;
      if (found != NULL && strcmp (found, name->id) != 0)
        return NULL;
      found = name->id;
    }

  return found;
}

const char *
safeguard_names_understand (SafeguardNames *self, const char *word)
{
  const char *found = NULL;

  for (guint i = 0; i < self->names->len; i++)
    if (strcmp (g_array_index (self->names, Name, i).id, word) == 0)
      return g_array_index (self->names, Name, i).id;

  found = find_alone (self, word, SAFEGUARD_LIKENESS_SAME);

  return found != NULL ? found : find_alone (self, word, SAFEGUARD_LIKENESS_SAME - 1);
}

static gboolean
are_same (GPtrArray *words, GPtrArray *others)
{
  if (words->len == 0 || others->len == 0
      || *(const char *)words->pdata[0] != *(const char *)others->pdata[0])
    return FALSE;

  g_autofree char *one = join (words);
  g_autofree char *other = join (others);

  return strcmp (one, other) == 0;
}

static gboolean
are_among (GPtrArray *words, GPtrArray *others)
{
  return words->len > 1 && count_common (words, others) == words->len;
}

/* Threads that ask at once each split the name, and the first result is kept. */
static GPtrArray *
peek_words (Name *name)
{
  if (g_atomic_pointer_get (&name->words) == NULL)
    {
      GPtrArray *words = split (name->said, TRUE);

      if (!g_atomic_pointer_compare_and_exchange (&name->words, NULL, words))
        g_ptr_array_unref (words);
    }

  return g_atomic_pointer_get (&name->words);
}

/* The only id with a name that fits, or NULL. */
static const char *
find_fitting (SafeguardNames *self,
              GPtrArray *words,
              gboolean (*fits) (GPtrArray *words, GPtrArray *others))
{
  const char *found = NULL;

  for (guint i = 0; i < self->names->len; i++)
    {
      Name *name = &g_array_index (self->names, Name, i);

      if (!fits (words, peek_words (name)))
        continue;
      if (found != NULL && strcmp (found, name->id) != 0)
        return NULL;
      found = name->id;
    }

  return found;
}

const char *
safeguard_names_find_called (SafeguardNames *self, const char *said, gboolean or_initials)
{
  const char *id;

  if (strlen (said) > MAX_LENGTH)
    return NULL;

  g_autoptr (GPtrArray) words = split (said, TRUE);

  id = find_fitting (self, words, are_same);

  return id != NULL || !or_initials ? id : find_fitting (self, words, are_initials);
}

const char *
safeguard_names_find_agency (SafeguardNames *names, const char *name)
{
  g_autofree char *key = safeguard_name_make_key (name, SAFEGUARD_NAME_OF_AGENCY);
  const char *found = NULL;

  for (guint i = 0; i < names->names->len; i++)
    {
      Name *one = &g_array_index (names->names, Name, i);

      if (g_once_init_enter (&one->agency_key))
        g_once_init_leave (&one->agency_key,
                           safeguard_name_make_key (one->said, SAFEGUARD_NAME_OF_AGENCY));
      if (!g_str_equal (one->agency_key, key))
        continue;
      if (found != NULL && !g_str_equal (found, one->id))
        return NULL;
      found = one->id;
    }

  return found;
}

char *
safeguard_names_resolve (SafeguardNames *self, const char *said)
{
  const char *id = NULL;
  char *known;

  if (strlen (said) > MAX_LENGTH)
    return NULL;
  if (safeguard_understood_recall (self->understood, said, &known))
    return known;

  id = safeguard_names_find_called (self, said, TRUE);
  if (id == NULL)
    {
      g_autoptr (GPtrArray) words = split (said, TRUE);

      id = find_fitting (self, words, are_among);
    }
  safeguard_understood_keep (self->understood, said, id);

  return g_strdup (id);
}

/* --- near matches */

/* "notify", "notified" and "notification" are one word here. */
static gboolean
is_same_word (gconstpointer a, gconstpointer b)
{
  const char *one = a, *other = b;
  gsize same = 0, longer = MAX (strlen (one), strlen (other));

  while (one[same] != '\0' && one[same] == other[same])
    same++;

  return one[same] == other[same] || (same >= 5 && longer - same <= 7);
}

static const char *
find_sharing_most (SafeguardNames *self, const char *said)
{
  g_autoptr (GPtrArray) words = strlen (said) <= MAX_LENGTH ? words_of (said) : NULL;
  const char *nearest = NULL;
  guint most = 0;

  for (guint i = 0; words != NULL && i < self->names->len; i++)
    {
      const Name *name = &g_array_index (self->names, Name, i);
      g_autoptr (GPtrArray) others = words_of (name->said);
      guint shared = 0;

      for (guint j = 0; j < words->len; j++)
        shared += g_ptr_array_find_with_equal_func (others, g_ptr_array_index (words, j),
                                                    is_same_word, NULL)
                      ? 1
                      : 0;
      /* Sharing one word in three could be chance. */
      if (shared <= most || 2 * shared < words->len)
        continue;
      most = shared;
      nearest = name->id;
    }

  return nearest;
}

const char *
safeguard_names_nearest (SafeguardNames *self, const char *said)
{
  g_autoptr (GPtrArray) ids = g_ptr_array_new ();
  const char *nearest;

  for (guint i = 0; i < self->names->len; i++)
    g_ptr_array_add (ids, (gpointer)g_array_index (self->names, Name, i).id);
  g_ptr_array_add (ids, NULL);
  nearest = safeguard_nearest (said, (const char *const *)ids->pdata);

  return nearest != NULL ? nearest : find_sharing_most (self, said);
}

typedef struct
{
  const char *id;
  guint likeness;
  guint place;
} Ranked;

static int
compare_ranked (gconstpointer a, gconstpointer b)
{
  const Ranked *one = a, *other = b;

  if (one->likeness != other->likeness)
    return one->likeness > other->likeness ? -1 : 1;

  return one->place < other->place ? -1 : 1;
}

static void
rank_name (GArray *ranked, const Name *name, guint likeness)
{
  Ranked new_one = {name->id, likeness, ranked->len};

  for (guint i = 0; i < ranked->len; i++)
    {
      Ranked *one = &g_array_index (ranked, Ranked, i);

      if (strcmp (one->id, name->id) != 0)
        continue;
      one->likeness = MAX (one->likeness, likeness);
      return;
    }
  g_array_append_val (ranked, new_one);
}

const char **
safeguard_names_rank (SafeguardNames *self, const char *word, guint *n_likely)
{
  g_autoptr (GArray) ranked = g_array_new (FALSE, FALSE, sizeof (Ranked));
  GPtrArray *ids = g_ptr_array_new ();

  for (guint i = 0; i < self->names->len; i++)
    {
      const Name *name = &g_array_index (self->names, Name, i);

      rank_name (ranked, name, safeguard_likeness (word, name->said));
    }
  g_array_sort (ranked, compare_ranked);

  *n_likely = 0;
  for (guint i = 0; i < ranked->len; i++)
    {
      const Ranked *one = &g_array_index (ranked, Ranked, i);

      /* Leave out weak matches if there is a strong one. */
      *n_likely
          += one->likeness >= MAX (LIKELY, g_array_index (ranked, Ranked, 0).likeness / 2) ? 1 : 0;
      g_ptr_array_add (ids, (gpointer)one->id);
    }
  g_ptr_array_add (ids, NULL);

  return (const char **)g_ptr_array_free (ids, FALSE);
}

/* How many of the ranked @ids match the word exactly. */
static guint
count_same (SafeguardNames *self, const char *const *ids, const char *word)
{
  g_autoptr (GHashTable) same = g_hash_table_new (g_str_hash, g_str_equal);
  guint n = 0;

  for (guint i = 0; i < self->names->len; i++)
    {
      const Name *name = &g_array_index (self->names, Name, i);

      if (safeguard_likeness (word, name->said) >= SAFEGUARD_LIKENESS_SAME)
        g_hash_table_add (same, (gpointer)name->id);
    }
  while (ids[n] != NULL && g_hash_table_contains (same, ids[n]))
    n++;

  return n;
}

/* What people call it: the first name that is not its id. */
static const char *
spoken (SafeguardNames *self, const char *id)
{
  for (guint i = 0; i < self->names->len; i++)
    {
      const Name *name = &g_array_index (self->names, Name, i);

      if (strcmp (name->id, id) == 0 && name->said != name->id && strcmp (name->said, id) != 0)
        return name->said;
    }

  return NULL;
}

/* @said is how the message refers to @word. */
static void
reject (SafeguardNames *self,
        const char *word,
        const char *said,
        SafeguardError code,
        const char *subject,
        GError **error)
{
  guint n_likely;
  g_autofree const char **ids = safeguard_names_rank (self, word, &n_likely);
  guint n = g_strv_length ((char **)ids);
  guint n_same = count_same (self, ids, word);
  guint n_listed = MIN (n_same > 1 ? n_same : n_likely > 0 ? n_likely : n, MAX_LISTED);
  g_autoptr (GString) text = g_string_new (NULL);

  for (guint i = 0; i < n_listed; i++)
    {
      const char *name = spoken (self, ids[i]);

      g_string_append_printf (text, "%s%s", i == 0 ? "" : ", ", ids[i]);
      if (n_likely > 0 && name != NULL)
        g_string_append_printf (text, " (%s)", name);
    }
  if (n_likely == 0 && n > n_listed)
    g_string_append_printf (text, " and %u more", n - n_listed);

  if (n == 0)
    safeguard_error_set (error, code, NULL, NULL, "%s %s", subject, said);
  else if (n_same > 1)
    safeguard_error_set (error, code, NULL, ids[0], "%s could be any of %s", said, text->str);
  else
    safeguard_error_set (error, code, NULL, n_likely > 0 ? ids[0] : NULL, "%s %s; %s %s", subject,
                         said,
                         n_likely == 0  ? "the choices are"
                         : n_listed > 1 ? "the closest matches are"
                                        : "the closest match is",
                         text->str);
  if (n > 0 && code == SAFEGUARD_ERROR_WRONG_VALUE)
    safeguard_error_set_remedy (error, "Use one of the listed names.");
}

void
safeguard_names_refuse (SafeguardNames *self,
                        const char *word,
                        SafeguardError code,
                        const char *subject,
                        GError **error)
{
  g_autofree char *said = g_strdup_printf ("'%.80s'", word);

  reject (self, word, said, code, subject, error);
}

void
safeguard_names_refuse_unsaid (SafeguardNames *self,
                               const char *word,
                               SafeguardError code,
                               const char *subject,
                               GError **error)
{
  reject (self, word, "that name", code, subject, error);
}

char *
safeguard_name_to_slug (const char *name)
{
  g_autofree char *plain = g_str_to_ascii (name, "C");
  GString *id = g_string_new (NULL);
  gboolean is_apart = FALSE;

  for (const char *letter = plain; *letter != '\0'; letter++)
    if (g_ascii_isalnum (*letter))
      {
        if (is_apart && id->len > 0)
          g_string_append_c (id, '-');
        g_string_append_c (id, g_ascii_tolower (*letter));
        is_apart = FALSE;
      }
    else if (*letter != '\'')
      is_apart = TRUE;

  return g_string_free (id, FALSE);
}
