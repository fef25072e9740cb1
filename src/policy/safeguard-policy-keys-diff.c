/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Compares, key by key, whatever affects decisions and is not compared by a module. A new pack key
 * needs a line here, or in its module's comparison. */
#include "safeguard-policy-diff-private.h"

#include <string.h>

#include "safeguard-compare-private.h"
#include "safeguard-duty-step-private.h"
#include "safeguard-holidays-private.h"
#include "safeguard-listed-differences-private.h"
#include "safeguard-phrase-private.h"

#define MAX_KEYS 8

typedef struct
{
  const char *path; /* below the rule: "settles.act" */
  const char *term;
} Key;

typedef struct
{
  const char *section; /* of rules that each have an id */
  const char *room;
  SafeguardAspect aspect;
  gboolean is_listed; /* a rule that only one policy has is reported here, not by its module */
  Key keys[MAX_KEYS];
} Section;

static const Section sections[] = {
    {"thresholds.duties",
     "thresholds",
     SAFEGUARD_ASPECT_DUTY,
     TRUE,
     {{"when", "owed-when"},
      {"clocks", "clocks"},
      {"urgency", "urgency"},
      {"in-case", "urgency-in-case"},
      {"once-referred", "urgency-once-referred"},
      {"tell-family", "tell-family"},
      {"stays", "stays-owed"}}},
    {"facts",
     "thresholds",
     SAFEGUARD_ASPECT_FACT,
     FALSE,
     {{"type", "fact-type"}, {"values", "fact-values"}, {"least", "least"}, {"most", "most"}}},
    {"thresholds.table.rows",
     "thresholds",
     SAFEGUARD_ASPECT_LEVEL,
     FALSE,
     {{"plain", "plain-reading"}}},
    {"thresholds.topics",
     "thresholds",
     SAFEGUARD_ASPECT_LEVEL,
     TRUE,
     {{"indicators", "indicators"}}},
    {"thresholds.patterns",
     "thresholds",
     SAFEGUARD_ASPECT_LEVEL,
     TRUE,
     {{"count", "pattern-count"},
      {"when", "pattern-when"},
      {"or-topics", "pattern-topics"},
      {"response", "pattern-response"},
      {"review", "pattern-review"}}},
    {"reviews.at-once",
     "reviews",
     SAFEGUARD_ASPECT_AT_ONCE,
     TRUE,
     {{"when", "done-when"},
      {"unless", "done-unless"},
      {"even-if", "done-even-if"},
      {"asks", "act-asks"},
      {"routine", "routine"},
      {"notifies", "notifies"}}},
    {"reviews.criteria.rows",
     "reviews",
     SAFEGUARD_ASPECT_NOTIFICATION,
     FALSE,
     {{"then.should", "only-should"}}},
    {"escalation.further-steps",
     "escalation",
     SAFEGUARD_ASPECT_PROCEDURE,
     TRUE,
     {{"covers", "covers"},
      {"last-resort", "last-resort"},
      {"after", "starts"},
      {"within", "limit"}}},
    {"timescales",
     "timescales",
     SAFEGUARD_ASPECT_TIMESCALE,
     FALSE,
     {{"gap", "open-point"},
      {"stage", "timescale-stage"},
      {"priority", "timescale-priority"},
      {"noon-after-holiday", "noon-after-holiday"}}},
    {"calendar.holidays",
     "timescales",
     SAFEGUARD_ASPECT_HOLIDAY,
     TRUE,
     {{"rule", "day"}, {"from", "exists-from"}, {"to", "exists-until"}}},
    {"calendar.moves",
     "timescales",
     SAFEGUARD_ASPECT_HOLIDAY,
     TRUE,
     {{"holiday", "moved-holiday"}, {"year", "year"}, {"to", "day"}, {"published", "published"}}},
    {"calendar.one-offs",
     "timescales",
     SAFEGUARD_ASPECT_HOLIDAY,
     TRUE,
     {{"date", "day"}, {"published", "published"}}},
    {"actors", "governance", SAFEGUARD_ASPECT_AGENCY, FALSE, {{"partner", "partner"}}},
    {"governance.bodies",
     "governance",
     SAFEGUARD_ASPECT_QUORUM,
     FALSE,
     {{"quorum.gap", "open-point"},
      {"sunset", "ends-by"},
      {"size", "group-size"},
      {"about", "covers"}}},
    {"governance.events",
     "governance",
     SAFEGUARD_ASPECT_ACT,
     TRUE,
     {{"fields", "fields"},
      {"kind", "kind"},
      {"adds-to", "adds-to"},
      {"register", "event-register"},
      {"ended-by", "register-ending"},
      {"report-section", "report-section"},
      {"counts-children", "counts-children"}}},
    {"governance.procedures",
     "governance",
     SAFEGUARD_ASPECT_PROCEDURE,
     FALSE,
     {{"about", "covers"}}},
    {"governance.checklists", "governance", SAFEGUARD_ASPECT_TEST, FALSE, {{"posts", "posts"}}},
    {"governance.quorum", "governance", SAFEGUARD_ASPECT_QUORUM, FALSE, {{"gap", "open-point"}}},
    {"governance.seats",
     "governance",
     SAFEGUARD_ASPECT_SEAT,
     FALSE,
     {{"agency", "seat-of"}, {"standing", "standing"}, {"gap", "open-point"}}},
    {"governance.votes",
     "governance",
     SAFEGUARD_ASPECT_VOTE,
     FALSE,
     {{"body", "decided-by-body"},
      {"voters", "voters"},
      {"open-voters", "open-voters"},
      {"gap", "open-point"},
      {"duty", "duty-whatever"},
      {"settles.procedure", "settled-work"},
      {"settles.act", "settles"}}},
    {"governance.report-contents",
     "governance",
     SAFEGUARD_ASPECT_REPORT,
     TRUE,
     {{"section", "report-section"}, {"force", "report-force"}, {"who", "supplied-by"}}},
    {"governance.risks.findings",
     "governance",
     SAFEGUARD_ASPECT_RISK,
     TRUE,
     {{"register", "register"}}},
    {"escalation.elsewhere",
     "escalation",
     SAFEGUARD_ASPECT_PROCEDURE,
     FALSE,
     {{"contact", "contact"}}},
    {"funding.bears", "funding", SAFEGUARD_ASPECT_FUND, TRUE, {{"heading", "heading"}}},
    {"funding.purposes",
     "funding",
     SAFEGUARD_ASPECT_FUND,
     TRUE,
     {{"heading", "heading"}, {"for", "purpose"}}},
    {"funding.recipients",
     "funding",
     SAFEGUARD_ASPECT_FUND,
     TRUE,
     {{"heading", "heading"}, {"who", "recipient"}}},
    {"funding.contributors",
     "funding",
     SAFEGUARD_ASPECT_CONTRIBUTOR,
     FALSE,
     {{"share", "share-said"}, {"any-agency", "any-agency"}}},
    {"governance.attendance.minimums",
     "governance",
     SAFEGUARD_ASPECT_ATTENDANCE,
     FALSE,
     {{"body", "minimum-body"}}},
    {"funding.reserves", "funding", SAFEGUARD_ASPECT_RESERVE, FALSE, {{"gap", "open-point"}}},
    {"figures", "particulars", SAFEGUARD_ASPECT_FIGURE, FALSE, {{"gap", "open-point"}}},
    {"gaps",
     "gaps",
     SAFEGUARD_ASPECT_GAP,
     FALSE,
     {{"where", "open-where"}, {"when", "open-when"}, {"means", "means"}}},
};

