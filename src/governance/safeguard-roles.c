/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Works out roles from the rules: who chairs and attends each group, and what they may or may not
 * do. These are shown with the responsibilities that a document lists. */
#include "safeguard-responsibilities-private.h"

#include <string.h>

#include "safeguard-assurance-private.h"
#include "safeguard-rights-private.h"
#include "safeguard-join-private.h"

static const char *const section = "roles";

static void
set_value (SafeguardProvision *role, const char *key, const char *const *texts)
{
  g_hash_table_insert (role->values, g_strdup (key), g_strdupv ((char **)texts));
}

static void
add_role (GPtrArray *out,
          char *id,
          char *name,
          const char *const *of,
          const char *note,
          GListModel *citations)
{
  SafeguardProvision *role = g_object_new (SAFEGUARD_TYPE_PROVISION, NULL);
  const char *const notes[] = {note, NULL};

  role->section = section;
  role->id = id;
  role->name = name;
  role->citations = g_object_ref (citations);
  set_value (role, "of", of);
  if (note != NULL)
    set_value (role, "note", notes);
  g_ptr_array_add (out, role);
}

/* Whether only the group's `chair` key says so, with no separate right. */
static gboolean
is_implied (const SafeguardGovernance *self, const char *body)
{
  for (guint i = 0; i < self->assurance->rights->len; i++)
    {
      const SafeguardRight *right = g_ptr_array_index (self->assurance->rights, i);

      if (g_strcmp0 (right->act, "chair") == 0 && g_strcmp0 (right->matter, body) == 0)
        return right->implied;
    }

  return TRUE;
}

static void
add_chairs (const SafeguardGovernance *self, GPtrArray *out)
{
  for (guint i = 0; i < self->bodies->len; i++)
    {
      const SafeguardBody *body = g_ptr_array_index (self->bodies, i);
      const char *const of[] = {body->chair, NULL};
      const char *open = body->gap != NULL ? safeguard_gaps_says (self->gaps, body->gap) : NULL;

      if (body->chair != NULL && is_implied (self, body->id))
        add_role (out, g_strconcat ("chairs-", body->id, NULL),
                  g_strconcat ("Chairs ", body->name != NULL ? body->name : body->id, NULL), of,
                  open, body->citations);
    }
}

static void
add_seats (const SafeguardGovernance *self, GPtrArray *out)
{
  for (guint i = 0; i < self->seats->len; i++)
    {
      const SafeguardSeat *seat = g_ptr_array_index (self->seats, i);
      const char *const of[] = {seat->id, NULL};

      /* An invalid member may have no groups. */
      if (seat->bodies == NULL || seat->bodies[0] == NULL)
        continue;

      g_autofree char *bodies = safeguard_assurance_rules_list_bodies (
          self->assurance, (const char *const *)seat->bodies);
      add_role (out, g_strconcat ("sits-as-", seat->id, NULL),
                g_strconcat ("Member of ", bodies, NULL), of, safeguard_seat_get_class (seat),
                seat->citations);
    }
}

/* Lists a group's members, such as "the Director of Children's Services; the lay member (lay)". */
static void
add_members (const SafeguardGovernance *self, const SafeguardBody *body, GPtrArray *out)
{
  g_autoptr (GString) text = g_string_new ("Members: ");
  const char *const of[] = {body->id, NULL};
  guint n = 0;

  if (body->members != NULL)
    {
      g_string_append (text, body->members);
      n++;
    }
  for (guint i = 0; i < self->seats->len && !body->no_meeting; i++)
    {
      const SafeguardSeat *seat = g_ptr_array_index (self->seats, i);
      const char *klass = safeguard_seat_get_class (seat);

      if (!safeguard_seat_is_of (seat, body->id))
        continue;
      if (n > 0)
        g_string_append (text, "; ");
      g_string_append (text, seat->name != NULL ? seat->name : seat->id);
      if (klass != NULL)
        g_string_append_printf (text, " (%s)", klass);
      n++;
    }
  if (n > 0)
    add_role (out, g_strconcat ("members-of-", body->id, NULL), g_strdup (text->str), of, NULL,
              body->citations);
}

static void
add_all_members (const SafeguardGovernance *self, GPtrArray *out)
{
  for (guint i = 0; i < self->bodies->len; i++)
    add_members (self, g_ptr_array_index (self->bodies, i), out);
}

/* "the groups", "the Executive", "wider events" */
static char *
part_in_words (const SafeguardGovernance *self, const char *part)
{
  const char *name = safeguard_assurance_rules_body_name (self->assurance, part);

  if (strcmp (part, "groups") == 0)
    return g_strdup ("the groups");

  return strcmp (name, part) != 0 ? g_strdup (name) : safeguard_right_id_in_words (part);
}

/* How an agency takes part in what the partnership does. */
static void
add_agencies (const SafeguardGovernance *self, GPtrArray *out)
{
  g_autoptr (GPtrArray) agencies = safeguard_provisions_list (self->assurance, "agencies");

  for (guint i = 0; i < agencies->len; i++)
    {
      SafeguardProvision *agency = g_ptr_array_index (agencies, i);
      const char *const *parts = safeguard_provision_get_values (agency, "takes-part");
      const char *const of[] = {agency->id, NULL};
      GString *text = g_string_new ("Takes part in ");

      for (guint j = 0; parts != NULL && parts[j] != NULL; j++)
        {
          g_autofree char *words = part_in_words (self, parts[j]);

          safeguard_join_append (text, j, parts[j + 1] == NULL, words);
        }
      if (parts != NULL && parts[0] != NULL)
        add_role (out, g_strconcat ("takes-part-", agency->id, NULL), g_strdup (text->str), of,
                  safeguard_provision_get_value (agency, "note"), agency->citations);
      g_string_free (text, TRUE);
    }
}

/* Such as "Agree the arrangements", unless the pack gives a name. */
static char *
right_in_words (const SafeguardGovernance *self, const SafeguardRight *right)
{
  g_autofree char *matter = NULL;
  g_autofree char *made = NULL;
  const char *comma = strstr (right->name, ", ");

  if (right->act == NULL || right->matter == NULL || comma == NULL
      || right->name + strlen (right->act) != comma)
    return g_strconcat (right->forbidden ? "May not: " : "", right->name, NULL);
  made = g_strndup (right->name, (gsize)(comma - right->name));

  matter = safeguard_right_matter_in_words (self->assurance, right->matter);

  return g_strconcat (right->forbidden ? "May not: " : "", made, " ", matter, NULL);
}

static void
add_rights (const SafeguardGovernance *self, GPtrArray *out)
{
  for (guint i = 0; i < self->assurance->rights->len; i++)
    {
      const SafeguardRight *right = g_ptr_array_index (self->assurance->rights, i);

      /* A right with no act has already been reported. */
      if (right->act != NULL && right->bodies[0] != NULL && !right->implied
          && safeguard_right_is_in_time (right, safeguard_layers_get_on (self->layers)))
        add_role (out, g_strdup (right->id), right_in_words (self, right),
                  (const char *const *)right->bodies, right->note, right->citations);
    }
}

gboolean
safeguard_provision_is_role (SafeguardProvision *provision)
{
  return provision->section == section;
}

GPtrArray *
safeguard_roles_compile (const SafeguardGovernance *self)
{
  GPtrArray *roles = g_ptr_array_new_with_free_func (g_object_unref);

  add_all_members (self, roles);
  add_agencies (self, roles);
  add_chairs (self, roles);
  add_seats (self, roles);
  add_rights (self, roles);

  return roles;
}
