/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-outlook-private.h"

#include <string.h>

#include "safeguard-shown-private.h"

/* Plain-text accounting, as hledger, ledger and beancount read it. Amounts are pounds with two
 * places, made from whole pence. */

#define OPENING_ACCOUNT "Equity:Opening"

static void
append_amount (GString *text, gint64 pence)
{
  guint64 size = pence < 0 ? 0 - (guint64)pence : (guint64)pence;

  g_string_append_printf (text, "%s%" G_GUINT64_FORMAT ".%02u GBP", pence < 0 ? "-" : "",
                          size / 100, (guint)(size % 100));
}

/* An id is the user's, and stays what it is. What would end the description early is written so
 * that it does not: beancount has an escape for it, the others have none. */
static char *
description_of (const SafeguardFundAct *act, SafeguardFundFormat format)
{
  g_autofree char *said = act != NULL ? safeguard_fund_act_describe (act) : g_strdup ("entry");
  g_autofree char *text = safeguard_shown_text (said);
  GString *description = g_string_new (NULL);

  for (const char *c = text; *c != '\0'; c++)
    if (format != SAFEGUARD_FUND_FORMAT_BEANCOUNT)
      g_string_append_c (description, *c == ';' ? ',' : *c);
    else if (*c == '"' || *c == '\\')
      g_string_append_printf (description, "\\%c", *c);
    else
      g_string_append_c (description, *c);

  return g_string_free (description, FALSE);
}

/* The ledger has no entry for money from before the records began. Returns the first date, or
 * G_MAXUINT32 if there is no such money. */
static SafeguardDayNumber
append_openings (const SafeguardBook *book, SafeguardFundFormat format, GString *text)
{
  SafeguardDayNumber first = G_MAXUINT32;
  gint64 before = 0;

  for (gint year = SAFEGUARD_LEDGER_FIRST_YEAR;
       book->carried->len > 0 && year <= SAFEGUARD_LEDGER_LAST_YEAR; year++)
    {
      SafeguardYearEnd end = safeguard_statement_get_year_end (book, year);
      gint64 after = safeguard_pence_add (end.outside_ledger, end.unconfirmed);
      gint64 pence = safeguard_pence_add (after, -before);

      if (pence == 0)
        continue;

      g_autofree char *day = safeguard_day_number_to_iso (safeguard_financial_year_end (year));
      const char *quote = format == SAFEGUARD_FUND_FORMAT_BEANCOUNT ? "\"" : "";

      g_string_append_printf (text, "%s * %sopening balance%s\n    %s  ", day, quote, quote,
                              safeguard_ledger_get_account_name (book->ledger, book->bank));
      append_amount (text, pence);
      g_string_append (text, "\n    " OPENING_ACCOUNT "  ");
      append_amount (text, -pence);
      g_string_append (text, "\n\n");
      first = MIN (first, safeguard_financial_year_end (year));
      before = after;
    }

  return first;
}

static void
declare_account (const char *name, const char *day, SafeguardFundFormat format, GString *text)
{
  if (format == SAFEGUARD_FUND_FORMAT_BEANCOUNT)
    g_string_append_printf (text, "%s open %s GBP\n", day, name);
  else
    g_string_append_printf (text, "account %s\n", name);
}

/* Every account that anything was posted to, the currency and the tag: programs that are asked to
 * be strict take nothing that was not declared. */
static void
declare (const SafeguardBook *book,
         const GArray *memoranda,
         SafeguardDayNumber opened,
         SafeguardFundFormat format,
         GString *text)
{
  const SafeguardLedger *ledger = book->ledger;
  g_autofree gboolean *used = g_new0 (gboolean, safeguard_ledger_get_n_accounts (ledger));
  SafeguardDayNumber first = opened;

  used[book->bank] = opened != G_MAXUINT32;
  for (guint i = 0; i < memoranda->len; i++)
    first = MIN (first, g_array_index (memoranda, SafeguardMemorandum, i).act->moment.day);
  for (guint32 i = 0; i < safeguard_ledger_get_n_entries (ledger); i++)
    {
      first = MIN (first, safeguard_ledger_get_head (ledger, i).effective);
      for (guint j = 0; j < safeguard_ledger_get_n_postings (ledger, i); j++)
        used[safeguard_ledger_get_posting (ledger, i, j).account] = TRUE;
    }

  g_autofree char *day = first != G_MAXUINT32 ? safeguard_day_number_to_iso (first) : NULL;
  g_string_append (text, format == SAFEGUARD_FUND_FORMAT_BEANCOUNT
                             ? "option \"operating_currency\" \"GBP\"\n\n"
                             : "commodity GBP\n    format 1000.00 GBP\ntag clause\n");
  for (guint32 i = 0; i < safeguard_ledger_get_n_accounts (ledger); i++)
    if (used[i])
      declare_account (safeguard_ledger_get_account_name (ledger, i), day, format, text);
  if (opened != G_MAXUINT32)
    declare_account (OPENING_ACCOUNT, day, format, text);
  g_string_append_c (text, '\n');
}

