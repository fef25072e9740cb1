/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Errors that name the event and the field. They never repeat a value that may be personal. */
#include "safeguard-area-internal.h"
#include "safeguard-area-event-private.h"

#include <string.h>

#include "safeguard-discretion-private.h"
#include "safeguard-document-write-private.h"
#include "safeguard-event-fields-private.h"
#include "safeguard-event-time-private.h"
#include "safeguard-hint-private.h"
#include "safeguard-issue-remedy-private.h"

#define MAX_NAME_BYTES 80

/* The usual remedies of these codes are about files, packs or funds. */
static const struct
{
  SafeguardError code;
  const char *remedy;
} remedies[] = {
    {SAFEGUARD_ERROR_MALFORMED_TEXT, "Load the text exactly as it was saved, or restore a backup."},
    {SAFEGUARD_ERROR_NOT_UTF8, "Convert the string to UTF-8."},
    {SAFEGUARD_ERROR_TOO_LARGE, "Store less in one event, or start a new record."},
    {SAFEGUARD_ERROR_TOO_DEEP, "Use fewer levels of lists and objects."},
    {SAFEGUARD_ERROR_UNKNOWN_KEY,
     "Use a field from " SAFEGUARD_HINT_SCHEMA ", or leave this one out."},
    {SAFEGUARD_ERROR_UNKNOWN_FACT,
     "Use a fact from " SAFEGUARD_HINT_SCHEMA ", or leave this one out."},
    {SAFEGUARD_ERROR_MISSING_KEY, SAFEGUARD_HINT_GIVE_VALUE},
    {SAFEGUARD_ERROR_WRONG_VALUE, "Correct the value."},
    {SAFEGUARD_ERROR_UNKNOWN_AREA, "Open the area with the packs that were used for the record."},
    {SAFEGUARD_ERROR_UNKNOWN_KIND, "Use one of the listed kinds."},
    {SAFEGUARD_ERROR_UNKNOWN_ENTRY,
     SAFEGUARD_HINT ("list-event-ids", "Use the id of one of the record's current events.")},
    {SAFEGUARD_ERROR_OTHER_POLICY, "Load the record in its own area."},
};

gboolean
safeguard_field_error (GError **error,
                       SafeguardError code,
                       const char *field,
                       const char *nearest,
                       const char *format,
                       ...)
{
  SafeguardPlace place = {.path = field};
  va_list args;

  va_start (args, format);
  g_autofree char *message = g_strdup_vprintf (format, args);
  va_end (args);

  g_autoptr (SafeguardIssue) issue
      = safeguard_issue_new (code, SAFEGUARD_ISSUE_SEVERITY_ERROR, &place, nearest, message);

  for (guint i = 0; i < G_N_ELEMENTS (remedies); i++)
    if (remedies[i].code == code)
      safeguard_issue_set_remedy (issue, remedies[i].remedy);
  safeguard_error_set_issue (error, issue);

  return FALSE;
}

gboolean
safeguard_field_error_with_remedy (GError **error,
                                   SafeguardError code,
                                   const char *field,
                                   const char *remedy,
                                   const char *format,
                                   ...)
{
  va_list args;

  va_start (args, format);
  g_autofree char *message = g_strdup_vprintf (format, args);
  va_end (args);

  safeguard_error_set_with_remedy (error, code, &(SafeguardPlace){.path = field}, remedy, "%s",
                                   message);

  return FALSE;
}

const char *
safeguard_field_name_safely (const char *name)
{
  return name != NULL && strlen (name) <= MAX_NAME_BYTES && g_utf8_validate (name, -1, NULL)
                 && safeguard_is_plain_key (name)
             ? name
             : NULL;
}

gboolean
safeguard_field_read_date (const char *field,
                           const char *text,
                           SafeguardMoment *out,
                           GError **error)
{
  g_autoptr (GError) failure = NULL;

  if (safeguard_moment_parse (text, NULL, out, &failure))
    return TRUE;

  const char *problem = safeguard_moment_find_problem (text);

  return safeguard_field_error (error, (SafeguardError)failure->code, field, NULL, "%s",
                                failure->code == SAFEGUARD_ERROR_OUTSIDE_CALENDAR
                                    ? "the date is outside the years that libsafeguard covers"
                                : problem != NULL ? problem
                                : failure->code == SAFEGUARD_ERROR_IMPOSSIBLE_TIME
                                    ? "the time or its offset cannot be read"
                                    : "the value is not a valid date");
}

gboolean
safeguard_field_check_new_time (const char *field, const char *text, GError **error)
{
  g_autoptr (GError) failure = NULL;

  if (safeguard_moment_check_unambiguous (text, NULL, &failure))
    return TRUE;

  SafeguardIssue *issue = safeguard_error_peek_issue (failure);

  return safeguard_field_error_with_remedy (error, SAFEGUARD_ERROR_IMPOSSIBLE_TIME, field,
                                            safeguard_issue_peek_own_remedy (issue), "%s",
                                            safeguard_issue_get_message (issue));
}

