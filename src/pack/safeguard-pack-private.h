/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-citation-private.h"
#include "safeguard-node-private.h"

/* One edition of a published document, from one file. It is immutable. It knows the header (id,
 * area, dates, sources and layers), but not the rules. */
typedef struct _SafeguardPack SafeguardPack;

/* For a short pack, whose document was only partly read. */
typedef struct
{
  SafeguardDayNumber read; /* the day */
  const char *title;       /* of the source that has the rest */
  const char *url;         /* may be NULL */
} SafeguardReadInPart;

SafeguardPack *
safeguard_pack_read (const char *name, const char *text, gsize length, SafeguardIssueLog *log);
/* For a bundled pack that has no image. Most are never used, so this keeps @bytes, and parses the
 * rules and calculates the digest only when they are needed. */
SafeguardPack *
safeguard_pack_read_bundled (const char *name, GBytes *bytes, SafeguardIssueLog *log);
/* The same for a pack that was built in memory. Its digest is that of its name, so its results must
 * not leave the library. */
SafeguardPack *safeguard_pack_read_document (SafeguardDocument *document, SafeguardIssueLog *log);
/* The same for a pack whose text was read when the library was built: @image has a digest. */
SafeguardPack *
safeguard_pack_read_image (const char *name, GVariant *image, SafeguardIssueLog *log);
SafeguardPack *safeguard_pack_ref (SafeguardPack *self);
void safeguard_pack_unref (SafeguardPack *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardPack, safeguard_pack_unref)

/* Whether it applies on top of the area's editions, instead of being one. */
gboolean safeguard_pack_is_overlay (const SafeguardPack *self);
/* The fingerprint of the key whose signature was checked, or NULL. */
const char *safeguard_pack_get_signed_by (const SafeguardPack *self);
gboolean safeguard_pack_is_bundled (const SafeguardPack *self);
/* If two packs have one id, or overlap in one area, the higher precedence is used. */
typedef guint SafeguardPrecedence;
#define SAFEGUARD_PRECEDENCE_OUTDATED 0 /* installed, and older than what came with the library */
#define SAFEGUARD_PRECEDENCE_BUNDLED 1
#define SAFEGUARD_PRECEDENCE_INSTALLED 2 /* the least important folder; others have more */
#define SAFEGUARD_PRECEDENCE_GIVEN G_MAXUINT

SafeguardPrecedence safeguard_pack_get_precedence (const SafeguardPack *self);
/* Whether it came with the library or in a package. A user's own packs take priority over those. */
gboolean safeguard_pack_is_published (const SafeguardPack *self);
/* Call it after set_origin(), which assumes that the pack is bundled or given. */
void safeguard_pack_set_precedence (SafeguardPack *self,
                                    SafeguardPrecedence precedence,
                                    gboolean is_published);
/* Sets whether it is bundled, and takes the fingerprint of the key that signed it, which may be
 * NULL. Call it before the pack is shared. */
void safeguard_pack_set_origin (SafeguardPack *self, gboolean bundled, char *signed_by);
/* The version of the published packs that it belongs to, or NULL for a user's own. */
const char *safeguard_pack_get_release (const SafeguardPack *self);
/* The notice for its results if older packs are pinned, and otherwise NULL. */
const char *safeguard_pack_get_pin_notice (const SafeguardPack *self);
/* Before the pack is shared; both are interned, or NULL. */
void safeguard_pack_set_release (SafeguardPack *self, const char *release, const char *pin_notice);

/* Whose rules it has, apart from those that it cites from a law: GUIDANCE for a national pack. */
SafeguardBasis safeguard_pack_get_basis (const SafeguardPack *self);
/* Before the pack is shared. */
void safeguard_pack_set_basis (SafeguardPack *self, SafeguardBasis basis);
/* The same pack with another basis. (transfer full) */
SafeguardPack *safeguard_pack_with_basis (SafeguardPack *self, SafeguardBasis basis);
/* The same pack, before it is amended, with another last day; 0: none. */
SafeguardPack *safeguard_pack_with_end (SafeguardPack *self, SafeguardDayNumber to);

