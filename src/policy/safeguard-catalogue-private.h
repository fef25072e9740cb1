/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-editions-private.h"
#include "safeguard-policy-private.h"

/* The text of a pack that is not yet read; all borrowed. */
typedef struct
{
  const char *name; /* what errors call it */
  const char *path; /* of its file, beside which its signature is; NULL: it is from no file */
  GBytes *bytes;
} SafeguardPackText;

/* A folder of packs that are installed on this machine. */
typedef struct
{
  char *path;
  SafeguardPrecedence precedence; /* of the packs in it */
  gboolean is_published;          /* they came as a package, and nobody here wrote them */
  const char *version;            /* of that package, interned; NULL: it is none, or says none */
} SafeguardPackFolder;

/* Whether the file at @path, which lies among the packs of a folder, is no pack, or not yet one. */
typedef gboolean (*SafeguardLeavesOut) (const char *path);

/* What a catalogue is made of; all is borrowed, and may be NULL. */
typedef struct
{
  const char *release;   /* which of the library's versions lies under all else; NULL: none */
  const GArray *folders; /* of SafeguardPackFolder */
  const char *const *paths;
  SafeguardTrustedKeys *keys;
  SafeguardLeavesOut leaves_out;
  const char *pin_notice;     /* that older packs are pinned, interned, ... */
  SafeguardCatalogue *newest; /* ... and what would answer else */
} SafeguardPackSources;

SafeguardCatalogue *safeguard_catalogue_load (const SafeguardPackSources *sources, GError **error);
/* As safeguard_catalogue_new_installed, or with a @version as safeguard_catalogue_new_pinned,
 * without what @leaves_out says of the files in folders. */
SafeguardCatalogue *safeguard_catalogue_new_installed_but (const char *version,
                                                           const char *const *paths,
                                                           SafeguardTrustedKeys *keys,
                                                           SafeguardLeavesOut leaves_out,
                                                           GError **error);
/* The version that the environment pins, or NULL. */
const char *safeguard_catalogue_get_machine_pin (void);
/* Those that can be pinned, of the library and of @folders, oldest first; (transfer full) */
char **safeguard_catalogue_list_versions (const GArray *folders);
/* As get_packs_version has them; (transfer full) */
char *safeguard_catalogue_name_versions (const SafeguardEditions *editions);
/* Where older packs are pinned: what people are told of it, and what would answer without the pin.
 * Else NULL. */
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
/* The national rules in place of those of an area that has none for what is asked, or of a name
 * that is no area's; its notice says so. */
SafeguardPolicy *safeguard_catalogue_get_national_for (SafeguardCatalogue *self,
                                                       const char *name,
                                                       SafeguardDayNumber day,
                                                       GError **error);
/* The area that people mean by @name, held or only known to be one; borrowed; NULL if it is none.
 */
const char *safeguard_catalogue_find_area (SafeguardCatalogue *self, const char *name);
/* Sets the error for an area that is not held: what @name was most likely meant to be, or that it
 * is an area without a pack. */
void safeguard_catalogue_refuse_area (SafeguardCatalogue *self, const char *name, GError **error);
/* Policies that were compiled, by any key; a new reference, or NULL ... */
SafeguardPolicy *safeguard_catalogue_find_kept (SafeguardCatalogue *self, const char *key);
/* ... and kept, as far as there is room. */
void safeguard_catalogue_keep (SafeguardCatalogue *self, const char *key, SafeguardPolicy *policy);
/* What a check found in the same layers on the same day, if they were the last that were kept here;
 * a new reference, or NULL. */
GListModel *safeguard_catalogue_find_checked (SafeguardCatalogue *self,
                                              const SafeguardLayers *layers);
void safeguard_catalogue_keep_checked (SafeguardCatalogue *self,
                                       SafeguardLayers *layers,
                                       GListModel *complaints);
/* The policy that @layers make, which it takes: one that was compiled of the same packs and
 * decisions serves every day on which they hold. */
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
/* As check_pack, of a text that is already read. */
GListModel *safeguard_catalogue_check_text (SafeguardCatalogue *self,
                                            const SafeguardPackText *text);
/* Every pack that is tried on top of a catalogue is read here: NULL, with a complaint, if the text
 * is none, or if the catalogue takes only what is signed and it is not. */
SafeguardPack *safeguard_catalogue_read_pack (SafeguardCatalogue *self,
                                              const SafeguardPackText *text,
                                              SafeguardIssueLog *log);
/* Reads a file of at most the reader's limit. */
GBytes *safeguard_catalogue_read_file (const char *path, GError **error);
SafeguardEdition *safeguard_edition_new (SafeguardPack *pack);
/* For sorting an array of texts. */
int safeguard_catalogue_compare_names (gconstpointer a, gconstpointer b);
/* Whether a file of that name in a folder of packs is one. */
gboolean safeguard_catalogue_is_pack_name (const char *name);
/* The catalogue with @text for the pack with its id; @pack, which may be NULL, gets the pack, a new
 * reference. NULL with an error if it cannot be used. */
SafeguardCatalogue *safeguard_catalogue_with_text (SafeguardCatalogue *self,
                                                   const SafeguardPackText *text,
                                                   SafeguardPack **pack,
                                                   GError **error);
/* Over other editions, which it takes with @issues; it trusts whom @self trusts; NULL: no
 * signature is looked at. */
SafeguardCatalogue *safeguard_catalogue_new_over (SafeguardCatalogue *self,
                                                  SafeguardEditions *editions,
                                                  GListModel *issues);
