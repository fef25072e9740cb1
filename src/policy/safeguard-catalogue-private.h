/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-editions-private.h"
#include "safeguard-compare-private.h"
#include "safeguard-policy-private.h"

/* The text of a pack that is not yet read; all borrowed. */
typedef struct
{
  const char *name; /* its name in errors */
  const char *path; /* for finding its signature; NULL if it is not from a file */
  GBytes *bytes;
} SafeguardPackText;

/* A folder of packs that are installed on this machine. */
typedef struct
{
  char *path;
  SafeguardPrecedence precedence; /* of the packs in it */
  gboolean is_published;          /* they came in a package */
  const char *version;            /* the package's, interned; or NULL */
} SafeguardPackFolder;

/* Whether to skip the file at @path, because it is not a pack, or not yet one. */
typedef gboolean (*SafeguardLeavesOut) (const char *path);

/* The sources of a catalogue. Everything is borrowed, and may be NULL. */
typedef struct
{
  const char *release;   /* the bundled version to use as the base, or NULL */
  const GArray *folders; /* of SafeguardPackFolder */
  const char *const *paths;
  SafeguardTrustedKeys *keys;
  SafeguardLeavesOut leaves_out;
  const char *pin_notice;     /* says that older packs are pinned; interned */
  SafeguardCatalogue *newest; /* the catalogue without the pin */
} SafeguardPackSources;

SafeguardCatalogue *safeguard_catalogue_load (const SafeguardPackSources *sources, GError **error);
/* As safeguard_catalogue_new_installed() or, with @version, safeguard_catalogue_new_pinned(). It
 * skips the files for which @leaves_out is true. */
SafeguardCatalogue *safeguard_catalogue_new_installed_but (const char *version,
                                                           const char *const *paths,
                                                           SafeguardTrustedKeys *keys,
                                                           SafeguardLeavesOut leaves_out,
                                                           GError **error);
/* The version that the environment pins, or NULL. */
const char *safeguard_catalogue_get_machine_pin (void);
/* The versions that can be pinned, from the library and @folders, oldest first. (transfer full) */
char **safeguard_catalogue_list_versions (const GArray *folders);
/* In the format of get_packs_version(). (transfer full) */
char *safeguard_catalogue_name_versions (const SafeguardEditions *editions);
/* The notice about a pin, and the catalogue without it. They are NULL unless older packs are
 * pinned. */
const char *safeguard_catalogue_get_pin_notice (SafeguardCatalogue *self);
SafeguardCatalogue *safeguard_catalogue_peek_newest (SafeguardCatalogue *self);
/* An array of SafeguardPackFolder, the least important first; (transfer full) */
GArray *safeguard_catalogue_find_folders (void);

SafeguardEditions *safeguard_catalogue_peek_editions (SafeguardCatalogue *self);
SafeguardPolicy *safeguard_catalogue_get_policy_on (SafeguardCatalogue *self,
                                                    const char *area,
                                                    SafeguardDayNumber day,
                                                    GError **error);
/* As safeguard_catalogue_get_policy_on(), with the model's suggestions if @with_model. */
SafeguardPolicy *safeguard_catalogue_get_in_force (SafeguardCatalogue *self,
                                                   const char *area,
                                                   SafeguardDayNumber day,
                                                   gboolean with_model,
                                                   GError **error);
/* As get_policy_with_model if @with_model, and otherwise as get_policy_or_lapsed. */
SafeguardPolicy *safeguard_catalogue_get_best (SafeguardCatalogue *self,
                                               const char *name,
                                               SafeguardDayNumber day,
                                               gboolean with_model,
                                               GError **error);
/* As get_policy_or_lapsed. */
SafeguardPolicy *safeguard_catalogue_get_lapsed_on (SafeguardCatalogue *self,
                                                    const char *name,
                                                    SafeguardDayNumber day,
                                                    GError **error);
