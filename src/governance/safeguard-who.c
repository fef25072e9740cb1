/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-who-private.h"

#include <string.h>

#include "safeguard-assurance-private.h"
#include "safeguard-gap-private.h"
#include "safeguard-headline-private.h"
#include "safeguard-hint-private.h"
#include "safeguard-list-private.h"
#include "safeguard-near-names-private.h"
#include "safeguard-offices-private.h"
#include "safeguard-partnership-private.h"
#include "safeguard-phrase-private.h"
#include "safeguard-responsibilities-private.h"
#include "safeguard-rights-private.h"
#include "safeguard-partner-names-private.h"
#include "safeguard-join-private.h"

#define HINT_DECIDES SAFEGUARD_HINT ("decides", "ask with 'decides'")
#define PARTNERS "safeguarding-partners"
#define MEETINGS "multi-agency-meetings"
#define DAYS_OF_A_YEAR 365

/* A group, member and actor with the same id are one office. */
typedef struct
{
  SafeguardGovernance *governance;
  const char *id;
  const char *own; /* the actor's own id, or @id */
  const SafeguardBody *body;
  const SafeguardSeat *seat;
  gboolean actor;
  const char *asked;   /* such as "a midwife works for: an NHS trust", or NULL */
  const char *matched; /* a sentence that says what the name was taken to mean; or NULL */
  const char *answer;  /* to a question about a chair; or NULL */
} Who;

static Who
look_up (SafeguardGovernance *self, const char *id)
{
  const char *own = safeguard_actors_find (self->actors, id, NULL);

  /* Another name for a body, such as "MACPT", means that body. */
  if (own != NULL && safeguard_governance_find_body (self, id, NULL) == NULL
      && safeguard_governance_find_seat (self, id, NULL) == NULL
      && safeguard_governance_find_body (self, own, NULL) != NULL)
    id = own;

  return (Who){.governance = self,
               .id = id,
               .own = own != NULL ? own : id,
               .body = safeguard_governance_find_body (self, id, NULL),
               .seat = safeguard_governance_find_seat (self, id, NULL),
               .actor = own != NULL};
}

static const char *
name_of (const SafeguardGovernance *self, const char *id)
{
  return safeguard_assurance_rules_body_name (self->assurance, id);
}

static gboolean
is_partner (const Who *who)
{
  return who->actor && safeguard_actors_is_partner (who->governance->actors, who->own);
}

static gboolean
has_partners (const SafeguardGovernance *self)
{
  g_autofree const char **ids = safeguard_actors_list_ids (self->actors);

  for (guint i = 0; ids[i] != NULL; i++)
    if (safeguard_actors_is_partner (self->actors, ids[i]))
      return TRUE;

  return FALSE;
}

static SafeguardProvision *
find_agency (const Who *who)
{
  return safeguard_provisions_find (who->governance->assurance, "agencies", who->own, NULL);
}

static const char *
kind_of (const Who *who)
{
  if (who->body != NULL)
    return "body";
  if (who->seat != NULL)
    return "seat";

  return is_partner (who) || find_agency (who) != NULL ? "agency" : "office";
}

/* The agency that the post's holder may act for, or NULL. The agency's rights and duties are listed
 * under the agency. */
static const char *
find_agency_of_post (const Who *who)
{
  const SafeguardGovernance *self = who->governance;
  g_autofree const char **ids = safeguard_actors_list_ids (self->actors);

  const char *agency = NULL;

  for (guint i = 0; who->body == NULL && ids[i] != NULL; i++)
    if (strcmp (ids[i], who->own) != 0 && safeguard_rights_is_agency (self, ids[i])
        && !safeguard_rights_is_agency (self, who->own)
        && safeguard_rights_acts_for (self, who->id, ids[i]))
      {
        /* A role with a holder in each agency belongs to no single one. */
        if (agency != NULL)
          return safeguard_rights_acts_for (self, who->id, PARTNERS) ? PARTNERS : NULL;
        agency = ids[i];
      }

  return agency;
}

/* Whether @holder is an agency, while @who is a post or a group. */
static gboolean
is_of_agency (const Who *who, const char *holder)
{
  const SafeguardGovernance *self = who->governance;

  return !safeguard_rights_is_agency (self, who->own) && safeguard_rights_is_agency (self, holder)
         && !safeguard_offices_are_one (self, holder, who->own);
}

/* "who chairs it is not said"; NULL without a gap. */
static const char *
describe_gap (const SafeguardGovernance *self, const char *gap)
{
  return gap != NULL ? safeguard_gaps_says (self->gaps, gap) : NULL;
}

/* --- who sits there */

static gboolean
has_member (const Who *who, const SafeguardSeat *seat)
{
  if (who->body != NULL)
    return safeguard_seat_is_of (seat, who->id) && seat->standing != SAFEGUARD_STANDING_PROPOSED
           && seat->standing != SAFEGUARD_STANDING_ONE_OF_SEVERAL;

  /* @who is not a group, so it must be the member itself or the member's agency. */
  return safeguard_offices_are_one (who->governance, seat->id, who->id)
         || g_strcmp0 (seat->agency, who->own) == 0;
}

/* A group's or agency's members, or a member and any others with its name. (transfer container) */
static GPtrArray *
list_seats (const Who *who)
{
  GPtrArray *list = g_ptr_array_new ();

  for (guint i = 0; i < who->governance->seats->len; i++)
    {
      const SafeguardSeat *seat = g_ptr_array_index (who->governance->seats, i);

      if (who->body != NULL && who->body->no_meeting)
        break;
      if (has_member (who, seat))
        g_ptr_array_add (list, (gpointer)seat);
    }

  return list;
}

