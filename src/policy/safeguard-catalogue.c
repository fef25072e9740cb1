/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-catalogue-private.h"
#include "safeguard-catalogue-shared-private.h"

#include "safeguard-adopts-private.h"
#include "safeguard-digest-private.h"
#include "safeguard-document-image-private.h"
#include "safeguard-file-private.h"
#include "safeguard-list-private.h"
#include "safeguard-authorities-private.h"
#include "safeguard-bundled-images-private.h"
#include "safeguard-bundled-model-private.h"
#include "safeguard-packs.h"
#include "safeguard-place-names-private.h"
#include "safeguard-releases-private.h"
#include "safeguard-trusted-keys-private.h"
#include "safeguard-overlay-area-private.h"
#include "safeguard-regional-rules-private.h"
#include "safeguard-old-rules-private.h"

#define BUNDLED "/org/safeguard/packs"

/* Of one day: a few kilobytes each ... */
#define MAX_KEPT 1024
/* ... upon those that are compiled, of some megabytes. */
#define MAX_COMPILED 64

/**
 * SafeguardCatalogue:
 *
 * Every policy pack at hand: those that come with the library, plus any files
 * and directories of your own. A pack is one published document in one
 * edition; the catalogue finds the editions in force on a day and puts their
 * layers together.
 *
 * Immutable; may be shared between threads. Policies are compiled once and
 * kept.
 *
 * Since: 1.0
 */
struct _SafeguardCatalogue
{
  GObject parent_instance;

  SafeguardEditions *editions;
  SafeguardTrustedKeys *keys; /* NULL: no signature is looked at */
  GListModel *issues;
  const char *pin_notice;     /* interned; NULL: no older packs are pinned */
  SafeguardCatalogue *newest; /* beside that notice: what would answer without the pin */
  gsize packs_version;        /* a text, once somebody asked */
  GMutex lock;                /* over what is kept below; nothing else ever changes */
  GHashTable *policies;       /* "day/area", the day as a number -> SafeguardPolicy */
  GPtrArray *compiled;        /* the policies that others are made of, the last used last */
  SafeguardLayers *checked;   /* the last ones that were checked by themselves; or NULL */
  GListModel *complaints;     /* of these */
};

G_DEFINE_FINAL_TYPE (SafeguardCatalogue, safeguard_catalogue, G_TYPE_OBJECT)

static void
safeguard_catalogue_finalize (GObject *object)
{
  SafeguardCatalogue *self = SAFEGUARD_CATALOGUE (object);

  g_clear_pointer (&self->editions, safeguard_editions_unref);
  g_clear_object (&self->issues);
  g_clear_object (&self->keys);
  g_clear_object (&self->newest);
  g_free ((char *)self->packs_version);
  g_clear_pointer (&self->policies, g_hash_table_unref);
  g_clear_pointer (&self->compiled, g_ptr_array_unref);
  g_clear_pointer (&self->checked, safeguard_layers_unref);
  g_clear_object (&self->complaints);
  g_mutex_clear (&self->lock);

  G_OBJECT_CLASS (safeguard_catalogue_parent_class)->finalize (object);
}

static void
safeguard_catalogue_class_init (SafeguardCatalogueClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = safeguard_catalogue_finalize;
}

static void
safeguard_catalogue_init (SafeguardCatalogue *self)
{
  g_mutex_init (&self->lock);
  self->policies = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_object_unref);
  self->compiled = g_ptr_array_new_with_free_func (g_object_unref);
}

/* What is being put together, and who may have signed what is read from files. */
typedef struct
{
  SafeguardEditions *editions;
  SafeguardTrustedKeys *keys; /* NULL: no signature is looked at */
  GHashTable *images;         /* what the bundled packs were read as */
  SafeguardPrecedence precedence;
  gboolean is_published;
  SafeguardIssueLog *log;
  SafeguardLeavesOut leaves_out; /* NULL: every file of a folder is read */
  const char *release;           /* the version of what is being read; NULL: it is somebody's own */
  const char *pin_notice;
} Loading;

