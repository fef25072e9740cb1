/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Lists a journey's episodes, and works out the highest level that was open on each date. */
#include "safeguard-journey-view-internal.h"

/* The levels in a child's journey, lowest first. These are not an area's numbered levels. */
typedef enum
{
  LEVEL_NONE,
  LEVEL_CONTACT,
  LEVEL_AWAY,
  LEVEL_TRANSFER,
  LEVEL_EARLY_HELP,
  LEVEL_PRIVATE_FOSTERING,
  LEVEL_UNANSWERED,
  LEVEL_REFERRAL,
  LEVEL_NEED,
  LEVEL_ENQUIRY,
  LEVEL_PLAN,
  LEVEL_POLICE_PROTECTION,
  LEVEL_PROTECTION_ORDER,
  LEVEL_CARE,
  LEVEL_PLACEMENT,
  N_LEVELS,
} Level;

static const struct
{
  const char *id, *name;
} levels[N_LEVELS] = {
    [LEVEL_NONE] = {"no-open-case", "No open case"},
    [LEVEL_CONTACT] = {"contact", "Contact"},
    [LEVEL_AWAY] = {"moved-away", "Moved to another area"},
    [LEVEL_UNANSWERED] = {"harm-to-look-into", "Possible harm to investigate"},
    [LEVEL_TRANSFER] = {"transfer", "Moved in from another area"},
    [LEVEL_EARLY_HELP] = {"early-help", "Early help"},
    [LEVEL_PRIVATE_FOSTERING] = {"private-fostering", "Private fostering"},
    [LEVEL_REFERRAL] = {"referral", "Referral"},
    [LEVEL_NEED] = {"child-in-need", "Child in need"},
    [LEVEL_ENQUIRY] = {"section-47-enquiry", "Section 47 enquiry"},
    [LEVEL_PLAN] = {"child-protection-plan", "Child protection plan"},
    [LEVEL_POLICE_PROTECTION] = {"police-protection", "Police protection"},
    [LEVEL_PROTECTION_ORDER] = {"emergency-protection-order", "Emergency protection order"},
    [LEVEL_CARE] = {"looked-after", "Looked after"},
    [LEVEL_PLACEMENT] = {"placement", "Placement"},
};

static const Level levels_of[SAFEGUARD_STRAND_N] = {
    [SAFEGUARD_STRAND_CONTACT] = LEVEL_CONTACT,
    [SAFEGUARD_STRAND_EARLY_HELP] = LEVEL_EARLY_HELP,
    [SAFEGUARD_STRAND_PRIVATE_FOSTERING] = LEVEL_PRIVATE_FOSTERING,
    [SAFEGUARD_STRAND_REFERRAL] = LEVEL_REFERRAL,
    [SAFEGUARD_STRAND_MOVED_IN] = LEVEL_TRANSFER,
    [SAFEGUARD_STRAND_NEED_PLAN] = LEVEL_NEED,
    [SAFEGUARD_STRAND_ENQUIRY] = LEVEL_ENQUIRY,
    [SAFEGUARD_STRAND_PLAN] = LEVEL_PLAN,
    [SAFEGUARD_STRAND_CARE] = LEVEL_CARE,
    [SAFEGUARD_STRAND_PLACEMENT] = LEVEL_PLACEMENT,
    [SAFEGUARD_STRAND_POLICE_PROTECTION] = LEVEL_POLICE_PROTECTION,
    [SAFEGUARD_STRAND_PROTECTION_ORDER] = LEVEL_PROTECTION_ORDER,
};

/* --- strands */

typedef struct
{
  Level level;
  SafeguardDayNumber from, to;
} Part;

/* If a referral stays open after its assessment, the child is in need. */
static guint
split (const SafeguardStrand *strand, Part parts[2])
{
  SafeguardDayNumber assessed = strand->assessed;

  parts[0]
      = (Part){strand->in_need ? LEVEL_NEED : levels_of[strand->kind], strand->from, strand->to};
  if (parts[0].level != LEVEL_REFERRAL || assessed == 0 || assessed == strand->to)
    return 1;
  parts[0].to = assessed;
  parts[1] = (Part){LEVEL_NEED, assessed, strand->to};

  return 2;
}