static void
write_seat (const SafeguardGovernance *self, const SafeguardSeat *seat, SafeguardJson *builder)
{
  static const char *const none[] = {NULL};
  const char *const *bodies = seat->bodies != NULL ? (const char *const *)seat->bodies : none;
  g_autofree char *names = safeguard_assurance_rules_list_bodies (self->assurance, bodies);

  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "id", seat->id);
  safeguard_json_add_text (builder, "name", seat->name);
  safeguard_json_add_texts (builder, "bodies", bodies);
  safeguard_json_add_text (builder, "body_names", names);
  safeguard_json_add_text (builder, "agency", seat->agency);
  safeguard_json_add_text (builder, "agency_name",
                           seat->agency != NULL ? name_of (self, seat->agency) : NULL);
  safeguard_json_add_text (builder, "class", safeguard_seat_get_class (seat));
  if (seat->class_open)
    safeguard_json_add_text (builder, "votes", NULL);
  else
    safeguard_json_add_boolean (builder, "votes", seat->votes);
  safeguard_json_add_text (builder, "standing", safeguard_seat_get_standing (seat));
  safeguard_json_add_integer (builder, "count", seat->count);
  safeguard_json_add_text (builder, "note", seat->note);
  safeguard_json_add_texts (builder, "deputies",
                            seat->deputies != NULL ? (const char *const *)seat->deputies : none);
  safeguard_json_add_text (builder, "open", describe_gap (self, seat->gap));
  safeguard_json_add_list (builder, "citations", seat->citations, safeguard_citation_write);
  safeguard_json_end_object (builder);
}

/* --- the members of collective names */

static SafeguardProvision *
find_lead (const SafeguardGovernance *self, const char *organisation)
{
  return safeguard_provisions_find (self->assurance, "leads", organisation, NULL);
}

/* "lead" or "delegate" if @id is the partners' collective name for that role, or otherwise NULL. */
static const char *
find_part_in_partners (const Who *who)
{
  static const char *const parts[] = {"lead", "delegate"};
  SafeguardProvision *together = find_lead (who->governance, PARTNERS);

  for (guint i = 0; together != NULL && i < G_N_ELEMENTS (parts); i++)
    if (g_strcmp0 (safeguard_provision_get_value (together, parts[i]), who->own) == 0)
      return parts[i];

  return NULL;
}

/* The ids of the partners, their leads or the named agencies, ending in NULL.
 * (transfer container) */
static const char **
list_members (const Who *who)
{
  const SafeguardGovernance *self = who->governance;
  GPtrArray *members = g_ptr_array_new ();
  g_autofree const char **ids = safeguard_actors_list_ids (self->actors);
  g_autoptr (GPtrArray) agencies = safeguard_provisions_list (self->assurance, "agencies");
  const char *part = find_part_in_partners (who);

  for (guint i = 0; ids[i] != NULL; i++)
    {
      SafeguardProvision *lead = find_lead (self, ids[i]);
      const char *its
          = part != NULL && lead != NULL ? safeguard_provision_get_value (lead, part) : NULL;

      if (!safeguard_actors_is_partner (self->actors, ids[i]))
        continue;
      if (strcmp (who->own, PARTNERS) == 0)
        safeguard_texts_add_once (members, ids[i]);
      else if (its != NULL && g_strcmp0 (its, who->own) != 0)
        safeguard_texts_add_once (members, its);
    }
  for (guint i = 0; strcmp (who->own, "relevant-agencies") == 0 && i < agencies->len; i++)
    {
      const char *id = ((SafeguardProvision *)g_ptr_array_index (agencies, i))->id;

      if (!safeguard_actors_is_partner (self->actors, id))
        safeguard_texts_add_once (members, id);
    }
  g_ptr_array_add (members, NULL);

  return (const char **)g_ptr_array_free (members, FALSE);
}

static char *
name_member (const SafeguardGovernance *self, const char *id)
{
  return safeguard_actors_is_partner (self->actors, id)
             ? safeguard_partner_make_name (self->actors, self->layers, id)
             : g_strdup (name_of (self, id));
}

/* A list of {"id", "name"}; @ids ends in NULL. */
static void
write_named (const SafeguardGovernance *self,
             const char *list,
             const char *const *ids,
             SafeguardJson *builder)
{
  safeguard_json_begin_list (builder, list);
  for (guint i = 0; ids != NULL && ids[i] != NULL; i++)
    {
      g_autofree char *name = name_member (self, ids[i]);

      safeguard_json_begin_object (builder);
      safeguard_json_add_text (builder, "id", ids[i]);
      safeguard_json_add_text (builder, "name", name);
      safeguard_json_end_object (builder);
    }
  safeguard_json_end_array (builder);
}

/* --- other ways of taking part */

static gboolean
takes_part (const Who *who, SafeguardProvision *meeting)
{
  g_autoptr (GPtrArray) ids
      = safeguard_provision_list_agencies (who->governance->assurance, meeting, "takes-part");

  return g_ptr_array_find_with_equal_func (ids, who->own, g_str_equal, NULL);
}

static void
write_meetings (const Who *who, SafeguardJson *builder)
{
  g_autoptr (GPtrArray) meetings = safeguard_provisions_list (who->governance->assurance, MEETINGS);

  safeguard_json_begin_list (builder, "takes_part");
  for (guint i = 0; i < meetings->len; i++)
    {
      SafeguardProvision *meeting = g_ptr_array_index (meetings, i);

      if (!takes_part (who, meeting))
        continue;
      safeguard_json_begin_object (builder);
      safeguard_json_add_text (builder, "id", meeting->id);
      safeguard_json_add_text (builder, "name", meeting->name);
      safeguard_json_end_object (builder);
    }
  safeguard_json_end_array (builder);
}

/* --- decisions */