/* @pack: (transfer full), NULL where it could not be read. @signed_by: likewise. */
static void
take_pack (const Loading *loading, SafeguardPack *pack, gboolean is_bundled, char *signed_by)
{
  if (pack == NULL)
    {
      g_free (signed_by);
      return;
    }
  safeguard_pack_set_origin (pack, is_bundled, signed_by);
  safeguard_pack_set_precedence (pack, loading->precedence, loading->is_published);
  safeguard_pack_set_release (pack, loading->release, loading->pin_notice);
  /* The suite checks those that are bundled. */
  if (!is_bundled)
    safeguard_pack_check_sections (pack, loading->log);
  safeguard_editions_add (loading->editions, pack, loading->log);
  safeguard_pack_unref (pack);
}

/* Of the bundled pack that has this name, borrowed, or NULL. */
static GVariant *
find_image (GHashTable *images, const char *path)
{
  g_autofree char *name = g_path_get_basename (path);

  return g_hash_table_lookup (images, name);
}

static SafeguardPack *
read_bundled (const char *name, SafeguardIssueLog *log)
{
  g_autofree char *path = g_strconcat (BUNDLED "/", name, NULL);
  g_autoptr (GBytes) bytes = g_resource_lookup_data (safeguard_packs_get_resource (), path,
                                                     G_RESOURCE_LOOKUP_FLAGS_NONE, NULL);

  return safeguard_pack_read_bundled (name, bytes, log);
}

/* In the order of the alphabet. The images are of all packs or of none, and are asked first: among
 * the resources each name stands beside its text, and to list them brings all into memory. */
static char **
list_bundled (GHashTable *images)
{
  if (g_hash_table_size (images) == 0)
    return g_resource_enumerate_children (safeguard_packs_get_resource (), BUNDLED,
                                          G_RESOURCE_LOOKUP_FLAGS_NONE, NULL);

  GPtrArray *names = g_ptr_array_new ();
  GHashTableIter iter;
  gpointer name;

  g_hash_table_iter_init (&iter, images);
  while (g_hash_table_iter_next (&iter, &name, NULL))
    if (!g_str_equal (name, SAFEGUARD_AUTHORITIES_FILE)
        && !g_str_has_prefix (name, SAFEGUARD_DEFAULTS_PREFIX))
      g_ptr_array_add (names, g_strdup (name));
  g_ptr_array_sort (names, safeguard_compare_strings);
  g_ptr_array_add (names, NULL);

  return (char **)g_ptr_array_free (names, FALSE);
}

/* They are part of the library, and trusted with it. */
static void
add_bundled (const Loading *loading)
{
  g_auto (GStrv) names = list_bundled (loading->images);

  for (guint i = 0; names != NULL && names[i] != NULL; i++)
    {
      GVariant *image = find_image (loading->images, names[i]);

      if (g_str_has_prefix (names[i], SAFEGUARD_MODEL_PREFIX))
        continue;
      take_pack (loading,
                 image != NULL ? safeguard_pack_read_image (names[i], image, loading->log)
                               : read_bundled (names[i], loading->log),
                 TRUE, NULL);
    }
}

/* Those of an earlier release likewise. */
static void
add_kept (const char *name, const char *text, gsize length, gpointer data)
{
  const Loading *loading = data;

  take_pack (loading, safeguard_pack_read (name, text, length, loading->log), TRUE, NULL);
}

/* One byte more than the reader takes is enough to be told that it is too large. */
GBytes *
safeguard_catalogue_read_file (const char *path, GError **error)
{
  return safeguard_file_read (path, SAFEGUARD_DOCUMENT_MAX_BYTES + 1, error);
}

/* The fingerprint of who signed @text, where @keys say that somebody has to. */
static char *
check_signature (SafeguardTrustedKeys *keys, const SafeguardPackText *text, GError **error)
{
  SafeguardPlace place = {text->name, 0, 0, NULL};

  if (keys == NULL)
    return NULL;
  if (text->path != NULL)
    return safeguard_trusted_keys_check_text (keys, text->path, text->bytes, error);

  safeguard_error_set (
      error, SAFEGUARD_ERROR_NOT_SIGNED, &place, NULL,
      "the pack's signature cannot be checked, because the pack was not read from a file");
  return NULL;
}

/* Whether @image is what this very text was read as. */
static gboolean
is_image_of (GVariant *image, const char *text, gsize length)
{
  g_autofree char *digest = image != NULL ? safeguard_digest_of (text, length) : NULL;

  return digest != NULL && g_strcmp0 (safeguard_document_image_get_digest (image), digest) == 0;
}

/* @image: what the bundled pack of this name was read as, which saves reading the same again; or
 * NULL. @signed_by gets the fingerprint of who signed it, or NULL. */
