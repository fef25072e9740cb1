/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Decides who may do what. Questions, logs of decisions and descriptions of groups all use this. */
#include "safeguard-rights-private.h"

#include <string.h>

#include "safeguard-assurance-private.h"
#include "safeguard-gap-private.h"
#include "safeguard-offices-private.h"

static const SafeguardRight *
right_at (const SafeguardGovernance *self, guint i)
{
  return g_ptr_array_index (self->assurance->rights, i);
}

/* --- who acts for whom */

/* An actor may go by several ids; a body and a seat have one. */
static const char *
own_id (const SafeguardGovernance *self, const char *id)
{
  const char *own = safeguard_actors_find (self->actors, id, NULL);

  return own != NULL ? own : id;
}

static gboolean
leads_or_is_delegate (SafeguardProvision *lead, const char *id)
{
  static const char *const keys[] = {"lead", "delegate"};

  for (guint i = 0; i < G_N_ELEMENTS (keys); i++)
    {
      const char *const *named = safeguard_provision_get_values (lead, keys[i]);

      if (named != NULL && g_strv_contains (named, id))
        return TRUE;
    }

  return FALSE;
}

/* An organisation acts through its lead, and through the lead's delegate. */
static gboolean
is_led_by (const SafeguardGovernance *self, const char *organisation, const char *id)
{
  g_autoptr (GPtrArray) leads = safeguard_provisions_list (self->assurance, "leads");

  for (guint i = 0; i < leads->len; i++)
    {
      SafeguardProvision *lead = g_ptr_array_index (leads, i);

      if (strcmp (own_id (self, safeguard_provision_get_id (lead)), organisation) == 0
          && leads_or_is_delegate (lead, id))
        return TRUE;
    }

  return FALSE;
}

static const SafeguardBody *
find_body (const SafeguardGovernance *self, const char *id)
{
  for (guint i = 0; i < self->bodies->len; i++)
    if (strcmp (((SafeguardBody *)g_ptr_array_index (self->bodies, i))->id, id) == 0)
      return g_ptr_array_index (self->bodies, i);

  return NULL;
}

gboolean
safeguard_rights_is_agency (const SafeguardGovernance *self, const char *id)
{
  const char *own = own_id (self, id);

  if (safeguard_actors_is_partner (self->actors, own)
      || safeguard_provisions_find (self->assurance, "agencies", own, NULL) != NULL)
    return TRUE;
  for (guint i = 0; i < self->seats->len; i++)
    if (g_strcmp0 (((const SafeguardSeat *)g_ptr_array_index (self->seats, i))->agency, own) == 0)
      return TRUE;

  return FALSE;
}

/* Someone who only observes, receives papers or attends for one item cannot commit their agency. */
static gboolean
commits_its_agency (const SafeguardSeat *seat)
{
  return seat->klass != SAFEGUARD_SEAT_OBSERVER && seat->klass != SAFEGUARD_SEAT_LAY
         && seat->klass != SAFEGUARD_SEAT_PAPERS_ONLY && seat->klass != SAFEGUARD_SEAT_ITEM_ONLY;
}

/* Only a statutory member acts for an agency. Its other officers attend for their expertise, and do
 * not have its duties. */
static gboolean
acts_for_its_agency (const SafeguardSeat *seat)
{
  return seat->klass == SAFEGUARD_SEAT_STATUTORY;
}

typedef gboolean (*SeatFunc) (const SafeguardSeat *seat);

/* A chair's seat counts as the chair. An agency's seat counts as the agency if @is_its agrees. */
static gboolean
sits_for (const SafeguardGovernance *self, const char *id, const char *holder, SeatFunc is_its)
{
  const char *own = own_id (self, id);

  for (guint i = 0; i < self->seats->len; i++)
    {
      const SafeguardSeat *seat = g_ptr_array_index (self->seats, i);

      if (strcmp (seat->id, own) != 0 && strcmp (seat->id, id) != 0)
        continue;
      if (g_strcmp0 (seat->agency, holder) == 0)
        return is_its (seat);
      for (guint j = 0; seat->klass == SAFEGUARD_SEAT_CHAIR && seat->bodies[j] != NULL; j++)
        {
          const SafeguardBody *body = find_body (self, seat->bodies[j]);

          if (body != NULL && g_strcmp0 (body->chair, holder) == 0)
            return TRUE;
        }
    }

  return FALSE;
}

static guint
count_partners (const SafeguardGovernance *self)
{
  g_autofree const char **ids = safeguard_actors_list_ids (self->actors);
  guint n = 0;

  for (guint i = 0; ids[i] != NULL; i++)
    n += safeguard_actors_is_partner (self->actors, ids[i]);

  return n;
}

/* Whether it is a board or an executive whose decision makers are exactly the safeguarding
 * partners. Its decisions are then their joint decisions. A panel or a subgroup has only the powers
 * that it is given, whoever sits on it. */