/* A key that appears once in a pack. */
typedef struct
{
  const char *path;
  const char *room;
  SafeguardAspect aspect;
  gboolean is_joined; /* every layer adds to it; otherwise only the highest counts */
  const char *term;
} Single;

static const Single singles[] = {
    {"thresholds.harm.asks", "thresholds", SAFEGUARD_ASPECT_HARM, TRUE, "harm-asks"},
    {"thresholds.harm.signs", "thresholds", SAFEGUARD_ASPECT_HARM, TRUE, "harm-signs"},
    {"thresholds.harm.stand", "thresholds", SAFEGUARD_ASPECT_HARM, TRUE, "harm-stand"},
    {"thresholds.harm.kinds", "thresholds", SAFEGUARD_ASPECT_HARM, TRUE, "harm-kinds"},
    {"thresholds.harm.over-with", "thresholds", SAFEGUARD_ASPECT_HARM, TRUE, "harm-over-with"},
    {"thresholds.harm.decided-with", "thresholds", SAFEGUARD_ASPECT_HARM, TRUE,
     "harm-decided-with"},
    {"thresholds.harm.ask-next", "thresholds", SAFEGUARD_ASPECT_HARM, TRUE, "harm-ask-next"},
    {"thresholds.counts-as", "thresholds", SAFEGUARD_ASPECT_FACT, TRUE, "rule"},
    {"thresholds.beside-any-duty", "thresholds", SAFEGUARD_ASPECT_HARM, TRUE, "beside-any-duty"},
    {"thresholds.level-for", "thresholds", SAFEGUARD_ASPECT_LEVEL, FALSE, "level-for"},
    {"thresholds.sharing", "thresholds", SAFEGUARD_ASPECT_SHARING, FALSE, "rule"},
    {"thresholds.consent", "thresholds", SAFEGUARD_ASPECT_CONSENT, FALSE, "rule"},
    {"thresholds.routes.professional.id", "thresholds", SAFEGUARD_ASPECT_ROUTE, FALSE,
     "professional"},
    {"thresholds.routes.public.id", "thresholds", SAFEGUARD_ASPECT_ROUTE, FALSE, "public"},
    {"reviews.signs", "reviews", SAFEGUARD_ASPECT_NOTIFICATION, TRUE, "shown-by"},
    {"reviews.adults", "reviews", SAFEGUARD_ASPECT_NOTIFICATION, FALSE, "adults"},
    {"reviews.otherwise", "reviews", SAFEGUARD_ASPECT_NOTIFICATION, FALSE, "otherwise"},
    {"reviews.after-notification", "reviews", SAFEGUARD_ASPECT_NOTIFICATION, FALSE,
     "after-notification"},
    {"reviews.decide-together", "reviews", SAFEGUARD_ASPECT_NOTIFICATION, FALSE, "decide-together"},
    {"escalation.immediate-risk", "escalation", SAFEGUARD_ASPECT_DANGER, FALSE, "rule"},
    {"whistleblowing", "escalation", SAFEGUARD_ASPECT_WHISTLEBLOWING, FALSE, "rule"},
    {"governance.other-groups", "governance", SAFEGUARD_ASPECT_QUORUM, FALSE, "other-groups"},
    {"governance.other-votes", "governance", SAFEGUARD_ASPECT_VOTE, FALSE, "other-votes"},
    {"governance.risks.scale", "governance", SAFEGUARD_ASPECT_RISK, FALSE, "risk-scale"},
    {"governance.substitutes.needs", "governance", SAFEGUARD_ASPECT_SUBSTITUTES, FALSE, "needs"},
    {"governance.substitutes.gap", "governance", SAFEGUARD_ASPECT_SUBSTITUTES, FALSE, "open-point"},
    {"governance.one-person-two-seats.counts", "governance", SAFEGUARD_ASPECT_TWO_SEATS, FALSE,
     "counts"},
    {"governance.one-person-two-seats.gap", "governance", SAFEGUARD_ASPECT_TWO_SEATS, FALSE,
     "open-point"},
    {"governance.attendance.gap", "governance", SAFEGUARD_ASPECT_ATTENDANCE, FALSE, "open-point"},
    {"calendar.year-begins", "timescales", SAFEGUARD_ASPECT_CALENDAR, FALSE, "year-begins"},
    {"calendar.meetings", "timescales", SAFEGUARD_ASPECT_CALENDAR, FALSE, "meeting-days"},
    {"calendar.school.terms", "timescales", SAFEGUARD_ASPECT_CALENDAR, FALSE, "terms"},
    {"calendar.school.closed", "timescales", SAFEGUARD_ASPECT_CALENDAR, FALSE, "schools-closed"},
    {"calendar.lists.years", "timescales", SAFEGUARD_ASPECT_CALENDAR, FALSE, "published"},
    {"funding.pool.clock", "funding", SAFEGUARD_ASPECT_FUND, FALSE, "clocks"},
    {"funding.notice.months", "funding", SAFEGUARD_ASPECT_FUND, FALSE, "notice-months"},
    {"funding.standstill.renewal.by", "funding", SAFEGUARD_ASPECT_FUND, FALSE, "renewal"},
    {"funding.standstill.clocks", "funding", SAFEGUARD_ASPECT_FUND, FALSE, "standstill-clocks"},
    {"funding.standstill.years", "funding", SAFEGUARD_ASPECT_FUND, FALSE, "standstill-years"},
    {"funding.standstill.gap", "funding", SAFEGUARD_ASPECT_FUND, FALSE, "open-point"},
};