static SafeguardPack *
read_text (SafeguardTrustedKeys *keys,
           const SafeguardPackText *text,
           GVariant *image,
           char **signed_by,
           SafeguardIssueLog *log)
{
  GError *error = NULL;
  gsize length;
  const char *bytes = g_bytes_get_data (text->bytes, &length);
  const char *data = bytes != NULL ? bytes : "";

  *signed_by = check_signature (keys, text, &error);
  if (error == NULL)
    return is_image_of (image, data, length) ? safeguard_pack_read_image (text->name, image, log)
                                             : safeguard_pack_read (text->name, data, length, log);
  safeguard_issue_log_take_error (log, error);

  return NULL;
}

static void
add_file (const Loading *loading, const char *path)
{
  GError *error = NULL;
  g_autoptr (GBytes) bytes = safeguard_catalogue_read_file (path, &error);
  SafeguardPackText text = {path, path, bytes};
  char *signed_by;

  if (error != NULL)
    {
      safeguard_issue_log_take_error (loading->log, error);
      return;
    }

  /* The published packs are mostly those that the library has. */
  GVariant *image = find_image (loading->images, path);
  SafeguardPack *pack = read_text (loading->keys, &text, image, &signed_by, loading->log);
  take_pack (loading, pack, FALSE, signed_by);
}

/* Returns the id of an area that the overlay @pack calls by another @name, or NULL. */
static const char *
find_overlaid_area (SafeguardCatalogue *self, const SafeguardPack *pack, const char **name)
{
  if (!safeguard_pack_is_overlay (pack) || safeguard_pack_is_published (pack))
    return NULL;
  for (const char *const *each = safeguard_pack_get_areas (pack); *each != NULL; each++)
    {
      const char *area
          = safeguard_authorities_has (*each) ? safeguard_catalogue_find_area (self, *each) : NULL;

      *name = *each;
      if (area != NULL && !g_str_equal (area, *each))
        return area;
    }

  return NULL;
}

/* This waits until all packs are read, because an edition may use the short name too. */
static void
move_overlays (SafeguardCatalogue *self)
{
  for (guint i = 0; i < safeguard_editions_get_n_packs (self->editions); i++)
    {
      SafeguardPack *pack = safeguard_editions_get_pack (self->editions, i);
      const char *area, *name;

      while ((area = find_overlaid_area (self, pack, &name)) != NULL)
        safeguard_editions_move_overlay (self->editions, pack, name, area);
    }
}

SafeguardPack *
safeguard_catalogue_read_pack (SafeguardCatalogue *self,
                               const SafeguardPackText *text,
                               SafeguardIssueLog *log)
{
  char *signed_by;
  SafeguardPack *pack = read_text (self->keys, text, NULL, &signed_by, log);
  const char *area, *name;

  while (pack != NULL && (area = find_overlaid_area (self, pack, &name)) != NULL)
    safeguard_pack_rename_area (pack, name, area);
  if (pack != NULL)
    safeguard_pack_set_origin (pack, FALSE, signed_by);
  else
    g_free (signed_by);

  return pack;
}

/* The scenarios that stand beside a pack are none, nor is the schema that an editor looks for. */
gboolean
safeguard_catalogue_is_pack_name (const char *name)
{
  static const char *const endings[] = {".yaml", ".yml", ".json"};

  for (gsize i = 0; i < G_N_ELEMENTS (endings); i++)
    {
      g_autofree char *scenarios = g_strconcat (".scenarios", endings[i], NULL);

      if (g_str_has_suffix (name, endings[i]))
        return !g_str_has_suffix (name, scenarios) && !g_str_has_suffix (name, ".schema.json");
    }

  return FALSE;
}

/* @is_given: somebody named it, and expects packs in it. In one that is searched, a hidden file is
 * what an editor or a system keeps there for itself, such as the lock of a pack that is being
 * written. */
