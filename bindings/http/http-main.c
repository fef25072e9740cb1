/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads the options of safeguard-http, and the files that they name. */
#include <locale.h>
#include <string.h>

#include "http-answer.h"
#include "http-server.h"
#include "safeguard-to-utf8-private.h"

/* The library reads no larger request. */
#define MAX_BODY (8 << 20)
#define MIN_TOKEN_LENGTH 32

static HttpSettings settings = {.port = 8080,
                                .max_body = MAX_BODY,
                                .max_connections = 128,
                                .idle_seconds = 15,
                                .batch_seconds = 100};
static char *address, *token_file, *certificate_file, *key_file, *packs_version, **packs;
static gboolean shows_version;

static const GOptionEntry entries[] = {
    {"address", 0, 0, G_OPTION_ARG_STRING, &address,
     "Listen on this IP address (default: 127.0.0.1)", "IP"},
    {"port", 0, 0, G_OPTION_ARG_INT, &settings.port,
     "Listen on this port, or any free one for 0 (default: 8080)", "N"},
    {"packs", 0, 0, G_OPTION_ARG_FILENAME_ARRAY, &packs,
     "Load a pack, an overlay or a folder of them (can be repeated)", "PATH"},
    {"packs-version", 0, 0, G_OPTION_ARG_STRING, &packs_version, "Use this release of the packs",
     "VERSION"},
    {"token-file", 0, 0, G_OPTION_ARG_FILENAME, &token_file, "Require the token in this file",
     "FILE"},
    {"certificate", 0, 0, G_OPTION_ARG_FILENAME, &certificate_file,
     "Use HTTPS, with this PEM certificate", "FILE"},
    {"key", 0, 0, G_OPTION_ARG_FILENAME, &key_file, "The certificate's private key", "FILE"},
    {"behind-tls-proxy", 0, 0, G_OPTION_ARG_NONE, &settings.is_behind_proxy,
     "A proxy provides HTTPS", NULL},
    {"allow-origin", 0, 0, G_OPTION_ARG_STRING, &settings.origin,
     "Accept calls from one website's pages", "ORIGIN"},
    {"max-body", 0, 0, G_OPTION_ARG_INT, &settings.max_body, "The largest body (default: 8388608)",
     "BYTES"},
    {"max-connections", 0, 0, G_OPTION_ARG_INT, &settings.max_connections,
     "The most connections at once (default: 128)", "N"},
    {"idle-seconds", 0, 0, G_OPTION_ARG_INT, &settings.idle_seconds,
     "Close a silent connection after this time (default: 15)", "N"},
    {"batch-seconds", 0, 0, G_OPTION_ARG_INT, &settings.batch_seconds,
     "Stop a request after this time (default: 100)", "N"},
    {"version", 0, 0, G_OPTION_ARG_NONE, &shows_version, "Show the version", NULL},
    {NULL},
};

static gboolean
require (gboolean is_valid, const char *message, GError **error)
{
  if (!is_valid)
    g_set_error_literal (error, G_OPTION_ERROR, G_OPTION_ERROR_BAD_VALUE, message);

  return is_valid;
}

static gboolean
check_range (const char *option, int value, int min, int max, GError **error)
{
  g_autofree char *message = g_strdup_printf ("--%s must be from %d to %d.", option, min, max);

  return require (value >= min && value <= max, message, error);
}

