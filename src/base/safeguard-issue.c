/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-issue-private.h"

#include <string.h>

#include "safeguard-hint-private.h"
#include "safeguard-issue-hiding-private.h"
#include "safeguard-issue-remedy-private.h"
#include "safeguard-list-private.h"
#include "safeguard-shown-private.h"

/**
 * SafeguardIssue:
 *
 * One thing that the library complains of in a pack or a request: what was
 * found and what was expected, where it stands, and what to do about it.
 *
 * An issue is immutable and may be shared between threads. It holds names and
 * places only, never anything said of a person.
 *
 * Since: 1.0
 */
struct _SafeguardIssue
{
  GObject parent_instance;

  SafeguardError code;
  SafeguardIssueSeverity severity;
  char *message;
  char *source;
  guint line;
  guint column;
  char *path;
  char *nearest;
  char *remedy;                         /* NULL: that of the code */
  char *hinted_message, *hinted_remedy; /* NULL if the text has no hints */
  char *brief;
  gboolean hides_words;
  gboolean names_field;
};

G_DEFINE_FINAL_TYPE (SafeguardIssue, safeguard_issue, G_TYPE_OBJECT)

G_DEFINE_ENUM_TYPE (SafeguardIssueSeverity,
                    safeguard_issue_severity,
                    G_DEFINE_ENUM_VALUE (SAFEGUARD_ISSUE_SEVERITY_INFORMATION, "information"),
                    G_DEFINE_ENUM_VALUE (SAFEGUARD_ISSUE_SEVERITY_WARNING, "warning"),
                    G_DEFINE_ENUM_VALUE (SAFEGUARD_ISSUE_SEVERITY_ERROR, "error"))

static void
safeguard_issue_finalize (GObject *object)
{
  SafeguardIssue *self = SAFEGUARD_ISSUE (object);

  g_free (self->message);
  g_free (self->source);
  g_free (self->path);
  g_free (self->nearest);
  g_free (self->remedy);
  g_free (self->hinted_message);
  g_free (self->hinted_remedy);
  g_free (self->brief);

  G_OBJECT_CLASS (safeguard_issue_parent_class)->finalize (object);
}

static void
safeguard_issue_class_init (SafeguardIssueClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = safeguard_issue_finalize;
}

static void
safeguard_issue_init (SafeguardIssue *self)
{
  /* g_object_new() on the type from a binding gives a blank issue, not a crash. */
  self->code = SAFEGUARD_ERROR_MALFORMED_TEXT;
  self->severity = SAFEGUARD_ISSUE_SEVERITY_ERROR;
  self->message = g_strdup ("");
}

/* Takes @given, which may be NULL. */
static void
take_text (char *given, char **plain, char **hinted)
{
  gboolean has_hints = given != NULL && strchr (given, *SAFEGUARD_HINT_START) != NULL;

  g_free (*plain);
  g_free (*hinted);
  *plain = has_hints ? safeguard_hints_fill (given, NULL) : given;
  *hinted = has_hints ? given : NULL;
}

SafeguardIssue *
safeguard_issue_new (SafeguardError code,
                     SafeguardIssueSeverity severity,
                     const SafeguardPlace *place,
                     const char *nearest,
                     const char *message)
{
  SafeguardIssue *self = g_object_new (SAFEGUARD_TYPE_ISSUE, NULL);

  self->code = code;
  self->severity = severity;
  /* A message that quotes the start of a long name may have cut it inside a character, and the name
   * of a file may be any bytes; what goes out is always UTF-8. */
  take_text (g_utf8_make_valid (message, -1), &self->message, &self->hinted_message);
  self->nearest = g_strdup (nearest);
  if (place != NULL)
    {
      self->source = place->source != NULL ? g_utf8_make_valid (place->source, -1) : NULL;
      self->line = place->line;
      self->column = place->column;
      self->path = place->path != NULL && *place->path != '\0' ? g_utf8_make_valid (place->path, -1)
                                                               : NULL;
    }

  return self;
}