static void
add_directory (const Loading *loading, const char *path, gboolean is_given)
{
  g_autoptr (GDir) directory = g_dir_open (path, 0, NULL);
  g_autoptr (GPtrArray) names = g_ptr_array_new_with_free_func (g_free);
  SafeguardPlace place = {path, 0, 0, NULL};
  const char *name;

  while (directory != NULL && (name = g_dir_read_name (directory)) != NULL)
    if (safeguard_catalogue_is_pack_name (name) && (is_given || *name != '.'))
      g_ptr_array_add (names, g_build_filename (path, name, NULL));

  if (names->len == 0 && is_given)
    safeguard_issue_log_add (loading->log, SAFEGUARD_ERROR_FILE_UNREADABLE, &place, NULL,
                             "the directory does not contain any packs (*.yaml, *.yml or *.json)");
  g_ptr_array_sort (names, safeguard_compare_strings);
  for (guint i = 0; i < names->len; i++)
    {
      const char *file = g_ptr_array_index (names, i);

      if (loading->leaves_out == NULL || !loading->leaves_out (file))
        add_file (loading, file);
    }
}

SafeguardCatalogue *
safeguard_catalogue_load (const SafeguardPackSources *sources, GError **error)
{
  g_autoptr (SafeguardCatalogue) self = g_object_new (SAFEGUARD_TYPE_CATALOGUE, NULL);
  g_autoptr (SafeguardIssueLog) log = safeguard_issue_log_new (FALSE);
  const GArray *folders = sources->folders;
  const char *const *paths = sources->paths;
  Loading loading = {.editions = safeguard_editions_new (),
                     .keys = sources->keys,
                     .images = safeguard_bundled_images_get (),
                     .precedence = SAFEGUARD_PRECEDENCE_BUNDLED,
                     .is_published = TRUE,
                     .log = log,
                     .leaves_out = sources->leaves_out,
                     .release = g_intern_string (sources->release),
                     .pin_notice = sources->pin_notice};

  self->editions = loading.editions;
  self->pin_notice = sources->pin_notice;
  g_set_object (&self->newest, sources->newest);
  g_set_object (&self->keys, sources->keys);
  if (g_strcmp0 (sources->release, safeguard_releases_get_own ()) == 0)
    add_bundled (&loading);
  else if (sources->release != NULL
           && !safeguard_releases_unpack (sources->release, add_kept, &loading, error))
    return NULL;
  for (guint i = 0; folders != NULL && i < folders->len; i++)
    {
      const SafeguardPackFolder *folder = &g_array_index (folders, SafeguardPackFolder, i);

      loading.precedence = folder->precedence;
      loading.is_published = folder->is_published;
      loading.release = folder->version;
      add_directory (&loading, folder->path, FALSE);
    }
  loading.precedence = SAFEGUARD_PRECEDENCE_GIVEN;
  loading.is_published = FALSE;
  loading.release = NULL;
  for (guint i = 0; paths != NULL && paths[i] != NULL; i++)
    if (g_file_test (paths[i], G_FILE_TEST_IS_DIR))
      add_directory (&loading, paths[i], TRUE);
    else
      add_file (&loading, paths[i]);
  move_overlays (self);
  safeguard_editions_check_overlays (self->editions, safeguard_authorities_has, log);
  if (!safeguard_issue_log_check (log, error))
    return NULL;
  self->issues = safeguard_issue_log_to_list (log);

  return g_steal_pointer (&self);
}

/**
 * safeguard_catalogue_new:
 * @paths: (nullable) (array zero-terminated=1) (element-type filename):
 *   files and directories with more
 *   packs, or %NULL
 * @error: return location for an error
 *
 * Reads the packs that come with the library, those that are installed on this
 * machine (see [ctor@Catalogue.new_installed]), and those in @paths: each a file,
 * or a directory whose *.yaml, *.yml and *.json files are packs, but for the
 * scenarios (*.scenarios.yaml) beside them. A pack in @paths takes the place of the
 * one with its id that came with the library, and answers for its area on the days on
 * which it is in force.
 *
 * A key that this version does not know is a warning here, found by
 * [method@Catalogue.get_issues], so that a pack written for a newer version
 * still serves. [method@Catalogue.check_pack] is the strict reading for authors.
 *
 * Errors: any that a pack can have; nothing is loaded then.
 *
 * Returns: (transfer full): a new catalogue
 *
 * Since: 1.0
 */
SafeguardCatalogue *
safeguard_catalogue_new (const char *const *paths, GError **error)
{
  g_return_val_if_fail (error == NULL || *error == NULL, NULL);

  return safeguard_catalogue_new_installed (paths, NULL, error);
}

/**
 * safeguard_catalogue_new_bundled:
 * @error: return location for an error
 *
 * Reads only the packs that come with the library. Use this where every machine must give the same
 * answer, as in a database index. Otherwise use [ctor@Catalogue.new], because installed packs may
 * have newer rules or earlier due dates.
 *
 * Returns: (transfer full): a new catalogue
 *
 * Since: 1.15
 */