static void
write_right (const Who *who, const SafeguardRight *right, SafeguardJson *builder)
{
  static const char *const answers[]
      = {[SAFEGUARD_RIGHT_FORBIDDEN] = "no",    [SAFEGUARD_RIGHT_HELD] = "yes",
         [SAFEGUARD_RIGHT_OPEN] = "undecided",  [SAFEGUARD_RIGHT_RESERVED] = "no",
         [SAFEGUARD_RIGHT_ENDED] = "no",        [SAFEGUARD_RIGHT_ANOTHERS] = "undecided",
         [SAFEGUARD_RIGHT_SILENT] = "undecided"};
  const SafeguardGovernance *self = who->governance;
  SafeguardRightFound found = {.ground = SAFEGUARD_RIGHT_FORBIDDEN};

  /* A general prohibition has no matter. */
  if (right->matter != NULL)
    safeguard_rights_judge (self, who->id, right->act, right->matter,
                            safeguard_layers_get_on (self->layers), &found);
  safeguard_json_begin_object (builder);
  safeguard_right_write (self->assurance, right, builder);
  safeguard_json_add_text (builder, "may", answers[found.ground]);
  safeguard_json_add_text (builder, "open", describe_gap (self, right->gap));
  safeguard_json_add_text (builder, "note", right->note);
  safeguard_json_add_list (builder, "citations", right->citations, safeguard_citation_write);
  safeguard_json_end_object (builder);
}

/* Whether the right is its own, or comes from a holder that is not an agency, such as the partners
 * together. */
static gboolean
is_its_own (const Who *who, const SafeguardRight *right)
{
  for (guint i = 0; right->bodies[i] != NULL; i++)
    if (strcmp (right->bodies[i], who->id) == 0
        || (safeguard_rights_acts_for (who->governance, who->id, right->bodies[i])
            && !is_of_agency (who, right->bodies[i])))
      return TRUE;

  return FALSE;
}

/* Its own rights come before those that it has for others. */
static void
write_rights (const Who *who, const char *id, const char *name, SafeguardJson *builder)
{
  const SafeguardGovernance *self = who->governance;
  g_autoptr (GPtrArray) rights
      = safeguard_rights_list_of (self, id, safeguard_layers_get_on (self->layers));

  safeguard_json_begin_list (builder, name);
  for (guint others = 0; others < 2; others++)
    for (guint i = 0; i < rights->len; i++)
      {
        const SafeguardRight *right = g_ptr_array_index (rights, i);

        if (g_strv_contains ((const char *const *)right->bodies, id) == !others
            && (strcmp (id, who->id) != 0 || is_its_own (who, right)))
          write_right (who, right, builder);
      }
  safeguard_json_end_array (builder);
}

/* --- duties */

/* An agency's duties are listed under the agency, not a post. Joint duties are listed under whoever
 * acts for all. */
static gboolean
has_duties_of (const Who *who, const char *holder)
{
  const SafeguardActors *actors = who->governance->actors;
  const char *own = safeguard_actors_find (actors, holder, NULL);

  if (strcmp (holder, who->id) == 0 || g_strcmp0 (own, who->own) == 0)
    return TRUE;
  if ((own != NULL && safeguard_actors_is_partner (actors, own)) || is_of_agency (who, holder))
    return FALSE;
  if (strcmp (holder, PARTNERS) == 0 && is_partner (who))
    return TRUE;

  return safeguard_rights_acts_for (who->governance, who->id, holder);
}

static void
begin_duty (const Who *who,
            const char *kind,
            const char *id,
            const char *name,
            const char *holder,
            SafeguardJson *builder)
{
  gboolean own = holder == NULL || strcmp (holder, who->id) == 0
                 || safeguard_offices_are_one (who->governance, holder, who->own);

  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "kind", kind);
  safeguard_json_add_text (builder, "id", id);
  safeguard_json_add_text (builder, "name", name);
  safeguard_json_add_text (builder, "for", own ? NULL : holder);
  safeguard_json_add_text (builder, "for_name", own ? NULL : name_of (who->governance, holder));
}

static gboolean
is_meeting_timescale (const Who *who, const char *clock)
{
  return who->body != NULL && who->body->meets != NULL
         && g_strv_contains ((const char *const *)who->body->meets, clock);
}

static gboolean
has_ended (const SafeguardGovernance *self, const SafeguardTimescaleRule *rule)
{
  return safeguard_assurance_rules_has_ended (self->assurance, rule->id,
                                              safeguard_layers_get_on (self->layers));
}

/* Whether its fixed due date was more than a year ago. */
static gboolean
is_long_past (const SafeguardGovernance *self, const SafeguardTimescaleRule *rule)
{
  return rule->limit.unit == SAFEGUARD_UNIT_DAY
         && (SafeguardDayNumber)rule->limit.count + DAYS_OF_A_YEAR
                < safeguard_layers_get_on (self->layers);
}

static gboolean
has_duty (const Who *who, const SafeguardTimescaleRule *rule)
{
  const SafeguardGovernance *self = who->governance;

  if (rule->kind != SAFEGUARD_TIMESCALE_KIND_DUTY)
    return FALSE;

  gboolean is_responsible = is_meeting_timescale (who, rule->id)
                            || (rule->holder != NULL && has_duties_of (who, rule->holder));

  if (!is_responsible || is_long_past (self, rule))
    return FALSE;

  /* A group still meets after its fixed frequency ends, if the rules leave open how often. */
  if (has_ended (self, rule))
    return safeguard_assurance_rules_find_open_rhythm (self->assurance, rule) != NULL;

  return TRUE;
}

/* Two rules with the same holder, date and completing event are one duty. */
static gboolean
is_duplicate (const SafeguardTimescaleRule *rule, SafeguardTimescales *timescales, guint position)
{
  for (guint i = 0; rule->limit.unit == SAFEGUARD_UNIT_DAY && i < position; i++)
    {
      const SafeguardTimescaleRule *other = safeguard_timescales_peek_nth (timescales, i);
      gboolean has_same_date
          = other->limit.unit == SAFEGUARD_UNIT_DAY && other->limit.count == rule->limit.count;

      if (other->kind != rule->kind || !has_same_date)
        continue;
      if (g_strcmp0 (other->holder, rule->holder) != 0)
        continue;
      if (other->met_by[0] != NULL
          && g_strv_contains ((const char *const *)rule->met_by, other->met_by[0]))
        return TRUE;
    }

  return FALSE;
}

