/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Writes the contacts for each kind of reporter and time of day, and chooses the front door. */
#include "safeguard-interview-inside-private.h"

#include <string.h>

/* The value of `reporters`, or NULL if anyone can use the contact. */
static const char *
find_reporters (const SafeguardInterview *self, guint nth)
{
  const char *chosen = safeguard_interview_say (self, "contact-N-for", nth);

  return chosen == NULL || strstr (chosen, "anybody") != NULL ? NULL : chosen;
}

/* Describes the contact's missing details. Returns NULL if it has them all. */
static const char *
list_missing_details (SafeguardNewPack *self, guint nth)
{
  static const char *const parts[][2] = {{"contact-N-when", "when it takes concerns"},
                                         {"contact-N-hours", "its opening hours"},
                                         {"contact-N-for", "who it is for"},
                                         {"contact-N-telephone", "its telephone number"}};
  const char *says = NULL;

  for (guint i = 0; i < G_N_ELEMENTS (parts); i++)
    if (safeguard_interview_is_silent (self->interview, parts[i][0], nth))
      says
          = safeguard_new_pack_print (self, "%s %s",
                                      says != NULL ? safeguard_new_pack_print (self, "%s, or", says)
                                                   : "the document does not state",
                                      parts[i][1]);

  return says;
}

static void
add_key (SafeguardNewPack *self, const char *key, const char *text)
{
  if (text != NULL)
    safeguard_new_pack_add (self, SAFEGUARD_PART_CONTACTS, "    %s: %s", key,
                            safeguard_new_pack_quote (self, text));
}

/* Returns the contact's id, or NULL if it has no details to show. */
static const char *
write_contact (SafeguardNewPack *self, guint nth)
{
  const SafeguardInterview *interview = self->interview;
  const char *name = safeguard_interview_say (interview, "contact-N-name", nth);
  const char *telephone = safeguard_interview_say (interview, "contact-N-telephone", nth);

  if (name == NULL && telephone == NULL)
    return NULL;

  const char *id = safeguard_new_pack_make_id (self, "contacts", name,
                                               safeguard_new_pack_print (self, "contact-%u", nth));
  const char *cite = safeguard_new_pack_cite (self, "contact-N", nth);
  const char *silences = list_missing_details (self, nth);
  const char *gap = silences != NULL ? safeguard_new_pack_print (self, "about-%s", id) : NULL;

  safeguard_new_pack_add (self, SAFEGUARD_PART_CONTACTS, "  %s:", id);
  add_key (self, "name", name != NULL ? name : "the number in the document");
  add_key (self, "concerns", safeguard_interview_say (interview, "contact-N-when", nth));
  add_key (self, "hours", safeguard_interview_say (interview, "contact-N-hours", nth));
  if (find_reporters (interview, nth) != NULL)
    safeguard_new_pack_add (self, SAFEGUARD_PART_CONTACTS, "    reporters: [%s]",
                            find_reporters (interview, nth));
  add_key (self, "telephone", telephone);
  add_key (self, "gap", gap);
  safeguard_new_pack_add (self, SAFEGUARD_PART_CONTACTS, "    cite: %s", cite);
  if (gap != NULL)
    safeguard_new_pack_add_gap (self, gap, safeguard_new_pack_print (self, "contacts/%s", id),
                                silences, cite);

  return id;
}

/* The first daytime contact for all of @whom, or 0. A specific contact is preferred to a general
 * one. */
static guint
find_front_door (const SafeguardInterview *self, const char *whom)
{
  guint found = 0;

  for (guint nth = 1; nth <= safeguard_interview_count (self, "contacts"); nth++)
    {
      const char *when = safeguard_interview_say (self, "contact-N-when", nth);
      const char *reporters = find_reporters (self, nth);

      if (safeguard_interview_say (self, "contact-N-name", nth) == NULL
          || g_strcmp0 (when, "out-of-hours") == 0 || g_strcmp0 (when, "allegations") == 0)
        continue;
      if (reporters != NULL && strstr (reporters, whom) != NULL)
        return nth;
      if (reporters == NULL && found == 0)
        found = nth;
    }

  return found;
}

void
safeguard_new_pack_write_contacts (SafeguardNewPack *self)
{
  static const char *const routes[] = {"professional", "public"};
  guint n = safeguard_interview_count (self->interview, "contacts");
  g_autofree const char **ids = g_new0 (const char *, n + 1);
  const char *heading = "  routes:\n";

  if (safeguard_interview_is_silent (self->interview, "contacts", 0))
    safeguard_new_pack_add_gap (self, "whom-to-contact", "contacts",
                                "the document does not say who to contact about a child",
                                "{document: arrangements}");
  for (guint nth = 1; nth <= n; nth++)
    ids[nth] = write_contact (self, nth);
  for (guint i = 0; i < G_N_ELEMENTS (routes); i++)
    {
      guint nth = find_front_door (self->interview, routes[i]);

      if (nth == 0)
        continue;
      safeguard_new_pack_add (
          self, SAFEGUARD_PART_THRESHOLDS,
          "%s    %s:\n      id: %s\n      name: %s\n      cite: %s", heading, routes[i], ids[nth],
          safeguard_new_pack_quote (
              self, safeguard_interview_say (self->interview, "contact-N-name", nth)),
          safeguard_new_pack_cite (self, "contact-N", nth));
      heading = "";
    }
}
