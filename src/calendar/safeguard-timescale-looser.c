/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reports a timescale that may allow more time than the same duty in a lower layer. */
#include "safeguard-timescales-private.h"

#include "safeguard-name-words-private.h"
#include "safeguard-node-remedy-private.h"
#include "safeguard-short-mark-private.h"

/* A higher layer may make a duty due sooner, but should not make it later. */

/* The most that holidays can add: a weekend and four days at Easter or Christmas for working days,
 * or the summer for school days. */
static guint64
stretch_hours (const SafeguardLimit *limit)
{
  switch (limit->unit)
    {
    case SAFEGUARD_UNIT_WORKING_DAYS:
      return 6 * 24;
    case SAFEGUARD_UNIT_SCHOOL_DAYS:
      return 8 * 7 * 24;
    default:
      return 0;
    }
}

static gboolean
same_start (const SafeguardStart *a, const SafeguardStart *b)
{
  return a->kind == b->kind
         && g_strv_equal ((const char *const *)a->events, (const char *const *)b->events)
         && g_strcmp0 (a->due_of, b->due_of) == 0;
}

/* A reading with the lower layer's start already declares the difference, and results show it. */
static gboolean
starts_as (const SafeguardTimescaleRule *self, const SafeguardTimescaleRule *below)
{
  for (guint i = 0; i < self->readings->len; i++)
    if (same_start (&((SafeguardTimescaleRule *)g_ptr_array_index (self->readings, i))->start,
                    &below->start))
      return TRUE;

  return same_start (&self->start, &below->start);
}

/* An equal or shorter limit can still end later, if it counts other days or has another start. */
static void
check_comparable (const SafeguardTimescaleRule *self,
                  const SafeguardTimescaleRule *below,
                  const char *whose,
                  const SafeguardNode *node,
                  SafeguardIssueLog *log)
{
  guint64 added = stretch_hours (&self->limit);

  if (!starts_as (self, below))
    safeguard_node_complain (node, log, SAFEGUARD_ERROR_INCOMPARABLE_TIMESCALE, NULL,
                             "this timescale starts from %s, but the one in %s, starts from %s, so "
                             "they cannot be compared",
                             self->starts_text, whose, below->starts_text);
  else if (added > stretch_hours (&below->limit)
           && safeguard_limit_estimate_hours (&self->limit) + added
                  > safeguard_limit_estimate_hours (&below->limit))
    safeguard_node_complain (
        node, log, SAFEGUARD_ERROR_INCOMPARABLE_TIMESCALE, NULL,
        "the limit is %s, but %s, allows %s, which can end sooner if there is a holiday",
        self->limit_text, whose, below->limit_text);
}

/* With two limits from one start, this uses the shorter. */
static guint64
longest_hours (const SafeguardTimescaleRule *self)
{
  guint64 hours = safeguard_limit_estimate_hours (&self->limit);

  return self->at_latest.unit != SAFEGUARD_UNIT_NONE && self->latest_starts == NULL
             ? MIN (hours, safeguard_limit_estimate_hours (&self->at_latest))
             : hours;
}

/* A limit that counts back from an event, or says how long a power lasts, is not compared. @whose
 * ends a clause: "england-2023, which it overrides". */
static void
compare (const SafeguardTimescaleRule *self,
         const SafeguardTimescaleRule *below,
         const char *whose,
         const SafeguardNode *node,
         SafeguardIssueLog *log)
{
  if (self->before || self->kind != SAFEGUARD_TIMESCALE_KIND_DUTY
      || self->limit.unit == SAFEGUARD_UNIT_PERIOD || self->limit.unit == SAFEGUARD_UNIT_DAY)
    return;

  if (longest_hours (self) > safeguard_limit_estimate_hours (&below->limit))
    safeguard_node_complain (node, log, SAFEGUARD_ERROR_LOOSER_TIMESCALE, NULL,
                             "the limit is %s, but %s, allows only %s", self->limit_text, whose,
                             below->limit_text);
  else
    check_comparable (self, below, whose, node, log);
}

/* Whether @self could give more time than @below. A limit that counts back does so by being
 * shorter. */
static gboolean
may_be_later (const SafeguardTimescaleRule *self, const SafeguardTimescaleRule *below)
{
  guint64 own = safeguard_limit_estimate_hours (&self->limit);
  guint64 other = safeguard_limit_estimate_hours (&below->limit);
  guint64 added = stretch_hours (&self->limit);

  if (other == G_MAXUINT64 || own == G_MAXUINT64)
    return other != G_MAXUINT64;
  if (self->before)
    return own < other;

  return own + (added > stretch_hours (&below->limit) ? added : 0) > other;
}