/* Writes either its own duties, or those that it has for others. @written gets their ids. */
static void
write_clocks (const Who *who, gboolean for_others, GHashTable *written, SafeguardJson *builder)
{
  SafeguardTimescales *timescales = who->governance->assurance->timescales;

  for (guint i = 0; i < safeguard_timescales_get_n (timescales); i++)
    {
      const SafeguardTimescaleRule *rule = safeguard_timescales_peek_nth (timescales, i);
      gboolean own = is_meeting_timescale (who, rule->id) || g_strcmp0 (rule->holder, who->id) == 0
                     || g_strcmp0 (rule->holder, who->own) == 0;

      if (own == for_others || !has_duty (who, rule) || is_duplicate (rule, timescales, i))
        continue;

      gboolean ended = has_ended (who->governance, rule);
      g_autofree char *limit
          = ended ? g_strdup ("frequency not stated") : safeguard_timescale_rule_say_rhythm (rule);

      g_hash_table_add (written, rule->id);
      begin_duty (who, "clock", rule->id, rule->name, own ? NULL : rule->holder, builder);
      safeguard_json_add_text (builder, "limit", limit);
      safeguard_json_add_list (builder, "citations", rule->citations, safeguard_citation_write);
      safeguard_json_end_object (builder);
    }
}

static gboolean
is_listed (SafeguardProvision *provision, GHashTable *written)
{
  const char *const *clocks = safeguard_provision_get_values (provision, "clocks");

  for (guint i = 0; clocks != NULL && clocks[i] != NULL; i++)
    if (g_hash_table_contains (written, clocks[i]))
      return TRUE;

  return FALSE;
}

static gboolean
is_by (const Who *who, SafeguardProvision *provision)
{
  g_autoptr (GPtrArray) by
      = safeguard_provision_list_agencies (who->governance->assurance, provision, "by");

  for (guint i = 0; i < by->len; i++)
    if (safeguard_offices_are_one (who->governance, g_ptr_array_index (by, i), who->own)
        || strcmp (g_ptr_array_index (by, i), who->id) == 0)
      return TRUE;

  return FALSE;
}

/* Reports, submissions and audits whose timescales have not been listed. */
static void
write_provided (const Who *who, const char *section, GHashTable *written, SafeguardJson *builder)
{
  g_autoptr (GPtrArray) list = safeguard_provisions_list (who->governance->assurance, section);

  for (guint i = 0; i < list->len; i++)
    {
      SafeguardProvision *provision = g_ptr_array_index (list, i);
      const char *per = safeguard_provision_get_value (provision, "per");
      g_autofree char *limit = per != NULL ? g_strconcat ("each ", per, NULL) : NULL;

      if (!is_by (who, provision) || is_listed (provision, written))
        continue;
      begin_duty (who, section, provision->id, provision->name, NULL, builder);
      safeguard_json_add_text (builder, "limit", limit);
      safeguard_json_add_list (builder, "citations", provision->citations,
                               safeguard_citation_write);
      safeguard_json_end_object (builder);
    }
}

/* Whether it is named individually. */
static gboolean
is_named_in (const Who *who, SafeguardProvision *provision)
{
  const char *const *of = safeguard_provision_get_values (provision, "of");

  for (guint i = 0; of != NULL && of[i] != NULL; i++)
    {
      const char *own = safeguard_actors_find (who->governance->actors, of[i], NULL);

      if (safeguard_offices_are_one (who->governance, own != NULL ? own : of[i], who->own))
        return TRUE;
    }

  return FALSE;
}

/* Writes either its individual or its shared responsibilities, which have no dates. */
static void
write_responsibilities (const Who *who, gboolean by_itself, SafeguardJson *builder)
{
  g_autoptr (GPtrArray) list = safeguard_responsibilities_list (who->governance, who->id, NULL);

  for (guint i = 0; list != NULL && i < list->len; i++)
    {
      SafeguardProvision *provision = g_ptr_array_index (list, i);

      if (safeguard_provision_is_role (provision) || is_named_in (who, provision) != by_itself)
        continue;
      begin_duty (who, "responsibilities", provision->id, provision->name, NULL, builder);
      safeguard_json_add_text (builder, "limit", NULL);
      safeguard_json_add_text (
          builder, "open",
          describe_gap (who->governance, safeguard_provision_get_value (provision, "gap")));
      safeguard_json_add_list (builder, "citations", provision->citations,
                               safeguard_citation_write);
      safeguard_json_end_object (builder);
    }
}

static void
write_duties (const Who *who, SafeguardJson *builder)
{
  static const char *const sections[] = {"reports", "submissions", "audits"};
  g_autoptr (GHashTable) written = g_hash_table_new (g_str_hash, g_str_equal);

  safeguard_json_begin_list (builder, "owes");
  /* List its own purpose first, so that the agency's duties do not hide it. */
  write_clocks (who, FALSE, written, builder);
  write_responsibilities (who, TRUE, builder);
  write_clocks (who, TRUE, written, builder);
  for (guint i = 0; i < G_N_ELEMENTS (sections); i++)
    write_provided (who, sections[i], written, builder);
  write_responsibilities (who, FALSE, builder);
  safeguard_json_end_array (builder);
}

/* --- the whole */

static guint
count_places (const GPtrArray *seats)
{
  guint n = 0;

  for (guint i = 0; i < seats->len; i++)
    {
      const SafeguardSeat *seat = g_ptr_array_index (seats, i);

      n += seat->standing == SAFEGUARD_STANDING_MEMBER ? seat->count : 0;
    }

  return n;
}

