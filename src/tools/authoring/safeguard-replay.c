/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Plays an invented history under two policies. */
#include "safeguard-replay-private.h"

#include "area/safeguard-area-record-private.h"
#include "area/safeguard-plan-private.h"
#include "area/safeguard-result-private.h"
#include "safeguard-list-private.h"

#define START "2025-03-03T09:00"

GResource *safeguard_histories_get_resource (void);

/* These moves need another council or another release, so a history stops before them. */
static gboolean
leaves_policy (const char *move)
{
  return g_str_has_prefix (move, "move ") || g_str_has_prefix (move, "stored-by-");
}

GPtrArray *
safeguard_replay_load_histories (void)
{
  g_autoptr (GBytes) bytes = g_resource_lookup_data (safeguard_histories_get_resource (),
                                                     "/org/safeguard/histories/snapshot.txt",
                                                     G_RESOURCE_LOOKUP_FLAGS_NONE, NULL);
  g_auto (GStrv) lines = g_strsplit_set (g_bytes_get_data (bytes, NULL), "\n", -1);
  GPtrArray *histories = g_ptr_array_new_with_free_func ((GDestroyNotify)g_ptr_array_unref);
  GPtrArray *moves = NULL;

  for (char **line = lines; *line != NULL; line++)
    if (*g_strchomp (*line) == '\0' && line[1] != NULL)
      {
        moves = g_ptr_array_new_with_free_func (g_free);
        g_ptr_array_add (histories, moves);
      }
    else if (leaves_policy (*line))
      moves = NULL;
    else if (moves != NULL && g_ascii_isalpha (**line))
      g_ptr_array_add (moves, g_strdup (*line));
  return histories;
}

void
safeguard_replay_init (SafeguardReplay *self,
                       SafeguardCatalogue *catalogue,
                       SafeguardPolicy *const policies[2])
{
  *self = (SafeguardReplay){0};
  safeguard_moment_parse (START, NULL, &self->now, NULL);
  for (guint side = 0; side < 2; side++)
    {
      g_autoptr (SafeguardArea) area
          = safeguard_area_new_with_policy (catalogue, policies[side], self->now);

      self->records[side] = safeguard_area_create (area, "concern", "example", NULL);
    }
}

void
safeguard_replay_clear (SafeguardReplay *self)
{
  for (guint side = 0; side < 2; side++)
    {
      g_clear_object (&self->results[side]);
      g_clear_object (&self->records[side]);
    }
}

/* (transfer floating) */
static GVariant *
parse_fields (char **words)
{
  static const char *const lists[] = {"covers", "indicators", "not-held", "signs", NULL};
  g_autoptr (GVariantDict) fields = g_variant_dict_new (NULL);

  for (; *words != NULL; words++)
    {
      if (**words == '\0')
        continue;

      g_auto (GStrv) pair = g_strsplit (*words, "=", 2);
      const char *value = pair[1] != NULL ? g_strdelimit (pair[1], "_", ' ') : "yes";
      g_auto (GStrv) values = g_strv_contains (lists, pair[0]) ? g_strsplit (value, ",", -1) : NULL;

      if (values != NULL)
        g_variant_dict_insert (fields, pair[0], "^as", values);
      else
        g_variant_dict_insert (fields, pair[0], "s", value);
    }
  return g_variant_dict_end (fields);
}

static gboolean
enter (SafeguardReplay *self, const char *type, const char *corrects, char **words)
{
  g_autoptr (SafeguardDocument) fields = safeguard_fields_read_variant (parse_fields (words), NULL);
  SafeguardEventChange change = {type, corrects, corrects != NULL ? "Entered wrongly" : NULL,
                                 safeguard_document_get_root (fields), self->now};

  return safeguard_area_record_change (self->records[0], &change, NULL) != NULL
         && safeguard_area_record_change (self->records[1], &change, NULL) != NULL;
}

static gboolean
should_tick (const SafeguardItemParts *item, char **steps)
{
  if (!safeguard_item_parts_is_open (item) || item->group == NULL)
    return FALSE;
  if (*steps != NULL)
    return g_strv_contains ((const char *const *)steps, item->group);
  return g_strcmp0 (item->act, SAFEGUARD_EVENT_STEP_DONE) == 0;
}

/* Both records get the first one's ticks, so that their entries keep the same ids. */
static gboolean
tick (SafeguardReplay *self, char **steps)
{
  const GPtrArray *items
      = self->results[0] != NULL
            ? safeguard_list_peek_all (safeguard_result_peek_checklist (self->results[0]))
            : NULL;

  for (guint i = 0; items != NULL && i < items->len; i++)
    {
      const SafeguardItemParts *item = safeguard_checklist_item_peek_parts (items->pdata[i]);
      g_autofree char *field = g_strconcat ("step=", item->id, NULL);

      if (should_tick (item, steps)
          && !enter (self, SAFEGUARD_EVENT_STEP_DONE, NULL, (char *[]){field, NULL}))
        return FALSE;
    }
  return TRUE;
}

static gboolean
apply (SafeguardReplay *self, char **words)
{
  gboolean is_wait = g_str_equal (words[0], "wait");
  gint64 days = is_wait ? g_ascii_strtoll (words[1], NULL, 10) : 0;

  self->now = safeguard_moment_from_instant (self->now.instant + G_TIME_SPAN_MINUTE
                                             + days * G_TIME_SPAN_DAY);
  if (g_str_equal (words[0], "tick"))
    return tick (self, words + 1);
  if (g_str_equal (words[0], "correct"))
    return enter (self, NULL, words[1], words + 2);
  if (g_str_equal (words[0], "retract"))
    return enter (self, SAFEGUARD_EVENT_RETRACTED, words[1], words + 2);
  return is_wait || enter (self, words[0], NULL, words + 1);
}

gboolean
safeguard_replay_move (SafeguardReplay *self, const char *move)
{
  g_auto (GStrv) words = g_strsplit (move, " ", -1);

  if (self->records[0] == NULL || self->records[1] == NULL || !apply (self, words))
    return FALSE;
  for (guint side = 0; side < 2; side++)
    {
      g_clear_object (&self->results[side]);
      self->results[side]
          = safeguard_area_record_evaluate_at (self->records[side], self->now, G_MAXINT64, NULL);
    }
  return self->results[0] != NULL && self->results[1] != NULL;
}
