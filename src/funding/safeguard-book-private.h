/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-account-private.h"
#include "safeguard-finding-private.h"

/* What one contributor paid in under its own heading during one financial year. */
typedef struct
{
  int contributor;
  gint year;
  gint64 pence;
} SafeguardReceipts;

typedef struct
{
  char *id;
  int heading;
  gint64 pence;
  SafeguardCheck *check; /* each test's result, or NULL if there are no tests */
  SafeguardMoment decided;
  SafeguardMoment signed_on;
  SafeguardMoment refused; /* cleared by a later approval */
} SafeguardSpendingCase;

typedef struct
{
  char *id;
  int heading;
  gint64 pence;
  gint64 paid;
  gint64 released;
  gint64 paid_at_close; /* @paid when all the rest was released, or 0 */
  SafeguardMoment moment;
} SafeguardCommitment;

typedef struct
{
  int heading;
  gint year;
  gint64 pence;
} SafeguardBudget;

typedef struct
{
  gint year;
  gint64 value; /* pence carried forward, the index of prices, or an uplift */
} SafeguardYearValue;

/* Contributions were discussed, or agreed, for the years to come. */
typedef struct
{
  SafeguardFundType type;
  SafeguardDayNumber day;
} SafeguardTalk;

/* How many events of a financial year are marked as generated, and were recorded after it. */
typedef struct
{
  gint year;
  guint n_generated;
  guint n_late;
  gint64 end; /* the first instant of the next year */
} SafeguardYearTally;

/* What an agency undertook to give. */
typedef struct
{
  int contributor;
  gint first_year;
  gint last_year;
  gint64 pence; /* per year, or -1 if the undertaking does not say */
} SafeguardUndertaking;

typedef enum
{
  SAFEGUARD_ZERO_HEADING, /* received or spent under a heading */
  SAFEGUARD_ZERO_PLEDGED, /* by a contributor */
  SAFEGUARD_ZERO_PAID,    /* by a contributor */
} SafeguardZeroKind;

/* An amount that was recorded as 0. */
typedef struct
{
  SafeguardZeroKind kind;
  guint index; /* of the heading or contributor */
  gint year;
} SafeguardZero;

/* A fund's position after some of its events: the ledger, pledges, decisions and commitments. It
 * depends only on the events. */
struct _SafeguardBook
{
  SafeguardFunding *funding;
  SafeguardLedger *ledger;
  guint32 *heading_accounts; /* by heading */
  guint32 *reserve_accounts;
  guint32 *promised; /* by contributor */
  guint32 *given_in_kind;
  guint32 *committed; /* by heading */
  guint32 bank, promises, commitments, result, carried_forward, used_in_kind;
  guint32 to_reserves;   /* money moved from the balance */
  GArray *accounts;      /* of SafeguardPromise */
  GArray *changes;       /* of SafeguardAccountChange, in the order of the events */
  GPtrArray *dues;       /* the `due` acts, in the same order; borrowed from acts */
  GArray *instalments;   /* of SafeguardInstalment. Only in a statement's book */
  GArray *drawn;         /* of SafeguardYearValue: from the fund's own reserves */
  GArray *reserve_moves; /* of SafeguardReserveMove, by date. Only in a statement's book */
  GArray *receipts;      /* of SafeguardReceipts */
  GPtrArray *cases;      /* of SafeguardSpendingCase */
  GPtrArray *commitments_made;
  GArray *budgets;
  GArray *carried; /* of SafeguardYearValue */
  GArray *zeros;   /* of SafeguardZero */
  GArray *indices;
  GArray *uplifts;
  GArray *undertakings;     /* of SafeguardUndertaking */
  GHashTable *entries;      /* borrowed id of an act -> entry number plus one */
  GPtrArray *entry_acts;    /* the SafeguardFundAct of each entry; borrowed from acts */
  GHashTable *corrected;    /* entry number -> what its last correction set it to, in pence */
  GHashTable *reservations; /* id -> number plus one */
  GPtrArray *acts;          /* of SafeguardFundAct that made entries; referenced */
  GHashTable *cases_by_id;  /* borrowed id -> SafeguardSpendingCase */
  GHashTable *commitments_by_id;
  GPtrArray *other_receipts; /* acts from a contributor, under a heading that is not its own */
  GPtrArray *grants;         /* of SafeguardGrant */
  GHashTable *grants_by_id;
  GPtrArray *exceptions; /* of SafeguardBookException, as they came up */
  gboolean renewed;      /* further contributions were agreed */
  GArray *talks;         /* of SafeguardTalk, about contributions */
  GArray *tallies;       /* of SafeguardYearTally */
  struct _SafeguardPlans *plans;
  SafeguardDayNumber latest; /* the last event's date, or 0 */
  GPtrArray *renamed; /* in a statement, an act for each name that is not a contributor's id */
  gboolean checks_new_events; /* so it makes no allowance for names in stored ones */
};