static char *
name_members (const SafeguardGovernance *self, const char *const *ids)
{
  GString *text = g_string_new (NULL);

  for (guint i = 0; ids[i] != NULL; i++)
    {
      g_autofree char *name = name_member (self, ids[i]);

      safeguard_join_append (text, i, ids[i + 1] == NULL, name);
    }

  return g_string_free (text, FALSE);
}

static char *
sum_up_body (const Who *who, const GPtrArray *seats)
{
  guint n = count_places (seats);

  /* A partial list of members must not be shown as the whole membership. */
  if (who->body->members != NULL)
    return g_strdup (who->body->members);

  return n > 0 ? g_strdup_printf ("%u %s", n, n == 1 ? "member" : "members")
               : g_strdup ("membership not stated");
}

static char *
sum_up_seat (const Who *who, const GPtrArray *seats)
{
  const SafeguardGovernance *self = who->governance;
  const char *agency = who->seat->agency;
  g_autoptr (GPtrArray) ids = g_ptr_array_new ();

  for (guint i = 0; i < seats->len; i++)
    for (char **id = ((const SafeguardSeat *)g_ptr_array_index (seats, i))->bodies; *id != NULL;
         id++)
      safeguard_texts_add_once (ids, *id);
  g_ptr_array_add (ids, NULL);
  g_autofree char *bodies
      = safeguard_assurance_rules_list_bodies (self->assurance, (const char *const *)ids->pdata);

  GString *text = g_string_new (NULL);

  if (who->seat->standing == SAFEGUARD_STANDING_PROPOSED)
    g_string_printf (text, "not a member yet, but proposed as a member of %s", bodies);
  else if (who->seat->standing == SAFEGUARD_STANDING_ONE_OF_SEVERAL)
    g_string_printf (
        text, "one of several members of %s (used when a record does not say which one)", bodies);
  else if (who->seat->standing == SAFEGUARD_STANDING_INVITED)
    g_string_printf (text, "invited to %s, but not a member", bodies);
  else if (seats->len == 1 && who->seat->count > 1)
    g_string_printf (text, "%u members of %s", who->seat->count, bodies);
  else
    g_string_printf (text, "a member of %s", bodies);
  if (agency != NULL)
    g_string_append_printf (text, ", representing %s", name_of (self, agency));

  return g_string_free (text, FALSE);
}

/* If the full list is in another document, these are only some of the members. */
static char *
sum_up_members (const Who *who, const char *const *members)
{
  g_autofree char *names = name_members (who->governance, members);
  g_autoptr (GPtrArray) gaps = g_ptr_array_new_with_free_func (g_object_unref);

  if (strcmp (who->own, "relevant-agencies") == 0)
    safeguard_gaps_add_at (who->governance->gaps, "actors", gaps);

  return g_strconcat (gaps->len > 0 ? "includes " : "", names, NULL);
}

/* The part of the summary after the name, or NULL. (transfer full) */
static char *
describe_role (const Who *who, const GPtrArray *seats, const char *const *members)
{
  const SafeguardGovernance *self = who->governance;

  if (who->body != NULL)
    return sum_up_body (who, seats);
  if (who->seat != NULL)
    return sum_up_seat (who, seats);
  if (members[0] != NULL)
    return sum_up_members (who, members);
  if (is_partner (who))
    return g_strdup ("one of the safeguarding partners");
  if (find_agency (who) != NULL)
    return g_strdup (has_partners (self) ? "a relevant agency" : "one of the board's agencies");

  return g_strdup (safeguard_actors_get_note (self->actors, who->own));
}

/* "the Safeguarding Executive: 5 seats" */
static char *
sum_up (const Who *who, const GPtrArray *seats, const char *const *members)
{
  g_autofree char *what = describe_role (who, seats, members);

  return g_strconcat (name_of (who->governance, who->id), what != NULL ? ": " : NULL, what, NULL);
}

/* The groups that it replaced, and those that replaced it. */
static void
write_succession (const Who *who, SafeguardJson *builder)
{
  const SafeguardGovernance *self = who->governance;
  g_autoptr (GPtrArray) later = g_ptr_array_new ();

  for (guint i = 0; i < self->bodies->len; i++)
    {
      const SafeguardBody *other = g_ptr_array_index (self->bodies, i);

      if (other->succeeds != NULL
          && g_strv_contains ((const char *const *)other->succeeds, who->id))
        g_ptr_array_add (later, other->id);
    }
  g_ptr_array_add (later, NULL);
  write_named (self, "succeeds", (const char *const *)who->body->succeeds, builder);
  write_named (self, "succeeded_by", (const char *const *)later->pdata, builder);
}

static void
write_body (const Who *who, SafeguardJson *builder)
{
  const SafeguardGovernance *self = who->governance;
  const SafeguardBody *body = who->body;
  const char *chair = safeguard_who_find_chair (self, body);

  safeguard_json_add_day (builder, "from", body->from);
  safeguard_json_add_day (builder, "until", body->until);
  safeguard_json_add_text (builder, "chair", chair);
  safeguard_json_add_text (builder, "chair_name", chair != NULL ? name_of (self, chair) : NULL);
  safeguard_json_add_text (builder, "reports_to", body->reports_to);
  safeguard_json_add_text (builder, "reports_to_name",
                           body->reports_to != NULL ? name_of (self, body->reports_to) : NULL);
  safeguard_json_add_text (builder, "members_in_words", body->members);
  safeguard_json_add_boolean (builder, "quorum_held", body->quorum->table != NULL);
  safeguard_json_add_text (builder, "open", describe_gap (self, body->gap));
  write_succession (who, builder);
}

