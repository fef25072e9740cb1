/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The request type "fund-shares". It divides a given total, or the one in the documents, and can
 * compare two financial years. */
#include "safeguard-request-private.h"

#include "safeguard-citation-private.h"
#include "safeguard-division-private.h"
#include "safeguard-division-summary-private.h"
#include "safeguard-fund-read-private.h"
#include "safeguard-gap-private.h"
#include "safeguard-json-private.h"
#include "safeguard-list-private.h"
#include "safeguard-node-remedy-private.h"
#include "safeguard-request-keys-private.h"
#include "safeguard-summary-private.h"

/* The shares for one year, or for a total with no year. */
typedef struct
{
  char *text;  /* "2027-28"; NULL: no year is asked for */
  gint year;   /* 0: none */
  gint64 said; /* the given total, or -1 */
  gint64 uplift;
  gint64 pence; /* what is divided */
  SafeguardPolicy *policy;
  SafeguardFunding *funding; /* may be NULL where it is proposed */
  gboolean is_proposed;      /* the input has its own shares */
  SafeguardDivision *own;    /* shares that differ from the policy's: given or uplifted */
  const SafeguardDivision *division;
  GListModel *shares;
} Year;

static void
year_clear (Year *self)
{
  g_free (self->text);
  g_clear_object (&self->policy);
  g_clear_pointer (&self->own, safeguard_division_free);
  g_clear_object (&self->shares);
}

/* Fails at @node if the text is not a year. */
static gboolean
set_year (Year *self, const char *text, const SafeguardNode *node, GError **error)
{
  if (!safeguard_financial_year_parse (text, &self->year, error))
    {
      safeguard_request_locate (node, error);
      return FALSE;
    }
  self->text = safeguard_financial_year_to_text (self->year);

  return TRUE;
}

static gboolean
read_year (SafeguardRequest *request, const char *key, Year *out, GError **error)
{
  const SafeguardNode *node = safeguard_node_get (request->root, key);
  const char *text = safeguard_node_as_text (node, request->log);

  return safeguard_request_check (request, error)
         && (text == NULL || set_year (out, text, node, error));
}

/* Reads {"2026-27": 9000000, "2027-28": 9500000}. The later year is compared with the earlier. */
static gboolean
read_sums (SafeguardRequest *request, const SafeguardNode *sums, Year years[2], GError **error)
{
  guint n = 0;

  if (sums->n_children == 0 || sums->n_children > 2)
    safeguard_node_complain (sums, request->log, SAFEGUARD_ERROR_WRONG_VALUE, NULL,
                             "expected a total for one or two financial years");
  if (!safeguard_request_check (request, error))
    return FALSE;
  SAFEGUARD_NODE_FOREACH (child, sums)
    {
      Year *year = &years[n++];

      g_clear_pointer (&year->text, g_free);
      safeguard_node_as_integer (child, 0, G_MAXINT64, request->log, &year->said);
      /* An invalid year could be a name, so the path leaves it out. */
      if (!set_year (year, child->key, sums, error))
        return FALSE;
    }
  if (n == 2 && years[0].year < years[1].year)
    {
      Year first = years[0];

      years[0] = years[1];
      years[1] = first;
    }

  return TRUE;
}

/* The request's own `total` replaces the one in its input. */
static void
read_total (SafeguardRequest *request, gboolean has_pence, Year *year)
{
  const SafeguardNode *total = safeguard_node_get (request->input, "total");

  if (total != NULL && has_pence)
    safeguard_node_complain_with_remedy (total, request->log, SAFEGUARD_ERROR_DUPLICATE_KEY,
                                         "Use either \"total\" or \"pence\".",
                                         "the total is given twice");
  safeguard_division_read_pounds (total, request->log, &year->said);
  safeguard_division_read_pounds (safeguard_node_get (request->root, "total"), request->log,
                                  &year->said);
}

static gboolean
read_question (SafeguardRequest *request, Year years[2], GError **error)
{
  const SafeguardNode *pence;

  if ((request->beside != NULL || safeguard_node_get (request->root, "input-text") != NULL
       || safeguard_node_get (request->root, "input") != NULL)
      && !safeguard_request_read_input (request, safeguard_request_shares_keys, error))
    return FALSE;
  if (!read_year (request, "year", &years[0], error)
      || !read_year (request, "against", &years[1], error))
    return FALSE;
  pence = safeguard_node_get (request->input, "pence");
  if (pence != NULL && pence->kind == SAFEGUARD_NODE_MAP)
    {
      if (!read_sums (request, pence, years, error))
        return FALSE;
    }
  else
    safeguard_node_as_integer (pence, 0, G_MAXINT64, request->log, &years[0].said);
  read_total (request, pence != NULL, &years[0]);
  safeguard_node_as_integer (safeguard_node_get (request->input, "uplift"), -10000, G_MAXINT32,
                             request->log, &years[0].uplift);
  if (years[1].text != NULL && years[0].text == NULL)
    safeguard_node_require (request->root, "year", request->log);

  return safeguard_request_check (request, error);
}

