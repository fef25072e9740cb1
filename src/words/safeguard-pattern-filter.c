/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Works out which letters a regular expression needs, and checks a text for them. */
#include "safeguard-pattern-filter-private.h"

#include <string.h>

static constexpr guint HASH_BITS = 12;
static constexpr char DIGITS[] = "0123456789";

typedef enum : guint16
{
  NODE_CHOICE, /* one of its branches is needed */
  NODE_BRANCH, /* all of its triples and choices are needed */
  NODE_TRIPLE, /* three bytes in a row */
} NodeKind;

/* A filter is an array of these nodes. It starts with a choice, and children follow their parent.
 */
struct SafeguardPatternFilter
{
  NodeKind kind;
  guint16 hash; /* of a triple */
  guint32 size; /* the number of nodes, with all that are below it */
};
typedef SafeguardPatternFilter Node;

/* Keeps 5 bits of each of the last three bytes. Those are the same in both letter cases. */
static guint
add_to_triple (guint triple, char byte)
{
  return (triple << 5 | (byte & 0x1f)) & 0x7fff;
}

static guint16
hash_triple (guint32 triple)
{
  return (guint16)(triple * 2654435761u >> (32 - HASH_BITS));
}

/* --- reading a pattern */

typedef struct
{
  const char *at;
  GArray *nodes;
  gboolean is_unknown;
} Parser;

typedef enum
{
  TIMES_ONCE,
  TIMES_OPTIONAL,
  TIMES_REPEATED, /* at least once */
} Times;

static void read_choice (Parser *self);

static gboolean
skip (Parser *self, const char *text)
{
  gboolean is_there = g_str_has_prefix (self->at, text);

  self->at += is_there ? strlen (text) : 0;

  return is_there;
}

static void
give_up (Parser *self)
{
  self->at = "";
  self->is_unknown = TRUE;
}

static void
expect (Parser *self, const char *text)
{
  if (!skip (self, text))
    give_up (self);
}

/* Returns the node's position. */
static guint
add_node (Parser *self, NodeKind kind, guint16 hash)
{
  const Node node = {kind, hash, 1};

  g_array_append_val (self->nodes, node);

  return self->nodes->len - 1;
}

static void
end_node (Parser *self, guint position)
{
  g_array_index (self->nodes, Node, position).size = self->nodes->len - position;
}

static Times
read_times (Parser *self)
{
  char sign = *self->at;

  if (sign != '?' && sign != '*' && sign != '+' && sign != '{')
    return TIMES_ONCE;
  self->at++;

  gboolean is_needed = sign == '+' || (sign == '{' && *self->at >= '1' && *self->at <= '9');

  if (sign == '{')
    {
      self->at += strspn (self->at, DIGITS);
      skip (self, ",");
      self->at += strspn (self->at, DIGITS);
      expect (self, "}");
    }
  /* It may be lazy or possessive. */
  self->at += *self->at == '?' || *self->at == '+';

  return is_needed ? TIMES_REPEATED : TIMES_OPTIONAL;
}

/* Any other letter or digit after a backslash may start a longer code, such as \x41. */
static void
skip_escaped (Parser *self)
{
  if (*self->at == '\0' || (g_ascii_isalnum (*self->at) && !strchr ("bBdDsSwWnrt", *self->at)))
    give_up (self);
  else
    self->at++;
}

static void
skip_class (Parser *self)
{
  skip (self, "^");
  skip (self, "]");
  while (*self->at != '\0' && *self->at != '[' && *self->at != ']')
    if (*self->at++ == '\\')
      skip_escaped (self);
  expect (self, "]");
}

static void
skip_group_type (Parser *self)
{
  if (skip (self, ":") || skip (self, "|") || skip (self, "-i:"))
    return;
  expect (self, "<");
  while (g_ascii_isalpha (*self->at))
    self->at++;
  expect (self, ">");
}

static void
read_group (Parser *self)
{
  guint start = self->nodes->len;
  gboolean looks_around
      = skip (self, "?=") || skip (self, "?!") || skip (self, "?<=") || skip (self, "?<!");

  if (!looks_around && skip (self, "?"))
    skip_group_type (self);
  read_choice (self);
  expect (self, ")");
  if (looks_around)
    g_array_set_size (self->nodes, start);
}

/* Reads anything but a byte that stands for itself. */
static void
read_special (Parser *self)
{
  if (skip (self, "(*FAIL)"))
    add_node (self, NODE_CHOICE, 0);
  else if (skip (self, "(*SKIP)") || skip (self, ".") || skip (self, "^") || skip (self, "$"))
    return;
  else if (skip (self, "("))
    read_group (self);
  else if (skip (self, "["))
    skip_class (self);
  else if (skip (self, "\\"))
    skip_escaped (self);
  else
    give_up (self);
}

static void
read_branch (Parser *self)
{
  guint branch = add_node (self, NODE_BRANCH, 0), triple = 0, n_in_a_row = 0;

  while (*self->at != '\0' && *self->at != '|' && *self->at != ')')
    {
      guint start = self->nodes->len;

      if (strchr ("\\^$.[(?*+{", *self->at) != NULL)
        {
          read_special (self);
          n_in_a_row = 0;
        }
      else
        {
          triple = add_to_triple (triple, *self->at++);
          if (++n_in_a_row >= 3)
            add_node (self, NODE_TRIPLE, hash_triple (triple));
        }

      Times times = read_times (self);

      if (times != TIMES_ONCE)
        n_in_a_row = 0;
      if (times == TIMES_OPTIONAL)
        g_array_set_size (self->nodes, start);
    }
  end_node (self, branch);
}

static void
read_choice (Parser *self)
{
  guint choice = add_node (self, NODE_CHOICE, 0);

  do
    read_branch (self);
  while (skip (self, "|"));
  end_node (self, choice);
}

SafeguardPatternFilter *
safeguard_pattern_filter_new (const char *pattern)
{
  Parser self = {pattern, g_array_new (FALSE, FALSE, sizeof (Node))};

  read_choice (&self);
  if (self.is_unknown || *self.at != '\0')
    {
      g_array_unref (self.nodes);
      return safeguard_pattern_filter_new ("");
    }

  return (Node *)(void *)g_array_free (self.nodes, FALSE);
}

/* --- checking a text */

/* @seen has a bit for the hash of each triple in the text. */
static gboolean
has_a_branch (const Node *choice, const guint64 *seen)
{
  for (const Node *branch = choice + 1; branch < choice + choice->size; branch += branch->size)
    {
      const Node *node = branch + 1, *end = branch + branch->size;

      while (node < end
             && (node->kind == NODE_TRIPLE ? (seen[node->hash / 64] >> node->hash % 64 & 1) != 0
                                           : has_a_branch (node, seen)))
        node += node->size;
      if (node == end)
        return TRUE;
    }

  return FALSE;
}

gboolean
safeguard_pattern_filter_passes (const SafeguardPatternFilter *self, const char *text)
{
  guint64 seen[(1 << HASH_BITS) / 64] = {};
  guint triple = 0;

  for (const char *at = text; *at != '\0'; at++)
    {
      triple = add_to_triple (triple, *at);

      guint hash = hash_triple (triple);

      seen[hash / 64] |= (guint64)1 << hash % 64;
    }

  return has_a_branch (self, seen);
}
