/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads an XML return for the Department for Education. Elements are recognised by name, so any
 * year's format works. Only the rows are kept. */
#include "safeguard-case-rows-private.h"

#include <string.h>

#include "safeguard-case-unsupported-private.h"
#include "safeguard-markup-private.h"
#include "safeguard-error-private.h"
#include "safeguard-ledger-private.h"
#include "safeguard-issue-private.h"

/* Deeper than any census element that is read. */
#define MAX_DEPTH 12

typedef enum
{
  OTHER,
  FIELD,
  A_CHILD,
  A_CASE, /* CINdetails: a referral and its outcomes */
  GROUP,  /* the column of --by */
  AUTHORITY,
} Meaning;

typedef struct _Element Element;

struct _Element
{
  char *name;
  Meaning meaning;
  SafeguardCaseField field;
  SafeguardCaseField start; /* the start date that its contents need, or N_FIELDS */
  gboolean is_block;        /* it has other elements in it, within a child's record */
  gboolean is_read;         /* it or an element in it is used */
  Element *parent;          /* when it was first seen */
  Element *next;            /* the element that followed it last time, and usually does */
};

typedef struct
{
  SafeguardMarkup markup;
  SafeguardCaseRows *rows;
  GHashTable *elements;    /* name -> Element */
  Element *last;           /* the last element that was opened */
  GPtrArray *in_order;     /* the same elements, in the order of the file */
  const char *unsupported; /* the type of return, if it is one that is not supported */
  Element *open[SAFEGUARD_MARKUP_MAX_DEPTH + 1];
  SafeguardCaseFrame frames[MAX_DEPTH];
  guint64 filled[MAX_DEPTH]; /* a bit for each field with a text in that element, or within it */
  GString *text;             /* of the element that is open */
  char *authority;           /* NULL: the return does not say */
  gboolean by_authority;     /* children are grouped by it */
  gboolean reads_text;
  gboolean has_child;
  gboolean is_again; /* the child has an earlier record in this return */
  gboolean has_reference_day, has_episodes_of_care; /* these identify the return */
  guint32 child;
  guint referrals; /* of the child so far */
  guint n_children;
  guint year; /* the return's financial year, or 0 */
  SafeguardCaseSpot child_began;
} Reading;

static SafeguardCaseSpot
spot_of (const Reading *self)
{
  return (SafeguardCaseSpot){self->markup.name, safeguard_markup_get_line (&self->markup), 0};
}

static void
element_free (gpointer data)
{
  Element *self = data;

  g_free (self->name);
  g_free (self);
}

static SafeguardCaseField
find_start (const char *name)
{
  static const struct
  {
    const char *name;
    SafeguardCaseField start;
  } starts[] = {
      {"CINdetails", SAFEGUARD_CASE_FIELD_REFERRAL},
      {"CINPlanDates", SAFEGUARD_CASE_FIELD_NEED_PLAN},
      {"Section47", SAFEGUARD_CASE_FIELD_ENQUIRY},
      {"ChildProtectionPlans", SAFEGUARD_CASE_FIELD_PLAN},
      {"EPISODE", SAFEGUARD_CASE_FIELD_CARE_EPISODE},
  };

  for (guint i = 0; i < G_N_ELEMENTS (starts); i++)
    if (g_ascii_strcasecmp (name, starts[i].name) == 0)
      return starts[i].start;

  return SAFEGUARD_CASE_N_FIELDS;
}

/* Notes which blocks an element is in. This runs once for each name, so it costs nothing per child.
 */
static void
note_blocks (Reading *self, Element *element)
{
  gboolean in_child = FALSE;

  g_ptr_array_add (self->in_order, element);
  if (self->unsupported == NULL)
    self->unsupported = safeguard_case_unsupported_find_return (element->name);
  for (guint i = 1; i < self->markup.depth; i++)
    {
      element->parent = self->open[i];
      if (element->parent == NULL)
        continue;
      element->parent->is_block |= in_child;
      element->parent->is_read |= element->meaning != OTHER;
      in_child |= element->parent->meaning == A_CHILD;
    }
}