SafeguardIssue *
safeguard_issue_new_at (SafeguardIssue *issue, const SafeguardPlace *place)
{
  SafeguardIssue *self = safeguard_issue_new (issue->code, issue->severity, place, issue->nearest,
                                              safeguard_issue_peek_hinted_message (issue));

  safeguard_issue_copy_remedy (self, issue);
  self->brief = g_strdup (issue->brief);
  self->hides_words = issue->hides_words;
  if (g_strcmp0 (self->source, issue->source) == 0 && g_strcmp0 (self->path, issue->path) == 0)
    self->names_field = issue->names_field;

  return self;
}

void
safeguard_issue_set_remedy (SafeguardIssue *self, const char *remedy)
{
  take_text (g_strdup (remedy), &self->remedy, &self->hinted_remedy);
}

void
safeguard_issue_copy_remedy (SafeguardIssue *self, SafeguardIssue *other)
{
  safeguard_issue_set_remedy (self,
                              other->hinted_remedy != NULL ? other->hinted_remedy : other->remedy);
}

const char *
safeguard_issue_peek_hinted_message (SafeguardIssue *self)
{
  return self->hinted_message != NULL ? self->hinted_message : self->message;
}

char *
safeguard_issue_dup_hinted_remedy (SafeguardIssue *self)
{
  const SafeguardErrorEntry *usual = safeguard_error_lookup (self->code);

  if (self->remedy == NULL)
    return g_strdup_printf (SAFEGUARD_HINT ("%s", "%s"), usual->nick, usual->remedy);

  return g_strdup (self->hinted_remedy != NULL ? self->hinted_remedy : self->remedy);
}

const char *
safeguard_issue_peek_own_remedy (SafeguardIssue *self)
{
  return self->remedy;
}

void
safeguard_issue_set_brief (SafeguardIssue *self, const char *brief)
{
  g_free (self->brief);
  self->brief = g_strdup (brief);
}

const char *
safeguard_issue_peek_brief (SafeguardIssue *self)
{
  return self->brief;
}

void
safeguard_issue_set_names_field (SafeguardIssue *self)
{
  self->names_field = TRUE;
}

void
safeguard_issue_set_hides_words (SafeguardIssue *self, gboolean hides_words)
{
  self->hides_words = hides_words;
}

gboolean
safeguard_issue_get_hides_words (SafeguardIssue *self)
{
  return self->hides_words;
}

SafeguardIssue *
safeguard_issue_new_advised (SafeguardError code,
                             const SafeguardPlace *place,
                             const char *message,
                             const char *remedy)
{
  SafeguardIssue *self
      = safeguard_issue_new (code, SAFEGUARD_ISSUE_SEVERITY_ERROR, place, NULL, message);

  safeguard_issue_set_remedy (self, remedy);

  return self;
}

/**
 * safeguard_issue_get_code:
 * @self: an issue
 *
 * Gets what kind of complaint this is. The nick of the value
 * ("unknown-fact") is the code that people and programs see.
 *
 * Returns: the code
 *
 * Since: 1.0
 */
SafeguardError
safeguard_issue_get_code (SafeguardIssue *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_ISSUE (self), SAFEGUARD_ERROR_MALFORMED_TEXT);

  return self->code;
}

/**
 * safeguard_issue_get_severity:
 * @self: an issue
 *
 * Gets how much the issue matters.
 *
 * Returns: the severity
 *
 * Since: 1.0
 */
SafeguardIssueSeverity
safeguard_issue_get_severity (SafeguardIssue *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_ISSUE (self), SAFEGUARD_ISSUE_SEVERITY_ERROR);

  return self->severity;
}

/**
 * safeguard_issue_get_message:
 * @self: an issue
 *
 * Gets what was found and what was expected, in one sentence.
 *
 * Returns: (transfer none): the message
 *
 * Since: 1.0
 */