static gboolean
check_options (GError **error)
{
  settings.address = g_inet_address_new_from_string (address != NULL ? address : "127.0.0.1");

  return require (settings.address != NULL, "--address must be an IP address, such as 127.0.0.1.",
                  error)
         && check_range ("port", settings.port, 0, G_MAXUINT16, error)
         && check_range ("max-body", settings.max_body, 1, MAX_BODY, error)
         && check_range ("max-connections", settings.max_connections, 1, 900, error)
         && check_range ("idle-seconds", settings.idle_seconds, 1, 3600, error)
         && check_range ("batch-seconds", settings.batch_seconds, 1, 3600, error)
         && require ((certificate_file == NULL) == (key_file == NULL),
                     "give both --certificate and --key.", error)
         && require (!settings.is_behind_proxy || token_file != NULL,
                     "--behind-tls-proxy needs --token-file.", error)
         && require (
             g_inet_address_get_is_loopback (settings.address)
                 || (token_file != NULL && (certificate_file != NULL || settings.is_behind_proxy)),
             "other computers could reach that address. Give --token-file, and either "
             "--certificate or --behind-tls-proxy.",
             error)
         && require (
             settings.origin == NULL
                 || g_regex_match_simple ("^https?://[][a-z0-9.:-]+$", settings.origin, 0, 0),
             "--allow-origin must be one site with no path, such as https://cases.example.", error);
}

static gboolean
read_token (GError **error)
{
  g_autofree char *bytes = NULL;
  gsize size;

  if (!g_file_get_contents (token_file, &bytes, &size, error))
    return FALSE;

  g_autoptr (GString) decoded = safeguard_encoding_to_utf8 (bytes, size, NULL, NULL);
  char *text = decoded != NULL ? decoded->str : bytes;
  const char *token = g_strstrip (text + safeguard_encoding_measure_mark (text, strlen (text)));
  gsize length = 0;

  while (g_ascii_isgraph (token[length]))
    length++;
  settings.token_digest = g_compute_checksum_for_string (G_CHECKSUM_SHA256, token, -1);

  return require (length >= MIN_TOKEN_LENGTH && token[length] == '\0',
                  "--token-file must have one line of at least 32 ASCII characters, with no "
                  "spaces.",
                  error);
}

static gboolean
open_packs (GError **error)
{
  g_autofree char *paths = packs != NULL ? g_strjoinv ("\n", packs) : NULL;

  settings.door = safeguard_plain_open_pinned (paths, packs_version);
  if (settings.door != 0)
    return TRUE;

  const char *text = safeguard_plain_last_error ();
  HttpJson issue = http_json_get ((HttpJson){text, strlen (text)}, "error");
  g_autofree char *source = http_json_dup_string (http_json_get (issue, "source"));
  g_autofree char *message = http_json_dup_string (http_json_get (issue, "message"));
  g_autofree char *remedy = http_json_dup_string (http_json_get (issue, "remedy"));

  g_set_error (error, G_IO_ERROR, G_IO_ERROR_FAILED, "cannot load %s: %s\n  %s",
               source != NULL ? source : "the packs", message, remedy != NULL ? remedy : "");

  return FALSE;
}

static gboolean
run (GError **error)
{
  if (shows_version)
    {
      g_print ("safeguard-http %s\n", safeguard_plain_version ());
      return TRUE;
    }

  return check_options (error) && (token_file == NULL || read_token (error))
         && (certificate_file == NULL
             || (g_file_get_contents (certificate_file, &settings.certificate, NULL, error)
                 && g_file_get_contents (key_file, &settings.key, NULL, error)))
         && open_packs (error) && http_serve (&settings, error);
}

int
main (int argc, char **argv)
{
  g_autoptr (GOptionContext) context = g_option_context_new (NULL);
  g_autoptr (GError) error = NULL;
#ifdef G_OS_WIN32
  g_auto (GStrv) arguments = g_win32_get_command_line ();
#else
  g_auto (GStrv) arguments = g_strdupv (argv);
#endif

  setlocale (LC_CTYPE, "");
  g_option_context_set_summary (
      context,
      "Serves libsafeguard over HTTP, and stores nothing. /openapi.json describes the routes.");
  g_option_context_add_main_entries (context, entries, NULL);

  gboolean ok = g_option_context_parse_strv (context, &arguments, &error)
                && require (g_strv_length (arguments) <= 1,
                            "only options are accepted. See --help.", &error)
                && run (&error);

  safeguard_plain_close (settings.door);
  if (ok)
    return 0;
  g_printerr ("safeguard-http: %s\n", error->message);

  return error->domain == G_OPTION_ERROR ? 2 : 1;
}