static gboolean
is_the_partners (const SafeguardGovernance *self, const char *id)
{
  const SafeguardBody *body = find_body (self, id);

  if (body == NULL
      || (g_strcmp0 (body->kind, "board") != 0 && g_strcmp0 (body->kind, "executive") != 0))
    return FALSE;

  g_autoptr (GHashTable) partners = g_hash_table_new (g_str_hash, g_str_equal);

  for (guint i = 0; i < self->seats->len; i++)
    {
      const SafeguardSeat *seat = g_ptr_array_index (self->seats, i);

      if (!safeguard_seat_is_of (seat, id) || !commits_its_agency (seat)
          || seat->klass == SAFEGUARD_SEAT_ADVISER)
        continue;
      if (seat->agency == NULL || !safeguard_actors_is_partner (self->actors, seat->agency))
        return FALSE;
      g_hash_table_add (partners, seat->agency);
    }

  /* A group with no decision makers does not act for anyone. */
  if (g_hash_table_size (partners) == 0)
    return FALSE;

  return g_hash_table_size (partners) == count_partners (self);
}

gboolean
safeguard_rights_acts_for (const SafeguardGovernance *self, const char *id, const char *holder)
{
  const char *one = own_id (self, id), *other = own_id (self, holder);

  if (safeguard_offices_are_one (self, one, other))
    return TRUE;

  /* An organisation and its lead each act for the other. */
  if (is_led_by (self, other, one) || is_led_by (self, one, other))
    return TRUE;
  if (sits_for (self, id, other, acts_for_its_agency))
    return TRUE;

  return strcmp (other, "safeguarding-partners") == 0 && is_the_partners (self, id);
}

/* A right of the relevant agencies belongs to each of them. */
static gboolean
is_relevant_agency (const SafeguardGovernance *self, const char *id, const char *holder)
{
  return strcmp (holder, "relevant-agencies") == 0
         && safeguard_provisions_find (self->assurance, "agencies", own_id (self, id), NULL)
                != NULL;
}

/* The one of @holders that the body is or acts for; NULL if it is none. */
static const char *
find_holder (const SafeguardGovernance *self, char **holders, const char *body)
{
  if (g_strv_contains ((const char *const *)holders, body))
    return body;
  for (guint i = 0; holders[i] != NULL; i++)
    if (safeguard_rights_acts_for (self, body, holders[i])
        || is_relevant_agency (self, body, holders[i]))
      return holders[i];

  return NULL;
}

/* A prohibition on an organisation applies to its members, but not the other way round. */
static const char *
find_forbidden (const SafeguardGovernance *self, char **forbidden, const char *body)
{
  for (guint i = 0; forbidden[i] != NULL; i++)
    if (safeguard_offices_are_one (self, own_id (self, forbidden[i]), own_id (self, body))
        || sits_for (self, body, own_id (self, forbidden[i]), commits_its_agency))
      return forbidden[i];

  return NULL;
}

/* The gap about whether this is the chair who has the right, or NULL. */
static const char *
find_gap_of_chair (const SafeguardGovernance *self, const SafeguardRight *right, const char *id)
{
  const GPtrArray *gaps = safeguard_gaps_list (self->assurance->gaps);

  for (guint i = 0; i < self->bodies->len; i++)
    {
      const SafeguardBody *body = g_ptr_array_index (self->bodies, i);

      if (body->gap == NULL || body->chair == NULL
          || !g_strv_contains ((const char *const *)right->bodies, body->chair))
        continue;
      for (guint j = 0; j < gaps->len; j++)
        {
          const SafeguardDeclaredGap *gap = g_ptr_array_index (gaps, j);

          if (strcmp (gap->id, body->gap) == 0 && gap->could_be != NULL
              && g_strv_contains ((const char *const *)gap->could_be, id))
            return gap->id;
        }
    }

  return NULL;
}

/* --- matching the rules */

static gboolean
is_agency (const SafeguardAssuranceRules *self, const char *id)
{
  g_autoptr (GPtrArray) agencies = NULL;
  const char *own = safeguard_actors_find (self->actors, id, NULL);

  if (own == NULL)
    return FALSE;
  if (safeguard_actors_is_partner (self->actors, own))
    return TRUE;
  agencies = safeguard_provisions_list (self, "agencies");
  for (guint i = 0; i < agencies->len; i++)
    if (strcmp (safeguard_provision_get_id (g_ptr_array_index (agencies, i)), own) == 0)
      return TRUE;

  return FALSE;
}

/* A rule about the organisations applies to each of them. */
static gboolean
is_of_matter (const SafeguardAssuranceRules *self, const char *asked, const char *written)
{
  return safeguard_matter_means (asked, written)
         || (safeguard_matter_means ("organisation", written) && is_agency (self, asked));
}

gboolean
safeguard_right_is_about (const SafeguardAssuranceRules *self,
                          const SafeguardRight *right,
                          const char *act,
                          const char *matter)
{
  return right->act != NULL && safeguard_act_means (act, right->act)
         && (right->matter == NULL || is_of_matter (self, matter, right->matter));
}

gboolean
safeguard_right_is_in_time (const SafeguardRight *right, SafeguardDayNumber day)
{
  return day == 0 || (right->from <= day && (right->until == 0 || day <= right->until));
}