/* Blocks that only describe the child. They are used when children are grouped by them. */
static gboolean
is_description (const Element *element)
{
  static const char *const names[]
      = {"childcharacteristics", "disabilities", "factorsidentifiedatassessment", "header", NULL};
  g_autofree char *name = safeguard_case_name_strip (element->name);

  return g_strv_contains (names, name);
}

static gboolean
is_ignored (const Element *element)
{
  /* The blocks of the census that are read share some element names, and may be empty. */
  return element != NULL && element->is_block && !element->is_read && element->meaning == OTHER
         && element->start == SAFEGUARD_CASE_N_FIELDS && !is_description (element);
}

#define MAX_IGNORED 50

/* Returns the outermost blocks from which nothing was read, or NULL. (transfer full) */
static char **
list_ignored (const Reading *self)
{
  g_autoptr (GPtrArray) names = g_ptr_array_new ();

  for (guint i = 0; i < self->in_order->len && names->len < MAX_IGNORED; i++)
    {
      const Element *element = self->in_order->pdata[i];

      if (is_ignored (element) && !is_ignored (element->parent))
        g_ptr_array_add (names, element->name);
    }
  g_ptr_array_add (names, NULL);

  return names->len > 1 ? g_strdupv ((char **)names->pdata) : NULL;
}

/* Adds an element whose name is new in this file. */
static Element *
add_element (Reading *self, const char *name)
{
  Element *element = g_new0 (Element, 1);

  element->name = g_strdup (name);
  element->field = safeguard_case_field_find (name);
  element->start = find_start (name);
  /* A return has no teams or workers, and has one authority for all its children. */
  if (safeguard_case_field_is_holder (element->field)
      || element->field == SAFEGUARD_CASE_FIELD_AUTHORITY)
    element->field = SAFEGUARD_CASE_N_FIELDS;
  if (g_ascii_strcasecmp (name, "Child") == 0)
    element->meaning = A_CHILD;
  else if (g_ascii_strcasecmp (name, "CINdetails") == 0)
    element->meaning = A_CASE;
  else if (g_ascii_strcasecmp (name, "LEA") == 0)
    {
      element->meaning = AUTHORITY;
      self->by_authority = safeguard_case_rows_have_name (self->rows, name);
    }
  else if (element->field != SAFEGUARD_CASE_FIELD_CHILD
           && safeguard_case_rows_have_name (self->rows, name))
    element->meaning = GROUP;
  else if (element->field != SAFEGUARD_CASE_N_FIELDS)
    element->meaning = FIELD;
  g_hash_table_insert (self->elements, element->name, element);
  note_blocks (self, element);
  safeguard_case_rows_mark_field (self->rows, element->field);
  if (element->field != SAFEGUARD_CASE_N_FIELDS)
    self->rows->called[element->field] = element->name;
  if (element->field == SAFEGUARD_CASE_FIELD_REFERENCE_DAY)
    self->has_reference_day = TRUE;
  if (element->field == SAFEGUARD_CASE_FIELD_CARE_EPISODE)
    self->has_episodes_of_care = TRUE;
  if (element->meaning == A_CASE)
    safeguard_case_rows_mark_census_fields (self->rows);

  return element;
}

static Element *
find_element (Reading *self, const char *name)
{
  Element *element = self->last != NULL ? self->last->next : NULL;

  if (element == NULL || strcmp (element->name, name) != 0)
    element = g_hash_table_lookup (self->elements, name);
  if (element == NULL)
    element = add_element (self, name);
  if (self->last != NULL)
    self->last->next = element;
  self->last = element;

  return element;
}

/* A child's cases are numbered across the return, even if they are in several records. */
static void
begin_case (Reading *self)
{
  self->referrals = MIN (self->referrals + 1, SAFEGUARD_CASE_MAX_REFERRALS);
  if (!self->has_child)
    return;
  g_array_index (self->rows->children, SafeguardCaseChild, self->child).referrals
      = (guint16)self->referrals;
  if (self->is_again)
    safeguard_case_rows_report_wrong (
        self->rows, &self->child_began, SAFEGUARD_CASE_N_FIELDS, SAFEGUARD_CASE_COSTS_NOTHING,
        SAFEGUARD_ERROR_DUPLICATE_ID,
        (SafeguardCaseWrong){
            "8510", "a child has more than one record in the return. The records are combined"});
  self->is_again = FALSE;
}