static gboolean
find_funding (SafeguardRequest *request, Year *self, GError **error)
{
  SafeguardDayNumber day = self->year != 0 ? safeguard_financial_year_begin (self->year) : 0;

  self->policy = day != 0 ? safeguard_fund_get_policy_of_year (request, day) : NULL;
  if (self->policy == NULL)
    self->policy = safeguard_request_get_policy (request, NULL, day, error);
  safeguard_fund_try_model (request, day != 0 ? safeguard_financial_year_end (self->year) : 0,
                            &self->policy);
  self->funding = self->policy != NULL ? safeguard_policy_get_funding (self->policy, error) : NULL;

  return self->funding != NULL;
}

/* The shares that the input gives, or NULL. */
static SafeguardDivision *
read_proposal (SafeguardRequest *request)
{
  static const char *const ways[] = {"flat", "for-each", "proportions", "caps", "floors"};
  const SafeguardNode *shares = safeguard_node_get (request->input, "shares");
  gboolean is_long = FALSE;

  for (guint i = 0; i < G_N_ELEMENTS (ways); i++)
    if (safeguard_node_get (request->input, ways[i]) != NULL)
      {
        /* Caps and floors alone divide nothing. */
        is_long |= i < 3;
        if (shares != NULL)
          safeguard_node_complain_with_remedy (shares, request->log, SAFEGUARD_ERROR_WRONG_VALUE,
                                               "Remove one of them.",
                                               "\"shares\" cannot be used with \"%s\"", ways[i]);
      }
  if (shares != NULL)
    return safeguard_division_read_short (safeguard_node_get (request->input, "total"), shares,
                                          NULL, request->log);

  return is_long ? safeguard_division_read (request->input, NULL, NULL, request->log) : NULL;
}

/* Uses the input's shares, or otherwise the policy's. */
static gboolean
find_division (SafeguardRequest *request, Year *self, GError **error)
{
  self->division = self->own = read_proposal (request);
  self->is_proposed = self->own != NULL;
  if (self->is_proposed)
    {
      /* Shares in the input need no policy, but are checked against one that has a fund. */
      if (safeguard_node_get (request->root, "policy") != NULL)
        find_funding (request, self, NULL);
      return safeguard_request_check (request, error);
    }
  if (!find_funding (request, self, error))
    return FALSE;
  /* A document may give a year's total without the shares. */
  self->division = safeguard_funding_peek_division (self->funding, self->year);
  /* With the model, missing shares are an answer and not an error. */
  if ((self->division->pence < 0 || self->said >= 0) && !self->funding->accepts_any
      && !safeguard_layers_wants_model (self->funding->layers))
    self->division = safeguard_funding_get_division (self->funding, self->year, error);

  return self->division != NULL;
}

/* An uplift applies to the total or, if there is none, to each fixed amount. */
static gboolean
find_sum (Year *self, GError **error)
{
  gboolean is_named = self->said >= 0 || self->division->pence >= 0;

  if (!is_named && self->uplift != 0)
    {
      SafeguardDivision *raised = safeguard_division_uplift (self->division, self->uplift, error);

      if (raised == NULL)
        return FALSE;
      g_clear_pointer (&self->own, safeguard_division_free);
      self->division = self->own = raised;
    }
  self->pence = self->said >= 0 ? self->said : safeguard_division_get_total (self->division, error);
  if (is_named && self->pence >= 0)
    self->pence = safeguard_shares_uplift (self->pence, self->uplift, error);

  return self->pence >= 0;
}

static gboolean
divide (SafeguardRequest *request, Year *self, GError **error)
{
  g_autoptr (SafeguardShares) shares = NULL;

  if (!find_division (request, self, error))
    return FALSE;
  if (find_sum (self, error)
      && safeguard_division_check_total (self->division, self->funding, self->pence, error))
    {
      shares = safeguard_division_make_shares (self->division, self->pence);
      self->shares = self->is_proposed || self->division->rules->len > 0
                         ? safeguard_shares_divide (shares, error)
                         : safeguard_list_new_empty (SAFEGUARD_TYPE_SHARE);
    }
  if (self->shares == NULL)
    safeguard_request_locate (request->input != NULL ? request->input : request->root, error);

  return self->shares != NULL;
}

/* --- the answer */

static SafeguardShare *
find_share (const Year *self, const char *who)
{
  for (guint i = 0; self->shares != NULL && i < g_list_model_get_n_items (self->shares); i++)
    {
      SafeguardShare *share = g_list_model_get_item (self->shares, i);

      if (g_str_equal (safeguard_share_get_who (share), who))
        return share;
      g_object_unref (share);
    }

  return NULL;
}

