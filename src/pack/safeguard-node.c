/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-discretion-private.h"
#include "safeguard-document-private.h"
#include "safeguard-issue-hiding-private.h"

#include <string.h>
#include "safeguard-issue-remedy-private.h"
#include "safeguard-node-remedy-private.h"

/* Of nodes that are made at once: a large document asks for many, and most are small. */
#define MOST_NODES 256
/* With the document itself: an event has a handful, and there are many thousand events. */
#define FIRST_NODES 8
/* A short document grows by blocks of under 1 KiB, which are much quicker to allocate. */
#define SMALL_BLOCK_NODES (1024 / sizeof (SafeguardNode))

SafeguardDocument *
safeguard_document_new (const char *name)
{
  gsize size = sizeof (SafeguardDocument) + FIRST_NODES * sizeof (SafeguardNode);
  gsize length = strlen (name) + 1;
  SafeguardDocument *self = g_malloc (size + length);

  /* Each node is cleared when it is added. */
  memset (self, 0, sizeof *self);
  g_atomic_ref_count_init (&self->ref_count);
  self->name = memcpy ((char *)self + size, name, length);

  return self;
}

const char *
safeguard_document_keep_text (SafeguardDocument *self, const char *text, gsize length)
{
  if (self->texts == NULL)
    self->texts = g_string_chunk_new (1024);

  return g_string_chunk_insert_len (self->texts, text, (gssize)length);
}

static SafeguardNode *
add_block (SafeguardDocument *self, SafeguardNode *nodes)
{
  if (self->blocks == NULL)
    self->blocks = g_ptr_array_new_with_free_func (g_free);
  g_ptr_array_add (self->blocks, nodes);

  return nodes;
}

SafeguardNode *
safeguard_document_add_node (SafeguardDocument *self)
{
  guint n = self->n_nodes++;
  SafeguardNode *node;

  /* The nodes of an image are in blocks just as long as they are many. */
  g_assert (self->image == NULL);
  if (n < FIRST_NODES)
    node = &self->nodes[n];
  else
    {
      if (self->n_free == 0)
        {
          self->n_free = n < MOST_NODES / 2 ? SMALL_BLOCK_NODES : MOST_NODES;
          self->free = add_block (self, g_new (SafeguardNode, self->n_free));
        }
      self->n_free--;
      node = self->free++;
    }
  *node = (SafeguardNode){.document = self};

  return node;
}

SafeguardNode *
safeguard_document_add_nodes (SafeguardDocument *self, guint n)
{
  g_assert (self->n_nodes == 0);
  self->n_nodes = n;

  return add_block (self, g_new (SafeguardNode, n));
}

SafeguardDocument *
safeguard_document_ref (SafeguardDocument *self)
{
  g_atomic_ref_count_inc (&self->ref_count);

  return self;
}

void
safeguard_document_unref (SafeguardDocument *self)
{
  if (!g_atomic_ref_count_dec (&self->ref_count))
    return;

  g_clear_pointer (&self->texts, g_string_chunk_free);
  g_free (self->written);
  for (guint i = 0; self->sections != NULL && i < self->root->n_children; i++)
    if (self->sections[i] != SAFEGUARD_NO_NODES)
      g_free (GSIZE_TO_POINTER (self->sections[i]));
  g_clear_pointer (&self->blocks, g_ptr_array_unref);
  g_clear_pointer (&self->left_out, g_hash_table_unref);
  g_clear_pointer (&self->deferred, g_array_unref);
  g_clear_pointer (&self->image, g_variant_unref);
  g_free (self->sections);
  g_free (self);
}

const SafeguardNode *
safeguard_document_get_root (const SafeguardDocument *self)
{
  return self->root;
}

const char *
safeguard_document_get_name (const SafeguardDocument *self)
{
  return self->name;
}

