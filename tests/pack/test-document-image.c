/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <string.h>

#include "safeguard-bundled-images-private.h"
#include "safeguard-digest-private.h"
#include "safeguard-document-image-private.h"
#include "safeguard-document-lazy-private.h"
#include "safeguard-document-private.h"
#include "safeguard-packs.h"

#define DIGEST "sha256:0"

/* The naive comparison: everything that a node knows, in the order of the tree. */
static void
assert_same (const SafeguardNode *a, const SafeguardNode *b)
{
  const SafeguardNode *child = b->first;

  g_assert_cmpint (a->kind, ==, b->kind);
  g_assert_cmpint (a->quoted, ==, b->quoted);
  g_assert_cmpstr (a->text, ==, b->text);
  g_assert_cmpstr (a->key, ==, b->key);
  g_assert_cmpuint (a->line, ==, b->line);
  g_assert_cmpuint (a->column, ==, b->column);
  g_assert_cmpuint (a->key_line, ==, b->key_line);
  g_assert_cmpuint (a->key_column, ==, b->key_column);
  g_assert_cmpuint (a->n_children, ==, b->n_children);
  SAFEGUARD_NODE_FOREACH (own, a)
    {
      g_assert_nonnull (child);
      g_assert_true (own->parent == a);
      g_assert_true (child->parent == b && child->document == b->document);
      assert_same (own, child);
      child = child->next;
    }
  g_assert_null (child);
}

static SafeguardDocument *
read_text (const char *text)
{
  g_autoptr (GError) error = NULL;
  SafeguardDocument *document = safeguard_document_read ("a.yaml", text, strlen (text), &error);

  g_assert_no_error (error);

  return document;
}

static void
test_round_trip (gconstpointer data)
{
  g_autoptr (SafeguardDocument) document = read_text (data);
  g_autoptr (GVariant) image = g_variant_ref_sink (safeguard_document_to_image (document, DIGEST));
  g_autoptr (SafeguardDocument) again = safeguard_document_from_image ("b.yaml", image, DIGEST);

  g_assert_nonnull (again);
  g_assert_cmpstr (safeguard_document_get_name (again), ==, "b.yaml");
  g_assert_null (safeguard_document_get_root (again)->parent);
  assert_same (safeguard_document_get_root (document), safeguard_document_get_root (again));
}

/* Whoever asks for one section has it whole, and the rest can be had later. */
static void
test_by_section (void)
{
  static const char *const frame[] = {"b", NULL};
  g_autoptr (SafeguardDocument) document
      = read_text ("a: {c: [1, 2]}\nb: {d: 3}\ne: {off: no}\nf: g");
  g_autoptr (GVariant) image = g_variant_ref_sink (safeguard_document_to_image (document, DIGEST));
  g_autoptr (SafeguardDocument) again = safeguard_document_begin_image ("a", image, DIGEST, frame);
  const SafeguardNode *root = safeguard_document_get_root (again);
  const SafeguardNode *whole = safeguard_document_get_root (document);

  assert_same (safeguard_node_get (whole, "b"), safeguard_node_get (root, "b"));
  safeguard_document_complete_section (again, safeguard_node_get (root, "a"));
  assert_same (safeguard_node_get (whole, "a"), safeguard_node_get (root, "a"));
  safeguard_document_complete (again);
  safeguard_document_complete_section (again, safeguard_node_get (root, "e"));
  assert_same (whole, root);
}

static void
test_switched_off (void)
{
  g_autoptr (SafeguardDocument) with = read_text ("a: {off: no}");
  g_autoptr (SafeguardDocument) without = read_text ("a: {on: no}");
  g_autoptr (GVariant) one = g_variant_ref_sink (safeguard_document_to_image (with, DIGEST));
  g_autoptr (GVariant) two = g_variant_ref_sink (safeguard_document_to_image (without, DIGEST));
  g_autoptr (SafeguardDocument) with_again = safeguard_document_from_image ("a", one, DIGEST);
  g_autoptr (SafeguardDocument) without_again = safeguard_document_from_image ("a", two, DIGEST);

  g_assert_true (safeguard_document_may_switch_off (with));
  g_assert_true (safeguard_document_may_switch_off (with_again));
  g_assert_false (safeguard_document_may_switch_off (without_again));
}

/* An image of another text, or of no kind that this version knows, is not taken. */
static void
test_unfit (void)
{
  g_autoptr (SafeguardDocument) document = read_text ("a: 1");
  g_autoptr (GVariant) image = g_variant_ref_sink (safeguard_document_to_image (document, DIGEST));
  g_autoptr (GVariant) swapped = g_variant_byteswap (image);
  g_autoptr (GVariant) other = g_variant_ref_sink (g_variant_new_string ("a: 1"));

  g_assert_null (safeguard_document_from_image ("a", image, "sha256:1"));
  g_assert_null (safeguard_document_from_image ("a", swapped, DIGEST));
  g_assert_null (safeguard_document_from_image ("a", other, DIGEST));
}

/* Its nodes are one block, behind which nothing may be written. */
static void
test_complete (void)
{
  if (g_test_subprocess ())
    {
      g_autoptr (SafeguardDocument) document = read_text ("a: 1");
      g_autoptr (GVariant) image
          = g_variant_ref_sink (safeguard_document_to_image (document, DIGEST));
      g_autoptr (SafeguardDocument) again = safeguard_document_from_image ("b", image, DIGEST);

      safeguard_document_add_node (again);
      return;
    }

  g_test_trap_subprocess (NULL, 0, 0);
  g_test_trap_assert_failed ();
  g_test_trap_assert_stderr ("*image == NULL*");
}

