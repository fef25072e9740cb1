/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Writes a new pack's escalation stages and their timescales. */
#include "safeguard-interview-inside-private.h"

#include <string.h>

#include "safeguard-limit-private.h"

#define PRACTITIONERS "between-practitioners"
#define PARTNERS "between-partners"

typedef struct
{
  guint nth;
  const char *ladder;
  const char *id;
  const char *next; /* the next step's id, or NULL for the last */
  const char *name;
  const char *cite;
} Step;

static gboolean
is (const SafeguardNewPack *self, const char *key, guint nth, const char *value)
{
  return g_strcmp0 (safeguard_interview_say (self->interview, key, nth), value) == 0;
}

static const char *
spell_days (SafeguardNewPack *self, SafeguardUnit unit, gint64 count)
{
  return safeguard_new_pack_print (self, "%u %s", (guint)count,
                                   safeguard_unit_to_text (unit, (guint)count));
}

static void
add_reading (
    SafeguardNewPack *self, const Step *step, const char *id, const char *key, const char *value)
{
  safeguard_new_pack_add (self, SAFEGUARD_PART_TIMESCALES,
                          "      - {id: %s, changes: {%s: %s}, cite: %s}", id, key, value,
                          step->cite);
}

/* Unspecified days count as calendar days, which gives the earlier date. The other readings are
 * listed too. */
static void
write_open_points (SafeguardNewPack *self,
                   const Step *step,
                   const char *clock,
                   gboolean kind_is_open,
                   gboolean start_is_open)
{
  const char *gap = safeguard_new_pack_print (self, "how-step-%u-is-counted", step->nth);
  gint64 count = safeguard_interview_get (self->interview, "step-N-limit", step->nth)->number;

  safeguard_new_pack_add (self, SAFEGUARD_PART_TIMESCALES, "    gap: %s\n    readings:", gap);
  if (start_is_open)
    add_reading (self, step, "from-being-raised", "starts", "raised");
  if (start_is_open && step->nth > 1)
    add_reading (self, step, "from-this-step", "starts",
                 safeguard_new_pack_print (self, "entered-%s", step->id));
  if (kind_is_open)
    add_reading (self, step, "working-days", "limit",
                 spell_days (self, SAFEGUARD_UNIT_WORKING_DAYS, count));
  safeguard_new_pack_add_gap (
      self, gap, safeguard_new_pack_print (self, "timescales/%s", clock),
      !start_is_open ? "the document does not say whether these are working days"
      : kind_is_open
          ? "the document does not say when the timescale starts, or whether it is in working days"
          : "the document does not say when the timescale starts",
      step->cite);
}

/* Its id; NULL if the step has no limit. */
static const char *
write_clock (SafeguardNewPack *self, const Step *step)
{
  const SafeguardReply *given
      = safeguard_interview_get (self->interview, "step-N-limit", step->nth);

  if (given->value == NULL)
    return NULL;

  const char *id = safeguard_new_pack_print (self, "disagreement-step-%u", step->nth);
  const char *limit = is (self, "step-N-days", step->nth, "working")
                          ? spell_days (self, SAFEGUARD_UNIT_WORKING_DAYS, given->number)
                      : is (self, "step-N-days", step->nth, "school")
                          ? spell_days (self, SAFEGUARD_UNIT_SCHOOL_DAYS, given->number)
                          : given->value;
  gboolean kind_is_open = given->sort != NULL && is (self, "step-N-days", step->nth, NULL);
  gboolean start_is_open = is (self, "step-N-from", step->nth, NULL);
  const char *starts = start_is_open ? "not-stated"
                       : is (self, "step-N-from", step->nth, "raised")
                           ? "raised"
                           : safeguard_new_pack_print (self, "entered-%s", step->id);

  safeguard_new_pack_add (
      self, SAFEGUARD_PART_TIMESCALES,
      "  %s:\n    name: Stage %u of an escalation\n    limit: %s\n    starts: %s\n"
      "    met-by: [resolved, withdrawn, left-%s%s]\n"
      "    first-screen:\n      headline: Resolve the disagreement {by}\n      late: %s\n      "
      "short: resolve the disagreement",
      id, step->nth, limit, starts, step->id,
      is (self, "step-N-final", step->nth, "yes") ? ", decided" : "",
      step->next != NULL ? "Escalate to the next stage today" : "Resolve the disagreement today");
  if (kind_is_open || start_is_open)
    write_open_points (self, step, id, kind_is_open, start_is_open);
  safeguard_new_pack_add (self, SAFEGUARD_PART_TIMESCALES, "    cite: %s", step->cite);

  return id;
}

/* Declares a gap for the step's missing details. Returns NULL if there are none. */
static const char *
write_gap (SafeguardNewPack *self, const Step *step)
{
  static const char *const parts[][2] = {{"step-N-who", "who is responsible at this stage"},
                                         {"step-N-limit", "how long this stage can take"},
                                         {"step-N-final", "whether this stage is final"}};
  const char *says = NULL;

  for (guint i = 0; i < G_N_ELEMENTS (parts); i++)
    if (safeguard_interview_is_silent (self->interview, parts[i][0], step->nth))
      says = says != NULL
                 ? safeguard_new_pack_print (self, "%s, or %s", says, parts[i][1])
                 : safeguard_new_pack_print (self, "the document does not say %s", parts[i][1]);
  if (says == NULL)
    return NULL;

  const char *id = safeguard_new_pack_print (self, "open-at-step-%u", step->nth);

  safeguard_new_pack_add_gap (
      self, id, safeguard_new_pack_print (self, "escalation/ladders/%s/%s", step->ladder, step->id),
      says, step->cite);

  return id;
}