/* Who leads an organisation, and to whom that is delegated. */
static void
write_leads (const Who *who, SafeguardJson *builder)
{
  static const char *const parts[] = {"lead", "delegate"};
  SafeguardProvision *lead = find_lead (who->governance, who->own);

  for (guint i = 0; i < G_N_ELEMENTS (parts); i++)
    {
      const char *id = lead != NULL ? safeguard_provision_get_value (lead, parts[i]) : NULL;
      g_autofree char *name = g_strconcat (parts[i], "_name", NULL);

      safeguard_json_add_text (builder, parts[i], id);
      safeguard_json_add_text (builder, name, id != NULL ? name_of (who->governance, id) : NULL);
    }
}

/* What the documents say of it in words. */
static const char *
find_note (const Who *who)
{
  const char *note = who->body != NULL   ? who->body->note
                     : who->seat != NULL ? who->seat->note
                                         : NULL;

  return note != NULL ? note : safeguard_actors_get_note (who->governance->actors, who->own);
}

/* Says that the list of agencies is incomplete, if the rest are in another document. */
static void
write_agencies_gap (const SafeguardGovernance *self, SafeguardJson *builder)
{
  g_autoptr (GPtrArray) gaps = g_ptr_array_new_with_free_func (g_object_unref);

  safeguard_gaps_add_at (self->gaps, "actors", gaps);
  safeguard_json_add_text (builder, "open",
                           gaps->len > 0 ? safeguard_gap_get_says (gaps->pdata[0]) : NULL);
}

/* Each lead who appoints a holder of the role, and the agency that this holder acts for. */
static void
write_delegations (const Who *who, GPtrArray *leads, SafeguardJson *builder)
{
  safeguard_json_begin_list (builder, "delegations");
  for (guint i = 0; i < leads->len; i++)
    {
      const char *agency = safeguard_provision_get_id (leads->pdata[i]);
      const char *lead = safeguard_provision_get_value (leads->pdata[i], "lead");

      if (g_strcmp0 (safeguard_provision_get_value (leads->pdata[i], "delegate"), who->own) != 0
          || lead == NULL || strcmp (agency, PARTNERS) == 0)
        continue;
      safeguard_json_begin_object (builder);
      safeguard_json_add_text (builder, "lead", lead);
      safeguard_json_add_text (builder, "lead_name", name_of (who->governance, lead));
      safeguard_json_add_text (builder, "agency", agency);
      safeguard_json_add_text (builder, "agency_name", name_of (who->governance, agency));
      safeguard_json_end_object (builder);
    }
  safeguard_json_end_array (builder);
}

/* A delegate acts for the lead of the same organisation. */
static void
write_delegation (const Who *who, SafeguardJson *builder)
{
  g_autoptr (GPtrArray) leads = safeguard_provisions_list (who->governance->assurance, "leads");
  const char *by = NULL, *by_all = NULL;
  guint n = 0;

  for (guint i = 0; i < leads->len; i++)
    if (g_strcmp0 (safeguard_provision_get_value (leads->pdata[i], "delegate"), who->own) == 0)
      {
        by = safeguard_provision_get_value (leads->pdata[i], "lead");
        if (strcmp (safeguard_provision_get_id (leads->pdata[i]), PARTNERS) == 0)
          by_all = by;
        n++;
      }
  /* Several leads each appoint one holder of the role. */
  if (n > 1)
    by = by_all;
  safeguard_json_add_text (builder, "delegate_of", by);
  safeguard_json_add_text (builder, "delegate_of_name",
                           by != NULL ? name_of (who->governance, by) : NULL);
  write_delegations (who, leads, builder);
}

static void
write_who (const Who *who, SafeguardJson *builder)
{
  const SafeguardGovernance *self = who->governance;
  g_autoptr (GPtrArray) seats = list_seats (who);
  g_autofree const char **members = list_members (who);
  g_autofree char *says = sum_up (who, seats, members);
  const char *agency = find_agency_of_post (who);
  GListModel *citations = who->body != NULL ? who->body->citations
                          : who->seat != NULL
                              ? who->seat->citations
                              : safeguard_actors_get_citations (self->actors, who->own);

  if (who->answer != NULL)
    safeguard_headline_keep (builder, NULL, who->answer, NULL);
  else
    safeguard_headline_keep (builder, who->matched, says, citations);
  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "id", who->id);
  safeguard_json_add_text (builder, "name", name_of (self, who->id));
  safeguard_json_add_text (builder, "kind", kind_of (who));
  safeguard_json_add_text (builder, "says", says);
  safeguard_json_add_optional_text (builder, "answer", who->answer);
  safeguard_json_add_optional_text (builder, "asked", who->asked);
  safeguard_json_add_optional_text (builder, "matched", who->matched);
  safeguard_json_add_text (builder, "note", find_note (who));
  if (who->body != NULL)
    write_body (who, builder);
  else if (strcmp (who->own, "relevant-agencies") == 0)
    write_agencies_gap (self, builder);
  safeguard_json_add_integer (builder, "places", count_places (seats));
  write_leads (who, builder);
  write_delegation (who, builder);
  safeguard_json_add_text (builder, "acts_for", agency);
  safeguard_json_add_text (builder, "acts_for_name",
                           agency != NULL ? name_of (self, agency) : NULL);
  safeguard_json_begin_list (builder, "seats");
  for (guint i = 0; i < seats->len; i++)
    write_seat (self, g_ptr_array_index (seats, i), builder);
  safeguard_json_end_array (builder);
  write_named (self, "members", members, builder);
  write_meetings (who, builder);
  write_rights (who, who->id, "decides", builder);
  /* A partner cannot make a joint decision alone. */
  if (is_partner (who))
    write_rights (who, PARTNERS, "decides_together", builder);
  write_duties (who, builder);
  safeguard_json_add_list (builder, "citations", citations, safeguard_citation_write);
  safeguard_json_end_object (builder);
}

/* --- a meeting about one child */

