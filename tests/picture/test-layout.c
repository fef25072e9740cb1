/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-timeline-private.h"

#include <stdlib.h>
#include <string.h>

/* Where a text stands, as wide as it can be. */
typedef struct
{
  int left, right, top, bottom;
} Box;

typedef struct
{
  int x, y, size;
  gboolean in_text, bold, centred;
  GString *text;
  GArray *boxes;
  int height;
  guint n_rows;
} Reading;

static int
number_of (const char **names, const char **values, const char *name)
{
  for (guint i = 0; names[i] != NULL; i++)
    if (strcmp (names[i], name) == 0)
      return atoi (values[i]);

  return 0;
}

static gboolean
has (const char **names, const char *name)
{
  return g_strv_contains (names, name);
}

static void
start_element (GMarkupParseContext *context,
               const char *element,
               const char **names,
               const char **values,
               gpointer data,
               GError **error)
{
  Reading *self = data;

  if (strcmp (element, "svg") == 0)
    self->height = number_of (names, values, "height");
  for (guint i = 0; names[i] != NULL; i++)
    if (strcmp (names[i], "role") == 0 && strcmp (values[i], "listitem") == 0)
      self->n_rows++;
  if (strcmp (element, "text") != 0)
    return;
  self->in_text = TRUE;
  self->x = number_of (names, values, "x");
  self->y = number_of (names, values, "y");
  self->size = number_of (names, values, "font-size");
  self->bold = has (names, "font-weight");
  self->centred = has (names, "text-anchor");
  g_string_truncate (self->text, 0);
}

static void
take_text (
    GMarkupParseContext *context, const char *text, gsize length, gpointer data, GError **error)
{
  Reading *self = data;

  if (self->in_text)
    g_string_append_len (self->text, text, (gssize)length);
}

static SafeguardTextStyle
letters_of (const Reading *self)
{
  if (self->size == 20)
    return SAFEGUARD_TEXT_STYLE_ANSWER;
  if (self->size == 15)
    return SAFEGUARD_TEXT_STYLE_HEADING;
  if (self->size == 12)
    return SAFEGUARD_TEXT_STYLE_FAINT;

  return self->bold ? SAFEGUARD_TEXT_STYLE_NAME : SAFEGUARD_TEXT_STYLE_PLAIN;
}

static void
end_element (GMarkupParseContext *context, const char *element, gpointer data, GError **error)
{
  Reading *self = data;

  if (strcmp (element, "text") != 0)
    return;

  int width = safeguard_svg_measure (letters_of (self), self->text->str);
  int left = self->centred ? self->x - width / 2 : self->x;
  Box box = {left, left + width, self->y - self->size * 3 / 4, self->y + self->size / 5};

  g_array_append_val (self->boxes, box);
  self->in_text = FALSE;
}

static gboolean
meet (const Box *a, const Box *b)
{
  return a->left < b->right && b->left < a->right && a->top < b->bottom && b->top < a->bottom;
}

/* Reads the picture and sees that no text lies on another or beside the page; how many rows it has.
 */
static guint
check (const char *svg)
{
  static const GMarkupParser parser = {start_element, end_element, take_text, NULL, NULL};
  Reading reading
      = {.text = g_string_new (NULL), .boxes = g_array_new (FALSE, FALSE, sizeof (Box))};
  g_autoptr (GMarkupParseContext) context = g_markup_parse_context_new (&parser, 0, &reading, NULL);
  g_autoptr (GError) error = NULL;

  g_assert_true (g_markup_parse_context_parse (context, svg, -1, &error)
                 && g_markup_parse_context_end_parse (context, &error));
  g_assert_no_error (error);
  g_assert_cmpuint (reading.boxes->len, >, 0);
  for (guint i = 0; i < reading.boxes->len; i++)
    {
      const Box *box = &g_array_index (reading.boxes, Box, i);

      g_assert_cmpint (box->left, >=, 0);
      g_assert_cmpint (box->right, <=, SAFEGUARD_SVG_WIDTH);
      g_assert_cmpint (box->bottom, <=, reading.height);
      for (guint j = 0; j < i; j++)
        g_assert_false (meet (box, &g_array_index (reading.boxes, Box, j)));
    }
  g_string_free (reading.text, TRUE);
  g_array_unref (reading.boxes);

  return reading.n_rows;
}

