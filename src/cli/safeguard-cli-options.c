/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The groups of options that many commands share. */
#include "safeguard-cli-private.h"

SafeguardCommand safeguard_cli_command;

const GOptionEntry safeguard_cli_policy_options[] = {
    {"area", 0, 0, G_OPTION_ARG_STRING, &safeguard_cli_command.policy,
     "the area whose arrangements apply", "AREA"},
    {"policy", 'p', 0, G_OPTION_ARG_STRING, &safeguard_cli_command.policy, "the same as --area",
     "AREA"},
    {NULL},
};

const GOptionEntry safeguard_cli_on_options[] = {
    {"lapsed", 0, 0, G_OPTION_ARG_NONE, &safeguard_cli_command.lapsed,
     "with --json, use expired arrangements but not the model", NULL},
    {"model", 0, 0, G_OPTION_ARG_NONE, &safeguard_cli_command.model,
     "with --json, answer about a child even if the area is unknown", NULL},
    {"no-model", 0, 0, G_OPTION_ARG_NONE, &safeguard_cli_command.no_model,
     "do not suggest a rule where the area's own is not included", NULL},
    {"on", 0, 0, G_OPTION_ARG_STRING, &safeguard_cli_command.on,
     "use the editions in force on this date (default: the record's date, then --at, then today)",
     "DATE"},
    {NULL},
};

const GOptionEntry safeguard_cli_at_options[] = {
    {"at", 0, 0, G_OPTION_ARG_STRING, &safeguard_cli_command.at,
     "give the position as at this date or time", "TIME"},
    {NULL},
};

const GOptionEntry safeguard_cli_known_on_options[] = {
    {"known-on", 0, 0, G_OPTION_ARG_STRING, &safeguard_cli_command.known_on,
     "ignore anything published after this date", "DATE"},
    {NULL},
};

const GOptionEntry safeguard_cli_packs_options[] = {
    {"packs", 0, 0, G_OPTION_ARG_FILENAME_ARRAY, &safeguard_cli_command.packs,
     "load extra packs from a file or folder; may be repeated", "PATH"},
    {"packs-version", 0, 0, G_OPTION_ARG_STRING, &safeguard_cli_command.packs_version,
     "use this version of the published packs, and nothing newer", "VERSION"},
    {"require-signed", 0, 0, G_OPTION_ARG_NONE, &safeguard_cli_command.require_signed,
     "only read pack files that are signed with a key given in --key", NULL},
    {"key", 0, 0, G_OPTION_ARG_FILENAME_ARRAY, &safeguard_cli_command.keys,
     "a public key that is trusted to sign packs; may be repeated", "FILE"},
    {NULL},
};

const GOptionEntry safeguard_cli_json_options[] = {
    {"json", 0, 0, G_OPTION_ARG_NONE, &safeguard_cli_command.json, "print the answer as JSON",
     NULL},
    {NULL},
};

const GOptionEntry safeguard_cli_explain_options[] = {
    {"explain", 0, 0, G_OPTION_ARG_NONE, &safeguard_cli_command.explain,
     "show the full reasons, the sources and how each date was counted", NULL},
    {NULL},
};

const GOptionEntry safeguard_cli_svg_options[] = {
    {"svg", 0, 0, G_OPTION_ARG_FILENAME, &safeguard_cli_command.svg,
     "also write the answer to a file as an SVG chart", "FILE"},
    {NULL},
};

const GOptionEntry safeguard_cli_year_options[] = {
    {"year", 'y', 0, G_OPTION_ARG_STRING, &safeguard_cli_command.year,
     "the financial year (April to March), such as 2017-18", "YEAR"},
    {NULL},
};

const GOptionEntry safeguard_cli_force_options[] = {
    {"force", 0, 0, G_OPTION_ARG_NONE, &safeguard_cli_command.force,
     "replace a file even if it may contain someone's work (inputs are never replaced)", NULL},
    {NULL},
};

const GOptionEntry safeguard_cli_confirm_options[] = {
    {"confirm", 0, 0, G_OPTION_ARG_STRING_ARRAY, &safeguard_cli_command.confirmed,
     "confirm a fact that the note suggests; may be repeated", "FACT"},
    {"reject", 0, 0, G_OPTION_ARG_STRING_ARRAY, &safeguard_cli_command.rejected,
     "reject a fact that the note suggests; may be repeated", "FACT"},
    {NULL},
};