static void
on_begin (SafeguardMarkup *markup, const char *name, SafeguardAttributes attributes)
{
  Reading *self = (Reading *)markup;
  Element *element = find_element (self, name);
  guint depth = markup->depth;

  self->open[depth] = element;
  if (depth < MAX_DEPTH)
    {
      safeguard_case_frame_clear (&self->frames[depth]);
      self->filled[depth] = 0;
    }
  if (element->meaning == A_CHILD)
    {
      self->has_child = FALSE;
      self->referrals = 0;
      self->child_began = spot_of (self);
    }
  else if (element->meaning == A_CASE)
    begin_case (self);
  g_string_truncate (self->text, 0);
  self->reads_text = element->meaning != OTHER;
}

static void
on_text (SafeguardMarkup *markup, const char *text, gsize length)
{
  const Reading *self = (const Reading *)markup;

  if (self->reads_text)
    g_string_append_len (self->text, text, (gssize)length);
}

static void
trim (Reading *self)
{
  GString *text = self->text;
  gsize start = 0, length = text->len;

  while (length > 0 && g_ascii_isspace (text->str[length - 1]))
    length--;
  while (start < length && g_ascii_isspace (text->str[start]))
    start++;
  g_string_truncate (text, length);
  if (start > 0)
    g_string_erase (text, 0, (gssize)start);
  for (gsize i = 0; i < text->len; i++)
    if (g_ascii_iscntrl (text->str[i]))
      text->str[i] = ' ';
}

/* The latest return takes priority. */
static void
take_group (Reading *self, const char *text)
{
  safeguard_case_rows_set_group (self->rows, self->child, text,
                                 self->year != 0 ? safeguard_financial_year_end ((gint)self->year)
                                                 : 0);
}

static void
take_id (Reading *self)
{
  SafeguardCaseChild *known;

  trim (self);
  if (self->text->len == 0)
    return;
  self->has_child = TRUE;
  self->child = safeguard_case_rows_get_child (self->rows, self->text->str);
  known = &g_array_index (self->rows->children, SafeguardCaseChild, self->child);
  self->is_again = known->in_return == self->rows->n_returns + 1;
  if (!self->is_again)
    {
      known->in_return = (guint8)(self->rows->n_returns + 1);
      known->referrals = 0;
      self->n_children++;
    }
  self->referrals = known->referrals;
  if (self->by_authority && self->authority != NULL)
    take_group (self, self->authority);
}

/* The number of the current referral, or 0 outside one. */
static guint16
number_referral (const Reading *self)
{
  guint of = self->rows->n_returns << SAFEGUARD_CASE_RETURN_SHIFT;

  return self->referrals > 0 ? (guint16)(of | self->referrals) : 0;
}

/* Adds an element's values, when it ends or one of its fields repeats. */
static void
add_frame (Reading *self, guint depth)
{
  SafeguardCaseFrame *frame = &self->frames[depth];
  const SafeguardCaseSpot spot = spot_of (self);

  safeguard_case_rows_check_frame (self->rows, frame, depth > 0 ? frame - 1 : NULL, &spot);
  safeguard_case_rows_add_frame (self->rows, frame, self->child, number_referral (self));
}

