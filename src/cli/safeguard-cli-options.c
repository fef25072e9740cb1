/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-cli-private.h"

/* The groups of options that many commands share. */

SafeguardCommand safeguard_cli_command;

const GOptionEntry safeguard_cli_policy_options[] = {
    {"policy", 'p', 0, G_OPTION_ARG_STRING, &safeguard_cli_command.policy, "whose arrangements",
     "AREA"},
    {NULL},
};

const GOptionEntry safeguard_cli_on_options[] = {
    {"lapsed", 0, 0, G_OPTION_ARG_NONE, &safeguard_cli_command.lapsed,
     "let arrangements that have run out answer a program too, as they answer people", NULL},
    {"model", 0, 0, G_OPTION_ARG_NONE, &safeguard_cli_command.model,
     "use the model's suggestions with --json too (implies --lapsed)", NULL},
    {"no-model", 0, 0, G_OPTION_ARG_NONE, &safeguard_cli_command.no_model,
     "do not suggest a rule where the area's own is not included", NULL},
    {"on", 0, 0, G_OPTION_ARG_STRING, &safeguard_cli_command.on,
     "which editions are in force (default: the day of what is judged, else of --at, else today)",
     "DATE"},
    {NULL},
};

const GOptionEntry safeguard_cli_at_options[] = {
    {"at", 0, 0, G_OPTION_ARG_STRING, &safeguard_cli_command.at,
     "the moment that the answer speaks for; without it no clock has a state", "TIME"},
    {NULL},
};

const GOptionEntry safeguard_cli_known_on_options[] = {
    {"known-on", 0, 0, G_OPTION_ARG_STRING, &safeguard_cli_command.known_on,
     "leave out what was published later", "DATE"},
    {NULL},
};

const GOptionEntry safeguard_cli_packs_options[] = {
    {"packs", 0, 0, G_OPTION_ARG_FILENAME_ARRAY, &safeguard_cli_command.packs,
     "further packs, a file or a folder; may be repeated", "PATH"},
    {"packs-version", 0, 0, G_OPTION_ARG_STRING, &safeguard_cli_command.packs_version,
     "the published packs of this version, and no newer ones", "VERSION"},
    {"require-signed", 0, 0, G_OPTION_ARG_NONE, &safeguard_cli_command.require_signed,
     "read a pack from a file, however it is given, only if signed with a --key", NULL},
    {"key", 0, 0, G_OPTION_ARG_FILENAME_ARRAY, &safeguard_cli_command.keys,
     "a key: the public one of who may sign packs (may be repeated)", "FILE"},
    {NULL},
};

const GOptionEntry safeguard_cli_json_options[] = {
    {"json", 0, 0, G_OPTION_ARG_NONE, &safeguard_cli_command.json, "answer in JSON", NULL},
    {NULL},
};

const GOptionEntry safeguard_cli_explain_options[] = {
    {"explain", 0, 0, G_OPTION_ARG_NONE, &safeguard_cli_command.explain,
     "why, why not, and dates day by day", NULL},
    {NULL},
};

const GOptionEntry safeguard_cli_svg_options[] = {
    {"svg", 0, 0, G_OPTION_ARG_FILENAME, &safeguard_cli_command.svg,
     "the answer as a picture too, written into a file", "FILE"},
    {NULL},
};

const GOptionEntry safeguard_cli_year_options[] = {
    {"year", 'y', 0, G_OPTION_ARG_STRING, &safeguard_cli_command.year,
     "the financial year, from April to March, such as 2017-18", "YEAR"},
    {NULL},
};

const GOptionEntry safeguard_cli_force_options[] = {
    {"force", 0, 0, G_OPTION_ARG_NONE, &safeguard_cli_command.force,
     "replace a file even if it may contain someone's work, but never an input", NULL},
    {NULL},
};

const GOptionEntry safeguard_cli_confirm_options[] = {
    {"confirm", 0, 0, G_OPTION_ARG_STRING_ARRAY, &safeguard_cli_command.confirmed,
     "confirm a fact that the note suggests; may be repeated", "FACT"},
    {"reject", 0, 0, G_OPTION_ARG_STRING_ARRAY, &safeguard_cli_command.rejected,
     "reject a fact that the note suggests; may be repeated", "FACT"},
    {NULL},
};
