/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-rights-private.h"
#include "safeguard-responsibilities-private.h"

#include <string.h>

#include "safeguard-list-private.h"
#include "safeguard-nearest-private.h"
#include "safeguard-offices-private.h"

/* What an agency, a body or the holder of a seat is there to do, without a day: the rest of the
 * clocks is in the timescales, what may be decided in the rights. */

/* Whom somebody asks about. One id may be an actor's, a body's and a seat's at once: it is the same
 * office then, seen as who acts and as where it sits. */
typedef struct
{
  SafeguardGovernance *governance;
  const char *id;
  const char *actor; /* the actor's own id, or NULL */
} Holder;

/* Under the words of the document, of which "partners" and "relevant-agencies" stand for many. */
static gboolean
names_holder (const Holder *self, SafeguardProvision *provision)
{
  const char *const *of = safeguard_provision_get_values (provision, "of");
  g_autoptr (GPtrArray) ids
      = safeguard_provision_list_agencies (self->governance->assurance, provision, "of");

  for (guint i = 0; of != NULL && of[i] != NULL; i++)
    if (safeguard_offices_are_one (self->governance, of[i], self->id)
        || (strcmp (of[i], "partners") == 0 && strcmp (self->id, "safeguarding-partners") == 0))
      return TRUE;

  return g_ptr_array_find_with_equal_func (ids, self->id, g_str_equal, NULL)
         || (self->actor != NULL
             && g_ptr_array_find_with_equal_func (ids, self->actor, g_str_equal, NULL));
}

/* An agency does what is said of those who sit for it, too. */
static gboolean
names_seat_of_holder (const Holder *self, SafeguardProvision *provision)
{
  const char *const *of = safeguard_provision_get_values (provision, "of");

  for (guint i = 0; self->actor != NULL && of != NULL && of[i] != NULL; i++)
    {
      const SafeguardSeat *seat = safeguard_governance_find_seat (self->governance, of[i], NULL);

      if (seat != NULL && g_strcmp0 (seat->agency, self->actor) == 0)
        return TRUE;
    }

  return FALSE;
}

static void
add_of (const Holder *self, const GPtrArray *all, gboolean with_seats, GPtrArray *list)
{
  for (guint i = 0; i < all->len; i++)
    {
      SafeguardProvision *provision = g_ptr_array_index (all, i);

      if (names_holder (self, provision) || (with_seats && names_seat_of_holder (self, provision)))
        g_ptr_array_add (list, provision);
    }
}

static GPtrArray *
list_of (const Holder *self, gboolean with_seats)
{
  g_autoptr (GPtrArray) all
      = safeguard_provisions_list (self->governance->assurance, "responsibilities");
  GPtrArray *list = g_ptr_array_new ();

  add_of (self, all, with_seats, list);

  return list;
}

GPtrArray *
safeguard_responsibilities_list_own (SafeguardGovernance *self, const char *id)
{
  const Holder holder = {self, id, safeguard_actors_find (self->actors, id, NULL)};

  return list_of (&holder, FALSE);
}

static void
write_one (SafeguardProvision *provision, SafeguardJson *builder)
{
  static const char *const texts[] = {"set", "note", "gap"};
  static const char *const nobody[] = {NULL};
  const char *const *of = safeguard_provision_get_values (provision, "of");

  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "id", provision->id);
  safeguard_json_add_text (builder, "name", provision->name);
  safeguard_json_add_texts (builder, "of", of != NULL ? of : nobody);
  for (guint i = 0; i < G_N_ELEMENTS (texts); i++)
    safeguard_json_add_text (builder, texts[i],
                             safeguard_provision_get_value (provision, texts[i]));
  safeguard_json_add_list (builder, "citations", provision->citations, safeguard_citation_write);
  safeguard_json_end_object (builder);
}

/* Those that a document lists, or those that follow from the rules. */
static void
write_list (const GPtrArray *list, const char *name, gboolean roles, SafeguardJson *builder)
{
  safeguard_json_begin_list (builder, name);
  for (guint i = 0; i < list->len; i++)
    if (safeguard_provision_is_role (g_ptr_array_index (list, i)) == roles)
      write_one (g_ptr_array_index (list, i), builder);
  safeguard_json_end_array (builder);
}

void
safeguard_responsibilities_write (const GPtrArray *list, SafeguardJson *builder)
{
  write_list (list, "responsibilities", FALSE, builder);
  write_list (list, "roles", TRUE, builder);
}

/* FALSE with UNKNOWN_ACTOR where @id is nobody at all. */
static gboolean
require_holder (const Holder *self, GError **error)
{
  GError *unknown = NULL;

  if (self->actor != NULL || safeguard_provision_is_of_all (self->id)
      || safeguard_governance_find_body (self->governance, self->id, NULL)
      || safeguard_governance_find_seat (self->governance, self->id, NULL) != NULL)
    return TRUE;

  safeguard_actors_find (self->governance->actors, self->id, &unknown);
  g_propagate_error (error, unknown);

  return FALSE;
}

/* @roles: what the rules say of somebody named, too. */
static GPtrArray *
list_named (SafeguardGovernance *self, const char *of, gboolean roles, GError **error)
{
  g_autofree char *id = safeguard_provision_is_of_all (of)
                            ? g_strdup (of)
                            : safeguard_offices_understand (self, of);
  const Holder holder = {self, id, safeguard_actors_find (self->actors, id, NULL)};
  GPtrArray *list;

  if (!require_holder (&holder, error))
    return NULL;
  list = list_of (&holder, TRUE);
  if (roles)
    {
      g_autoptr (GPtrArray) expected = safeguard_provisions_list (self->assurance, "expectations");

      add_of (&holder, expected, FALSE, list);
      add_of (&holder, self->roles, FALSE, list);
    }

  return list;
}

GPtrArray *
safeguard_responsibilities_list (SafeguardGovernance *self, const char *of, GError **error)
{
  return of != NULL ? list_named (self, of, TRUE, error)
                    : safeguard_provisions_list (self->assurance, "responsibilities");
}

/**
 * safeguard_governance_get_responsibilities:
 * @self: rules of governance
 * @of: (nullable): an agency, a body or a seat, such as "health" or "designated-nurse", or
 *   "partners" or "relevant-agencies" for what is said of them together; %NULL for everybody
 * @error: return location for an error
 *
 * Gets what somebody is there to do, as the documents have it: the roles of members, what
 * each profession undertakes, the functions of a group. None has a day; what has one is
 * among the timescales. Of an agency, what is said of the seats that it fills counts too.
 *
 * "of" under [method@Provision.get_values] tells whose each is.
 *
 * Errors: %SAFEGUARD_ERROR_UNKNOWN_ACTOR, naming the nearest.
 *
 * Returns: (transfer full): a list of [class@Provision]; empty if the documents say
 *   nothing of it
 *
 * Since: 1.0
 */
GListModel *
safeguard_governance_get_responsibilities (SafeguardGovernance *self,
                                           const char *of,
                                           GError **error)
{
  GPtrArray *list;

  g_return_val_if_fail (SAFEGUARD_IS_GOVERNANCE (self) && self->assurance != NULL, NULL);
  g_return_val_if_fail (error == NULL || *error == NULL, NULL);

  list = of != NULL ? list_named (self, of, FALSE, error)
                    : safeguard_provisions_list (self->assurance, "responsibilities");
  if (list == NULL)
    return NULL;
  for (guint i = 0; i < list->len; i++)
    g_object_ref (g_ptr_array_index (list, i));

  return safeguard_list_new_take (SAFEGUARD_TYPE_PROVISION, list);
}
