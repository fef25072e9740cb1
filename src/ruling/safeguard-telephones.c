/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds and describes councils' unconfirmed telephone numbers, for when a pack has none. */
#include "safeguard-telephones-private.h"

#include "safeguard-ids-private.h"
#include "safeguard-list-private.h"
#include "safeguard-phrase-private.h"
#include "safeguard-index-private.h"

/* The numbers are recent, so an answer for an earlier year does not use them. */
#define FIRST_YEAR 2025

typedef enum
{
  ANYONE,
  PROFESSIONALS,
  PUBLIC,
} Callers;

typedef enum
{
  DAY,
  NIGHT,
} Hours;

struct _SafeguardTelephone
{
  const char *council;
  Callers callers;
  Hours hours;
  const char *number;
  const char *how;
  const char *source;
};

static const SafeguardTelephone telephones[] = {
#define TELEPHONE(...) {__VA_ARGS__},
#include "../packs/authorities/telephones.def"
#undef TELEPHONE
};

/* NULL if the numbers do not apply. Someone who pins older packs gets only what those contain. */
static const char *
find_council (const SafeguardLayers *layers)
{
  const char *asked = safeguard_layers_get_asked (layers);
  guint year, month, day;

  safeguard_day_number_to_ymd (safeguard_layers_get_on (layers), &year, &month, &day);
  if (year < FIRST_YEAR
      || safeguard_pack_get_pin_notice (safeguard_layers_get_pack (layers, 0)) != NULL)
    return NULL;

  return asked != NULL ? asked : safeguard_layers_get_area (layers);
}

const SafeguardTelephone *
safeguard_telephones_find (const SafeguardLayers *layers, gboolean at_night, gboolean for_public)
{
  static gsize index;
  const char *council = find_council (layers);
  /* The index has the council's last number, so a council with no numbers needs no search. */
  int last = safeguard_index_find_in (&index, telephones, sizeof telephones[0],
                                      G_N_ELEMENTS (telephones), council);

  for (int i = 0; last != SAFEGUARD_NOWHERE && i <= last; i++)
    if (telephones[i].hours == (at_night ? NIGHT : DAY)
        && telephones[i].callers != (for_public ? PROFESSIONALS : PUBLIC)
        && safeguard_id_equal (telephones[i].council, council))
      return &telephones[i];

  return NULL;
}

const SafeguardTelephone *
safeguard_telephones_get_nth (const SafeguardLayers *layers, guint n)
{
  return n < G_N_ELEMENTS (telephones) && find_council (layers) != NULL ? &telephones[n] : NULL;
}

const char *
safeguard_telephone_get_council (const SafeguardTelephone *self)
{
  return self->council;
}

gboolean
safeguard_telephone_is_for_night (const SafeguardTelephone *self)
{
  return self->hours == NIGHT;
}

const char *
safeguard_telephone_get_callers (const SafeguardTelephone *self)
{
  static const char *const callers[] = {"anyone", "professionals", "members of the public"};

  return callers[self->callers];
}

const char *
safeguard_telephone_get_how (const SafeguardTelephone *self)
{
  return self->how;
}

const char *
safeguard_telephone_get_number (const SafeguardTelephone *self)
{
  return self->number;
}

static const char *
get_name (const SafeguardTelephone *self)
{
  return safeguard_phrase (self->hours == NIGHT ? "ring-name-night" : "ring-name-day");
}

char *
safeguard_telephone_describe (const SafeguardTelephone *self)
{
  return g_strconcat (get_name (self), ", ", self->number, safeguard_phrase ("ring-unconfirmed"),
                      self->how != NULL ? "; " : NULL, self->how, NULL);
}

GListModel *
safeguard_telephone_cite (const SafeguardTelephone *self)
{
  const SafeguardCitationFields fields = {.edition = SAFEGUARD_TELEPHONES_EDITION,
                                          .source = self->council,
                                          .document = self->source,
                                          .verified = FALSE,
                                          .basis = SAFEGUARD_BASIS_LOCAL};

  return safeguard_list_new_single (SAFEGUARD_TYPE_CITATION, safeguard_citation_new (&fields));
}

static const char *
get_concerns (const SafeguardTelephone *self)
{
  return self->hours == NIGHT ? "out-of-hours" : "office-hours";
}

char *
safeguard_telephone_make_id (const SafeguardTelephone *self)
{
  return g_strconcat (get_concerns (self), self->callers == PUBLIC ? "-public" : "", "-number",
                      NULL);
}

static void
write_contact (const SafeguardTelephone *self, SafeguardJson *builder)
{
  static const char *const absent[] = {"email", "url", "checked", "gap"};
  const char *const numbers[] = {self->number, NULL};
  const char *const addresses[] = {NULL};
  g_autofree char *id = safeguard_telephone_make_id (self);
  g_autofree char *name
      = g_strconcat (get_name (self), safeguard_phrase ("ring-unconfirmed"), NULL);
  g_autoptr (GListModel) citations = safeguard_telephone_cite (self);

  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "id", id);
  safeguard_json_add_text (builder, "name", name);
  safeguard_json_add_text (builder, "for", safeguard_telephone_get_callers (self));
  safeguard_json_add_text (builder, "concerns", get_concerns (self));
  safeguard_json_add_text (builder, "note", self->how);
  for (gsize i = 0; i < G_N_ELEMENTS (absent); i++)
    safeguard_json_add_text (builder, absent[i], NULL);
  safeguard_json_add_texts (builder, "telephone", numbers);
  safeguard_json_add_texts (builder, "address", addresses);
  safeguard_json_add_list (builder, "citations", citations, safeguard_citation_write);
  safeguard_json_end_object (builder);
}

void
safeguard_telephones_write (const SafeguardLayers *layers,
                            const char *const *taken,
                            SafeguardJson *builder)
{
  const char *council = g_strv_contains (taken, "always") ? NULL : find_council (layers);

  for (gsize i = 0; council != NULL && i < G_N_ELEMENTS (telephones); i++)
    if (g_str_equal (telephones[i].council, council)
        && !g_strv_contains (taken, get_concerns (&telephones[i])))
      write_contact (&telephones[i], builder);
}