const char *
safeguard_issue_get_message (SafeguardIssue *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_ISSUE (self), NULL);

  return self->message;
}

/**
 * safeguard_issue_get_source:
 * @self: an issue
 *
 * Gets the name of the file or request that the issue is about.
 *
 * Returns: (transfer none) (nullable): the name, or %NULL if there is none
 *
 * Since: 1.0
 */
const char *
safeguard_issue_get_source (SafeguardIssue *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_ISSUE (self), NULL);

  return self->source;
}

/**
 * safeguard_issue_get_line:
 * @self: an issue
 *
 * Gets the line that the issue is about.
 *
 * Returns: the line, from 1, or 0 if the issue has no place
 *
 * Since: 1.0
 */
guint
safeguard_issue_get_line (SafeguardIssue *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_ISSUE (self), 0);

  return self->line;
}

/**
 * safeguard_issue_get_column:
 * @self: an issue
 *
 * Gets the column that the issue is about, in characters.
 *
 * Returns: the column, from 1, or 0 if the issue has no place
 *
 * Since: 1.0
 */
guint
safeguard_issue_get_column (SafeguardIssue *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_ISSUE (self), 0);

  return self->column;
}

/**
 * safeguard_issue_get_path:
 * @self: an issue
 *
 * Gets the keys that lead to the place, such as
 * "thresholds.table.rows[2].when".
 *
 * Returns: (transfer none) (nullable): the path, or %NULL if the issue is
 *   about the whole text
 *
 * Since: 1.0
 */
const char *
safeguard_issue_get_path (SafeguardIssue *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_ISSUE (self), NULL);

  return self->path;
}

/**
 * safeguard_issue_get_nearest:
 * @self: an issue
 *
 * Gets the name that was most likely meant.
 *
 * Returns: (transfer none) (nullable): a name that would have been accepted,
 *   or %NULL if none is near
 *
 * Since: 1.0
 */
const char *
safeguard_issue_get_nearest (SafeguardIssue *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_ISSUE (self), NULL);

  return self->nearest;
}

/**
 * safeguard_issue_get_remedy:
 * @self: an issue
 *
 * Gets what to do about it.
 *
 * Returns: (transfer none): the remedy, in one sentence
 *
 * Since: 1.0
 */
const char *
safeguard_issue_get_remedy (SafeguardIssue *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_ISSUE (self), NULL);

  return self->remedy != NULL ? self->remedy : safeguard_error_lookup (self->code)->remedy;
}

/**
 * safeguard_issue_to_text:
 * @self: an issue
 *
 * Writes the issue as a person wants to read it: the place, the message, the
 * nearest name, the remedy and the code.
 *
 * Returns: (transfer full): the text, without a line break at its end
 *
 * Since: 1.0
 */
char *
safeguard_issue_to_text (SafeguardIssue *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_ISSUE (self), NULL);

  GString *text = g_string_new (NULL);
  g_autofree char *source = self->source != NULL ? safeguard_shown_name (self->source) : NULL;

  if (source != NULL)
    g_string_append_printf (text, "%s:", source);
  if (self->line > 0)
    g_string_append_printf (text, "%u:%u:", self->line, self->column);
  if (text->len > 0)
    g_string_append_c (text, ' ');
  if (self->path != NULL && !self->names_field)
    g_string_append_printf (text, "%s: ", self->path);
  g_string_append (text, self->message);
  if (self->nearest != NULL)
    g_string_append_printf (text, "; did you mean '%s'?", self->nearest);
  else if (!g_str_has_suffix (self->message, ".") && !g_str_has_suffix (self->message, "?"))
    g_string_append_c (text, '.');
  g_string_append_printf (text, " %s [%s]", safeguard_issue_get_remedy (self),
                          safeguard_error_lookup (self->code)->nick);

  return g_string_free (text, FALSE);
}