/* Any date gives the financial year that contains it. */
static void
take_reference_day (Reading *self, SafeguardDayNumber day)
{
  gint year = safeguard_day_number_get_financial_year (day);

  SafeguardDayNumber end = safeguard_financial_year_end (year);
  const SafeguardCaseSpot spot = spot_of (self);

  /* A census is prepared during its year, and not before. */
  if (self->rows->today != 0 && safeguard_financial_year_begin (year) > self->rows->today)
    {
      safeguard_case_rows_report (self->rows, &spot, SAFEGUARD_CASE_FIELD_REFERENCE_DAY,
                                  SAFEGUARD_CASE_COSTS_VALUE, SAFEGUARD_ERROR_IMPOSSIBLE_DATE,
                                  "the reference date is in a future year, so it is ignored");
      return;
    }
  self->year = (guint)year;
  /* With several years, the latest is reported. */
  self->rows->year_end = MAX (self->rows->year_end, end);
  if (self->rows->since == 0 || safeguard_financial_year_begin (year) < self->rows->since)
    self->rows->since = safeguard_financial_year_begin (year);
  if (day != end)
    safeguard_case_rows_report (
        self->rows, &spot, SAFEGUARD_CASE_FIELD_REFERENCE_DAY, SAFEGUARD_CASE_COSTS_NOTHING,
        SAFEGUARD_ERROR_WRONG_VALUE,
        "the reference date is not 31 March, so the financial year that includes it is used");
}

static void
take_field (Reading *self, SafeguardCaseField field)
{
  SafeguardCaseFrame *frame;

  trim (self);
  if (self->markup.depth < 2 || self->markup.depth > MAX_DEPTH)
    return;
  frame = &self->frames[self->markup.depth - 1];
  for (guint i = 0; self->text->len > 0 && i < self->markup.depth; i++)
    self->filled[i] |= SAFEGUARD_CASE_BIT (field);
  /* A repeated element, such as a plan's reviews. */
  if ((frame->has & SAFEGUARD_CASE_BIT (field)) != 0 && self->has_child)
    {
      add_frame (self, self->markup.depth - 1);
      safeguard_case_frame_clear (frame);
    }
  if (!safeguard_case_frame_set (frame, field, self->text->str, self->text->len))
    {
      const SafeguardCaseSpot spot = spot_of (self);

      self->rows->current = self->has_child ? self->child : G_MAXUINT32;
      safeguard_case_rows_report_unread (self->rows, &spot, field);
    }
  else if (field == SAFEGUARD_CASE_FIELD_REFERENCE_DAY && frame->days[field] != 0)
    take_reference_day (self, frame->days[field]);
}

static void
take_authority (Reading *self)
{
  trim (self);
  if (self->authority != NULL || self->text->len == 0)
    return;
  self->authority = g_strdup (self->text->str);
  safeguard_case_rows_take_authority (self->rows, self->authority);
}

/* Reports a missing start date when an element ends. A completely empty element is only a
 * placeholder. */
static void
check_start (Reading *self, const Element *element, guint depth)
{
  if (element->start == SAFEGUARD_CASE_N_FIELDS || depth >= MAX_DEPTH || !self->has_child
      || self->filled[depth] == 0
      || (self->filled[depth] & SAFEGUARD_CASE_BIT (element->start)) != 0)
    return;

  const SafeguardCaseSpot spot = spot_of (self);

  safeguard_case_rows_report_missing (self->rows, &spot, element->start);
}

static void
on_end (SafeguardMarkup *markup, const char *name)
{
  Reading *self = (Reading *)markup;
  guint depth = markup->depth;
  const Element *element = self->open[depth];
  SafeguardCaseFrame *frame = depth < MAX_DEPTH ? &self->frames[depth] : NULL;

  /* The looked-after return has the id in an element of the same name as the child's. */
  if (self->reads_text
      && (element->meaning == A_CHILD || element->field == SAFEGUARD_CASE_FIELD_CHILD))
    take_id (self);
  else if (element->meaning == FIELD && self->reads_text)
    take_field (self, element->field);
  else if (element->meaning == GROUP && self->has_child && self->reads_text)
    {
      trim (self);
      take_group (self, self->text->str);
      if (element->field != SAFEGUARD_CASE_N_FIELDS)
        take_field (self, element->field);
    }
  else if (element->meaning == AUTHORITY && self->reads_text)
    take_authority (self);
  else if (frame != NULL && frame->has != 0 && self->has_child)
    add_frame (self, depth);
  check_start (self, element, depth);
  if (element->meaning == A_CHILD && !self->has_child)
    safeguard_case_rows_report (self->rows, &self->child_began, SAFEGUARD_CASE_N_FIELDS,
                                SAFEGUARD_CASE_COSTS_ROW, SAFEGUARD_ERROR_MISSING_KEY,
                                "a child has no ID, so the record is left out");
  self->reads_text = FALSE;
}

