/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-cli-private.h"

/* Changes to the record whose file is the command's first argument. A change is an object with the
 * keys of the request `record-add`. Answers may be errors, and are (transfer full). */

/* Sends the request @verb with @keys. @keys and the file @record may be NULL. */
JsonObject *
safeguard_cli_send (SafeguardCommand *command, const char *verb, JsonObject *keys, GBytes *record);
/* The same for the command's file. */
JsonObject *safeguard_cli_send_file (SafeguardCommand *command, const char *verb, JsonObject *keys);
/* Describes the events of @type, or every type if it is NULL. */
JsonObject *safeguard_cli_describe (SafeguardCommand *command, const char *type);
/* Returns the exit status. */
int
safeguard_cli_print_answer (SafeguardCommand *command, JsonObject *answer, SafeguardCliPrint print);

/* @type may be NULL. (transfer full) */
JsonObject *safeguard_cli_change_new (const char *type);
/* Gives a field the value that was typed. A second value makes a list. @schema may be NULL. */
void safeguard_cli_change_set (JsonObject *self,
                               SafeguardCommand *command,
                               JsonObject *schema,
                               const char *name,
                               const char *typed);
/* Reads a due date with no year as the first such date from the event's own. Call it once all the
 * fields are set. @corrected is the stored event, or NULL for a new one. */
void safeguard_cli_change_resolve_due (JsonObject *self,
                                       SafeguardCommand *command,
                                       JsonObject *schema,
                                       JsonObject *corrected);
/* Prints what to do if the change reports immediate danger, and returns whether it does. */
gboolean safeguard_cli_change_print_danger (JsonObject *self, SafeguardCommand *command);
/* The same for the @text of a note, on @stream. */
gboolean
safeguard_cli_print_danger_in_note (SafeguardCommand *command, const char *text, FILE *stream);
/* The same for the @words of a command line that was not understood. */
gboolean safeguard_cli_print_danger_in_arguments (SafeguardCommand *command, char *const *words);
/* The same for any files that the @words name. */
void safeguard_cli_print_danger_in_files (SafeguardCommand *command, char **words);
/* Returns the answer that saving would give, but changes nothing. */
JsonObject *
safeguard_cli_change_try (JsonObject *self, SafeguardCommand *command, JsonObject *schema);
/* Locks the file, makes the change and saves it. */
JsonObject *
safeguard_cli_change_save (JsonObject *self, SafeguardCommand *command, JsonObject *schema);

/* --- numbered tasks */

/* Whether the command's answer has the tasks that 'add' would count. */
gboolean safeguard_cli_can_number_tasks (SafeguardCommand *command);
/* Evaluates the command's file with its checklist, which the other functions need in @answer. */
JsonObject *safeguard_cli_evaluate_tasks (SafeguardCommand *command);
/* From each task's id to its number. (transfer container) */
GHashTable *safeguard_cli_index_tasks (JsonObject *answer);
/* Returns 0 unless a task has that id. */
guint safeguard_cli_get_task_number (GHashTable *numbers, const char *id);
/* @task is from an earlier answer. */
gboolean safeguard_cli_is_task_open (JsonObject *answer, JsonObject *task);
/* Puts each task's number in front of its step in the summary. Returns the number of open tasks. */
guint safeguard_cli_number_tasks (JsonObject *answer);
/* The checklist item with that number. (transfer none) (nullable) */
JsonObject *safeguard_cli_find_task (JsonObject *answer, guint64 number);
/* Whether @words give a field that only @task's own event requires, such as the amount paid. */
gboolean safeguard_cli_implies_own_event (JsonObject *answer, JsonObject *task, char **words);
/* A line for each way in which @task can turn out, or NULL if there is only one. (transfer full) */
char *safeguard_cli_list_outcomes (JsonObject *answer, JsonObject *task);
/* Makes @task record its outcome @act. Returns FALSE if it has no such outcome, or @act is NULL. */
gboolean safeguard_cli_choose_outcome (JsonObject *answer, JsonObject *task, const char *act);
/* The next step that adds @type. It is @task's own, if there is one. (transfer none) (nullable) */
JsonObject *safeguard_cli_find_step (JsonObject *answer, const char *type, JsonObject *task);
/* Whether @fields has @name. `pounds` counts as `pence`. */
gboolean safeguard_cli_gives_field (JsonObject *fields, const char *name);
/* Fills in the fields that @task and its step's @schema already know. @schema may be NULL. */
void safeguard_cli_change_add_task (JsonObject *self, JsonObject *task, JsonObject *schema);
/* Adapts the answer of safeguard_cli_describe() to the record's next steps, for printing. */
void safeguard_cli_fit_schemas (JsonObject *described, JsonObject *answer);

/* --- forms */

/* The part of @field that has the choices, under "oneOf". (transfer none) */
JsonObject *safeguard_cli_get_choices (JsonObject *field);
const char *safeguard_cli_get_choice_id (JsonObject *choice);
/* Whether the field is an amount, which is stored in pence. */
gboolean safeguard_cli_takes_pounds (const char *field);
/* Asks how @task turned out, and chooses that outcome. Returns FALSE if the user stops. */
gboolean safeguard_cli_ask_for_outcome (JsonObject *answer, JsonObject *task);
/* Asks for the fields that complete @task, and saves them. Returns NULL if the user stops. */
JsonObject *
safeguard_cli_ask_for_task (SafeguardCommand *command, JsonObject *task, JsonObject *schema);
/* Prints the answer of safeguard_cli_describe(). */
void
safeguard_cli_print_schemas (SafeguardCommand *command, JsonObject *answer, SafeguardPage *page);
/* Offers the next steps in @evaluated, asks for the fields of one and saves it. Returns NULL if the
 * user stops. */
JsonObject *safeguard_cli_ask_for_event (SafeguardCommand *command, JsonObject *evaluated);