/* A finding and the year that it belongs to. */
typedef struct
{
  gint year;
  SafeguardFinding *finding;
} SafeguardBookException;

SafeguardBook *safeguard_book_new (SafeguardFunding *funding);
/* Opens accounts for the headings, contributors and reserves that @funding has added to the book's
 * own. */
void safeguard_book_extend (SafeguardBook *self, SafeguardFunding *funding);
/* "Expenses:Room-hire". (transfer full) */
char *safeguard_book_name_account (const char *root, const char *id);
/* Undoes safeguard_book_extend() after the event was rejected. @funding is the earlier one. */
void safeguard_book_retract (SafeguardBook *self, SafeguardFunding *funding);
void safeguard_book_free (SafeguardBook *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardBook, safeguard_book_free)
/* Applies an event. Returns FALSE, and changes nothing, if it is malformed or does not fit. */
gboolean safeguard_book_take (SafeguardBook *self, SafeguardFundAct *act, GError **error);

/* A copy for making statements. It leaves out the entries, which they do not need.
 * (transfer full) */
SafeguardBook *safeguard_book_snapshot (const SafeguardBook *self);
/* Posts the difference as a new entry, and updates pledges, commitments and the amount carried
 * forward. */
gboolean
safeguard_book_take_correction (SafeguardBook *self, SafeguardFundAct *act, GError **error);
/* Changes the totals that depend on the amount of @original. */
void safeguard_book_follow_up (SafeguardBook *self,
                               SafeguardFundAct *act,
                               const SafeguardFundAct *original,
                               gint64 difference);
void safeguard_book_carry (SafeguardBook *self, gint year, gint64 pence);
/* Notes that @act made @entry, which later events can name by the act's id. */
void safeguard_book_name_entry (SafeguardBook *self, SafeguardFundAct *act, guint32 entry);
/* The act that made @entry, or NULL. Borrowed. */
SafeguardFundAct *safeguard_book_get_entry_act (const SafeguardBook *self, guint32 entry);
void safeguard_book_remember (SafeguardBook *self,
                              SafeguardFundAct *act,
                              guint32 entry,
                              const char *clause);
/* Takes @finding, which may be NULL. */
void safeguard_book_except (SafeguardBook *self, gint year, SafeguardFinding *finding);
/* Posts from one account to another under the clause that @act names or @clause, and remembers the
 * entry by the id of the event. */
gboolean safeguard_book_move (SafeguardBook *self,
                              SafeguardFundAct *act,
                              const char *clause,
                              guint32 debit,
                              guint32 credit,
                              gint64 pence,
                              GError **error);
/* Posts a second entry for the same event. This cannot fail if the first succeeded. */
void safeguard_book_move_too (
    SafeguardBook *self, SafeguardFundAct *act, guint32 debit, guint32 credit, gint64 pence);
/* Posts an array of SafeguardPosting under @clause, and remembers the entry. */
gboolean safeguard_book_post (SafeguardBook *self,
                              SafeguardFundAct *act,
                              const char *clause,
                              const GArray *postings,
                              GError **error);
/* FALSE if @act has no id or made no entry. */
gboolean
safeguard_book_find_entry (const SafeguardBook *self, const SafeguardFundAct *act, guint32 *entry);
/* The heading that @act is counted under, or SAFEGUARD_NO_HEADING. */
int safeguard_book_find_heading (const SafeguardBook *self, const SafeguardFundAct *act);
/* The name of that heading, or otherwise of the partner, reserve or type of event. Borrowed. */
const char *safeguard_book_name_subject (const SafeguardBook *self, const SafeguardFundAct *act);
/* The amount of @act after any corrections, or -1 if it gives none. */
gint64 safeguard_book_get_amount (const SafeguardBook *self, const SafeguardFundAct *act);