static void
append_path (const SafeguardNode *node, GString *path)
{
  if (node->parent == NULL)
    return;

  append_path (node->parent, path);
  if (node->key != NULL)
    {
      g_string_append_printf (path, "%s%.80s", path->len > 0 ? "." : "",
                              safeguard_discreet_key (node) ? node->key : "…");
      return;
    }

  guint position = 0;
  for (const SafeguardNode *child = node->parent->first; child != node; child = child->next)
    position++;
  g_string_append_printf (path, "[%u]", position);
}

char *
safeguard_node_get_path (const SafeguardNode *node)
{
  GString *path = g_string_new (NULL);

  append_path (node, path);

  return g_string_free (path, FALSE);
}

const char *
safeguard_node_kind_text (const SafeguardNode *node)
{
  switch (node->kind)
    {
    case SAFEGUARD_NODE_LIST:
      return "a list";
    case SAFEGUARD_NODE_MAP:
      return "a map";
    case SAFEGUARD_NODE_SCALAR:
      break;
    }

  return *node->text == '\0' && !node->quoted ? "nothing" : "a single value";
}

/* Most keys differ in their first or second letter, which saves calling strcmp(). */
static inline gboolean
is_same_key (const char *a, const char *b)
{
  return a[0] == b[0] && (a[0] == '\0' || (a[1] == b[1] && strcmp (a, b) == 0));
}

const SafeguardNode *
safeguard_node_get (const SafeguardNode *map, const char *key)
{
  if (map == NULL || map->kind != SAFEGUARD_NODE_MAP)
    return NULL;

  SAFEGUARD_NODE_FOREACH (child, map)
    if (is_same_key (child->key, key))
      return child;

  return NULL;
}

const SafeguardNode *
safeguard_node_find_rule (const SafeguardNode *rules, const char *id)
{
  if (rules == NULL || rules->kind != SAFEGUARD_NODE_LIST)
    return safeguard_node_get (rules, id);

  SAFEGUARD_NODE_FOREACH (child, rules)
    {
      const SafeguardNode *own = safeguard_node_get (child, "id");

      if (own != NULL && own->kind == SAFEGUARD_NODE_SCALAR && strcmp (own->text, id) == 0)
        return child;
    }

  return NULL;
}

const SafeguardNode *
safeguard_node_find_rule_path (const SafeguardNode *root, const char *path)
{
  g_auto (GStrv) steps = g_strsplit (path, "/", -1);
  const SafeguardNode *node = root;

  for (guint i = 0; steps[i] != NULL && node != NULL; i++)
    node = safeguard_node_find_rule (node, steps[i]);

  return node;
}

static void
append_rule_path (const SafeguardNode *node, GString *path)
{
  const SafeguardNode *id = node->key == NULL ? safeguard_node_get (node, "id") : NULL;
  const char *step = id != NULL && id->text != NULL ? id->text : node->key;

  if (node->parent == NULL)
    return;

  append_rule_path (node->parent, path);
  if (step != NULL)
    g_string_append_printf (path, "%s%s", path->len > 0 ? "/" : "", step);
}

char *
safeguard_node_get_rule_path (const SafeguardNode *node)
{
  GString *path = g_string_new (NULL);

  append_rule_path (node, path);

  return g_string_free (path, FALSE);
}

gboolean
safeguard_path_is_in (const char *path, const char *const *sections)
{
  for (guint i = 0; sections != NULL && sections[i] != NULL; i++)
    {
      gsize length = strlen (sections[i]);

      if (strncmp (path, sections[i], length) == 0 && (path[length] == '\0' || path[length] == '/'))
        return TRUE;
    }

  return FALSE;
}

const SafeguardNode *
safeguard_node_get_nth (const SafeguardNode *list, guint position)
{
  if (list == NULL)
    return NULL;

  SAFEGUARD_NODE_FOREACH (child, list)
    if (position-- == 0)
      return child;

  return NULL;
}

const SafeguardNode *
safeguard_node_get_nth_or (const SafeguardNode *node, guint position)
{
  const SafeguardNode *item
      = node->kind == SAFEGUARD_NODE_LIST ? safeguard_node_get_nth (node, position) : NULL;

  return item != NULL ? item : node;
}