SafeguardCatalogue *
safeguard_catalogue_new_bundled (GError **error)
{
  g_return_val_if_fail (error == NULL || *error == NULL, NULL);

  const SafeguardPackSources sources = {.release = safeguard_releases_get_own ()};

  return safeguard_catalogue_load (&sources, error);
}

/**
 * safeguard_catalogue_new_signed:
 * @paths: (nullable) (array zero-terminated=1) (element-type filename):
 *   files and directories with more
 *   packs, or %NULL
 * @keys: whose packs are trusted
 * @error: return location for an error
 *
 * As [ctor@Catalogue.new], but reads a pack from a file only if the file is as
 * the holder of one of @keys signed it. That holds of @paths, of installed packs and of each pack
 * that is tried on top of the catalogue later: [method@Catalogue.read_policy],
 * [method@Catalogue.with_pack] and [method@Catalogue.check_pack] refuse any other,
 * and a [class@Door] the text of a pack in a request, which has no signature. The
 * packs that come with the library are trusted as part of it. What is read is the
 * text that was checked.
 *
 * Errors: as for [ctor@Catalogue.new]; %SAFEGUARD_ERROR_NOT_SIGNED,
 * %SAFEGUARD_ERROR_MALFORMED_SIGNATURE or %SAFEGUARD_ERROR_WRONG_SIGNATURE for
 * any one pack. Nothing is loaded then.
 *
 * Returns: (transfer full): a new catalogue
 *
 * Since: 1.0
 */
SafeguardCatalogue *
safeguard_catalogue_new_signed (const char *const *paths,
                                SafeguardTrustedKeys *keys,
                                GError **error)
{
  g_return_val_if_fail (SAFEGUARD_IS_TRUSTED_KEYS (keys), NULL);
  g_return_val_if_fail (error == NULL || *error == NULL, NULL);

  return safeguard_catalogue_new_installed (paths, keys, error);
}

/**
 * safeguard_catalogue_new_installed:
 * @paths: (nullable) (array zero-terminated=1) (element-type filename):
 *   files and directories with more
 *   packs, or %NULL
 * @keys: (nullable): whose packs are trusted, or %NULL if no signature is wanted
 * @error: return location for an error
 *
 * The same as [ctor@Catalogue.new], or with @keys as [ctor@Catalogue.new_signed].
 * The installed packs are those in `safeguard/packs`
 * under `XDG_DATA_HOME` and each of `XDG_DATA_DIRS`, and in the folders in it.
 * This is what the command line reads, and a door of plain C. Where the variable
 * `SAFEGUARD_PACKS_VERSION` names a version, it is [ctor@Catalogue.new_pinned] with
 * that.
 *
 * Of two packs with one id, a pack in @paths is taken before an installed one, that
 * of the user before that of the system, and any of these before the one that came
 * with the library. Of two editions of an area, the same order says which answers
 * on the days that both cover.
 *
 * Errors: as for [ctor@Catalogue.new_signed]; %SAFEGUARD_ERROR_PACKS_NOT_HELD.
 * Nothing is loaded then.
 *
 * Returns: (transfer full): a new catalogue
 *
 * Since: 1.1
 */
SafeguardCatalogue *
safeguard_catalogue_new_installed (const char *const *paths,
                                   SafeguardTrustedKeys *keys,
                                   GError **error)
{
  g_return_val_if_fail (keys == NULL || SAFEGUARD_IS_TRUSTED_KEYS (keys), NULL);
  g_return_val_if_fail (error == NULL || *error == NULL, NULL);

  return safeguard_catalogue_new_installed_but (NULL, paths, keys, NULL, error);
}

/**
 * safeguard_catalogue_get_packs_version:
 * @self: a catalogue
 *
 * Gets the version of the packs that answer: the day that they are of, such as
 * "2026.12.26". Where packs of several versions are held together, as those of an
 * installed package and some of the library, the versions are joined by "+", the
 * newest first. "+own" ends it where packs or overlays of your own are among them.
 * Each answer of a [class@Door] has it as `packs_version`.
 *
 * Returns: (transfer none): the version
 *
 * Since: 1.2
 */