static void
write_meeting (const SafeguardGovernance *self, SafeguardProvision *meeting, SafeguardJson *builder)
{
  g_autoptr (GPtrArray) ids
      = safeguard_provision_list_agencies (self->assurance, meeting, "takes-part");
  const char *others = safeguard_provision_get_value (meeting, "others");

  g_ptr_array_add (ids, NULL);
  g_autofree char *names
      = safeguard_assurance_rules_list_bodies (self->assurance, (const char *const *)ids->pdata);
  g_autofree char *says = g_strconcat (meeting->name, ": ", names, ", as a minimum", NULL);

  safeguard_headline_keep (builder, NULL, says, meeting->citations);
  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "id", meeting->id);
  safeguard_json_add_text (builder, "name", meeting->name);
  safeguard_json_add_text (builder, "kind", "meeting");
  safeguard_json_add_text (builder, "says", says);
  safeguard_json_add_text (builder, "note", safeguard_provision_get_value (meeting, "note"));
  write_named (self, "members", (const char *const *)ids->pdata, builder);
  safeguard_json_add_text (builder, "others", others);
  safeguard_json_add_list (builder, "citations", meeting->citations, safeguard_citation_write);
  safeguard_json_end_object (builder);
}

/* --- a report or an audit */

/* "what was done, local reviews"; NULL if the text does not say. (transfer full) */
static char *
ids_in_words (SafeguardProvision *provision, const char *key)
{
  char **ids = (char **)safeguard_provision_get_values (provision, key);

  return ids != NULL ? g_strdelimit (g_strjoinv (", ", ids), "-", ' ') : NULL;
}

/* "Annual report: by the three partners, once in each year" */
static char *
sum_up_provided (const SafeguardGovernance *self,
                 SafeguardProvision *provision,
                 const char *const *by)
{
  const char *clock = safeguard_provision_get_value (provision, "clocks");
  const SafeguardTimescaleRule *rule
      = clock != NULL ? safeguard_timescales_find (self->assurance->timescales, clock, NULL) : NULL;
  g_autofree char *limit = rule != NULL ? safeguard_timescale_rule_say_rhythm (rule) : NULL;
  g_autofree char *names = safeguard_assurance_rules_list_bodies (self->assurance, by);

  return g_strconcat (provision->name, by[0] != NULL ? ": by " : "", by[0] != NULL ? names : "",
                      limit != NULL ? ", " : NULL, limit, NULL);
}

/* Who makes it, how often, what is in it. */
static void
write_provided_alone (const SafeguardGovernance *self,
                      SafeguardProvision *provision,
                      const char *kind,
                      SafeguardJson *builder)
{
  g_autoptr (GPtrArray) by = safeguard_provision_list_agencies (self->assurance, provision, "by");
  const gboolean report = strcmp (kind, "report") == 0;
  g_autofree char *has = ids_in_words (provision, report ? "contents" : "topics");
  g_autofree char *to = ids_in_words (provision, "recipients");
  const char *const *ids;

  g_ptr_array_add (by, NULL);
  ids = (const char *const *)by->pdata;
  g_autofree char *says = sum_up_provided (self, provision, ids);

  safeguard_headline_keep (builder, NULL, says, provision->citations);
  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "id", provision->id);
  safeguard_json_add_text (builder, "name", provision->name);
  safeguard_json_add_text (builder, "kind", kind);
  safeguard_json_add_text (builder, "says", says);
  safeguard_json_add_text (builder, "note", safeguard_provision_get_value (provision, "note"));
  write_named (self, "members", ids, builder);
  safeguard_json_add_text (builder, "has_in_it", has);
  safeguard_json_add_text (builder, "goes_to", to);
  safeguard_json_add_list (builder, "citations", provision->citations, safeguard_citation_write);
  safeguard_json_end_object (builder);
}

/* --- everyday names */

static SafeguardProvision *
find_called (const SafeguardGovernance *self, const char *section, const char *said)
{
  g_autoptr (GPtrArray) provisions = safeguard_provisions_list (self->assurance, section);
  g_autoptr (SafeguardNames) names = safeguard_names_new ();
  const char *id;

  for (guint i = 0; i < provisions->len; i++)
    {
      SafeguardProvision *provision = g_ptr_array_index (provisions, i);

      safeguard_names_add (names, provision->id, NULL);
      safeguard_names_add (names, provision->id, provision->name);
    }
  id = safeguard_names_understand (names, said);

  return id != NULL ? safeguard_provisions_find (self->assurance, section, id, NULL) : NULL;
}

/* Explains how a post led to its agency, as in "a midwife works for: an NHS trust". Returns NULL if
 * @said is @who itself. (transfer full) */
static char *
describe_agency_of_post (const Who *who, const char *said)
{
  SafeguardCalled called;

  if (strcmp (said, who->id) == 0)
    return NULL;
  safeguard_offices_look_up (who->governance, said, &called);
  if (called.id == NULL || !called.leads_to || strcmp (called.id, who->own) != 0)
    return NULL;

  g_autofree char *text = safeguard_called_to_text (&called);

  return g_strconcat (text, ": ", name_of (who->governance, who->id), NULL);
}

static gboolean
is_known_name (SafeguardGovernance *self, const char *said)
{
  g_autofree char *id = safeguard_offices_find_called (self, said);
  const Who who = look_up (self, id);

  return who.body != NULL || who.seat != NULL || who.actor;
}

/* Describes the chair that @said asks about, or the group if it has no named chair. */
static gboolean
write_chair (SafeguardGovernance *self, const char *said, SafeguardJson *builder)
{
  g_autofree char *answer = safeguard_who_answer_question (self, said);

  if (answer == NULL)
    return FALSE;

  const SafeguardBody *group = safeguard_near_chaired_group (self, said);
  const char *chair = safeguard_who_find_chair (self, group);
  Who who = look_up (self, chair != NULL ? chair : group->id);
  g_autofree char *matched
      = safeguard_near_office (self, said) != NULL
            ? safeguard_phrase_fill ("who-matched", "name", name_of (self, who.id), (char *)NULL)
            : NULL;

  who.answer = answer;
  who.matched = matched;
  write_who (&who, builder);

  return TRUE;
}