static void
complain (const SafeguardNode *node,
          gboolean at_key,
          SafeguardIssueLog *log,
          SafeguardError code,
          int severity,
          const char *nearest,
          const char *message,
          const char *remedy)
{
  /* Without a log it was told where the same was read with one. */
  if (log == NULL)
    return;

  /* A path costs a walk along its lists; a full log has no use for it. */
  g_autofree char *path = NULL;
  g_autofree char *discreet
      = safeguard_discreet_message (node, code, nearest, message, SAFEGUARD_TELLS_SLIPS,
                                    safeguard_issue_log_is_full (log) ? NULL : &path);
  SafeguardPlace place = {node->document->name, at_key ? node->key_line : node->line,
                          at_key ? node->key_column : node->column, path};
  g_autoptr (SafeguardIssue) issue = safeguard_issue_new (
      code,
      severity < 0 ? safeguard_error_lookup (code)->severity : (SafeguardIssueSeverity)severity,
      &place, nearest, discreet);

  safeguard_issue_set_remedy (issue, remedy);
  safeguard_issue_set_hides_words (issue, strcmp (discreet, message) != 0);
  safeguard_issue_log_add_issue (log, issue);
}

void
safeguard_node_complain (const SafeguardNode *node,
                         SafeguardIssueLog *log,
                         SafeguardError code,
                         const char *nearest,
                         const char *format,
                         ...)
{
  va_list args;

  va_start (args, format);
  g_autofree char *message = g_strdup_vprintf (format, args);
  va_end (args);

  complain (node, FALSE, log, code, -1, nearest, message, NULL);
}

void
safeguard_node_complain_with_remedy (const SafeguardNode *node,
                                     SafeguardIssueLog *log,
                                     SafeguardError code,
                                     const char *remedy,
                                     const char *format,
                                     ...)
{
  va_list args;

  va_start (args, format);
  g_autofree char *message = g_strdup_vprintf (format, args);
  va_end (args);

  complain (node, FALSE, log, code, -1, NULL, message, remedy);
}

void
safeguard_node_complain_full (const SafeguardNode *node,
                              SafeguardIssueLog *log,
                              const SafeguardComplaint *complaint,
                              const char *format,
                              ...)
{
  va_list args;

  va_start (args, format);
  g_autofree char *message = g_strdup_vprintf (format, args);
  va_end (args);

  complain (node, complaint->at_key && node->key != NULL, log, complaint->code,
            complaint->is_warning ? SAFEGUARD_ISSUE_SEVERITY_WARNING
                                  : SAFEGUARD_ISSUE_SEVERITY_ERROR,
            complaint->nearest, message, complaint->remedy);
}

void
safeguard_node_complain_at (const SafeguardNode *node,
                            SafeguardIssueLog *log,
                            SafeguardError code,
                            SafeguardIssueSeverity severity,
                            const char *nearest,
                            const char *format,
                            ...)
{
  va_list args;

  va_start (args, format);
  g_autofree char *message = g_strdup_vprintf (format, args);
  va_end (args);

  complain (node, FALSE, log, code, (int)severity, nearest, message, NULL);
}

void
safeguard_node_complain_key_at (const SafeguardNode *node,
                                SafeguardIssueLog *log,
                                SafeguardError code,
                                SafeguardIssueSeverity severity,
                                const char *nearest,
                                const char *format,
                                ...)
{
  va_list args;

  va_start (args, format);
  g_autofree char *message = g_strdup_vprintf (format, args);
  va_end (args);

  complain (node, node->key != NULL, log, code, (int)severity, nearest, message, NULL);
}

gboolean
safeguard_node_list_has (const SafeguardNode *list, const char *text)
{
  SAFEGUARD_NODE_FOREACH (item, list)
    if (item->text == NULL || text == NULL ? item->text == text : is_same_key (item->text, text))
      return TRUE;

  return FALSE;
}
