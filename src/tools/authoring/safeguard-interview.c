/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Goes through the questions that apply, and reads each answer. */
#include "safeguard-interview-inside-private.h"

#include <string.h>

#include "safeguard-headline-private.h"
#include "safeguard-packs.h"

#define QUESTIONS "/org/safeguard/starter/questions.yaml"
#define MODEL_QUESTIONS "/org/safeguard/starter/model-questions.yaml"
#define NATIONAL_FACTS "england-duties"

typedef struct
{
  const char *name; /* under `read` */
  const char *kind; /* the kind of question that it is asked as */
  SafeguardReplyReader *read;
} Reading;

static const Reading readings[] = {
    {"area", "text", safeguard_reply_read_area},
    {"choice", "choice", safeguard_reply_read_choice},
    {"choices", "choices", safeguard_reply_read_choices},
    {"duty", "choice", safeguard_reply_read_duty},
    {"facts", "choices", safeguard_reply_read_facts},
    {"first-day", "day", safeguard_reply_read_first_day},
    {"full-telephone", "text", safeguard_reply_read_full_telephone},
    {"hours", "text", safeguard_reply_read_hours},
    {"limit", "text", safeguard_reply_read_limit},
    {"money", "money", safeguard_reply_read_money},
    {"number", "number", safeguard_reply_read_number},
    {"page", "text", safeguard_reply_read_page},
    {"telephone", "text", safeguard_reply_read_telephone},
    {"text", "text", safeguard_reply_read_text},
    {"council", "text", safeguard_reply_read_council},
    {"start-date", "day", safeguard_reply_read_start_date},
    {"names", "text", safeguard_reply_read_names},
    {"day-counts", "text", safeguard_reply_read_day_counts},
    {"quorum", "text", safeguard_reply_read_quorum},
    {"share", "text", safeguard_reply_read_share},
};

static const Reading *
find_reading (const SafeguardNode *question)
{
  for (guint i = 0; i < G_N_ELEMENTS (readings); i++)
    if (strcmp (readings[i].name, safeguard_node_say (question, "read")) == 0)
      return &readings[i];

  g_assert_not_reached ();
}

/* The bundled questions are parsed on first use and cached. */
static const SafeguardNode *
get_screens (gboolean from_model)
{
  static gsize documents[2];
  gsize *document = &documents[from_model ? 1 : 0];

  if (g_once_init_enter (document))
    {
      g_autoptr (GBytes) bytes = g_resource_lookup_data (safeguard_packs_get_resource (),
                                                         from_model ? MODEL_QUESTIONS : QUESTIONS,
                                                         G_RESOURCE_LOOKUP_FLAGS_NONE, NULL);
      gsize length;
      const char *text = g_bytes_get_data (bytes, &length);

      g_once_init_leave (document,
                         (gsize)safeguard_document_read ("questions", text, length, NULL));
    }

  return safeguard_node_get (safeguard_document_get_root ((SafeguardDocument *)*document),
                             "screens");
}

/* Replaces each separate N with @nth. (transfer full) */
static char *
put_number (const char *text, guint nth)
{
  GString *out = g_string_new (NULL);

  for (const char *c = text; *c != '\0'; c++)
    if (*c == 'N' && !g_ascii_isalpha (c[1]) && (c == text || !g_ascii_isalpha (c[-1])))
      g_string_append_printf (out, "%u", nth);
    else
      g_string_append_c (out, *c);

  return g_string_free (out, FALSE);
}

const SafeguardReply *
safeguard_interview_get (const SafeguardInterview *self, const char *key, guint nth)
{
  static const SafeguardReply not_asked = {0};
  g_autofree char *numbered = put_number (key, nth);
  const SafeguardReply *reply = g_hash_table_lookup (self->replies, numbered);

  return reply != NULL ? reply : &not_asked;
}

const char *
safeguard_interview_say (const SafeguardInterview *self, const char *key, guint nth)
{
  return safeguard_interview_get (self, key, nth)->value;
}