gboolean
safeguard_rights_change (const SafeguardAssuranceRules *self,
                         SafeguardDayNumber day,
                         SafeguardDayNumber other)
{
  for (guint i = 0; i < self->rights->len; i++)
    {
      const SafeguardRight *right = g_ptr_array_index (self->rights, i);

      if (safeguard_right_is_in_time (right, day) != safeguard_right_is_in_time (right, other))
        return TRUE;
    }

  return FALSE;
}

/* An exact match ranks above a synonym. */
static int
nearness (const SafeguardRight *right, const char *act, const char *matter)
{
  return (strcmp (right->act, act) == 0 ? 2 : 0) + (g_strcmp0 (right->matter, matter) == 0 ? 1 : 0);
}

/* Whether @right lets @body act, whatever its dates. A ban or a gap grants nothing. */
static gboolean
is_granted_to (const SafeguardGovernance *self, const SafeguardRight *right, const char *body)
{
  if (body == NULL || right->forbidden || right->gap != NULL)
    return FALSE;

  return find_holder (self, right->bodies, body) != NULL;
}

static SafeguardRightGround
evaluate_right (const SafeguardGovernance *self,
                const SafeguardRight *right,
                const char *body,
                SafeguardDayNumber day,
                SafeguardRightFound *out)
{
  if (!safeguard_right_is_in_time (right, day))
    {
      gboolean has_ended = right->from <= day;

      return has_ended && is_granted_to (self, right, body) ? SAFEGUARD_RIGHT_ENDED
                                                            : SAFEGUARD_RIGHT_SILENT;
    }
  if (right->bodies[0] == NULL)
    return right->gap != NULL ? SAFEGUARD_RIGHT_OPEN : SAFEGUARD_RIGHT_HELD;
  if (right->forbidden)
    return body != NULL && find_forbidden (self, right->bodies, body) != NULL
               ? SAFEGUARD_RIGHT_FORBIDDEN
               : SAFEGUARD_RIGHT_SILENT;
  out->acts_for = body != NULL ? find_holder (self, right->bodies, body) : NULL;
  out->gap = right->gap;
  if (right->gap != NULL)
    return SAFEGUARD_RIGHT_OPEN;
  if (out->acts_for != NULL)
    return SAFEGUARD_RIGHT_HELD;
  out->gap = body != NULL ? find_gap_of_chair (self, right, body) : NULL;
  if (out->gap != NULL)
    return SAFEGUARD_RIGHT_OPEN;

  return right->reserved ? SAFEGUARD_RIGHT_RESERVED : SAFEGUARD_RIGHT_ANOTHERS;
}

/* A term may be followed by another, even one that the documents leave open. Reports the last. */
static void
find_last_term (const SafeguardGovernance *self,
                const char *body,
                const char *act,
                const char *matter,
                SafeguardDayNumber day,
                SafeguardRightFound *out)
{
  for (guint i = 0; i < self->assurance->rights->len; i++)
    {
      const SafeguardRight *right = right_at (self, i);

      if (right->forbidden || right->until >= day
          || right->until <= right_at (self, (guint)out->right)->until
          || !safeguard_right_is_about (self->assurance, right, act, matter)
          || find_holder (self, right->bodies, body) == NULL)
        continue;
      out->right = (int)i;
      out->gap = right->gap;
    }
}

void
safeguard_rights_judge (const SafeguardGovernance *self,
                        const char *body,
                        const char *act,
                        const char *matter,
                        SafeguardDayNumber day,
                        SafeguardRightFound *out)
{
  int nearest = -1;

  *out = (SafeguardRightFound){.ground = SAFEGUARD_RIGHT_SILENT, .right = SAFEGUARD_NO_RIGHT};
  for (guint i = 0; i < self->assurance->rights->len; i++)
    {
      const SafeguardRight *right = right_at (self, i);
      SafeguardRightFound found = {.right = (int)i};
      int near;

      if (!safeguard_right_is_about (self->assurance, right, act, matter))
        continue;
      near = nearness (right, act, matter);
      found.ground = evaluate_right (self, right, body, day, &found);
      if (found.ground < out->ground || (found.ground == out->ground && near > nearest))
        {
          *out = found;
          nearest = near;
        }
    }
  if (out->ground == SAFEGUARD_RIGHT_ENDED)
    find_last_term (self, body, act, matter, day, out);
  if (out->ground == SAFEGUARD_RIGHT_SILENT)
    out->right = SAFEGUARD_NO_RIGHT;
}

GPtrArray *
safeguard_rights_list_of (const SafeguardGovernance *self, const char *body, SafeguardDayNumber day)
{
  GPtrArray *list = g_ptr_array_new ();

  for (guint i = 0; i < self->assurance->rights->len; i++)
    {
      const SafeguardRight *right = right_at (self, i);

      if (right->bodies[0] != NULL && safeguard_right_is_in_time (right, day)
          && find_holder (self, right->bodies, body) != NULL)
        g_ptr_array_add (list, (gpointer)right);
    }

  return list;
}