/* Replaces the path and the message of @error, and keeps the rest. */
static void
reword_as (GError **error, const char *path, const char *message, gboolean names_field)
{
  SafeguardIssue *issue = safeguard_error_peek_issue (*error);
  SafeguardError code = safeguard_issue_get_code (issue);
  const char *nearest = safeguard_issue_get_nearest (issue);
  SafeguardPlace place = {.path = path};
  g_autoptr (SafeguardIssue) reworded
      = safeguard_issue_new (code, SAFEGUARD_ISSUE_SEVERITY_ERROR, &place, nearest, message);

  safeguard_issue_copy_remedy (reworded, issue);
  if (strcmp (message, safeguard_issue_peek_hinted_message (issue)) == 0)
    safeguard_issue_set_brief (reworded, safeguard_issue_peek_brief (issue));
  if (names_field)
    safeguard_issue_set_names_field (reworded);
  g_clear_error (error);
  safeguard_error_set_issue (error, reworded);
}

static void
reword (GError **error, const char *path, const char *message)
{
  reword_as (error, path, message, FALSE);
}

static SafeguardIssue *
peek_issue (GError **error)
{
  return error != NULL ? safeguard_error_peek_issue (*error) : NULL;
}

static void
append_name (GString *message, const char *type, const char *id)
{
  if (safeguard_field_name_safely (type) != NULL)
    g_string_append_printf (message, " '%s'", type);
  if (safeguard_field_name_safely (id) != NULL
      || (id != NULL && *id == 'e' && id[1 + strspn (id + 1, "0123456789")] == '\0'))
    g_string_append_printf (message, " (%s)", id);
}

/* @label is that of the error's field, or NULL. */
static gboolean
name_event (GError **error, const char *type, const char *id, const char *label)
{
  SafeguardIssue *issue = peek_issue (error);

  if (issue == NULL)
    return FALSE;

  const char *field = safeguard_issue_get_path (issue);
  g_autoptr (GString) message = g_string_new ("in the event");
  const char *known = safeguard_issue_peek_brief (issue);
  g_autofree char *brief = g_strdup (known != NULL ? known : safeguard_issue_get_message (issue));

  append_name (message, type, id);
  if (field != NULL)
    g_string_append_printf (message, ", field '%s'", field);
  if (label != NULL)
    g_string_append_printf (message, " (%s)", label);
  g_string_append_printf (message, ": %s", safeguard_issue_peek_hinted_message (issue));
  reword_as (error, field, message->str, TRUE);
  safeguard_issue_set_brief (peek_issue (error), brief);

  return FALSE;
}

gboolean
safeguard_error_name_event (GError **error, const char *type, const char *id)
{
  return name_event (error, type, id, NULL);
}

void
safeguard_error_label_missing_field (GError **error, const SafeguardFields *fields, const char *id)
{
  SafeguardIssue *issue = peek_issue (error);
  gboolean is_missing
      = issue != NULL && safeguard_issue_get_code (issue) == SAFEGUARD_ERROR_MISSING_KEY;
  const char *path = is_missing ? safeguard_issue_get_path (issue) : NULL;
  const SafeguardField *field
      = path != NULL && fields != NULL ? safeguard_fields_find (fields, path) : NULL;

  if (field == NULL || field->title == NULL || safeguard_issue_peek_brief (issue) == NULL)
    return;
  reword (error, path, safeguard_issue_peek_brief (issue));
  name_event (error, fields->type, id, field->title);
}

gboolean
safeguard_error_explain_event (GError **error, SafeguardEvent *event, const char *id)
{
  SafeguardIssue *issue = peek_issue (error);
  g_autoptr (SafeguardDocument) fields
      = issue != NULL
            ? safeguard_document_write_record ("event", safeguard_event_write, event, NULL)
            : NULL;

  if (fields != NULL)
    {
      const SafeguardNode *cause
          = safeguard_event_find_cause (safeguard_document_get_root (fields), *error);
      const char *path = safeguard_issue_get_path (issue);
      g_autofree char *message = safeguard_discreet_message (
          cause, safeguard_issue_get_code (issue), safeguard_issue_get_nearest (issue),
          safeguard_issue_peek_hinted_message (issue), SAFEGUARD_TELLS_SLIPS, NULL);

      reword (error, cause->key != NULL ? cause->key : path, message);
    }

  return safeguard_error_name_event (error, safeguard_event_get_event_type (event), id);
}

gboolean
safeguard_error_blame_field (GError **error, const char *field)
{
  if (peek_issue (error) != NULL)
    reword (error, field, safeguard_issue_peek_hinted_message (peek_issue (error)));

  return FALSE;
}

gboolean
safeguard_error_blame_other_event (GError **error, SafeguardEvent *other)
{
  if (peek_issue (error) == NULL)
    return FALSE;

  g_autoptr (GString) message = g_string_new ("the event");

  append_name (message, safeguard_event_get_event_type (other), safeguard_event_get_id (other));
  g_string_append (message, " would no longer be valid");
  reword (error, NULL, message->str);
  safeguard_error_set_remedy (error, "Correct or retract that event first.");
  safeguard_issue_set_brief (peek_issue (error), "another entry would no longer be valid");

  return FALSE;
}

gboolean
safeguard_error_place_event (GError **error, guint position)
{
  return safeguard_error_place_item (error, "events", position);
}

gboolean
safeguard_error_place_item (GError **error, const char *list, guint position)
{
  SafeguardIssue *issue = peek_issue (error);

  if (issue == NULL)
    return FALSE;

  const char *field = safeguard_issue_get_path (issue);
  g_autofree char *path = g_strdup_printf ("%s[%u]%s%s", list, position, field != NULL ? "." : "",
                                           field != NULL ? field : "");

  reword (error, path, safeguard_issue_peek_hinted_message (issue));

  return FALSE;
}