guint
safeguard_interview_count (const SafeguardInterview *self, const char *key)
{
  return (guint)safeguard_interview_get (self, key, 0)->number;
}

gboolean
safeguard_interview_is_silent (const SafeguardInterview *self, const char *key, guint nth)
{
  return safeguard_interview_get (self, key, nth)->state == SAFEGUARD_REPLY_NOT_STATED;
}

void
safeguard_reply_take (SafeguardReply *self, const char *value, const char *understood)
{
  self->state = SAFEGUARD_REPLY_GIVEN;
  self->value = g_strdup (value);
  self->understood = g_strdup (understood);
}

void
safeguard_reply_refuse (SafeguardReply *self, const char *format, ...)
{
  va_list arguments;

  va_start (arguments, format);
  self->problem = g_strdup_vprintf (format, arguments);
  va_end (arguments);
  self->state = SAFEGUARD_REPLY_NONE;
  self->number = 0;
  self->chosen = 0;
  self->sort = NULL;
  g_clear_pointer (&self->value, g_free);
  g_clear_pointer (&self->understood, g_free);
}

static void
free_reply (gpointer data)
{
  SafeguardReply *self = data;

  g_ptr_array_unref (self->values);
  g_ptr_array_unref (self->labels);
  g_free (self->key);
  g_free (self->value);
  g_free (self->suggests);
  g_free (self->understood);
  g_free (self->problem);
  g_free (self);
}

static gboolean
may_skip (const SafeguardReply *reply)
{
  return safeguard_node_get (reply->question, "skip") != NULL
         || safeguard_node_get (reply->question, "suggests") != NULL;
}

static gboolean
allows_not_stated (const SafeguardInterview *self, const SafeguardReply *reply)
{
  return !self->from_model && strcmp (reply->key, "area") != 0;
}

static gboolean
says_not_stated (const char *text)
{
  static const char *const words[]
      = {"not-stated",   "not stated",      "not said",    "the document does not say",
         "does not say", "it does not say", "doesn't say", NULL};
  g_autofree char *small = g_ascii_strdown (text, -1);

  return g_strv_contains (words, small);
}

/* Line breaks and tabs are allowed. Other invisible characters are mistakes. */
static gboolean
is_printable (const char *text)
{
  for (const char *c = text; *c != '\0'; c = g_utf8_next_char (c))
    if (g_unichar_iscntrl (g_utf8_get_char (c)) && strchr ("\n\r\t", *c) == NULL)
      return FALSE;

  return TRUE;
}

gboolean
safeguard_reply_check_text (SafeguardReply *reply, const char *text, int most)
{
  if (g_utf8_strlen (text, -1) > most)
    safeguard_reply_refuse (reply, "That is too long. Use no more than %d characters.", most);
  else if (!is_printable (text))
    safeguard_reply_refuse (reply,
                            "That contains a character that cannot be printed. Type it again.");
  else
    return TRUE;

  return FALSE;
}

static void
read_reply (const SafeguardInterview *self, SafeguardReply *reply)
{
  g_autofree char *text = g_strstrip (g_utf8_make_valid (reply->typed, -1));
  int most = reply->values->len > 0 ? SAFEGUARD_REPLY_MAX_CHOICES : SAFEGUARD_REPLY_MAX_TEXT;

  /* The share that is suggested may not agree with those that were given. */
  if (*text == '\0' && reply->suggests != NULL
      && find_reading (reply->question)->read == safeguard_reply_read_share)
    safeguard_reply_read_share (self, reply, reply->suggests);
  else if (*text == '\0' && may_skip (reply))
    {
      reply->state = SAFEGUARD_REPLY_SKIPPED;
      reply->understood = g_strdup (reply->suggests);
    }
  else if (*text == '\0' || (says_not_stated (text) && !allows_not_stated (self, reply)))
    safeguard_reply_refuse (
        reply, "Answer this question%s.",
        allows_not_stated (self, reply) ? ", or choose 'the document does not say'" : "");
  else if (says_not_stated (text))
    {
      reply->state = SAFEGUARD_REPLY_NOT_STATED;
      reply->understood = g_strdup ("the document does not say");
    }
  else if (safeguard_reply_check_text (reply, text, most))
    find_reading (reply->question)->read (self, reply, text);
  if (reply->state == SAFEGUARD_REPLY_GIVEN)
    safeguard_reply_check (self, reply);
}