static void
write_name (const Year *self, const char *who, SafeguardJson *builder)
{
  int contributor
      = self->funding != NULL ? safeguard_funding_find_contributor (self->funding, who, NULL) : -1;

  safeguard_json_add_text (
      builder, "name",
      contributor >= 0 ? safeguard_funding_get_contributor (self->funding, (guint)contributor)->name
                       : NULL);
}

static void
write_share (const Year *year, const Year *against, const char *who, SafeguardJson *builder)
{
  static const char *const none[] = {NULL};
  g_autoptr (SafeguardShare) share = find_share (year, who);
  g_autoptr (SafeguardShare) before = find_share (against, who);
  gint64 pence = share != NULL ? safeguard_share_get_pence (share) : 0;
  gint64 was = before != NULL ? safeguard_share_get_pence (before) : 0;

  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "who", who);
  write_name (share != NULL ? year : against, who, builder);
  safeguard_json_add_integer (builder, "pence", pence);
  safeguard_json_add_texts (builder, "steps",
                            share != NULL ? safeguard_share_get_steps (share) : none);
  if (against->shares != NULL)
    {
      safeguard_json_add_integer (builder, "before", was);
      safeguard_json_add_integer (builder, "change", pence - was);
    }
  safeguard_json_end_object (builder);
}

/* Writes the contributors of both years, starting with those of the requested year. */
static void
write_shares (const Year years[2], SafeguardJson *builder)
{
  safeguard_json_begin_list (builder, "shares");
  for (guint n = 0; n < 2; n++)
    for (guint i = 0; years[n].shares != NULL && i < g_list_model_get_n_items (years[n].shares);
         i++)
      {
        g_autoptr (SafeguardShare) share = g_list_model_get_item (years[n].shares, i);
        const char *who = safeguard_share_get_who (share);
        g_autoptr (SafeguardShare) told = n == 1 ? find_share (&years[0], who) : NULL;

        if (told == NULL)
          write_share (&years[0], &years[1], who, builder);
      }
  safeguard_json_end_array (builder);
}

/* What the documents say of the division, and what they do not. */
static void
write_policy (const Year *self, SafeguardJson *builder)
{
  const SafeguardFundClause *clause = safeguard_funding_find_clause (self->funding, "shares");
  g_autoptr (GListModel) gaps = safeguard_funding_get_share_gaps (self->funding);
  g_autofree const char **without
      = safeguard_funding_list_without_share (self->funding, self->division);

  safeguard_json_add_text (builder, "says", clause != NULL ? clause->says : NULL);
  safeguard_json_add_list (builder, "citations", clause != NULL ? clause->citations : NULL,
                           safeguard_citation_write);
  safeguard_json_add_list (builder, "undecided", gaps, safeguard_gap_write);
  safeguard_json_add_texts (builder, "without_share", without);
}

static void
write_answer (const Year years[2], SafeguardJson *builder)
{
  g_autoptr (SafeguardSummary) summary
      = safeguard_divided_summarise (&(SafeguardDivided){.funding = years[0].funding,
                                                         .year = years[0].text,
                                                         .pence = years[0].pence,
                                                         .shares = years[0].shares,
                                                         .is_proposed = years[0].is_proposed});

  safeguard_door_begin_answer (builder);
  safeguard_json_set_name (builder, "summary");
  safeguard_summary_write (summary, builder);
  safeguard_json_add_integer (builder, "pence", years[0].pence);
  safeguard_json_add_text (builder, "year", years[0].text);
  if (years[1].shares != NULL)
    {
      safeguard_json_set_name (builder, "before");
      safeguard_json_begin_object (builder);
      safeguard_json_add_text (builder, "year", years[1].text);
      safeguard_json_add_integer (builder, "pence", years[1].pence);
      safeguard_json_end_object (builder);
    }
  write_shares (years, builder);
  if (!years[0].is_proposed)
    write_policy (&years[0], builder);
  else if (years[0].funding != NULL)
    {
      g_auto (GStrv) ruled_out = safeguard_funding_list_ruled_out (years[0].funding, years[0].year,
                                                                   years[0].pence, years[0].shares);

      safeguard_json_add_texts (builder, "ruled_out", (const char *const *)ruled_out);
    }
  safeguard_json_end_object (builder);
}

gboolean
safeguard_door_fund_shares (SafeguardRequest *request, SafeguardJson *builder, GError **error)
{
  /* The requested year, and the one to compare it with. */
  Year years[2] = {{.said = -1}, {.said = -1}};
  gboolean good = read_question (request, years, error) && divide (request, &years[0], error)
                  && (years[1].text == NULL || divide (request, &years[1], error));

  if (good)
    write_answer (years, builder);
  year_clear (&years[0]);
  year_clear (&years[1]);

  return good;
}
