/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A partnership's own levels of need. */
#include "safeguard-own-rules-form-private.h"

#define PRINT(...) SAFEGUARD_OWN_PRINT (self, __VA_ARGS__)
#define QUOTE(text) SAFEGUARD_OWN_QUOTE (self, text)
#define ASK(...) safeguard_own_form_ask (self, (SafeguardOwnQuestion){__VA_ARGS__})

#define NAME_REMEDY "Give each level a different name, with at least one letter."

/* Indexes into @duties. */
enum
{
  UNIVERSAL = 0,
  EARLY_HELP = 2,
  SECTION_17 = 6,
  SOCIAL_CARE = 8,
  SECTION_47 = 10,
};

/* clang-format off */
static const char *const duties[] = {
    "universal", "Universal services",
    "early-help", "Early help",
    "targeted-help", "Targeted early help",
    "section-17", "Child in need (section 17)",
    "section-17-or-47", "Children's social care (section 17 or 47)",
    "section-47", "Child protection (section 47)",
    NULL,
};
/* clang-format on */

/* The duty that level @number of @n starts with, which gives every duty a level. */
static guint
suggest_duty (guint number, guint n)
{
  if (number == n)
    return n < 4 ? SOCIAL_CARE : SECTION_47;
  if (number == n - 1 && n >= 4)
    return SECTION_17;

  return number == 1 && n > 2 ? UNIVERSAL : EARLY_HELP;
}

static const char *
write_short_level (SafeguardOwnForm *self, const char *name, const char *duty)
{
  return PRINT ("    %s: %s", QUOTE (name),
                g_str_equal (duty, duties[SOCIAL_CARE]) ? "[section-17, section-47]" : duty);
}

/* A different number of levels replaces them all, and each takes the model's criteria. */
static void
add_new_levels (SafeguardOwnForm *self, guint n)
{
  for (guint number = 1; number <= n; number++)
    {
      const char *id = PRINT ("level-%u", number), *label = PRINT ("Level %u", number);
      const char *suggested = duties[suggest_duty (number, n)];

      safeguard_own_form_add_row (self, id, label, NULL);

      const char *name
          = ASK (PRINT ("%s-name", id), "Name of the level", .current = label,
                 .read = safeguard_reply_read_text, .remedy = NAME_REMEDY, .hides_reason = TRUE);
      const char *duty = ASK (PRINT ("%s-duty", id), "What does a child at this level need?",
                              .current = suggested, .choices = duties,
                              .remedy = "Early help, section 17 and section 47 each need a level, "
                                        "in that order.",
                              .hides_reason = TRUE);

      name = name != NULL ? name : label;
      duty = duty != NULL ? duty : suggested;
      safeguard_own_form_show (self, name);
      for (guint i = 0; duties[i] != NULL; i += 2)
        if (g_str_equal (duties[i], duty))
          safeguard_own_form_show (self, PRINT ("Duty: %s", duties[i + 1]));
      safeguard_own_form_write (self, SAFEGUARD_OWN_LEVELS, write_short_level (self, name, duty));
    }
}

/* The area's own level keeps its criteria. The model's levels are one unit, so all are written. */
static void
add_current_levels (SafeguardOwnForm *self, const GArray *levels)
{
  static const char *const renamed[] = {"name", NULL};
  g_autoptr (GString) from_model = g_string_new (NULL);
  gboolean is_model_changed = FALSE;

  for (guint i = 0; i < levels->len; i++)
    {
      const SafeguardRule *level = &g_array_index (levels, SafeguardRule, i);
      const char *number = safeguard_node_say (level->node, "number");
      const char *current = safeguard_node_say (level->node, "name");

      safeguard_own_form_add_row (self, PRINT ("level-%s", number), PRINT ("Level %s", number),
                                  level->pack);

      const char *name
          = ASK (PRINT ("level-%s-name", number), "Name of the level", .current = current,
                 .read = safeguard_reply_read_text, .remedy = NAME_REMEDY, .hides_reason = TRUE);

      safeguard_own_form_show (self, name != NULL ? name : current);
      if (safeguard_own_is_model (level->pack))
        {
          is_model_changed |= name != NULL;
          g_string_append_printf (from_model, "%s\n",
                                  write_short_level (self, name != NULL ? name : current,
                                                     duties[suggest_duty (i + 1, levels->len)]));
        }
      else if (name != NULL)
        safeguard_own_form_write (
            self, SAFEGUARD_OWN_LEVELS,
            PRINT ("    %s: %s", level->id,
                   safeguard_own_form_copy_rule (self, level->node, renamed,
                                                 PRINT ("name: %s", QUOTE (name)))));
    }
  if (is_model_changed)
    g_string_append (self->parts[SAFEGUARD_OWN_LEVELS], from_model->str);
}

void
safeguard_own_form_add_levels (SafeguardOwnForm *self)
{
  g_autoptr (GArray) levels = safeguard_layers_collect (self->before, "thresholds.levels", NULL);
  const char *current = levels->len > 0 ? PRINT ("%u", levels->len) : NULL;

  self->subject = "Levels of need";
  safeguard_own_form_add_row (self, "levels", "Number of levels",
                              current != NULL ? g_array_index (levels, SafeguardRule, 0).pack
                                              : NULL);

  const char *n = ASK ("levels", "How many levels of need do you have?",
                       "If you change the number, the levels use the model's criteria. Check the "
                       "name and duty of each level afterwards.",
                       current, safeguard_own_read_length);

  safeguard_own_form_show (self, n != NULL         ? n
                                 : current != NULL ? current
                                                   : "Your arrangements have no numbered levels");
  if (n != NULL)
    add_new_levels (self, (guint)safeguard_own_form_find (self, "levels", NULL)->number);
  else
    add_current_levels (self, levels);
}