/* From each strand to its clocks, which go to the strand's first part. */
static GHashTable *
find_clocks (const GArray *owed)
{
  GHashTable *of_strands
      = g_hash_table_new_full (NULL, NULL, NULL, (GDestroyNotify)g_ptr_array_unref);

  for (guint i = 0; i < owed->len; i++)
    {
      const SafeguardJourneyDuty *one = &g_array_index (owed, SafeguardJourneyDuty, i);
      GPtrArray *clocks = g_hash_table_lookup (of_strands, one->strand);

      if (clocks == NULL)
        g_hash_table_insert (of_strands, (gpointer)one->strand, clocks = g_ptr_array_new ());
      if (one->place >= 0)
        g_ptr_array_add (clocks, one->clock);
    }

  return of_strands;
}

GPtrArray *
safeguard_journey_make_episodes (const SafeguardStrands *strands,
                                 const GArray *owed,
                                 SafeguardDayNumber today)
{
  GPtrArray *episodes = g_ptr_array_new_with_free_func (g_object_unref);
  g_autoptr (GHashTable) clocks = find_clocks (owed);

  for (guint i = 0; i < strands->all->len; i++)
    {
      const SafeguardStrand *strand = strands->all->pdata[i];
      Part parts[2];
      guint n = split (strand, parts);

      for (guint j = 0; j < n; j++)
        g_ptr_array_add (episodes, safeguard_journey_episode_new (
                                       levels[parts[j].level].id, levels[parts[j].level].name,
                                       strand->label, parts[j].from, parts[j].to, today,
                                       j == 0 ? g_hash_table_lookup (clocks, strand) : NULL));
    }

  return episodes;
}

/* --- the highest level on each date */

/* A date on which a period at some level begins or ends. */
typedef struct
{
  SafeguardDayNumber day;
  Level level;
  int change;
} Turn;

static int
compare_changes (gconstpointer a, gconstpointer b)
{
  const Turn *one = a, *other = b;

  return one->day < other->day ? -1 : one->day > other->day;
}

/* Adds open work that belongs to no strand, so that the result does not say that no case is
 * open. */
static void
add_open_since (GArray *turns, Level level, SafeguardDayNumber day)
{
  Turn begins = {day, level, 1};

  if (day != 0)
    g_array_append_val (turns, begins);
}

static GArray *
list_changes (const SafeguardStrands *strands, SafeguardDayNumber unanswered)
{
  GArray *turns = g_array_new (FALSE, FALSE, sizeof (Turn));

  add_open_since (turns, LEVEL_UNANSWERED, unanswered);
  if (strands->away != NULL
      && safeguard_casework_find_open (strands->casework, "handover-out") != NULL)
    add_open_since (turns, LEVEL_AWAY, strands->away->at.day);

  for (guint i = 0; i < strands->all->len; i++)
    {
      const SafeguardStrand *strand = strands->all->pdata[i];
      Part parts[2];
      guint n = strand->kind == SAFEGUARD_STRAND_PLACEMENT ? 0 : split (strand, parts);

      for (guint j = 0; j < n; j++)
        {
          Turn begins = {parts[j].from, parts[j].level, 1},
               ends = {parts[j].to, parts[j].level, -1};

          g_array_append_val (turns, begins);
          if (ends.day != 0)
            g_array_append_val (turns, ends);
        }
    }
  g_array_sort (turns, compare_changes);

  return turns;
}

static Level
find_highest (const int *numbers)
{
  Level level = N_LEVELS - 1;

  while (level > LEVEL_NONE && numbers[level] == 0)
    level--;

  return level;
}

static void
add_level (GPtrArray *out, const Part *part, SafeguardDayNumber today)
{
  g_ptr_array_add (out,
                   safeguard_journey_episode_new (levels[part->level].id, levels[part->level].name,
                                                  NULL, part->from, part->to, today, NULL));
}

GPtrArray *
safeguard_journey_make_levels (const SafeguardStrands *strands,
                               SafeguardDayNumber unanswered,
                               SafeguardDayNumber today)
{
  g_autoptr (GArray) turns = list_changes (strands, unanswered);
  GPtrArray *out = g_ptr_array_new_with_free_func (g_object_unref);
  int numbers[N_LEVELS] = {0};
  Part here = {LEVEL_NONE, 0, 0};

  for (guint i = 0; i < turns->len; i++)
    {
      const Turn *turn = &g_array_index (turns, Turn, i);
      Level level;

      numbers[turn->level] += turn->change;
      if (i + 1 < turns->len && g_array_index (turns, Turn, i + 1).day == turn->day)
        continue;
      level = find_highest (numbers);
      if (level == here.level && here.from != 0)
        continue;
      here.to = turn->day;
      if (here.from != 0)
        add_level (out, &here, today);
      here = (Part){level, turn->day, 0};
    }
  if (here.from != 0)
    add_level (out, &here, today);

  return out;
}
