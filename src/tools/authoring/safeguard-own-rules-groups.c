/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A partnership's own groups, quorums and voting rules. */
#include "safeguard-own-rules-form-private.h"

#include "safeguard-decision-words-private.h"
#include "safeguard-list-private.h"
#include "safeguard-short-private.h"

#define PRINT(...) SAFEGUARD_OWN_PRINT (self, __VA_ARGS__)
#define QUOTE(text) SAFEGUARD_OWN_QUOTE (self, text)
#define ASK(...) safeguard_own_form_ask (self, (SafeguardOwnQuestion){__VA_ARGS__})

#define MAX_NEW_GROUPS 20
#define PARTNERS "[local-authority, health, police]"

static SafeguardLayers *
get_latest (SafeguardOwnForm *self)
{
  return self->after != NULL ? self->after : self->before;
}

static void
show_decision (SafeguardOwnForm *self, const char *section, const char *otherwise)
{
  g_auto (GStrv) sentences = safeguard_decision_describe (get_latest (self), section);

  for (guint i = 0; sentences[i] != NULL; i++)
    safeguard_own_form_show (self, PRINT ("%s", sentences[i]));
  if (sentences[0] == NULL)
    safeguard_own_form_show (self, otherwise);
}

static const char *
find_quorum (SafeguardOwnForm *self, SafeguardLayers *layers, const char *id)
{
  const char *separate = PRINT ("governance.quorum.%s", id);

  return safeguard_layers_get (layers, separate, NULL) != NULL
             ? separate
             : PRINT ("governance.bodies.%s.quorum", id);
}

static void
show_quorum (SafeguardOwnForm *self, const char *id)
{
  show_decision (self, find_quorum (self, get_latest (self), id), "No quorum is set");
}

static const char *
ask_name (SafeguardOwnForm *self, const char *key, const char *current)
{
  return ASK (PRINT ("%s-name", key), "Name of the group", .current = current,
              .read = safeguard_reply_read_text, .remedy = "Give the group a different name.",
              .hides_reason = TRUE);
}

/* Returns the changed keys, each followed by a comma. @group is NULL for a new one. */
static const char *
ask_quorum (SafeguardOwnForm *self, const char *key, const SafeguardNode *group)
{
  static const char *const results[]
      = {"not-quorate", "The meeting is not quorate", "chair-decides",
         "The chair decides whether to go ahead", NULL};
  const char *quorum_key = PRINT ("%s-quorum", key);
  const char *quorum = ASK (
      quorum_key, group != NULL ? "New quorum" : "Quorum",
      "For example, 'two partners', '5 members and the police' or 'half of the members and all "
      "three partners'.",
      .read = safeguard_reply_read_text,
      .remedy = "Use phrases such as 'all three partners', 'two partners', 'the police', '5 "
                "members' or 'half of the members', joined by 'and'. For a share of the members, "
                "also give the number of members.");
  const char *size = ASK (PRINT ("%s-size", key), "Number of members (optional)",
                          "This is needed if the quorum is a share of the members.",
                          safeguard_node_say (group, "size"), safeguard_own_read_count,
                          .remedy = "Check the quorum and the number of members.");
  const char *otherwise
      = ASK (PRINT ("%s-otherwise", key), "What happens if that quorum is not met?",
             .current = results[0], .choices = results);

  if (quorum == NULL && otherwise != NULL)
    safeguard_own_form_reject (self, quorum_key, "Type the quorum too.");

  return PRINT ("%s%s%s", quorum != NULL ? PRINT ("quorum: %s, ", QUOTE (quorum)) : "",
                size != NULL ? PRINT ("size: %s, ", size) : "",
                quorum != NULL && otherwise != NULL ? PRINT ("otherwise: %s, ", otherwise) : "");
}

static void
add_group (SafeguardOwnForm *self, const SafeguardRule *group)
{
  const char *key = PRINT ("group-%s", group->id);
  const char *current = safeguard_node_say (group->node, "name");
  SafeguardPack *pack = NULL;

  /* The model can supply the quorum of the area's own group. */
  safeguard_layers_get (self->before,
                        PRINT ("%s.rows", find_quorum (self, self->before, group->id)), &pack);
  safeguard_own_form_add_row (self, key, current, pack);

  const char *name = ask_name (self, key, current);
  const char *keys = ask_quorum (self, key, group->node);

  if (name != NULL)
    safeguard_own_form_show (self, PRINT ("Called %s", name));
  show_quorum (self, group->id);
  if (name != NULL || *keys != '\0')
    safeguard_own_form_write (
        self, SAFEGUARD_OWN_BODIES,
        PRINT ("    %s: {%sname: %s}", group->id, keys, QUOTE (name != NULL ? name : current)));
}

