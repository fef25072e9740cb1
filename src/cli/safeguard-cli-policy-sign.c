/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <string.h>

#include "safeguard-cli-json-private.h"
#include "safeguard-cli-private.h"
#include "safeguard-json-private.h"
#include "safeguard-request-private.h"
#include "safeguard-trusted-keys-private.h"

/* Signatures are of files, and the door opens none: these two verbs do without it. */

static struct
{
  char **keys;
} options;

static const GOptionEntry option_entries[] = {
    {"key", 0, 0, G_OPTION_ARG_FILENAME_ARRAY, &options.keys,
     "the private key to sign with, or a trusted public key to verify with (may be repeated)",
     "FILE"},
    {NULL},
};

static void
print_signed (SafeguardCommand *command, JsonObject *answer, SafeguardPage *page)
{
  g_autofree char *text
      = g_strconcat ("signed with the key ", safeguard_json_text (answer, "key"), NULL);
  g_autofree char *first = g_strconcat (safeguard_json_text (answer, "file"), ": ", NULL);

  safeguard_page_paragraph (page, SAFEGUARD_TONE_PLAIN, first, text);
}

typedef struct
{
  const char *file;
  const char *key;
} Signed;

static void
write_signed (gpointer item, SafeguardJson *builder)
{
  const Signed *self = item;

  safeguard_door_begin_answer (builder);
  safeguard_json_add_text (builder, "file", self->file);
  safeguard_json_add_text (builder, "key", self->key);
  safeguard_door_add_version (NULL, builder);
  safeguard_json_end_object (builder);
}

/* Prints the fingerprint (transfer full), or the error. */
static int
conclude (SafeguardCommand *command, const char *file, char *fingerprint, GError *error)
{
  g_autofree char *key = fingerprint;
  g_autofree char *name = g_filename_display_name (file);
  g_autoptr (JsonNode) answer = error != NULL
                                    ? safeguard_json_read_error (error)
                                    : safeguard_json_build (write_signed, &(Signed){name, key});

  return safeguard_command_print (command, answer, print_signed);
}

static int
sign (SafeguardCommand *command)
{
  g_autoptr (GError) error = NULL;

  if (!safeguard_command_check_arguments (command, 1, 1))
    return SAFEGUARD_EXIT_MISUSED;
  if (options.keys == NULL || g_strv_length (options.keys) != 1)
    return safeguard_command_misuse (command, "exactly one --key is needed\n"
                                              "Give the private key to sign with.");

  char *key = safeguard_sign_file_full (command->rest[0], options.keys[0], command->force, &error);

  return conclude (command, command->rest[0], key, error);
}

static int
verify (SafeguardCommand *command)
{
  g_autoptr (GError) error = NULL;
  char *key = NULL;

  if (!safeguard_command_check_arguments (command, 1, 1))
    return SAFEGUARD_EXIT_MISUSED;
  if (options.keys == NULL)
    return safeguard_command_misuse (command, "--key is missing\n"
                                              "Give the public key of a signer that you trust.");

  g_autoptr (SafeguardTrustedKeys) keys
      = safeguard_trusted_keys_new ((const char *const *)options.keys, &error);
  if (keys != NULL)
    key = safeguard_trusted_keys_check_file (keys, command->rest[0], &error);

  return conclude (command, command->rest[0], key, error);
}

const SafeguardCliVerb safeguard_cli_policy_sign = {
    .name = "policy sign",
    .arguments = "FILE",
    .summary = "sign a pack, and write the signature to FILE.sig",
    .details = "The key is an Ed25519 private key in PEM format, without a passphrase. To create\n"
               "a private key and its public key, run:\n"
               "  openssl genpkey -algorithm ed25519 -out private.pem\n"
               "  openssl pkey -in private.pem -pubout -out public.pem\n\n"
               "Examples:\n"
               "  safeguard policy sign --key private.pem our-town-2027.yaml",
    .options = {option_entries, safeguard_cli_json_options, safeguard_cli_force_options},
    .run = sign,
};

const SafeguardCliVerb safeguard_cli_policy_verify = {
    .name = "policy verify",
    .arguments = "FILE",
    .summary = "check that a pack is unchanged since a trusted key signed it",
    .details = "Checks the signature in FILE.sig. The exit status is 1 if FILE has changed since\n"
               "it was signed, or was not signed with a key given in --key. To make other\n"
               "commands check their packs in the same way, use --require-signed --key FILE.\n\n"
               "Examples:\n"
               "  safeguard policy verify --key public.pem our-town-2027.yaml\n"
               "  safeguard risk --require-signed --key public.pem --packs our-town-2027.yaml \\\n"
               "    --policy our-town --score 12",
    .options = {option_entries, safeguard_cli_json_options},
    .run = verify,
};