/* The national rules, with a notice, for an unknown area or one with no rules on the subject. */
SafeguardPolicy *safeguard_catalogue_get_national_for (SafeguardCatalogue *self,
                                                       const char *name,
                                                       SafeguardDayNumber day,
                                                       GError **error);
/* The area that @name means, whether or not it has a pack. NULL if there is none. Borrowed. */
const char *safeguard_catalogue_find_area (SafeguardCatalogue *self, const char *name);
/* Sets the error for an area that is not included. It suggests a name, or says that the area has no
 * pack. */
void safeguard_catalogue_refuse_area (SafeguardCatalogue *self, const char *name, GError **error);
/* Looks up a compiled policy in the cache. Returns a new reference, or NULL. */
SafeguardPolicy *safeguard_catalogue_find_kept (SafeguardCatalogue *self, const char *key);
/* @variant is "" for the policy in force. (transfer full) */
char *safeguard_catalogue_make_key (const char *area,
                                    SafeguardDayNumber day,
                                    const char *variant,
                                    gboolean with_model);
/* Adds a policy to the cache. A full cache is emptied first. */
void safeguard_catalogue_keep (SafeguardCatalogue *self, const char *key, SafeguardPolicy *policy);
/* The last check's cached issues, if it had the same layers and date. Returns a new reference, or
 * NULL. */
GListModel *safeguard_catalogue_find_checked (SafeguardCatalogue *self,
                                              const SafeguardLayers *layers);
void safeguard_catalogue_keep_checked (SafeguardCatalogue *self,
                                       SafeguardLayers *layers,
                                       GListModel *complaints);
/* Compiles @layers, which it takes. Dates with the same packs and decisions share one compiled
 * policy. */
SafeguardPolicy *
safeguard_catalogue_compile (SafeguardCatalogue *self, SafeguardLayers *layers, GError **error);
SafeguardCatalogue *safeguard_catalogue_as_known_at (SafeguardCatalogue *self, gint64 known);
/* As find_policy and read_policy; @day may be 0. */
SafeguardPolicy *safeguard_catalogue_find_policy_on (SafeguardCatalogue *self,
                                                     const char *name,
                                                     SafeguardDayNumber day,
                                                     GError **error);
SafeguardPolicy *safeguard_catalogue_read_policy_text (SafeguardCatalogue *self,
                                                       const SafeguardPackText *text,
                                                       SafeguardDayNumber day,
                                                       GError **error);
/* As check_pack(), for a file that is already read. */
GListModel *safeguard_catalogue_check_text (SafeguardCatalogue *self,
                                            const SafeguardPackText *text);
/* Reads every pack that is tried on top of a catalogue. Reports an issue and returns NULL if it is
 * not a pack, or lacks a required signature. */
SafeguardPack *safeguard_catalogue_read_pack (SafeguardCatalogue *self,
                                              const SafeguardPackText *text,
                                              SafeguardIssueLog *log);
/* Reads a file of at most the reader's limit. */
GBytes *safeguard_catalogue_read_file (const char *path, GError **error);
SafeguardEdition *safeguard_edition_new (SafeguardPack *pack);
/* Whether a file with that name is a pack. */
gboolean safeguard_catalogue_is_pack_name (const char *name);
/* A catalogue in which @text replaces the pack with its id. @pack gets a new reference to that
 * pack, and may be NULL. Fails if the pack cannot be used. */
SafeguardCatalogue *safeguard_catalogue_with_text (SafeguardCatalogue *self,
                                                   const SafeguardPackText *text,
                                                   SafeguardPack **pack,
                                                   GError **error);
/* A catalogue of other editions, which it takes with @issues. It trusts the same keys as @self. If
 * that is NULL, signatures are not checked. */
SafeguardCatalogue *safeguard_catalogue_new_over (SafeguardCatalogue *self,
                                                  SafeguardEditions *editions,
                                                  GListModel *issues);