/* Returns FALSE for the empty row that ends the list. */
static gboolean
add_new_group (SafeguardOwnForm *self, guint number)
{
  const char *key = PRINT ("new-group-%u", number);

  safeguard_own_form_add_row (
      self, key, number == 1 ? "Another group" : PRINT ("Another group (%u)", number), NULL);

  const char *name = ask_name (self, key, NULL);
  const char *keys = ask_quorum (self, key, NULL);

  if (name == NULL)
    {
      if (*keys != '\0')
        safeguard_own_form_reject (self, PRINT ("%s-name", key), "Type the name of the group.");
      safeguard_own_form_show (self, "None");
      return g_hash_table_contains (self->typed, PRINT ("new-group-%u-name", number + 1));
    }

  /* The suffix keeps the id apart from those of other groups and agencies. */
  const char *slug = safeguard_own_form_take (self, safeguard_short_make_id (name));
  const char *id = PRINT ("%.40s%sown-%u", g_ascii_isalpha (*slug) ? slug : "",
                          g_ascii_isalpha (*slug) ? "-" : "", number);

  safeguard_own_form_show (self, PRINT ("Called %s", name));
  show_quorum (self, id);
  safeguard_own_form_write (self, SAFEGUARD_OWN_BODIES,
                            PRINT ("    %s: {%sname: %s}", id, keys, QUOTE (name)));

  return TRUE;
}

/* Only the model's votes can be changed. The vote to notify an incident follows the Act. */
static void
add_vote (SafeguardOwnForm *self, const SafeguardRule *vote)
{
  static const char *const rules[] = {"consensus", "All three partners must agree", "majority",
                                      "Two of the three partners must agree", NULL};
  static const char *const any_number[] = {"consensus", "All the partners must agree", "majority",
                                           "More than half of the partners must agree", NULL};
  const SafeguardNode *voters = safeguard_node_get (vote->node, "voters");
  guint n = 0;

  SAFEGUARD_NODE_FOREACH (voter, voters)
    n++;

  const char *majority
      = n == 3 ? "count: 2, of: " PARTNERS : PRINT ("count: %u, of: partners", n / 2 + 1);
  /* An overlay cannot name a group of the model unless it adopts the model. */
  const char *const replaced[] = {
      "rows", safeguard_pack_get_basis (vote->pack) == SAFEGUARD_BASIS_MODEL ? "body" : NULL, NULL};
  const char *key = PRINT ("vote-%s", vote->id);
  gboolean is_duty = safeguard_node_get (vote->node, "duty") != NULL;

  safeguard_own_form_add_row (self, key, safeguard_node_say (vote->node, "name"),
                              is_duty ? NULL : vote->pack);
  show_decision (self, PRINT ("governance.votes.%s", vote->id), "No voting rule is set");
  if (is_duty)
    safeguard_own_form_show (self, "This is a statutory duty, so you cannot change it.");
  if (is_duty || !safeguard_own_is_model (vote->pack)
      || ASK (key, "Who must agree?", .current = rules[0], .choices = n == 3 ? rules : any_number)
             == NULL)
    return;
  safeguard_own_form_write (
      self, SAFEGUARD_OWN_VOTES,
      PRINT (
          "    %s: %s", vote->id,
          safeguard_own_form_copy_rule (
              self, vote->node, replaced,
              PRINT (
                  "rows: [\n"
                  "      {id: two-for, when: {\"yes\": {at-least: {%s}}}, then: carried},\n"
                  "      {id: two-against, when: {\"no\": {at-least: {%s}}}, then: not-carried},\n"
                  "      {id: no-majority, when: otherwise, then: referred, to: "
                  "lead-safeguarding-partners}]",
                  majority, majority))));
}

void
safeguard_own_form_add_groups (SafeguardOwnForm *self)
{
  g_autoptr (GArray) groups = safeguard_layers_collect (self->before, "governance.bodies", NULL);
  g_autoptr (GArray) votes = safeguard_layers_collect (self->before, "governance.votes", NULL);

  self->subject = "Groups and quorums";
  SAFEGUARD_ARRAY_FOREACH (const SafeguardRule, group, groups)
    if (!safeguard_own_is_national (group->pack)
        && safeguard_node_get (group->node, "no-meeting") == NULL)
      add_group (self, group);
  for (guint number = 1; number <= MAX_NEW_GROUPS && add_new_group (self, number); number++)
    ;
  self->subject = "Votes";
  for (guint i = 0; i < votes->len; i++)
    add_vote (self, &g_array_index (votes, SafeguardRule, i));
}
