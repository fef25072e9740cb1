/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Runs the checks on each sentence, and words their results. */
#include "safeguard-sentences-private.h"

#include <math.h>
#include <string.h>

char *
safeguard_passage_describe_place (const SafeguardPassage *self)
{
  return self->paragraph > 0 ? g_strdup_printf ("%s, paragraph %u", self->at.file, self->paragraph)
                             : safeguard_cell_place_to_text (&self->at);
}

const char *
safeguard_sentence_quote (const SafeguardSentence *self, int i)
{
  const SafeguardProseToken *token = &self->tokens[i];

  return g_string_chunk_insert_len (self->texts, token->start, token->end - token->start);
}

const char *
safeguard_sentence_format (const SafeguardSentence *self,
                           double value,
                           SafeguardProseTokenKind kind,
                           int decimals)
{
  const SafeguardFigures owner = {.texts = self->texts};
  const SafeguardCellFigure like = {.slack = 0.5 / pow (10, decimals),
                                    .is_percent = kind == SAFEGUARD_PROSE_PERCENT,
                                    .is_money = kind == SAFEGUARD_PROSE_MONEY};

  return safeguard_figures_say (&owner, value, &like);
}

void
safeguard_sentence_report (
    SafeguardSentence *self, int i, const char *check, const char *format, ...)
{
  const char *start = self->tokens[0].start, *end = self->tokens[self->n - 1].end;
  va_list arguments;

  if (self->tokens[i].is_reported)
    return;
  self->tokens[i].is_reported = TRUE;

  SafeguardSentenceFault fault
      = {self->passage, check, safeguard_sentence_quote (self, i),
         g_string_chunk_insert_len (self->texts, start, end - start + (*end == '.'))};
  g_autoptr (GString) says = g_string_new (NULL);

  g_string_printf (says, "The text says \"%s\", but ", fault.figure);
  va_start (arguments, format);
  g_string_append_vprintf (says, format, arguments);
  va_end (arguments);
  g_string_append_printf (says, ": \"%s\"", fault.sentence);
  fault.says = g_string_chunk_insert (self->texts, says->str);
  g_array_append_val (self->faults, fault);
}

gboolean
safeguard_prose_token_allows (const SafeguardProseToken *self, double low, double high)
{
  /* People also cut a percentage short, and write 25.6% as 25%. */
  double cut = self->kind == SAFEGUARD_PROSE_PERCENT && !self->is_approximate
                   ? 0.499 / pow (10, self->decimals)
                   : 0;

  return low <= self->high + cut + 1e-7 && high >= self->low - 1e-7;
}

static gboolean
allows_size (const SafeguardProseToken *self, double low, double high)
{
  return safeguard_prose_token_allows (self, low, high)
         || safeguard_prose_token_allows (self, -high, -low);
}

SafeguardProseToken
safeguard_prose_token_as_operand (const SafeguardProseToken *self)
{
  SafeguardProseToken operand = *self;

  if (!self->is_approximate && self->decimals == 0 && self->value >= 1000 && self->value < 10000)
    operand.low = operand.high = self->value;

  return operand;
}

gboolean
safeguard_prose_token_is_change (const SafeguardProseToken *self,
                                 const SafeguardProseToken *start,
                                 const SafeguardProseToken *end)
{
  const SafeguardProseToken ends[]
      = {safeguard_prose_token_as_operand (start), safeguard_prose_token_as_operand (end)};
  const SafeguardProseToken *from = &ends[0], *to = &ends[1];

  /* "Up 5%" is often written for 5 percentage points. */
  if ((self->kind != SAFEGUARD_PROSE_PERCENT || from->kind == SAFEGUARD_PROSE_PERCENT)
      && allows_size (self, to->low - from->high, to->high - from->low))
    return TRUE;

  return self->kind == SAFEGUARD_PROSE_PERCENT
         && (from->low <= 0
             || allows_size (self, 100 * (to->low / from->high - 1),
                             100 * (to->high / from->low - 1)));
}

const char *
safeguard_sentence_describe_change (const SafeguardSentence *self,
                                    int i,
                                    const SafeguardProseToken *from,
                                    const SafeguardProseToken *to)
{
  double size = fabs (to->value - from->value);
  int decimals = MAX (from->decimals, to->decimals);
  gboolean is_points = from->kind == SAFEGUARD_PROSE_PERCENT;
  SafeguardProseTokenKind unit = is_points ? SAFEGUARD_PROSE_POINTS : from->kind;
  const char *amount
      = self->tokens[i].kind == SAFEGUARD_PROSE_PERCENT && !is_points && from->value > 0
            ? safeguard_sentence_format (self, 100 * size / from->value, SAFEGUARD_PROSE_PERCENT,
                                         self->tokens[i].decimals)
            : safeguard_sentence_format (self, size, unit, decimals);
  g_autofree char *text
      = g_strdup_printf ("the change from %s to %s is %s%s%s",
                         safeguard_sentence_format (self, from->value, from->kind, from->decimals),
                         safeguard_sentence_format (self, to->value, to->kind, to->decimals),
                         to->value > from->value   ? "up "
                         : to->value < from->value ? "down "
                                                   : "",
                         amount, is_points ? " percentage points" : "");

  return g_string_chunk_insert (self->texts, text);
}

guint
safeguard_sentences_check (const GArray *passages,
                           const GPtrArray *grids,
                           GStringChunk *texts,
                           GArray *faults)
{
  g_autoptr (SafeguardMeasures) measures
      = passages->len > 0 ? safeguard_measures_new (grids, texts) : NULL;
  g_autofree SafeguardSentence *sentence = g_new0 (SafeguardSentence, 1);
  guint n_sentences = 0;

  sentence->texts = texts;
  sentence->faults = faults;
  for (guint i = 0; i < passages->len; i++)
    {
      sentence->passage = &g_array_index (passages, SafeguardPassage, i);
      sentence->follows_percentage = FALSE;
      for (const char *at = sentence->passage->text; *at != '\0';)
        {
          gboolean has_figure = FALSE, has_percentage = FALSE, has_direction = FALSE;

          at = safeguard_sentence_read (sentence, at);
          for (int j = 0; j < sentence->n; j++)
            {
              has_figure |= sentence->tokens[j].kind > SAFEGUARD_PROSE_YEAR;
              has_percentage |= sentence->tokens[j].kind == SAFEGUARD_PROSE_PERCENT;
              has_direction |= sentence->tokens[j].direction != 0;
            }
          if (!has_figure && !has_direction)
            continue;
          n_sentences += has_figure;

          gboolean has_both_ends = safeguard_sentence_check_changes (sentence);

          safeguard_sentence_check_shares (sentence);
          safeguard_sentence_check_totals (sentence);
          safeguard_measures_check (measures, sentence, has_both_ends);
          sentence->follows_percentage |= has_percentage;
        }
    }

  return n_sentences;
}