const char *
safeguard_catalogue_get_packs_version (SafeguardCatalogue *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_CATALOGUE (self) && self->editions != NULL, NULL);

  if (g_once_init_enter (&self->packs_version))
    g_once_init_leave (&self->packs_version,
                       (gsize)safeguard_catalogue_name_versions (self->editions));

  return (const char *)self->packs_version;
}

const char *
safeguard_catalogue_get_pin_notice (SafeguardCatalogue *self)
{
  return self->pin_notice;
}

SafeguardCatalogue *
safeguard_catalogue_peek_newest (SafeguardCatalogue *self)
{
  return self->newest;
}

SafeguardEditions *
safeguard_catalogue_peek_editions (SafeguardCatalogue *self)
{
  return self->editions;
}

SafeguardCatalogue *
safeguard_catalogue_new_over (SafeguardCatalogue *self,
                              SafeguardEditions *editions,
                              GListModel *issues)
{
  SafeguardCatalogue *other = g_object_new (SAFEGUARD_TYPE_CATALOGUE, NULL);

  other->editions = editions;
  other->issues = issues;
  if (self == NULL)
    return other;
  g_set_object (&other->keys, self->keys);
  g_set_object (&other->newest, self->newest);
  other->pin_notice = self->pin_notice;

  return other;
}

SafeguardCatalogue *
safeguard_catalogue_as_known_at (SafeguardCatalogue *self, gint64 known)
{
  return safeguard_catalogue_new_over (self, safeguard_editions_as_known (self->editions, known),
                                       g_object_ref (self->issues));
}

/**
 * safeguard_catalogue_as_known:
 * @self: a catalogue
 * @known: a moment
 *
 * Gets the catalogue as it was: without editions and bank holidays that were
 * published after that moment. An edition that one of these took the place of is
 * still in force.
 *
 * Returns: (transfer full): a view of the catalogue
 *
 * Since: 1.0
 */
SafeguardCatalogue *
safeguard_catalogue_as_known (SafeguardCatalogue *self, GDateTime *known)
{
  g_return_val_if_fail (SAFEGUARD_IS_CATALOGUE (self) && self->editions != NULL, NULL);
  g_return_val_if_fail (known != NULL, NULL);

  SafeguardMoment moment = safeguard_moment_from_date_time (known);

  return safeguard_catalogue_as_known_at (self, moment.instant);
}

/**
 * safeguard_catalogue_get_areas:
 * @self: a catalogue
 *
 * Gets the areas for which there is an edition.
 *
 * Returns: (transfer full) (array zero-terminated=1): the areas, in
 *   alphabetical order
 *
 * Since: 1.0
 */
char **
safeguard_catalogue_get_areas (SafeguardCatalogue *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_CATALOGUE (self) && self->editions != NULL, NULL);

  g_autofree const char **areas = safeguard_editions_get_areas (self->editions);

  return g_strdupv ((char **)areas);
}

/**
 * safeguard_catalogue_get_editions:
 * @self: a catalogue
 *
 * Gets every edition, by area and by the day on which it comes into force.
 *
 * Returns: (transfer full): a list of [class@Edition]
 *
 * Since: 1.0
 */
GListModel *
safeguard_catalogue_get_editions (SafeguardCatalogue *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_CATALOGUE (self) && self->editions != NULL, NULL);

  GPtrArray *items = g_ptr_array_new ();
  guint n = safeguard_editions_get_n_packs (self->editions);

  for (guint i = 0; i < n; i++)
    g_ptr_array_add (items,
                     safeguard_edition_new (safeguard_editions_get_pack (self->editions, i)));

  return safeguard_list_new_take (SAFEGUARD_TYPE_EDITION, items);
}

/**
 * safeguard_catalogue_get_issues:
 * @self: a catalogue
 *
 * Gets what was found in the packs and did not stop them from being read.
 *
 * Returns: (transfer full): a list of [class@Issue]
 *
 * Since: 1.0
 */
GListModel *
safeguard_catalogue_get_issues (SafeguardCatalogue *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_CATALOGUE (self) && self->editions != NULL, NULL);

  return g_object_ref (self->issues);
}

/* Every request makes a key, and printf() would take longer than the search. */
char *
safeguard_catalogue_make_key (const char *area,
                              SafeguardDayNumber day,
                              const char *variant,
                              gboolean with_model)
{
  char digits[2 * sizeof day + 1] = "";

  for (guint i = 0; i < 2 * sizeof day; i++)
    digits[i] = (char)('a' + ((day >> (4 * i)) & 15));

  return g_strconcat (digits, area, variant, with_model ? "/model" : NULL, NULL);
}