static void
list_choices (const SafeguardInterview *self, SafeguardReply *reply)
{
  const SafeguardNode *choices = safeguard_node_get (reply->question, "choices");
  const SafeguardNode *national = safeguard_node_get (reply->question, "national");
  const SafeguardNode *facts = safeguard_node_get (self->national, "facts");

  SAFEGUARD_NODE_FOREACH (choice, choices)
    {
      g_ptr_array_add (reply->values, (gpointer)choice->key);
      g_ptr_array_add (reply->labels, (gpointer)choice->text);
    }
  SAFEGUARD_NODE_FOREACH (fact, national)
    {
      const char *ask = safeguard_node_say (safeguard_node_get (facts, fact->text), "ask");

      if (ask == NULL)
        continue;
      g_ptr_array_add (reply->values, (gpointer)fact->text);
      g_ptr_array_add (reply->labels, (gpointer)ask);
    }
}

static gboolean
applies (const SafeguardInterview *self, const SafeguardNode *question, guint nth, guint n)
{
  const char *only = safeguard_node_say (question, "only");
  const SafeguardNode *when = safeguard_node_get (question, "when");

  if (only != NULL
      && !(strcmp (only, "first") == 0     ? nth == 1
           : strcmp (only, "later") == 0   ? nth > 1
           : strcmp (only, "expired") == 0 ? safeguard_interview_find_expired (self) != NULL
                                           : nth == n))
    return FALSE;
  SAFEGUARD_NODE_FOREACH (wanted, when)
    {
      const SafeguardReply *reply = safeguard_interview_get (self, wanted->key, nth);
      gboolean is_given
          = reply->state == SAFEGUARD_REPLY_GIVEN
            && (strcmp (wanted->text, "given") == 0 || strcmp (wanted->text, reply->value) == 0);

      if (!is_given && g_strcmp0 (wanted->text, reply->sort) != 0)
        return FALSE;
    }

  return TRUE;
}

static void
add_words (SafeguardJson *builder, const SafeguardNode *node, const char *key, guint nth)
{
  const char *text = safeguard_node_say (node, key);
  g_autofree char *numbered = text != NULL ? put_number (text, nth) : NULL;

  safeguard_json_add_text (builder, key, numbered);
}

static void
write_reply (const SafeguardInterview *self, const SafeguardReply *reply, SafeguardJson *builder)
{
  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "key", reply->key);
  add_words (builder, reply->question, "ask", reply->nth);
  add_words (builder, reply->question, "help", reply->nth);
  safeguard_json_add_text (builder, "suggests", reply->suggests);
  safeguard_json_add_text (builder, "kind", find_reading (reply->question)->kind);
  safeguard_json_begin_list (builder, "choices");
  for (guint i = 0; i < reply->values->len; i++)
    {
      safeguard_json_begin_object (builder);
      safeguard_json_add_text (builder, "value", g_ptr_array_index (reply->values, i));
      safeguard_json_add_text (builder, "label", g_ptr_array_index (reply->labels, i));
      if (i < 64 && reply->chosen >> i & 1)
        safeguard_json_add_boolean (builder, "chosen", TRUE);
      safeguard_json_end_object (builder);
    }
  safeguard_json_end_array (builder);
  safeguard_json_add_boolean (builder, "may_not_say", allows_not_stated (self, reply));
  safeguard_json_add_boolean (builder, "may_skip", may_skip (reply));
  safeguard_json_add_text (builder, "answer", reply->typed);
  safeguard_json_add_text (builder, "understood", reply->understood);
  safeguard_json_add_text (builder, "problem", reply->problem);
  safeguard_json_end_object (builder);
}