typedef struct
{
  const Section *section;
  GArray *rules; /* holds the rule, and those below it */
  const SafeguardRule *rule;
  GListModel *citations;
} Item;

static void
item_free (gpointer data)
{
  Item *self = data;

  g_object_unref (self->citations);
  g_array_unref (self->rules);
  g_free (self);
}

static const char *
item_id (gconstpointer item)
{
  return ((const Item *)item)->rule->id;
}

static char *
item_name (gconstpointer item)
{
  const SafeguardNode *name = safeguard_node_get (((const Item *)item)->rule->node, "name");

  return name != NULL && name->text != NULL ? g_strdup (name->text)
                                            : safeguard_differences_words (item_id (item));
}

static GListModel *
item_cite (gconstpointer item)
{
  return ((const Item *)item)->citations;
}

/* A duty or a fact inherits any key that it lacks from the layers below. Every layer adds to a
 * duty's condition. Returns const SafeguardNodes. (transfer container) */
static GPtrArray *
find_values (const Item *item, const char *path)
{
  gboolean is_joined = item->section->aspect == SAFEGUARD_ASPECT_DUTY && strcmp (path, "when") == 0;
  gboolean is_layered = item->section->aspect == SAFEGUARD_ASPECT_DUTY
                        || item->section->aspect == SAFEGUARD_ASPECT_FACT;
  GPtrArray *said = g_ptr_array_new ();

  for (const SafeguardRule *rule = item->rule; rule != NULL; rule = rule->below)
    {
      const SafeguardNode *node = safeguard_node_find_path (rule->node, path);

      if (node != NULL)
        g_ptr_array_add (said, (gpointer)node);
      if (!is_layered || (node != NULL && !is_joined))
        break;
    }

  return said;
}