SafeguardPolicy *
safeguard_catalogue_find_kept (SafeguardCatalogue *self, const char *key)
{
  SafeguardPolicy *policy;

  g_mutex_lock (&self->lock);
  policy = g_hash_table_lookup (self->policies, key);
  if (policy != NULL)
    g_object_ref (policy);
  g_mutex_unlock (&self->lock);

  return policy;
}

void
safeguard_catalogue_keep (SafeguardCatalogue *self, const char *key, SafeguardPolicy *policy)
{
  g_autoptr (GHashTable) full = NULL; /* let go of when others may go on */

  g_mutex_lock (&self->lock);
  if (g_hash_table_size (self->policies) >= MAX_KEPT)
    {
      full = self->policies;
      self->policies = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_object_unref);
    }
  g_hash_table_insert (self->policies, g_strdup (key), g_object_ref (policy));
  g_mutex_unlock (&self->lock);
}

GListModel *
safeguard_catalogue_find_checked (SafeguardCatalogue *self, const SafeguardLayers *layers)
{
  GListModel *complaints = NULL;

  g_mutex_lock (&self->lock);
  if (self->checked != NULL
      && safeguard_layers_get_on (self->checked) == safeguard_layers_get_on (layers)
      && safeguard_layers_are_same (self->checked, layers))
    complaints = g_object_ref (self->complaints);
  g_mutex_unlock (&self->lock);

  return complaints;
}

void
safeguard_catalogue_keep_checked (SafeguardCatalogue *self,
                                  SafeguardLayers *layers,
                                  GListModel *complaints)
{
  g_autoptr (SafeguardLayers) before = NULL;

  g_mutex_lock (&self->lock);
  before = self->checked;
  self->checked = safeguard_layers_ref (layers);
  g_set_object (&self->complaints, complaints);
  g_mutex_unlock (&self->lock);
}

/* A compiled policy of the same packs and decisions; a new reference, or NULL. */
static SafeguardPolicy *
find_same (SafeguardCatalogue *self, const SafeguardLayers *layers)
{
  SafeguardPolicy *found = NULL;

  g_mutex_lock (&self->lock);
  for (guint i = self->compiled->len; i > 0 && found == NULL; i--)
    {
      SafeguardPolicy *policy = g_ptr_array_index (self->compiled, i - 1);

      if (safeguard_layers_are_same (safeguard_policy_peek_layers (policy), layers))
        {
          found = g_object_ref (policy);
          g_ptr_array_add (self->compiled, g_ptr_array_steal_index (self->compiled, i - 1));
        }
    }
  g_mutex_unlock (&self->lock);

  return found;
}

static void
keep_compiled (SafeguardCatalogue *self, SafeguardPolicy *policy)
{
  g_autoptr (SafeguardPolicy) oldest = NULL;

  g_mutex_lock (&self->lock);
  if (self->compiled->len >= MAX_COMPILED)
    oldest = g_ptr_array_steal_index (self->compiled, 0);
  g_ptr_array_add (self->compiled, g_object_ref (policy));
  g_mutex_unlock (&self->lock);
}

SafeguardPolicy *
safeguard_catalogue_compile (SafeguardCatalogue *self, SafeguardLayers *layers, GError **error)
{
  g_autoptr (SafeguardPolicy) same = find_same (self, layers);
  SafeguardPolicy *policy;

  const char *asked = safeguard_layers_get_asked (layers);

  /* An unrecognised name may be a typo, so it is never presented as the name of a council. */
  if (asked == NULL || safeguard_catalogue_find_area (self, asked) != NULL)
    safeguard_layers_take_called (
        layers,
        safeguard_area_to_name (asked != NULL ? asked : safeguard_layers_get_area (layers)));
  safeguard_layers_take_expired_overlays (
      layers, safeguard_old_rules_describe_overlays (self->editions, layers));
  if (same != NULL)
    {
      policy = safeguard_policy_on (same, layers);
      safeguard_layers_unref (layers);
      return policy;
    }

  policy = safeguard_policy_compile_or_fail (layers, error);
  if (policy != NULL)
    keep_compiled (self, policy);

  return policy;
}