static void
append_head (SafeguardDayNumber effective,
             const SafeguardFundAct *act,
             const char *clause,
             SafeguardFundFormat format,
             GString *text)
{
  g_autofree char *day = safeguard_day_number_to_iso (effective);
  g_autofree char *what = description_of (act, format);
  gboolean beancount = format == SAFEGUARD_FUND_FORMAT_BEANCOUNT;

  g_string_append_printf (text, beancount ? "%s * \"%s\"\n" : "%s * %s\n", day, what);
  g_string_append_printf (text, beancount ? "  clause: \"%s\"\n" : "    ; clause: %s\n", clause);
}

static void
append_posting (const SafeguardBook *book, SafeguardPosting posting, GString *text)
{
  g_string_append_printf (text, "    %s  ",
                          safeguard_ledger_get_account_name (book->ledger, posting.account));
  append_amount (text, posting.pence);
  g_string_append_c (text, '\n');
}

static void
append_entry (const SafeguardBook *book, guint32 entry, SafeguardFundFormat format, GString *text)
{
  SafeguardEntryHead head = safeguard_ledger_get_head (book->ledger, entry);

  append_head (head.effective, safeguard_book_get_entry_act (book, entry),
               safeguard_ledger_get_clause (book->ledger, head.clause), format, text);
  for (guint i = 0; i < safeguard_ledger_get_n_postings (book->ledger, entry); i++)
    append_posting (book, safeguard_ledger_get_posting (book->ledger, entry, i), text);
  g_string_append_c (text, '\n');
}

static void
append_memorandum (const SafeguardBook *book,
                   const SafeguardMemorandum *memorandum,
                   SafeguardFundFormat format,
                   GString *text)
{
  append_head (memorandum->act->moment.day, memorandum->act, "memorandum", format, text);
  append_posting (book, (SafeguardPosting){book->promises, -memorandum->pence}, text);
  append_posting (
      book, (SafeguardPosting){book->promised[memorandum->contributor], memorandum->pence}, text);
  g_string_append_c (text, '\n');
}

/**
 * safeguard_fund_export:
 * @self: a fund
 * @format: which program is to read it
 *
 * Writes every entry of the fund's ledger as plain-text accounting, with the accounts, the currency
 * and the tag declared, so that `hledger --strict` and `ledger --pedantic` take it. What is
 * promised, committed or given in kind stands under Equity, apart from money.
 *
 * Returns: (transfer full): the text
 *
 * Since: 1.0
 */
char *
safeguard_fund_export (SafeguardFund *self, SafeguardFundFormat format)
{
  g_return_val_if_fail (safeguard_fund_is_filled (self), NULL);

  SAFEGUARD_HOLD_RECORD (self);
  GString *text = g_string_new (NULL);
  g_autoptr (GString) openings = g_string_new (NULL);
  g_autoptr (GArray) memoranda = safeguard_book_list_memoranda (self->book);
  guint32 entry = 0;

  declare (self->book, memoranda, append_openings (self->book, format, openings), format, text);
  g_string_append (text, openings->str);
  for (guint i = 0; i < memoranda->len; i++)
    {
      const SafeguardMemorandum *memorandum = &g_array_index (memoranda, SafeguardMemorandum, i);

      while (entry < memorandum->n_entries)
        append_entry (self->book, entry++, format, text);
      append_memorandum (self->book, memorandum, format, text);
    }
  while (entry < safeguard_ledger_get_n_entries (self->book->ledger))
    append_entry (self->book, entry++, format, text);

  return g_string_free (text, FALSE);
}
