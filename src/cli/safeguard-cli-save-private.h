/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The files that a command writes. All of them are checked before any is written. */
#pragma once

#include "safeguard-cli-private.h"
#include "safeguard-output-private.h"

/* Starts to record which files the command reads, so that it never writes to one of them. */
void safeguard_cli_track_inputs (void);
/* For a file that was opened only to see whether it was needed, and was not. */
void safeguard_cli_forget_input (const char *path);

typedef enum
{
  SAFEGUARD_CLI_PUBLIC,
  SAFEGUARD_CLI_PRIVATE, /* may name a child or an incident */
} SafeguardCliAudience;

typedef struct _SafeguardCliFiles SafeguardCliFiles;

/* @folder is created when the files are saved. It may be NULL. */
SafeguardCliFiles *safeguard_cli_files_new (const SafeguardCommand *command, const char *folder);
void safeguard_cli_files_free (SafeguardCliFiles *self);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardCliFiles, safeguard_cli_files_free)

/* Adds a file whose content ends in a seal. */
void safeguard_cli_files_add (SafeguardCliFiles *self,
                              const char *path,
                              GBytes *content,
                              SafeguardCliAudience audience);
/* Takes @text, which may be hundreds of megabytes. */
void safeguard_cli_files_add_text (SafeguardCliFiles *self,
                                   const char *path,
                                   char *text,
                                   SafeguardCliAudience audience);
/* Adds a file in the folder that has no room for a seal, such as CSV or JSON. Its digest goes into
 * a hidden file in the folder. If @content is NULL, the file is removed, under the same rules. */
void safeguard_cli_files_add_unsealed (SafeguardCliFiles *self,
                                       const char *name,
                                       GBytes *content,
                                       SafeguardCliAudience audience);
/* The names of the unsealed files that an earlier run wrote, and that are still in the folder. A
 * name can appear twice. (transfer full) */
GStrv safeguard_cli_files_list_earlier (const SafeguardCliFiles *self);
/* Adds the picture that --svg asks for. FALSE with FILE_UNWRITABLE if the name is "-". */
gboolean safeguard_cli_files_add_picture (SafeguardCliFiles *self, const char *svg, GError **error);
/* Creates the folder and checks the files, so that several lists can be checked before any is
 * saved. FALSE with FILE_UNWRITABLE. */
gboolean safeguard_cli_files_check (SafeguardCliFiles *self, GError **error);
/* Checks the files, and then writes them. FALSE with FILE_UNWRITABLE. */
gboolean safeguard_cli_files_save (SafeguardCliFiles *self, GError **error);

/* Saves one file whose content ends in a seal. */
gboolean safeguard_cli_save (const SafeguardCommand *command,
                             const char *path,
                             GBytes *content,
                             SafeguardCliAudience audience,
                             GError **error);
gboolean safeguard_cli_save_text (const SafeguardCommand *command,
                                  const char *path,
                                  const char *text,
                                  SafeguardCliAudience audience,
                                  GError **error);
/* Reports that the workbook for @path could not be made, and what to do. Returns FALSE. */
gboolean safeguard_cli_explain_no_workbook (const char *path, const GError *cause, GError **error);

/* Notes that a record was created or changed, so that a later failure can say so. */
void safeguard_cli_note_change_saved (void);
gboolean safeguard_cli_was_change_saved (void);

/* Warns on standard error if the drive will not let the new file at @path be changed. */
void safeguard_cli_warn_if_unchangeable (const char *path);

/* Returns NULL unless @path is a regular file that can be read. This does not count as an input. */
GBytes *safeguard_cli_peek_file (const char *path);