static void
add_key (SafeguardNewPack *self, const char *key, const char *value, gboolean is_list)
{
  if (value != NULL)
    safeguard_new_pack_add (self, SAFEGUARD_PART_ESCALATION, "          %s: %s%s%s", key,
                            is_list ? "[" : "", value, is_list ? "]" : "");
}

/* Returns who is responsible. The default is those who disagree. */
static const char *
write_step (SafeguardNewPack *self, const Step *step)
{
  gboolean is_final = is (self, "step-N-final", step->nth, "yes");
  const char *holder = step->name == NULL || is (self, "step-N-side", step->nth, "yes")
                           ? SAFEGUARD_ACTOR_PARTIES
                           : safeguard_new_pack_make_actor (self, step->name, NULL, step->cite);

  safeguard_new_pack_add (self, SAFEGUARD_PART_ESCALATION, "        - id: %s", step->id);
  add_key (self, "name",
           step->name != NULL ? safeguard_new_pack_quote (self, step->name)
                              : safeguard_new_pack_print (self, "Stage %u", step->nth),
           FALSE);
  add_key (self, "do", is_final ? "decide" : "resolve the disagreement", FALSE);
  add_key (self, "holder", holder, FALSE);
  add_key (self, "responds", g_str_equal (holder, SAFEGUARD_ACTOR_PARTIES) ? holder : "holder",
           FALSE);
  add_key (self, "leads-to", step->next, TRUE);
  add_key (self, "final", is_final ? "true" : NULL, FALSE);
  add_key (self, "clocks", write_clock (self, step), TRUE);
  add_key (self, "gap", write_gap (self, step), FALSE);
  add_key (self, "cite", step->cite, FALSE);

  return holder;
}

/* @anchor: another ladder refers to its stages and acts. Returns whether it has acts. */
static gboolean
write_steps (SafeguardNewPack *self, const char *ladder, gboolean anchor)
{
  guint n = safeguard_interview_count (self->interview, "steps");
  g_autofree Step *steps = g_new0 (Step, n + 1);
  const char *holder = NULL;

  for (guint i = 0; i < n; i++)
    {
      const char *name = safeguard_interview_say (self->interview, "step-N-who", i + 1);
      const char *id = safeguard_new_pack_make_id (
          self, "stages", name, safeguard_new_pack_print (self, "step-%u", i + 1));

      steps[i]
          = (Step){i + 1, ladder, id, NULL, name, safeguard_new_pack_cite (self, "step-N", i + 1)};
    }
  safeguard_new_pack_add (self, SAFEGUARD_PART_ESCALATION, "      stages:%s",
                          anchor ? " &steps" : "");
  for (guint i = 0; i < n; i++)
    {
      steps[i].next = steps[i + 1].id;
      holder = write_step (self, &steps[i]);
    }
  if (!is (self, "step-N-final", n, "yes"))
    return FALSE;
  safeguard_new_pack_add (self, SAFEGUARD_PART_ESCALATION,
                          "      acts:%s\n        decided:\n          name: The final decision\n"
                          "          by: %s\n          in: [%s]\n          closes: decided\n"
                          "          cite: %s",
                          anchor ? " &decision" : "", holder, steps[n - 1].id, steps[n - 1].cite);

  return TRUE;
}

/* The two national escalation processes do not say which parties they apply to. This adds that, so
 * a dispute need not name its kind. */
void
safeguard_new_pack_write_ladder (SafeguardNewPack *self)
{
  const char *cite = safeguard_new_pack_cite (self, "ladder", 0);
  gboolean of_partners = is (self, "ladder-for", 0, "partners");
  gboolean of_practitioners = is (self, "ladder-for", 0, "practitioners");
  gboolean of_both = !of_partners && !of_practitioners;
  const char *ladder = of_partners ? PARTNERS : PRACTITIONERS;

  if (safeguard_interview_is_silent (self->interview, "steps", 0))
    safeguard_new_pack_add_gap (self, "steps-of-a-disagreement", "escalation",
                                "the document does not say how a disagreement is resolved", cite);
  if (safeguard_interview_count (self->interview, "steps") == 0)
    return;

  safeguard_new_pack_add (self, SAFEGUARD_PART_ESCALATION, "  ladders:\n    %s:", ladder);
  if (!of_both)
    safeguard_new_pack_add (self, SAFEGUARD_PART_ESCALATION, "      when: %s",
                            of_partners ? "partners-only" : "{parties: {at-least: 1}}");

  gboolean has_acts = write_steps (self, ladder, of_both);

  safeguard_new_pack_add (self, SAFEGUARD_PART_ESCALATION, "      cite: %s", cite);
  if (of_both)
    safeguard_new_pack_add (self, SAFEGUARD_PART_ESCALATION,
                            "    # The partners follow the same stages.\n    " PARTNERS
                            ":\n      when: partners-only\n      stages: *steps\n%s      cite: %s",
                            has_acts ? "      acts: *decision\n" : "", cite);
  if (safeguard_interview_is_silent (self->interview, "ladder-for", 0))
    safeguard_new_pack_add_gap (self, "whom-the-steps-are-for", "escalation/ladders/" PRACTITIONERS,
                                "the document does not say whose disagreements the process covers",
                                cite);
}
