/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Works out from a web page's CSS whether text is hidden, struck out or raised. */
#include "safeguard-css-private.h"

#include <string.h>

#include "safeguard-text-document-private.h"

#define BLANKS " \t\r\n\f"
#define N_PROPERTIES 4

typedef struct
{
  SafeguardCssStyle style;
  guint order[N_PROPERTIES]; /* of the rule that last declared each property */
  guint8 uncertain;          /* properties that a selector we cannot match may turn off */
} Rule;

struct _SafeguardCssSheet
{
  GHashTable *rules; /* by selector */
  guint n_rules;
};

/* --- declarations */

SafeguardCssStyle
safeguard_css_override (SafeguardCssStyle base, SafeguardCssStyle later)
{
  guint taken = later.set & (later.important | ~(guint)base.important);

  return (SafeguardCssStyle){base.set | later.set,
                             (guint8)((base.on & ~taken) | (later.on & taken)),
                             base.important | later.important};
}

/* Removes comments, the content of strings and the "<!--" and "-->" that Office puts around a style
 * sheet. All remaining punctuation is then syntax. (transfer full) */
static char *
simplify (const char *text, gsize length)
{
  char *copy = g_strndup (text, length), *to = copy;

  for (const char *at = copy; *at != '\0';)
    if (at[0] == '/' && at[1] == '*')
      {
        for (at += 2; *at != '\0' && (at[0] != '*' || at[1] != '/');)
          at++;
        at += *at != '\0' ? 2 : 0;
      }
    else if (*at == '"' || *at == '\'')
      {
        at += 1 + strcspn (at + 1, *at == '"' ? "\"\n" : "'\n");
        at += *at != '\0';
      }
    else if (strncmp (at, "<!--", 4) == 0 || strncmp (at, "-->", 3) == 0)
      at += *at == '<' ? 4 : 3;
    else
      *to++ = *at++;
  *to = '\0';

  return copy;
}

/* Ends the string at the next of @delimiters and moves @at past it. Returns the trimmed string. */
static char *
cut (char **at, const char *delimiters)
{
  char *start = *at, *end = start + strcspn (start, delimiters);

  *at = end + (*end != '\0');
  *end = '\0';

  return g_strstrip (start);
}

static SafeguardCssStyle
read_declaration (char *text)
{
  static const struct
  {
    const char *name, *value;
    guint8 property;
  } known[] = {
      {"display", "none", SAFEGUARD_CSS_REMOVED},
      {"visibility", "hidden", SAFEGUARD_CSS_INVISIBLE},
      {"visibility", "collapse", SAFEGUARD_CSS_INVISIBLE},
      {"text-decoration", "line-through", SAFEGUARD_CSS_STRUCK},
      {"text-decoration-line", "line-through", SAFEGUARD_CSS_STRUCK},
      {"vertical-align", "super", SAFEGUARD_CSS_RAISED},
  };
  SafeguardCssStyle style = {0};

  for (char *at = text; *at != '\0'; at++)
    *at = g_ascii_tolower (*at);

  const char *name = cut (&text, ":"), *value = cut (&text, "!");

  for (guint i = 0; i < G_N_ELEMENTS (known) && *value != '\0'; i++)
    if (strcmp (name, known[i].name) == 0)
      {
        style.set = known[i].property;
        style.on |= strstr (value, known[i].value) != NULL ? style.set : 0;
        style.important = strstr (text, "important") != NULL ? style.set : 0;
      }

  return style;
}

SafeguardCssStyle
safeguard_css_read_declarations (const char *text, gsize length)
{
  g_autofree char *copy = simplify (text, length);
  SafeguardCssStyle style = {0};

  for (char *at = copy; *at != '\0';)
    style = safeguard_css_override (style, read_declaration (cut (&at, ";")));

  return style;
}

/* --- style sheets */

SafeguardCssSheet *
safeguard_css_sheet_new (void)
{
  SafeguardCssSheet *self = g_new0 (SafeguardCssSheet, 1);

  self->rules = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);

  return self;
}

void
safeguard_css_sheet_free (SafeguardCssSheet *self)
{
  g_hash_table_unref (self->rules);
  g_free (self);
}

static gsize
measure_name (const char *text)
{
  gsize length = 0;

  while (g_ascii_isalnum (text[length]) || text[length] == '-' || text[length] == '_'
         || (guchar)text[length] >= 0x80)
    length++;

  return length;
}

/* Returns NULL if there are too many selectors. */
static Rule *
ensure_rule (SafeguardCssSheet *self, const char *selector, gsize length)
{
  g_autofree char *key = g_strndup (selector, length);
  Rule *rule = g_hash_table_lookup (self->rules, key);

  if (rule == NULL && g_hash_table_size (self->rules) < SAFEGUARD_TEXT_DOCUMENT_MAX_STYLES)
    g_hash_table_insert (self->rules, g_steal_pointer (&key), rule = g_new0 (Rule, 1));

  return rule;
}