/* The image of the file @name in the resource @folder is what its text says. */
static void
check_bundled (GVariant *images, const char *folder, const char *name)
{
  g_autofree char *path = g_strconcat ("/org/safeguard/", folder, "/", name, NULL);
  g_autoptr (GBytes) text = g_resource_lookup_data (safeguard_packs_get_resource (), path,
                                                    G_RESOURCE_LOOKUP_FLAGS_NONE, NULL);
  g_autoptr (GVariant) image
      = g_variant_lookup_value (images, g_str_equal (folder, "defaults") ? path : name, NULL);
  gsize length;
  const char *data = g_bytes_get_data (text, &length);
  g_autofree char *digest = safeguard_digest_of (data, length);
  g_autoptr (SafeguardDocument) read = safeguard_document_read (name, data, length, NULL);

  g_test_message ("%s", name);
  g_assert_nonnull (image);
  g_autoptr (SafeguardDocument) taken = safeguard_document_from_image (name, image, digest);
  g_assert_nonnull (taken);
  assert_same (safeguard_document_get_root (read), safeguard_document_get_root (taken));

  g_autoptr (SafeguardDocument) lazy
      = safeguard_document_read_lazily (name, text, (const char *const[]){NULL}, NULL);
  g_assert_nonnull (lazy);
  safeguard_document_complete (lazy);
  assert_same (safeguard_document_get_root (read), safeguard_document_get_root (lazy));
}

static void
test_lazy (void)
{
  g_autofree char *word = g_strnfill (1000, 'x');
  g_autofree char *text
      = g_strdup_printf ("a:\n  x: %s\nb:\n- %s\n# c\nc:\n  y: %s", word, word, word);
  g_autoptr (GBytes) bytes = g_bytes_new (text, strlen (text));
  g_autoptr (SafeguardDocument) whole = read_text (text);
  g_autoptr (SafeguardDocument) lazy
      = safeguard_document_read_lazily ("a.yaml", bytes, (const char *const[]){"a", NULL}, NULL);

  assert_same (safeguard_node_get (whole->root, "a"), safeguard_node_get (lazy->root, "a"));
  safeguard_document_complete_section (
      lazy, safeguard_node_get (safeguard_document_get_root (lazy), "b"));
  assert_same (safeguard_node_get (whole->root, "b"), safeguard_node_get (lazy->root, "b"));
  g_assert_null (safeguard_node_get (lazy->root, "c")->first);
  safeguard_document_complete (lazy);
  assert_same (whole->root, lazy->root);
}

/* What the library says does not depend on whether it was built with images. */
static void
test_bundled (void)
{
  g_autoptr (GVariant) images = g_variant_ref_sink (g_variant_new_from_data (
      G_VARIANT_TYPE_VARDICT, safeguard_images_data, safeguard_images_size, FALSE, NULL, NULL));
  g_auto (GStrv) names = g_resource_enumerate_children (
      safeguard_packs_get_resource (), "/org/safeguard/packs", G_RESOURCE_LOOKUP_FLAGS_NONE, NULL);

  g_assert_cmpuint (g_strv_length (names), >, 10);
  /* And the list of authorities, four files of the model and 13 of defaults. */
  g_assert_cmpuint (g_strv_length (names) + 18, ==, g_variant_n_children (images));
  for (guint i = 0; names[i] != NULL; i++)
    check_bundled (images, "packs", names[i]);
  check_bundled (images, "authorities", "england.yaml");
  check_bundled (images, "models", "model-2026.yaml");
  check_bundled (images, "defaults", "england-casework.yaml");
  check_bundled (images, "defaults", "entry-names.yaml");
  check_bundled (images, "defaults", "form-groups.yaml");
  check_bundled (images, "defaults", "other-names.yaml");
  check_bundled (images, "defaults", "incident-casework.yaml");
  check_bundled (images, "defaults", "record-documents.yaml");
  check_bundled (images, "defaults", "subject-handles.yaml");
  check_bundled (images, "defaults", "task-outcomes.yaml");
  check_bundled (images, "defaults", "text-reading.yaml");
  check_bundled (images, "defaults", "record-steps.yaml");
  check_bundled (images, "defaults", "review-checklist.yaml");
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);

  g_test_add_data_func ("/document-image/scalar", "alone", test_round_trip);
  g_test_add_data_func ("/document-image/nothing", "a:\nb: ''", test_round_trip);
  g_test_add_data_func ("/document-image/nested", "a: [1, {b: 'x', c: []}, [[2]]]\nd: {}\na2: a",
                        test_round_trip);
  g_test_add_data_func ("/document-image/aliases", "a: &x {b: [1, 2]}\nc: *x\nd: [*x, *x]",
                        test_round_trip);
  g_test_add_func ("/document-image/by-section", test_by_section);
  g_test_add_func ("/document-image/switched-off", test_switched_off);
  g_test_add_func ("/document-image/unfit", test_unfit);
  g_test_add_func ("/document-image/complete", test_complete);
  g_test_add_func ("/document-image/lazy", test_lazy);
  g_test_add_func ("/document-image/bundled", test_bundled);

  return g_test_run ();
}