typedef struct
{
  SafeguardInterview *interview;
  GHashTable *typed; /* from key to text */
  SafeguardJson *builder;
  const char *next;
} Walk;

static void
ask (Walk *walk, const SafeguardNode *question, const char *screen, guint nth)
{
  SafeguardReply *reply = g_new0 (SafeguardReply, 1);
  const char *key = safeguard_node_say (question, "key");

  reply->question = question;
  reply->nth = nth;
  /* Each screen has a page of its own. */
  reply->key
      = strcmp (key, "page") == 0 ? g_strconcat (screen, "-page", NULL) : put_number (key, nth);
  reply->values = g_ptr_array_new ();
  reply->labels = g_ptr_array_new ();
  reply->typed = g_hash_table_lookup (walk->typed, reply->key);
  list_choices (walk->interview, reply);
  reply->suggests = safeguard_interview_suggest (walk->interview, question);
  g_hash_table_insert (walk->interview->replies, reply->key, reply);
  if (reply->typed != NULL)
    read_reply (walk->interview, reply);
  if (walk->next == NULL && reply->state == SAFEGUARD_REPLY_NONE)
    walk->next = reply->key;
  write_reply (walk->interview, reply, walk->builder);
}

static void
show_screen (Walk *walk, const SafeguardNode *screen, guint nth, guint n)
{
  g_autofree char *id = put_number (safeguard_node_say (screen, "id"), nth);

  safeguard_json_begin_object (walk->builder);
  safeguard_json_add_text (walk->builder, "id", id);
  add_words (walk->builder, screen, "title", nth);
  safeguard_json_begin_list (walk->builder, "questions");
  SAFEGUARD_NODE_FOREACH (question, safeguard_node_get (screen, "questions"))
    if (applies (walk->interview, question, nth, n))
      ask (walk, question, id, nth);
  safeguard_json_end_array (walk->builder);
  safeguard_json_end_object (walk->builder);
}

void
safeguard_interview_write (SafeguardCatalogue *catalogue,
                           const SafeguardNode *answers,
                           SafeguardDayNumber today,
                           SafeguardJson *builder)
{
  const SafeguardPack *national
      = safeguard_editions_find (safeguard_catalogue_peek_editions (catalogue), NATIONAL_FACTS);
  g_autoptr (GHashTable) replies
      = g_hash_table_new_full (g_str_hash, g_str_equal, NULL, free_reply);
  g_autoptr (GHashTable) typed = g_hash_table_new (g_str_hash, g_str_equal);
  SafeguardInterview self
      = {catalogue, today, national != NULL ? safeguard_pack_get_root (national) : NULL, replies};
  Walk walk = {&self, typed, builder, NULL};

  SAFEGUARD_NODE_FOREACH (answer, answers)
    g_hash_table_insert (typed, (gpointer)answer->key, (gpointer)answer->text);
  self.from_model = g_strcmp0 (g_hash_table_lookup (typed, "start"), "model") == 0;

  safeguard_json_begin_list (builder, "screens");
  SAFEGUARD_NODE_FOREACH (screen, get_screens (self.from_model))
    {
      const char *repeats = safeguard_node_say (screen, "repeats");
      guint n = repeats != NULL ? safeguard_interview_count (&self, repeats) : 0;

      if (repeats == NULL && applies (&self, screen, 0, 0))
        show_screen (&walk, screen, 0, 0);
      for (guint nth = 1; nth <= n; nth++)
        show_screen (&walk, screen, nth, n);
    }
  safeguard_json_end_array (builder);
  safeguard_json_add_text (builder, "next", walk.next);
  safeguard_headline_keep (builder, NULL,
                           walk.next != NULL ? "There are still questions to answer for this pack."
                                             : "Every question for this pack has been answered.",
                           NULL);
  (self.from_model ? safeguard_interview_write_overlay : safeguard_interview_write_pack) (&self,
                                                                                          builder);
  g_clear_object (&self.adopted);
}
