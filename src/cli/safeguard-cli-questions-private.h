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
  JsonNode *reply;      /* from policy-questions. It may be an error */
  GPtrArray *questions; /* in the reply's order; borrowed */
  GPtrArray *titles;    /* each question's screen title; borrowed */
  char *path;           /* the answers' file, or NULL */
  char *area;           /* the area in that file's name, or NULL if the user named it */
} SafeguardCliAnswers;

/* Starts with the answers from the command line. */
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
/* Saves the answers atomically, once the area is known. It never overwrites other answers. */
gboolean safeguard_cli_answers_keep (SafeguardCliAnswers *self, GError **error);

/* Sets @text as the answer to @key and returns NULL, or returns why it is invalid. Either way,
 * @questions and @titles are replaced. (transfer full) */
char *safeguard_cli_answers_give (SafeguardCliAnswers *self, const char *key, const char *text);
/* The index of @key, or the number of questions if it is NULL or not found. */
guint safeguard_cli_answers_find (const SafeguardCliAnswers *self, const char *key);
/* A text of the reply: "next", "file" or "pack". */
const char *safeguard_cli_answers_get (const SafeguardCliAnswers *self, const char *member);
gboolean safeguard_cli_answers_are_refused (const SafeguardCliAnswers *self);
/* The id of the area; NULL until it is known. (transfer full) */
char *safeguard_cli_answers_dup_area (const SafeguardCliAnswers *self);

/* --- at the terminal */

/* Prints a paragraph at the terminal, with @first as for safeguard_page_paragraph(). */
void safeguard_cli_say (SafeguardTone tone, const char *first, const char *format, ...)
    G_GNUC_PRINTF (3, 4);
/* Reads a trimmed line below @hint. Returns NULL at the end of input. (transfer full) */
char *safeguard_cli_read_typed (const char *hint);
gboolean safeguard_cli_is_back (const char *line);
/* Offers to continue with saved answers, which then replace @answers. Returns FALSE at the end of
 * input. */
gboolean safeguard_cli_offer_kept (SafeguardCliAnswers **answers);
/* Asks until every question is answered and reviewed. Returns FALSE if the input ends first. */
gboolean safeguard_cli_ask_questions (SafeguardCliAnswers *answers);