/* An overlay that does not say whether a one-off day is a bank holiday implies it by the name. */
static const char *
say_whether_bank_holiday (const SafeguardRule *day)
{
  return safeguard_holiday_is_closure (day->node, safeguard_pack_is_overlay (day->pack))
             ? safeguard_phrase ("is-no")
             : safeguard_phrase ("is-yes");
}

static void
compare_items (const SafeguardComparedRule *rule,
               gconstpointer first,
               gconstpointer second,
               SafeguardDifferences *out)
{
  const Item *one = first, *two = second;
  GListModel *const citations[2] = {one->citations, two->citations};

  for (const Key *key = one->section->keys; key->path != NULL; key++)
    {
      g_autoptr (GPtrArray) was = find_values (one, key->path);
      g_autoptr (GPtrArray) is = find_values (two, key->path);

      safeguard_differences_add_said (out, rule, key->term, was, is, citations);
    }
  if (g_str_equal (one->section->section, "calendar.one-offs"))
    safeguard_differences_add_term (out, rule, "bank-holiday", say_whether_bank_holiday (one->rule),
                                    say_whether_bank_holiday (two->rule), citations);
}

/* Both policies are compiled, so any errors have been reported. */
static GPtrArray *
list_items (SafeguardLayers *layers, const Section *section)
{
  g_autoptr (SafeguardIssueLog) ignored = safeguard_issue_log_new (FALSE);
  g_autoptr (GArray) rules = safeguard_layers_collect (layers, section->section, ignored);
  GPtrArray *items = g_ptr_array_new_with_free_func (item_free);

  for (guint i = 0; i < rules->len; i++)
    {
      const SafeguardRule *rule = &g_array_index (rules, SafeguardRule, i);
      Item *item = g_new (Item, 1);

      *item = (Item){section, g_array_ref (rules), rule,
                     safeguard_pack_read_citations (rule->pack, rule->node, ignored)};
      g_ptr_array_add (items, item);
    }

  return items;
}