SafeguardPolicy *
safeguard_catalogue_get_policy_on (SafeguardCatalogue *self,
                                   const char *area,
                                   SafeguardDayNumber day,
                                   GError **error)
{
  g_autoptr (SafeguardPlaceNote) place = safeguard_catalogue_find_place_on (self, area, day);
  const char *council = place != NULL ? safeguard_catalogue_find_area (self, area) : NULL;

  if (council == NULL
      || (safeguard_editions_find_area (self->editions, council) == NULL
          && safeguard_adopts_find (self->editions, council, day, "by") == NULL))
    return safeguard_catalogue_get_in_force (self, area, day, FALSE, error);

  return safeguard_policy_take_for_place (
      safeguard_catalogue_get_in_force (self, council, day, FALSE, error), place);
}

SafeguardPolicy *
safeguard_catalogue_get_in_force (SafeguardCatalogue *self,
                                  const char *area,
                                  SafeguardDayNumber day,
                                  gboolean with_model,
                                  GError **error)
{
  g_autofree char *key = safeguard_catalogue_make_key (area, day, "", with_model);
  SafeguardPolicy *policy = safeguard_catalogue_find_kept (self, key);
  SafeguardLayers *layers = NULL;

  if (policy != NULL)
    return policy;

  if (safeguard_editions_find_area (self->editions, area) == NULL
      && safeguard_adopts_find (self->editions, area, day, "by") == NULL)
    safeguard_catalogue_refuse_area (self, area, error);
  else
    layers = safeguard_editions_resolve (self->editions, area, day, error);
  if (layers != NULL && with_model)
    safeguard_bundled_model_suggest (layers);
  safeguard_regional_rules_add (self, area, layers);
  policy = layers != NULL ? safeguard_catalogue_compile (self, layers, error) : NULL;
  if (policy != NULL)
    safeguard_catalogue_keep (self, key, policy);

  return policy;
}

/**
 * safeguard_catalogue_get_policy:
 * @self: a catalogue
 * @area: an area, such as "stockport"
 * @on: the day whose editions are meant
 * @error: return location for an error
 *
 * Gets the arrangements of an area that are in force on a day.
 *
 * Errors: %SAFEGUARD_ERROR_UNKNOWN_AREA, naming the nearest;
 * %SAFEGUARD_ERROR_NO_EDITION, naming the nearest;
 * %SAFEGUARD_ERROR_LAYER_CYCLE; %SAFEGUARD_ERROR_IMPOSSIBLE_DATE; any that a
 * section of a pack can have.
 *
 * Returns: (transfer full): the policy
 *
 * Since: 1.0
 */
SafeguardPolicy *
safeguard_catalogue_get_policy (SafeguardCatalogue *self,
                                const char *area,
                                const GDate *on,
                                GError **error)
{
  g_return_val_if_fail (SAFEGUARD_IS_CATALOGUE (self) && self->editions != NULL, NULL);
  g_return_val_if_fail (area != NULL, NULL);
  g_return_val_if_fail (on != NULL, NULL);
  g_return_val_if_fail (error == NULL || *error == NULL, NULL);

  SafeguardDayNumber number = safeguard_day_number_from_date (on);
  if (number == 0)
    {
      safeguard_error_set (error, SAFEGUARD_ERROR_IMPOSSIBLE_DATE, NULL, NULL,
                           "the date is not valid");
      return NULL;
    }

  return safeguard_catalogue_get_policy_on (self, area, number, error);
}

/**
 * safeguard_policy_load:
 * @area: an area, such as "stockport"
 * @on: the day whose editions are meant
 * @error: return location for an error
 *
 * Gets the arrangements of an area that are in force on a day, from the packs
 * that come with the library and those that are installed. They are read once,
 * on first use. To read them again, or to add other packs, make a [class@Catalogue]
 * and call [method@Catalogue.get_policy].
 *
 * Errors: as for [method@Catalogue.get_policy].
 *
 * Returns: (transfer full): the policy
 *
 * Since: 1.0
 */
SafeguardPolicy *
safeguard_policy_load (const char *area, const GDate *on, GError **error)
{
  g_return_val_if_fail (area != NULL, NULL);
  g_return_val_if_fail (on != NULL, NULL);
  g_return_val_if_fail (error == NULL || *error == NULL, NULL);

  SafeguardCatalogue *catalogue = safeguard_catalogue_peek_default (error);

  return catalogue != NULL ? safeguard_catalogue_get_policy (catalogue, area, on, error) : NULL;
}