/* A pledge of 0 counts. */
gboolean safeguard_book_has_promise (const SafeguardBook *self, int contributor, gint year);
/* The same, but an amount that is due does not count. */
gboolean safeguard_book_has_pledge (const SafeguardBook *self, int contributor, gint year);
/* Whether @heading is for anyone's contribution, as "Partner contributions" is. */
gboolean safeguard_funding_is_general_heading (const SafeguardFunding *self, int heading);
/* Whether money from @contributor, which may be -1, is a contribution if it has this heading. */
gboolean
safeguard_funding_takes_contributions (const SafeguardFunding *self, int heading, int contributor);
/* Whether @receipt counts towards its payer's pledge. A fee or a grant does not. */
gboolean safeguard_fund_act_is_contribution (const SafeguardFundAct *receipt,
                                             const SafeguardFunding *funding);
/* Adds @pence to what the contributor of @receipt paid in during @year. A reversal subtracts it. */
void safeguard_book_count_receipt (SafeguardBook *self,
                                   const SafeguardFundAct *receipt,
                                   gint year,
                                   gint64 pence);
/* Adds @pence to what was drawn from the reserve of @drawing during @year. */
void safeguard_book_count_drawing (SafeguardBook *self,
                                   const SafeguardFundAct *drawing,
                                   gint year,
                                   gint64 pence);

/* An exception about @act with the templates' "what", "when" and "other", citing a clause. */
void safeguard_book_except_act (SafeguardBook *self,
                                const SafeguardFundAct *act,
                                const char *code,
                                const char *clause,
                                const char *other);
/* The tests of @found that are not answered, or answered with no; (transfer full), ends in NULL. */
char **safeguard_book_list_tests (const SafeguardBook *self,
                                  const SafeguardSpendingCase *found,
                                  gboolean unanswered);
/* A SafeguardFinding for each test that the business case for @act has failed. (transfer full) */
GPtrArray *safeguard_book_find_failed (const SafeguardBook *self, const SafeguardFundAct *act);
/* Whether @first is no later than @second. Returns FALSE if @first never happened. */
gboolean safeguard_book_comes_before (const SafeguardMoment *first, const SafeguardMoment *second);
/* Uses the result that @act names to work out whether the decision counts. */
gboolean safeguard_book_take_ruling (SafeguardBook *self, const SafeguardFundAct *act);
/* Whether a result for @subject concerns whoever decides on the spending in @act. */
gboolean safeguard_book_is_about (const SafeguardBook *self,
                                  const SafeguardFundAct *act,
                                  const char *subject);
/* Notes a pledge, a receipt or spending of 0. @heading is -1 for a pledge. */
void safeguard_book_add_zero (SafeguardBook *self, const SafeguardFundAct *act, int heading);
gboolean
safeguard_book_has_zero (const SafeguardBook *self, SafeguardZeroKind kind, guint index, gint year);
gboolean safeguard_book_take_income (SafeguardBook *self, SafeguardFundAct *act, GError **error);
gboolean safeguard_book_take_spending (SafeguardBook *self, SafeguardFundAct *act, GError **error);
SafeguardSpendingCase *
safeguard_book_find_case (const SafeguardBook *self, const char *id, GError **error);
SafeguardCommitment *
safeguard_book_find_commitment (const SafeguardBook *self, const char *id, GError **error);
/* The part of a commitment that has not been paid or released. After a release in full, a refund
 * does not add to it. */
gint64 safeguard_commitment_rest (const SafeguardCommitment *commitment);

/* The fund's balance, commitments and unpaid pledges. */
typedef struct
{
  gint64 held;
  gint64 committed;
  gint64 put_by;
  gint64 kept; /* reserves with a purpose */
  gint64 promised;
} SafeguardCover;

/* The cover on @day. It excludes pledges for later years, and frees expired reservations. */
SafeguardCover safeguard_book_get_cover (const SafeguardBook *self, SafeguardDayNumber day);
/* The amount that can still be committed: the balance and pledges, less commitments, reservations
 * and reserves. */
gint64 safeguard_cover_free (const SafeguardCover *cover);
/* Why @act is not allowed, or NULL if it is. (transfer full) */
char *safeguard_book_bar_decision (SafeguardBook *self, const SafeguardFundAct *act);
char *safeguard_book_bar_commitment (SafeguardBook *self, const SafeguardFundAct *act);