static void
drop_unshared (GPtrArray *items, GPtrArray *others)
{
  g_autoptr (GHashTable) ids = g_hash_table_new (g_str_hash, g_str_equal);

  for (guint i = 0; i < others->len; i++)
    g_hash_table_add (ids, (gpointer)item_id (g_ptr_array_index (others, i)));
  for (guint i = items->len; i > 0; i--)
    if (!g_hash_table_contains (ids, item_id (g_ptr_array_index (items, i - 1))))
      g_ptr_array_remove_index (items, i - 1);
}

static void
compare_section (const Section *section, SafeguardLayers *const sides[2], SafeguardDifferences *out)
{
  const char *dot = strrchr (section->section, '.');
  const SafeguardListedKind kind = {.room = section->room,
                                    .list = dot != NULL ? dot + 1 : section->section,
                                    .aspect = section->aspect,
                                    .get_id = item_id,
                                    .make_name = item_name,
                                    .cite = item_cite,
                                    .compare = compare_items};
  g_autoptr (GPtrArray) first = list_items (sides[0], section);
  g_autoptr (GPtrArray) second = list_items (sides[1], section);

  if (!section->is_listed)
    {
      drop_unshared (first, second);
      drop_unshared (second, first);
    }
  safeguard_differences_add_listed (out, &kind, first, second);
}

/* The value from every layer, or from the highest. @places gets its citations, or those of its
 * nearest ancestor that has any. */
static GPtrArray *
find_single (SafeguardLayers *layers, const Single *single, GListModel **places)
{
  g_autoptr (SafeguardIssueLog) ignored = safeguard_issue_log_new (FALSE);
  g_autoptr (GPtrArray) citations = g_ptr_array_new_with_free_func (g_object_unref);
  GPtrArray *found = g_ptr_array_new ();

  for (guint i = safeguard_layers_get_n_packs (layers); i > 0; i--)
    {
      SafeguardPack *pack = safeguard_layers_get_pack (layers, i - 1);
      const SafeguardNode *node = safeguard_pack_find (pack, single->path);
      const SafeguardNode *cited = node;

      if (node == NULL || (found->len > 0 && !single->is_joined))
        continue;
      g_ptr_array_add (found, (gpointer)node);
      while (cited != NULL && safeguard_node_get (cited, "cite") == NULL)
        cited = cited->parent;
      if (cited != NULL)
        g_ptr_array_add (citations, safeguard_pack_read_citations (pack, cited, ignored));
    }
  *places = safeguard_citations_gather (citations);

  return found;
}

static void
compare_single (const Single *single, SafeguardLayers *const sides[2], SafeguardDifferences *out)
{
  SafeguardComparedRule rule = {single->room, single->path, single->aspect, NULL};
  GListModel *places[2];
  g_autoptr (GPtrArray) first = find_single (sides[0], single, &places[0]);
  g_autoptr (GPtrArray) second = find_single (sides[1], single, &places[1]);

  safeguard_differences_add_said (out, &rule, single->term, first, second, places);
  g_object_unref (places[0]);
  g_object_unref (places[1]);
}

/* Adds to @starts the fact that starts the timescale of each step below @node, by timescale. Steps
 * can be in several places, and reading one gives an older pack its default. */