/* Keys that an amendment adds to a citation, so that results can say which gap it decides or which
 * rule it replaces. */
#define SAFEGUARD_PACK_DECIDES "x-decides"
#define SAFEGUARD_PACK_REPLACES "x-replaces"
/* The same edition and digest with the tree of @amended, which it takes. Parts of that tree may
 * come from the packs in @kin. */
SafeguardPack *
safeguard_pack_amend (SafeguardPack *self, SafeguardDocument *amended, GPtrArray *kin);

/* Reports the header's unknown keys again. */
void safeguard_pack_check_frame (const SafeguardPack *self, SafeguardIssueLog *log);
/* Reports citations of unlisted sections and, for an author, sections that nothing cites. This is
 * done for the whole pack, because each module reads only its own part. */
void safeguard_pack_check_sections (const SafeguardPack *self, SafeguardIssueLog *log);
/* For authors: a status that names nobody who endorsed it. */
void safeguard_pack_check_status (const SafeguardPack *self, SafeguardIssueLog *log);
const char *safeguard_pack_get_id (const SafeguardPack *self);
const char *safeguard_pack_get_area (const SafeguardPack *self);
/* Whether @area is its area, or is in its list `overlays`. */
gboolean safeguard_pack_is_for_area (const SafeguardPack *self, const char *area);
const char *safeguard_pack_get_title (const SafeguardPack *self);
/* 0 where it has no end. */
SafeguardDayNumber safeguard_pack_get_from (const SafeguardPack *self);
SafeguardDayNumber safeguard_pack_get_to (const SafeguardPack *self);
/* The first instant at which the edition could be known, or G_MININT64. */
gint64 safeguard_pack_get_published (const SafeguardPack *self);
gboolean safeguard_pack_is_in_force_verified (const SafeguardPack *self);
/* The newer document that is not included, and its start date. NULL if there is none. */
const char *safeguard_pack_get_replaced_by (const SafeguardPack *self, SafeguardDayNumber *from);
/* Whose reading of the document it is, in words; NULL if the pack does not say. */
const char *safeguard_pack_get_reading (const SafeguardPack *self);
/* Who endorsed it, and on which day; NULL if nobody did. */
const char *safeguard_pack_get_endorsed_by (const SafeguardPack *self, SafeguardDayNumber *day);
/* NULL where all of the document was read. */
const SafeguardReadInPart *safeguard_pack_get_in_part (const SafeguardPack *self);
/* The id of the edition whose rules go on below this one's, and why; NULL if there is none. */
const char *safeguard_pack_get_carries_over (const SafeguardPack *self, const char **because);
const char *const *safeguard_pack_get_builds_on (const SafeguardPack *self);
/* "sha256:..." of the text. */
const char *safeguard_pack_get_digest (const SafeguardPack *self);
const SafeguardNode *safeguard_pack_get_root (const SafeguardPack *self);
/* FALSE if nothing in it is switched off; TRUE if something may be. */
gboolean safeguard_pack_may_switch_off (const SafeguardPack *self);
/* The node at a path such as "thresholds.table.rows", or NULL. */
const SafeguardNode *safeguard_pack_find (const SafeguardPack *self, const char *section);

/* The citation of a rule: its `cite` key, a map or a list of maps. (transfer full): a list of
 * SafeguardCitation, empty with a complaint if the rule has none. `verified: false` on the rule,
 * the citation or the source makes the citation unverified. */
GListModel *safeguard_pack_read_citations (SafeguardPack *self,
                                           const SafeguardNode *rule,
                                           SafeguardIssueLog *log);
/* The same for a contact. An overlay is its own source for a number with no citation. */
GListModel *safeguard_pack_read_contact_citations (SafeguardPack *self,
                                                   const SafeguardNode *contact,
                                                   SafeguardIssueLog *log);
/* A citation of the pack itself. (transfer full) */
GListModel *
safeguard_pack_cite_itself (const SafeguardPack *self, const char *source, const char *section);

/* Checks the citations of a rule that never shows them. */
void safeguard_pack_check_citations (SafeguardPack *self,
                                     const SafeguardNode *rule,
                                     SafeguardIssueLog *log);
