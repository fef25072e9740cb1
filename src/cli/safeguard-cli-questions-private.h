/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-cli-private.h"

/* The questions from which `policy new` writes a pack. The library knows them and reads the
 * answers; the command asks, and keeps what was typed. */

/* The options of `policy new`. */
typedef struct
{
  char *name;
  char *from;
  char *output;
  gboolean full;
  char **recipes;
  char **answers;
  char *answers_file;
} SafeguardCliNewOptions;

/* --- the answers, and their file */

typedef struct
{
  SafeguardCommand *command;
  const SafeguardCliNewOptions *options;
  JsonObject *typed;    /* texts, by the key of their question */
  JsonNode *reply;      /* of policy-questions to these; it may be an error */
  GPtrArray *questions; /* of the reply in their order, and ... */
  GPtrArray *titles;    /* ... the title of the screen of each; all borrowed */
  char *path;           /* where they are kept; NULL: nowhere yet */
  char *area;           /* after which that file is called; NULL if somebody chose its name */
} SafeguardCliAnswers;

/* What the command line gives is answered. */
SafeguardCliAnswers *safeguard_cli_answers_new (SafeguardCommand *command,
                                                const SafeguardCliNewOptions *options);
gboolean safeguard_cli_answers_are_from_model (const SafeguardCliAnswers *self);
void safeguard_cli_answers_free (SafeguardCliAnswers *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardCliAnswers, safeguard_cli_answers_free)

/* Those of a file, "-" being standard input; what the command line gives comes before them. NULL
 * if the file cannot be read, with the answer that says why in @failure. */
SafeguardCliAnswers *safeguard_cli_answers_read (SafeguardCommand *command,
                                                 const SafeguardCliNewOptions *options,
                                                 const char *path,
                                                 JsonNode **failure);
/* The files of answers in this folder, of the area of @self if it has one; the newest first.
 * (transfer full) */
GPtrArray *safeguard_cli_answers_list_kept (const SafeguardCliAnswers *self);
/* Writes their file, whole or not at all, once the area is known; never over other answers. */
gboolean safeguard_cli_answers_keep (SafeguardCliAnswers *self, GError **error);

/* Takes @text as the answer to @key, and returns NULL; or leaves all as it was, and returns why.
 * Either way @questions and @titles are new. (transfer full) */
char *safeguard_cli_answers_give (SafeguardCliAnswers *self, const char *key, const char *text);
/* Where @key is among the questions; their number if it is not, or is NULL. */
guint safeguard_cli_answers_find (const SafeguardCliAnswers *self, const char *key);
/* A text of the reply: "next", "file" or "pack". */
const char *safeguard_cli_answers_get (const SafeguardCliAnswers *self, const char *member);
gboolean safeguard_cli_answers_are_refused (const SafeguardCliAnswers *self);
/* The id of the area; NULL until it is known. (transfer full) */
char *safeguard_cli_answers_dup_area (const SafeguardCliAnswers *self);

/* --- at the terminal */

/* Where somebody sees questions: standard output, or standard error if that goes into a file. */
FILE *safeguard_cli_terminal (void);
/* A paragraph there; @first as for safeguard_page_paragraph(). */
void safeguard_cli_say (SafeguardTone tone, const char *first, const char *format, ...)
    G_GNUC_PRINTF (3, 4);
/* A line of text, without the blanks around it, typed below @hint; NULL at the end of what is
 * typed. (transfer full) */
char *safeguard_cli_read_typed (const char *hint);
gboolean safeguard_cli_is_back (const char *line);
/* Offers to go on with answers that were kept, which then take the place of @answers. FALSE at the
 * end of what is typed. */
gboolean safeguard_cli_offer_kept (SafeguardCliAnswers **answers);
/* Asks until all is answered and has been looked over. FALSE if the typing ends before. */
gboolean safeguard_cli_ask_questions (SafeguardCliAnswers *answers);