/* A short form takes the place of the national timescale, so it would hide the national date. */
static gboolean
check_short_form (const SafeguardTimescaleRule *self,
                  const SafeguardNode *node,
                  SafeguardIssueLog *log)
{
  const SafeguardTimescaleRule *national = self->overridden;

  while (national != NULL && safeguard_pack_get_basis (national->pack) != SAFEGUARD_BASIS_GUIDANCE)
    national = national->overridden;
  if (national == NULL || safeguard_node_get (node, SAFEGUARD_SHORT_MARK) == NULL
      || !may_be_later (self, national))
    return TRUE;
  safeguard_node_complain_full (
      node, log,
      &(SafeguardComplaint){SAFEGUARD_ERROR_LOOSER_TIMESCALE,
                            "Give a stricter limit, or remove this line."},
      "%s can end after the national limit, which is %s", self->limit_text, national->limit_text);

  return FALSE;
}

void
safeguard_timescale_rule_check_looser (const SafeguardTimescaleRule *self,
                                       const SafeguardNode *node,
                                       SafeguardIssueLog *log)
{
  if (self->overridden == NULL || !check_short_form (self, node, log))
    return;

  g_autofree char *whose = g_strconcat (self->overridden->edition, ", which it overrides", NULL);
  compare (self, self->overridden, whose, node, log);
}

/* --- the same duty under another id */

static gboolean
shares_event (const SafeguardTimescaleRule *self, const SafeguardTimescaleRule *below)
{
  for (guint i = 0; self->met_by[i] != NULL; i++)
    if (g_strv_contains ((const char *const *)below->met_by, self->met_by[i]))
      return TRUE;

  return FALSE;
}

/* @split maps each name to its SafeguardNameWords, because every name is compared many times. */
static const SafeguardNameWords *
get_words (GHashTable *split, const char *name)
{
  SafeguardNameWords *words = g_hash_table_lookup (split, name);

  if (words == NULL)
    {
      words = safeguard_name_words_new (name);
      g_hash_table_insert (split, (gpointer)name, words);
    }

  return words;
}

static gboolean
is_called (const SafeguardTimescaleRule *below, const char *said, GHashTable *split)
{
  const SafeguardNameWords *words = get_words (split, said);
  gboolean called = safeguard_name_words_are_same (words, get_words (split, below->name));

  for (guint i = 0; below->also[i] != NULL && !called; i++)
    called = safeguard_name_words_are_same (words, get_words (split, below->also[i]));

  return called;
}

/* Two rules are one duty if they start and end with the same events, or have the same name. */
static gboolean
is_same_duty (const SafeguardTimescaleRule *self,
              const SafeguardTimescaleRule *below,
              GHashTable *split)
{
  /* The first stage of every process starts and ends with the same events as a suggested one. */
  if ((g_strcmp0 (safeguard_node_say (self->node, SAFEGUARD_SHORT_MARK), "stage") == 0
       || (safeguard_node_get (self->node, "stage") != NULL
           && safeguard_node_get (below->node, "stage") == NULL))
      && (g_str_equal (safeguard_pack_get_area (below->pack), "model")
          || safeguard_timescale_rule_get_basis (below) == SAFEGUARD_BASIS_MODEL))
    return FALSE;

  return below->layer < self->layer && below->kind == SAFEGUARD_TIMESCALE_KIND_DUTY
         && !below->before && below->repeats.kind == self->repeats.kind
         && below->limit.unit != SAFEGUARD_UNIT_PERIOD && below->limit.unit != SAFEGUARD_UNIT_DAY
         && ((shares_event (self, below) && same_start (&self->start, &below->start))
             || is_called (below, self->name, split) || is_called (below, self->id, split));
}

void
safeguard_timescales_check_looser (SafeguardTimescales *self,
                                   SafeguardLayers *layers,
                                   SafeguardIssueLog *log)
{
  g_autoptr (GArray) rules = safeguard_layers_collect (layers, "timescales", log);
  g_autoptr (GHashTable) split
      = g_hash_table_new_full (NULL, NULL, NULL, (GDestroyNotify)safeguard_name_words_free);

  for (guint i = 0; i < rules->len; i++)
    {
      const SafeguardRule *stands = &g_array_index (rules, SafeguardRule, i);
      const SafeguardTimescaleRule *rule = safeguard_timescales_find (self, stands->id, NULL);

      if (rule == NULL || rule->overridden != NULL)
        continue;
      for (guint j = 0; j < safeguard_timescales_get_n (self); j++)
        {
          const SafeguardTimescaleRule *below = safeguard_timescales_peek_nth (self, j);

          if (!is_same_duty (rule, below, split))
            continue;

          g_autofree char *whose
              = g_strdup_printf ("%s, which calls it '%s'", below->edition, below->id);
          compare (rule, below, whose, stands->node, log);
        }
    }
}
