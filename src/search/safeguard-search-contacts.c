/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The contacts that are not in a pack: councils' telephone numbers, and the GOV.UK finder. */
#include "safeguard-search-index-private.h"

#include <string.h>

#include "safeguard-authorities-private.h"
#include "safeguard-list-private.h"
#include "safeguard-phrase-private.h"
#include "safeguard-telephones-private.h"

typedef struct
{
  const char *concerns; /* as in a pack */
  const char *name;     /* a phrase */
  const char *finder;   /* a phrase */
  const char *when;
} Hours;

static const Hours hours[] = {
    {"office-hours", "ring-name-day", "ring-social-care", "in office hours"},
    {"out-of-hours", "ring-name-night", "ring-duty-team", "outside office hours"},
};

static void
add_telephone (SafeguardSearchIndex *index,
               const SafeguardSearchScope *scope,
               const SafeguardTelephone *telephone)
{
  const Hours *at = &hours[safeguard_telephone_is_for_night (telephone) ? 1 : 0];
  const char *how = safeguard_telephone_get_how (telephone);
  g_autofree char *id = safeguard_telephone_make_id (telephone);
  g_autofree char *council = safeguard_area_to_name (scope->area);
  g_autofree char *title = g_strdup_printf ("%s (%s)", safeguard_phrase (at->name), council);
  g_autofree char *text = g_strconcat (
      "Not confirmed. Telephone ", safeguard_telephone_get_number (telephone), "; ", at->when,
      "; for ", safeguard_telephone_get_callers (telephone), how != NULL ? "; " : NULL, how, NULL);
  g_autoptr (GListModel) citations = safeguard_telephone_cite (telephone);

  safeguard_search_add_contact (index, scope, id, title, at->when, text, citations);
}

static void
add_finder (SafeguardSearchIndex *index, const SafeguardSearchScope *scope, const Hours *at)
{
  const SafeguardCitationFields fields = {.edition = SAFEGUARD_TELEPHONES_EDITION,
                                          .source = "finder",
                                          .document = "GOV.UK",
                                          .verified = TRUE,
                                          .basis = SAFEGUARD_BASIS_GUIDANCE};
  g_autofree char *id = g_strconcat (at->concerns, "-finder", NULL);
  g_autofree char *text = g_strconcat (at->when, ", contact ", safeguard_phrase (at->finder), NULL);
  g_autoptr (GListModel) citations
      = safeguard_list_new_single (SAFEGUARD_TYPE_CITATION, safeguard_citation_new (&fields));

  safeguard_search_add_contact (index, scope, id, safeguard_phrase (at->name), at->when, text,
                                citations);
}

static gboolean
policy_has_number (const SafeguardSearchIndex *index, const Hours *at)
{
  for (guint i = 0; i < index->entries->len; i++)
    {
      const SafeguardSearchEntry *entry = index->entries->pdata[i];
      const char *concerns = safeguard_node_say (entry->node, "concerns");

      if (entry->scope->found_in != SAFEGUARD_FOUND_IN_POLICY)
        break;
      if (concerns != NULL && safeguard_node_get (entry->node, "telephone") != NULL
          && (strcmp (concerns, at->concerns) == 0 || strcmp (concerns, "always") == 0))
        return TRUE;
    }

  return FALSE;
}

/* A number in the policy comes before one from a web page, and that comes before the finder. */
static void
add_own (SafeguardSearchIndex *index, const SafeguardSearchScope *own)
{
  gboolean is_missing[G_N_ELEMENTS (hours)];

  for (guint night = 0; night < G_N_ELEMENTS (hours); night++)
    {
      const SafeguardTelephone *for_staff = safeguard_telephones_find (index->layers, night, FALSE);
      const SafeguardTelephone *for_public = safeguard_telephones_find (index->layers, night, TRUE);
      gboolean is_in_policy = policy_has_number (index, &hours[night]);

      if (!is_in_policy && for_staff != NULL)
        add_telephone (index, own, for_staff);
      if (!is_in_policy && for_public != NULL && for_public != for_staff)
        add_telephone (index, own, for_public);
      is_missing[night] = !is_in_policy && (for_staff == NULL || for_public == NULL);
    }
  for (guint night = 0; night < G_N_ELEMENTS (hours); night++)
    if (is_missing[night])
      add_finder (index, own, &hours[night]);
}

void
safeguard_search_add_contacts (SafeguardSearchIndex *index)
{
  const SafeguardSearchScope *own = index->scopes->pdata[0];
  const SafeguardTelephone *telephone;

  add_own (index, own);
  for (guint i = 0; (telephone = safeguard_telephones_get_nth (index->layers, i)) != NULL; i++)
    if (strcmp (safeguard_telephone_get_council (telephone), own->area) != 0)
      add_telephone (index,
                     safeguard_search_add_scope (index->scopes, SAFEGUARD_FOUND_IN_OTHER_AREA,
                                                 safeguard_telephone_get_council (telephone),
                                                 own->on),
                     telephone);
}