/* A text of words, of which some are as long as a line, and some no letters at all. */
static char *
make_text (GRand *rand)
{
  static const char *const parts[]
      = {"Rapid review ", "W",           "<b>&\"", "漢字", "section-47-", "É",  "\x01",
         "\xe2\x80\xae",  "Mmmmmmmmmmm", "\n",     " ",    "e\xcc\x81",   "ﷺ ", "😀",
         "0123456789"};
  GString *text = g_string_new ("x");

  for (int i = g_rand_int_range (rand, 0, 40); i > 0; i--)
    g_string_append (text, parts[g_rand_int_range (rand, 0, G_N_ELEMENTS (parts))]);

  return g_string_free (text, FALSE);
}

static SafeguardDayNumber
make_day (GRand *rand, SafeguardDayNumber from)
{
  static const int ranges[] = {2, 30, 400, 9000, 700000};

  return g_rand_int_range (rand, 0, 6) == 0
             ? 0
             : from + (guint)g_rand_int_range (rand, 0, ranges[g_rand_int_range (rand, 0, 5)]);
}

static char *
draw (GRand *rand, guint n)
{
  static const char *const strands[] = {NULL, "The way so far", "Time limits"};
  SafeguardMoment at = safeguard_moment_from_day (make_day (rand, 737000));
  g_autofree char *answer = make_text (rand);
  g_autofree char *says = make_text (rand);
  SafeguardSvg *svg = safeguard_svg_new (answer, says);
  g_auto (SafeguardTimeline) timeline;

  safeguard_timeline_init (&timeline, &at);
  for (guint i = 0; i < n; i++)
    {
      SafeguardSpan span = {.strand = strands[3 * i / n],
                            .name = make_text (rand),
                            .says = make_text (rand),
                            .more = g_rand_boolean (rand) ? make_text (rand) : NULL,
                            .from = make_day (rand, 737000),
                            .due = make_day (rand, 737000),
                            .until = make_day (rand, 737000),
                            .runs = g_rand_boolean (rand),
                            .late = g_rand_boolean (rand)};

      safeguard_timeline_add (&timeline, &span);
    }
  safeguard_timeline_draw (&timeline, svg);

  return safeguard_svg_finish (svg);
}

static void
test_no_text_on_another (void)
{
  g_autoptr (GRand) rand = g_rand_new_with_seed (20261223);

  for (guint i = 0; i < 200; i++)
    {
      guint n = (guint)g_rand_int_range (rand, 0, 12);
      g_autofree char *svg = draw (rand, n);

      guint n_rows = check (svg);

      g_assert_cmpuint (n_rows, ==, n);
    }
}

/* Those that press are drawn, the others are counted. */
static void
test_a_thousand (void)
{
  SafeguardMoment at = safeguard_moment_from_day (737000);
  SafeguardSvg *svg = safeguard_svg_new ("A thousand", NULL);
  g_auto (SafeguardTimeline) timeline;

  safeguard_timeline_init (&timeline, &at);
  for (guint i = 0; i < 1000; i++)
    {
      SafeguardSpan span = {.name = g_strdup_printf ("Visit %u", i),
                            .says = g_strdup (i == 997 ? "OVERDUE" : "done"),
                            .from = 736000 + i,
                            .due = 736010 + i,
                            .until = i == 997 ? 0 : 736005 + i,
                            .runs = i == 997,
                            .late = i == 997};

      safeguard_timeline_add (&timeline, &span);
    }
  safeguard_timeline_draw (&timeline, svg);

  g_autofree char *text = safeguard_svg_finish (svg);
  guint n_rows = check (text);

  g_assert_cmpuint (n_rows, ==, 41);
  g_assert_nonnull (strstr (text, "Visit 997: OVERDUE"));
  g_assert_nonnull (
      strstr (text, "and 960 more not shown: 0 overdue, 0 in progress, 0 done late, 960"));
}

/* Days, weeks, months and years, each named as people do. */
static void
test_days_are_named (void)
{
  static const struct
  {
    guint days;
    const char *label;
  } cases[] = {{4, ">7 Oct 2019<"}, {21, ">14 Oct 2019<"}, {300, ">Jan 2020<"},
               {4000, ">2025<"},    {100000, ">2100<"},    {1, ">7 Oct 2019<"}};
  SafeguardDayNumber from = 0;

  g_assert_true (safeguard_day_number_from_ymd (2019, 10, 7, &from));
  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      SafeguardSvg *svg = safeguard_svg_new ("Days", NULL);

      safeguard_svg_add_days (svg, from, from + cases[i].days);
      g_autofree char *text = safeguard_svg_finish (svg);

      g_assert_nonnull (strstr (text, cases[i].label));
      check (text);
    }
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/picture/no-text-on-another", test_no_text_on_another);
  g_test_add_func ("/picture/a-thousand", test_a_thousand);
  g_test_add_func ("/picture/days-are-named", test_days_are_named);

  return g_test_run ();
}