/* Answers for the only name that fits @said. */
static gboolean
write_near (SafeguardGovernance *self, const char *said, SafeguardJson *builder)
{
  const char *id = safeguard_near_office (self, said);

  if (id == NULL)
    return safeguard_who_write_near_defined (self->layers, said, safeguard_name_has_words, builder);
  /* The protection team is not the child protection conference. */
  if (safeguard_name_has_words (name_of (self, id), said)
      && !safeguard_name_has_every_word (name_of (self, id), said)
      && safeguard_who_write_near_defined (self->layers, said, safeguard_name_has_every_word,
                                           builder))
    return TRUE;

  Who who = look_up (self, id);
  g_autofree char *matched
      = safeguard_phrase_fill ("who-matched", "name", name_of (self, who.id), (char *)NULL);

  who.matched = matched;
  write_who (&who, builder);

  return TRUE;
}

/* The error suggests only similar names. */
static void
reject (SafeguardGovernance *self, const char *said, GError **error)
{
  g_autoptr (SafeguardNames) names = safeguard_offices_list_names (self);
  const char *area = safeguard_layers_get_area (self->layers);
  g_autofree char *subject = g_strdup_printf ("%s has no group, agency or member called", area);
  SafeguardCalled called;
  guint n_likely;
  g_autofree const char **ids = safeguard_names_rank (names, said, &n_likely);

  safeguard_offices_look_up (self, said, &called);
  g_autofree char *why = safeguard_called_explain (&called, area);
  g_autofree char *matter = safeguard_rights_understand_matter (self, NULL, said);

  if (why != NULL)
    safeguard_error_set (error, SAFEGUARD_ERROR_UNKNOWN_BODY, NULL, NULL, "%s '%.80s': %s", subject,
                         said, why);
  else if (n_likely > 0)
    safeguard_names_refuse (names, said, SAFEGUARD_ERROR_UNKNOWN_BODY, subject, error);
  else if (safeguard_rights_know_matter (self, matter))
    safeguard_error_set (error, SAFEGUARD_ERROR_UNKNOWN_BODY, NULL, NULL,
                         "%s '%.80s'. To find out who decides on it, " HINT_DECIDES, subject, said);
  else
    safeguard_error_set (error, SAFEGUARD_ERROR_UNKNOWN_BODY, NULL, NULL,
                         "%s '%.80s', or anything similar", subject, said);
}

gboolean
safeguard_who_write (SafeguardGovernance *self,
                     const char *said,
                     SafeguardJson *builder,
                     GError **error)
{
  static const char *const provided[][2] = {{"reports", "report"}, {"audits", "audit"}};
  g_autofree char *id = safeguard_offices_understand (self, said);
  const char *own = safeguard_actors_find (self->actors, id, NULL);
  /* Another id of a group, such as "lscb", means the group with its members. */
  gboolean is_group = own != NULL && safeguard_governance_find_body (self, own, NULL) != NULL
                      && safeguard_governance_find_seat (self, id, NULL) == NULL
                      && safeguard_governance_find_body (self, id, NULL) == NULL;
  Who who = look_up (self, is_group ? own : id);
  g_autofree char *asked = describe_agency_of_post (&who, said);
  SafeguardProvision *meeting;

  who.asked = asked;

  if (!is_known_name (self, said) && write_chair (self, said, builder))
    return TRUE;
  /* An exact match in the definitions comes before a guess. */
  if (!is_known_name (self, said) && find_called (self, MEETINGS, said) == NULL
      && safeguard_who_write_defined (self->layers, said, builder))
    return TRUE;
  if (who.body != NULL || who.seat != NULL || who.actor)
    {
      g_autofree char *matched
          = safeguard_phrase_fill ("who-matched", "name", name_of (self, id), (char *)NULL);

      who.matched = asked == NULL && !is_known_name (self, said) ? matched : NULL;
      write_who (&who, builder);
      return TRUE;
    }
  meeting = find_called (self, MEETINGS, said);
  if (meeting != NULL)
    {
      write_meeting (self, meeting, builder);
      return TRUE;
    }
  for (guint i = 0; i < G_N_ELEMENTS (provided); i++)
    {
      SafeguardProvision *provision = find_called (self, provided[i][0], said);

      if (provision == NULL)
        continue;
      write_provided_alone (self, provision, provided[i][1], builder);
      return TRUE;
    }
  if (write_near (self, said, builder))
    return TRUE;
  reject (self, said, error);

  return FALSE;
}

void
safeguard_who_write_bodies (SafeguardGovernance *self, SafeguardJson *builder)
{
  guint n = 0, n_suggested = 0;

  safeguard_json_begin_list (builder, "bodies");
  for (guint i = 0; i < self->bodies->len; i++)
    {
      const SafeguardBody *body = g_ptr_array_index (self->bodies, i);
      Who who = look_up (self, body->id);

      if (!safeguard_body_exists (body, safeguard_layers_get_on (self->layers)))
        continue;
      write_who (&who, builder);
      n++;
      n_suggested += safeguard_citations_get_basis (body->citations, SAFEGUARD_BASIS_GUIDANCE)
                     == SAFEGUARD_BASIS_MODEL;
    }
  safeguard_json_end_array (builder);

  g_autofree char *groups = safeguard_headline_count (n, "group is", "groups are");
  g_autofree char *headline
      = n_suggested == 0 ? g_strdup_printf ("%s listed.", groups)
                         : g_strdup_printf ("%s listed, including %u that the model arrangements "
                                            "only suggest.",
                                            groups, n_suggested);

  safeguard_headline_keep (builder, NULL, headline, NULL);
}