static void
find_step_starts (const SafeguardNode *node, GTree *starts, SafeguardIssueLog *log)
{
  SafeguardDutyStep *step = node != NULL && safeguard_node_get (node, "clock") != NULL
                                ? safeguard_duty_step_read (NULL, node, NULL, log)
                                : NULL;

  if (step != NULL && step->clock != NULL)
    {
      if (g_tree_lookup (starts, step->clock) == NULL)
        g_tree_insert (starts, g_strdup (step->clock), g_ptr_array_new_with_free_func (g_free));

      GPtrArray *facts = g_tree_lookup (starts, step->clock);

      if (step->counts_from != NULL
          && !g_ptr_array_find_with_equal_func (facts, step->counts_from, g_str_equal, NULL))
        g_ptr_array_add (facts, g_strdup (step->counts_from));
    }
  g_clear_pointer (&step, safeguard_duty_step_unref);
  SAFEGUARD_NODE_FOREACH (child, node)
    find_step_starts (child, starts, log);
}

/* (transfer full) (nullable) */
static char *
join_facts (GPtrArray *facts)
{
  g_ptr_array_add (facts, NULL);

  return facts->len > 1 ? g_strdelimit (g_strjoinv (", ", (char **)facts->pdata), "-", ' ') : NULL;
}

/* A step's `counts-from` decides its due date. */
static void
compare_step_starts (SafeguardLayers *const sides[2], SafeguardDifferences *out)
{
  /* Any fault was reported when the policies were compiled. */
  g_autoptr (SafeguardIssueLog) ignored = safeguard_issue_log_new (FALSE);
  GTree *starts[2];

  for (guint side = 0; side < 2; side++)
    {
      starts[side] = g_tree_new_full (safeguard_compare_string_keys, NULL, g_free,
                                      (GDestroyNotify)g_ptr_array_unref);
      for (guint i = 0; i < safeguard_layers_get_n_packs (sides[side]); i++)
        find_step_starts (
            safeguard_pack_find (safeguard_layers_get_pack (sides[side], i), "thresholds"),
            starts[side], ignored);
    }
  for (GTreeNode *one = g_tree_node_first (starts[0]); one != NULL; one = g_tree_node_next (one))
    {
      const char *id = g_tree_node_key (one);
      GPtrArray *other = g_tree_lookup (starts[1], id);

      if (other == NULL)
        continue;

      g_autofree char *path = g_strconcat ("timescales.", id, NULL);
      g_autofree char *name = safeguard_differences_words (id);
      g_autofree char *was = join_facts (g_tree_node_value (one));
      g_autofree char *is = join_facts (other);
      SafeguardComparedRule rule = {"timescales", id, SAFEGUARD_ASPECT_TIMESCALE, name};
      GListModel *places[2];

      for (guint side = 0; side < 2; side++)
        g_ptr_array_unref (find_single (sides[side], &(Single){.path = path}, &places[side]));
      safeguard_differences_add_term (out, &rule, "starts", was, is, places);
      g_object_unref (places[0]);
      g_object_unref (places[1]);
    }
  g_tree_unref (starts[0]);
  g_tree_unref (starts[1]);
}

/* A part that one policy lacks is reported as a whole. */
static gboolean
both_have (const char *section, SafeguardLayers *const sides[2])
{
  if (strchr (section, '.') == NULL)
    return TRUE;

  g_autofree char *part = g_strndup (section, strcspn (section, "."));

  return safeguard_layers_get (sides[0], part, NULL) != NULL
         && safeguard_layers_get (sides[1], part, NULL) != NULL;
}

void
safeguard_policy_keys_diff (SafeguardLayers *first,
                            SafeguardLayers *second,
                            SafeguardDifferences *out)
{
  SafeguardLayers *const sides[2] = {first, second};

  for (gsize i = 0; i < G_N_ELEMENTS (sections); i++)
    if (both_have (sections[i].section, sides))
      compare_section (&sections[i], sides, out);
  for (gsize i = 0; i < G_N_ELEMENTS (singles); i++)
    if (both_have (singles[i].path, sides))
      compare_single (&singles[i], sides, out);
  compare_step_starts (sides, out);
  safeguard_policy_casework_diff (sides, out);
}
