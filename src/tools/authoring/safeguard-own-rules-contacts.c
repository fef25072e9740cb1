/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A partnership's own phone numbers. */
#include "safeguard-own-rules-form-private.h"

#include "safeguard-list-private.h"
#include "safeguard-telephones-private.h"

#define PRINT(...) SAFEGUARD_OWN_PRINT (self, __VA_ARGS__)
#define QUOTE(text) SAFEGUARD_OWN_QUOTE (self, text)
#define ASK(...) safeguard_own_form_ask (self, (SafeguardOwnQuestion){__VA_ARGS__})

typedef struct
{
  const char *id;
  const char *concerns;
  const char *label;
  const char *name;
} Contact;

static const Contact contacts[] = {
    {"by-day", "office-hours", "Children's social care in office hours", "children's social care"},
    {"at-night", "out-of-hours", "Children's social care out of hours", "the emergency duty team"},
    {"designated-officer", "allegations", "Designated officer (LADO)", "the designated officer"},
};

static const SafeguardRule *
find_current (const GArray *rules, const Contact *contact)
{
  const SafeguardRule *found = NULL;

  SAFEGUARD_ARRAY_FOREACH (const SafeguardRule, rule, rules)
    {
      const char *concerns = safeguard_node_say (rule->node, "concerns");

      if ((g_strcmp0 (concerns, contact->concerns) == 0
           || (g_strcmp0 (concerns, "always") == 0 && contact != &contacts[2]))
          && safeguard_node_get (rule->node, "telephone") != NULL
          && (found == NULL || rule->layer > found->layer))
        found = rule;
    }

  return found;
}

static const char *
describe_current (SafeguardOwnForm *self, const SafeguardRule *rule, const Contact *contact)
{
  if (rule != NULL)
    {
      g_autofree const char **numbers
          = safeguard_node_as_texts (safeguard_node_get (rule->node, "telephone"), NULL);

      return PRINT ("%s, %s", safeguard_node_say (rule->node, "name"),
                    safeguard_own_form_take (self, g_strjoinv (" or ", (char **)numbers)));
    }

  const SafeguardTelephone *published
      = contact != &contacts[2]
            ? safeguard_telephones_find (self->before, contact == &contacts[1], FALSE)
            : NULL;

  return published != NULL
             ? safeguard_own_form_take (self, safeguard_telephone_describe (published))
             : "no phone number";
}

/* Returns the contact's keys if it is changed, and otherwise NULL. */
static const char *
add_contact (SafeguardOwnForm *self, const GArray *rules, const Contact *contact)
{
  const SafeguardRule *rule = find_current (rules, contact);
  const char *current_hours = rule != NULL ? safeguard_node_say (rule->node, "hours") : NULL;

  safeguard_own_form_add_row (self, contact->id, contact->label, rule != NULL ? rule->pack : NULL);

  const char *number = ASK (contact->id, "Phone number",
                            .read = contact == &contacts[1] ? safeguard_reply_read_telephone
                                                            : safeguard_reply_read_full_telephone);
  const char *name = ASK (PRINT ("%s-name", contact->id), "Name of the team or post",
                          .current = contact->name, .read = safeguard_reply_read_text);
  const char *hours
      = contact == &contacts[0]
            ? ASK (
                  "by-day-hours", "Opening hours on a working day (optional)",
                  "For example, 8.30am to 5pm. If you leave this empty, answers assume 9am to 5pm.",
                  current_hours, safeguard_reply_read_hours)
            : NULL;

  if (number != NULL && self->is_shared)
    {
      safeguard_own_form_reject (
          self, contact->id,
          "These rules are shared, so this number would be given for every council. Put it under "
          "'contacts' in a separate overlay for its own council.");
      number = NULL;
    }
  if (number == NULL)
    {
      if (name != NULL || hours != NULL)
        safeguard_own_form_reject (self, contact->id, "Type the phone number too.");
      safeguard_own_form_show (
          self, safeguard_own_form_capitalise (self, describe_current (self, rule, contact)));
      return NULL;
    }
  name = name != NULL ? name : contact->name;
  hours = hours != NULL || contact != &contacts[0] ? hours : current_hours;
  safeguard_own_form_show (self,
                           PRINT ("%s, %s", safeguard_own_form_capitalise (self, name), number));
  if (hours != NULL)
    safeguard_own_form_show (self, PRINT ("Open %.5s to %s on working days", hours, hours + 6));

  return PRINT ("name: %s, telephone: %s, concerns: %s%s", QUOTE (name), QUOTE (number),
                contact->concerns, hours != NULL ? PRINT (", hours: %s", QUOTE (hours)) : "");
}

/* Answers warn about a number that has not been checked for a year. Returns an ISO date. */
static const char *
add_checked (SafeguardOwnForm *self)
{
  safeguard_own_form_add_row (self, "checked", "Your numbers were last checked", NULL);

  gboolean is_given = ASK ("checked", "When were these phone numbers last checked?",
                           "After a year, answers ask people to check the number.",
                           .read = safeguard_reply_read_start_date)
                      != NULL;
  SafeguardOwnQuestion *question = safeguard_own_form_find (self, "checked", NULL);
  SafeguardDayNumber date = is_given ? (SafeguardDayNumber)question->number : self->interview.today;

  if (date > self->interview.today)
    {
      question->problem = "The date must be today or in the past.";
      date = self->interview.today;
    }
  if (question->problem == NULL)
    question->typed = safeguard_own_form_format_date (self, date);
  question->is_changed = FALSE;
  safeguard_own_form_show (self, safeguard_own_form_format_date (self, date));

  return safeguard_own_form_take (self, safeguard_day_number_to_iso (date));
}

void
safeguard_own_form_add_contacts (SafeguardOwnForm *self)
{
  g_autoptr (GArray) rules = safeguard_layers_collect (self->before, "contacts", NULL);
  const char *changed[G_N_ELEMENTS (contacts)];
  const char *checked = NULL;

  self->subject = "Phone numbers";
  for (guint i = 0; i < G_N_ELEMENTS (contacts); i++)
    changed[i] = add_contact (self, rules, &contacts[i]);
  for (guint i = 0; i < G_N_ELEMENTS (contacts); i++)
    if (changed[i] != NULL)
      {
        checked = checked != NULL ? checked : add_checked (self);
        safeguard_own_form_write (
            self, SAFEGUARD_OWN_CONTACTS,
            PRINT ("  %s: {%s, checked: %s}", contacts[i].id, changed[i], checked));
      }
}
