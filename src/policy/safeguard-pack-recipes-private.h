/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Common rules for a starter pack, from src/packs/starter/recipes. A recipe's second line describes
 * it. The next lines ask for its numbers, as in "## members = 5: How many members make a
 * quorum?" */
#pragma once

#include "safeguard-json-private.h"

/* Adds a recipe to @pack, replacing the example or a rule with the same id. @answers, such as
 * "members=7", may be NULL. An unknown recipe gives WRONG_VALUE, with the nearest name.
 * (transfer full) */
char *safeguard_pack_add_recipe (const char *pack,
                                 const char *recipe,
                                 const char *const *answers,
                                 GError **error);
/* Fails with WRONG_VALUE if an answer is not a number, or none of @recipes asks for it. @recipes
 * may be NULL. */
gboolean safeguard_pack_check_recipe_answers (const char *const *recipes,
                                              const char *const *answers,
                                              GError **error);
/* As the member "recipes": each with its questions. */
void safeguard_pack_recipes_write (SafeguardJson *builder);