static gboolean
add_rule (SafeguardCssSheet *self, char *selector, SafeguardCssStyle style, gboolean is_conditional)
{
  gsize tag = measure_name (selector);
  const char *mark = selector + tag;
  Rule *rule;

  if (!is_conditional && (*mark == '.' || (*mark == '#' && tag == 0))
      && mark[1 + measure_name (mark + 1)] == '\0')
    {
      for (gsize i = 0; i < tag; i++)
        selector[i] = g_ascii_tolower (selector[i]);
      if ((rule = ensure_rule (self, selector, strlen (selector))) == NULL)
        return FALSE;
      for (guint i = 0; i < N_PROPERTIES; i++)
        if ((style.set & (1u << i)) != 0)
          rule->order[i] = self->n_rules;
      rule->style = safeguard_css_override (rule->style, style);
      return TRUE;
    }
  /* After ".tab { display: none } .tab.open { display: block }" a tab may be visible. It is better
   * to check a hidden table than to miss a visible one. */
  for (; style.set != style.on && (mark = strpbrk (mark, ".#")) != NULL; mark++)
    {
      if ((rule = ensure_rule (self, mark, 1 + measure_name (mark + 1))) == NULL)
        return FALSE;
      rule->uncertain |= style.set & ~style.on;
    }

  return TRUE;
}

gboolean
safeguard_css_sheet_add (SafeguardCssSheet *self, const char *text, gsize length, const char *media)
{
  g_autofree char *copy = simplify (text, length);
  gboolean is_conditional = media != NULL && *media != '\0'
                            && g_ascii_strcasecmp (media, "all") != 0
                            && g_ascii_strcasecmp (media, "screen") != 0;
  guint depth = 0; /* of blocks such as @media */

  for (char *at = copy; *at != '\0';)
    {
      char delimiter = at[strcspn (at, "{};")], *selectors = cut (&at, "{};");

      if (delimiter == '}' && depth > 0)
        depth--;
      else if (delimiter == '{' && *selectors == '@')
        depth++;
      else if (delimiter == '{')
        {
          const char *block = cut (&at, "}");
          SafeguardCssStyle style = safeguard_css_read_declarations (block, strlen (block));

          self->n_rules++;
          while (style.set != 0 && *selectors != '\0')
            if (!add_rule (self, cut (&selectors, ","), style, is_conditional || depth > 0))
              return FALSE;
        }
    }

  return TRUE;
}

/* Combines the rules for each of @names, with @prefix in front. The latest rule wins. */
static Rule
match_names (const SafeguardCssSheet *self, const char *prefix, const char *names)
{
  g_autoptr (GString) selector = g_string_new (NULL);
  Rule result = {0};

  for (const char *at = names; at != NULL && *(at += strspn (at, BLANKS)) != '\0';)
    {
      gsize length = strcspn (at, BLANKS);

      g_string_append_len (g_string_assign (selector, prefix), at, (gssize)length);
      at += length;

      const Rule *rule = g_hash_table_lookup (self->rules, selector->str);

      for (guint i = 0; rule != NULL && i < N_PROPERTIES; i++)
        {
          guint8 bit = (guint8)(1u << i);
          SafeguardCssStyle own
              = {rule->style.set & bit, rule->style.on & bit, rule->style.important & bit};

          result.style = rule->order[i] > result.order[i]
                             ? safeguard_css_override (result.style, own)
                             : safeguard_css_override (own, result.style);
          result.order[i] = MAX (result.order[i], rule->order[i]);
          result.uncertain |= rule->uncertain;
        }
    }

  return result;
}

SafeguardCssStyle
safeguard_css_sheet_match (const SafeguardCssSheet *self,
                           const char *tag,
                           const char *classes,
                           const char *id)
{
  SafeguardCssStyle style = {0};
  guint8 uncertain = 0;

  if (g_hash_table_size (self->rules) == 0 || (classes == NULL && id == NULL))
    return style;

  g_autofree char *prefix = g_strconcat (tag, ".", NULL);
  /* From the least specific selector to the most. */
  const Rule rules[] = {match_names (self, ".", classes), match_names (self, prefix, classes),
                        match_names (self, "#", id)};

  for (guint i = 0; i < G_N_ELEMENTS (rules); i++)
    {
      style = safeguard_css_override (style, rules[i].style);
      uncertain |= rules[i].uncertain;
    }
  style.on &= (guint8)~uncertain;

  return style;
}