static void
on_read (SafeguardMarkup *markup, gsize read)
{
  GError *error = NULL;

  if (!safeguard_case_rows_report_progress (((const Reading *)markup)->rows, read, &error))
    safeguard_markup_stop (markup, error);
}

static const char *
kind_of (const Reading *self)
{
  if (self->has_reference_day)
    return "children in need census";

  return self->has_episodes_of_care ? "looked-after return (SSDA903)" : "XML return";
}

/* Other returns have a header like the census's, which must not set the year or the authority. */
static void
add_unsupported (SafeguardCaseRows *self,
                 const char *name,
                 const char *kind,
                 const SafeguardCaseRows *before)
{
  safeguard_case_file_set_unsupported (safeguard_case_rows_add_file (self, name, kind));
  self->year_end = before->year_end;
  self->since = before->since;
  self->fields = before->fields;
  self->fields_of_file = 0;
  self->mixed = before->mixed;
  self->has_by = before->has_by;
  self->n_told = before->n_told;
  g_array_set_size (self->faults, MIN (self->faults->len, (guint)before->n_told));
  if (before->authority == NULL)
    g_clear_pointer (&self->authority, g_free);
}

gboolean
safeguard_case_rows_read_xml (SafeguardCaseRows *self,
                              const char *name,
                              GInputStream *stream,
                              GError **error)
{
  static const SafeguardMarkupReader reader = {on_begin, on_text, on_end, on_read};
  const SafeguardCaseRows before = *self;
  Reading *reading;
  gboolean whole;

  if (self->n_returns == SAFEGUARD_CASE_MAX_RETURNS)
    {
      g_autofree char *message
          = g_strdup_printf ("cannot read %s, because the limit is %d XML returns at a time", name,
                             SAFEGUARD_CASE_MAX_RETURNS);
      g_autoptr (SafeguardIssue) issue = safeguard_issue_new_advised (
          SAFEGUARD_ERROR_TOO_LARGE, NULL, message, "Give fewer XML files.");

      safeguard_error_set_issue (error, issue);
      return FALSE;
    }
  reading = g_new0 (Reading, 1);
  reading->markup.reader = &reader;
  reading->markup.name = name;
  reading->rows = self;
  reading->text = g_string_new (NULL);
  reading->in_order = g_ptr_array_new ();
  reading->elements = g_hash_table_new_full (g_str_hash, g_str_equal, NULL, element_free);
  memset (self->called, 0, sizeof self->called);
  self->reading = 0;
  whole = safeguard_markup_read (&reading->markup, stream, error);
  if (whole && reading->n_children == 0 && reading->unsupported != NULL)
    add_unsupported (self, name, reading->unsupported, &before);
  else if (whole && reading->n_children == 0)
    {
      g_autofree char *message = g_strdup_printf (
          "%s has no child records, so it is not a children's social care return", name);
      g_autoptr (SafeguardIssue) issue
          = safeguard_issue_new_advised (SAFEGUARD_ERROR_MISSING_KEY, NULL, message,
                                         "Give the children in need census or the SSDA903 return.");

      safeguard_error_set_issue (error, issue);
      whole = FALSE;
    }
  else if (whole)
    {
      SafeguardCaseFile *file = safeguard_case_rows_add_file (self, name, kind_of (reading));

      file->n_children = reading->n_children;
      file->ignored = list_ignored (reading);
      safeguard_case_rows_end_file (self, reading->year, TRUE);
      self->return_years[self->n_returns++] = file->year;
    }
  self->reading = 0;
  g_ptr_array_unref (reading->in_order);
  g_hash_table_unref (reading->elements);
  g_string_free (reading->text, TRUE);
  g_free (reading->authority);
  g_free (reading);

  return whole;
}
