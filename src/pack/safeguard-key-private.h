/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <safeguard/safeguard.h>

/* The size of any Ed25519 signature. */
#define SAFEGUARD_SIGNATURE_BYTES 64

/* An EVP_PKEY, declared here so that callers need no OpenSSL header. */
typedef struct evp_pkey_st SafeguardKey;

/* A public key as PEM or as its 32 bytes. NULL with SAFEGUARD_ERROR_UNUSABLE_KEY. */
SafeguardKey *safeguard_key_read_public (const char *path, GError **error);
/* A private key as PEM, without a passphrase: nothing here could ask for it. */
SafeguardKey *safeguard_key_read_private (const char *path, GError **error);
/* "sha256:..." over the public key in DER form; (transfer full). */
char *safeguard_key_get_fingerprint (SafeguardKey *key);

void safeguard_key_free (SafeguardKey *key);

/* Sets *@good to whether @signature is the key's for @text, which is from @path. Fails with
 * UNUSABLE_KEY if OpenSSL cannot check it, which does not mean that it is bad. */
gboolean safeguard_key_verify (SafeguardKey *key,
                               const char *path,
                               GBytes *text,
                               GBytes *signature,
                               gboolean *good,
                               GError **error);
/* Fails with UNUSABLE_KEY, at the key's @path, if OpenSSL cannot sign. (transfer full) */
GBytes *safeguard_key_sign (SafeguardKey *key, const char *path, GBytes *text, GError **error);
