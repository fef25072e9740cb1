/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-cli-bare-words-private.h"

#include <string.h>

#include "safeguard-cli-change-private.h"

#define HOW_TO_WRITE "Write NAME=VALUE, with quotes around spaces, as in text='He is often hungry'."

/* The arguments from @position until the next field, joined with spaces. (transfer full) */
static char *
join_words (SafeguardCommand *command, guint position)
{
  g_autoptr (GString) words = g_string_new (command->rest[position]);

  for (char **word = command->rest + position + 1; *word != NULL && strchr (*word, '=') == NULL;
       word++)
    g_string_append_printf (words, " %s", *word);

  return g_utf8_make_valid (words->str, -1);
}

/* The library's answer for @type with the fields of @change. The record is not saved.
 * (transfer full) */
static JsonObject *
try_entry (SafeguardCommand *command, JsonObject *change, const char *type)
{
  json_object_set_string_member (change, "type", type);

  return safeguard_cli_send_file (command, "record-add", change);
}

static void
print_error (JsonObject *error, const char *message)
{
  g_autofree char *first = g_strconcat ("safeguard add: ", message, NULL);
  SafeguardPage page;

  json_object_set_string_member (error, "message", first);
  json_object_remove_member (error, "at");
  json_object_remove_member (error, "source");
  json_object_remove_member (error, "code");
  safeguard_page_open (&page, stderr);
  safeguard_cli_print_issue (error, &page);
  safeguard_page_close (&page, stderr);
}

static gboolean
is_unknown_event (JsonObject *error)
{
  return g_strcmp0 (safeguard_json_text (error, "code"), "unknown-event") == 0;
}

/* @words name an event whose form is @schema. */
static void
offer_hyphens (SafeguardCommand *command, JsonObject *change, char *words, JsonObject *schema)
{
  g_autofree char *type = g_strdelimit (g_ascii_strdown (g_strstrip (words), -1), " ", '-');

  /* A compact answer has the event only as text. */
  json_object_set_boolean_member (change, "compact", FALSE);

  g_autoptr (JsonObject) answer = try_entry (command, change, type);
  const char *label = safeguard_json_text (schema, "title");
  /* The library rejects a name for a plan to act, and keeps one that could mean something else. */
  gboolean is_doubtful
      = is_unknown_event (safeguard_json_object (answer, "error"))
        || safeguard_json_text (safeguard_json_object (answer, "event"), "entered-as") != NULL;

  if (is_doubtful)
    safeguard_command_misuse (command,
                              "those words would record that this has already happened: %s\n"
                              "To find the right event, use 'safeguard add FILE --list'. "
                              "To record a plan, use 'safeguard add FILE note text=TEXT'.",
                              label);
  else
    safeguard_command_misuse (command,
                              "the name of an event is one word, with hyphens\n"
                              "Use 'safeguard add FILE %s' if it says what happened (%s).",
                              type, label);
}

static gboolean
has_choice (JsonObject *field, const char *id)
{
  for (guint i = 0; i < safeguard_json_length (field, "oneOf"); i++)
    if (g_strcmp0 (safeguard_cli_get_choice_id (safeguard_json_element (field, "oneOf", i)), id)
        == 0)
      return TRUE;

  return FALSE;
}

/* Returns FALSE unless @words are a fact and then yes or no. Without its answer, "neglect no" would
 * record neglect. */
static gboolean
offer_fact (SafeguardCommand *command, const char *words)
{
  g_autofree char *id = g_strdelimit (g_strstrip (g_ascii_strdown (words, -1)), " _", '-');
  const char *name = g_str_has_prefix (id, "facts-") ? id + strlen ("facts-") : id;
  char *last = strrchr (name, '-');
  SafeguardAnswer reply = SAFEGUARD_ANSWER_UNDETERMINED;

  if (last != NULL)
    safeguard_cli_read_reply (last + 1, &reply);
  if (reply == SAFEGUARD_ANSWER_UNDETERMINED)
    return FALSE;
  *last = '\0';

  const char *answer = reply == SAFEGUARD_ANSWER_YES ? "yes" : "no";
  g_autoptr (JsonObject) facts = safeguard_cli_describe (command, "facts");
  JsonObject *fields
      = safeguard_json_object (safeguard_json_object (facts, "schema"), "properties");

  if (!has_choice (safeguard_json_object (fields, name), answer))
    return FALSE;
  safeguard_command_misuse (command,
                            "a fact and its answer are joined with '='\n"
                            "Use 'safeguard add FILE facts %s=%s'.",
                            name, answer);

  return TRUE;
}

void
safeguard_cli_reject_bare_words (SafeguardCommand *command, JsonObject *change, guint position)
{
  g_autofree char *type = g_utf8_make_valid (safeguard_json_text (change, "type"), -1);
  g_autofree char *whole = position <= 2 ? join_words (command, 1) : g_strdup (type);

  if (position <= 2 && offer_fact (command, whole))
    return;

  g_autoptr (JsonObject) as_whole = safeguard_cli_describe (command, whole);
  g_autoptr (JsonObject) as_typed = safeguard_cli_describe (command, type);

  if (position <= 2 && json_object_has_member (as_whole, "schema"))
    {
      offer_hyphens (command, change, whole, safeguard_json_object (as_whole, "schema"));
      return;
    }

  /* The library rejects this name, and lists the fields that are most like the words. */
  g_autofree char *words = join_words (command, position);
  gboolean has_type = json_object_has_member (as_typed, "schema");

  if (has_type)
    {
      json_object_set_object_member (change, "fields", json_object_new ());
      safeguard_cli_change_set (change, command, NULL, "?", words);
    }

  g_autoptr (JsonObject) answer = try_entry (command, change, has_type ? type : whole);
  JsonObject *error = safeguard_json_object (answer, "error");
  g_autofree char *no_name = g_strdup_printf ("field %u has no name. " HOW_TO_WRITE, position - 1);

  if (has_type && error != NULL)
    print_error (error, no_name);
  else if (is_unknown_event (error))
    print_error (error, "those words are not the name of an event");
  else
    safeguard_command_misuse (command, "field %u has no name\n" HOW_TO_WRITE,
                              MAX (position - 1, 1));
}
