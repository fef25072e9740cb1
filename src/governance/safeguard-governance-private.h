/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-assurance-rules-private.h"
#include "safeguard-decision-private.h"
#include "safeguard-index-private.h"
#include "safeguard-json-private.h"
#include "safeguard-names-private.h"
#include "safeguard-record-private.h"
#include "safeguard-ruling-private.h"
#include "safeguard-timescales-private.h"

/* How the holder of a seat takes part. */
typedef enum
{
  SAFEGUARD_SEAT_STATUTORY,
  SAFEGUARD_SEAT_CORE,
  SAFEGUARD_SEAT_ADVISER,
  SAFEGUARD_SEAT_LAY,
  SAFEGUARD_SEAT_OBSERVER,
  SAFEGUARD_SEAT_CHAIR,
  SAFEGUARD_SEAT_CO_OPTED,
  SAFEGUARD_SEAT_PAPERS_ONLY,
  SAFEGUARD_SEAT_ITEM_ONLY,
} SafeguardSeatClass;

/* Whether the holder of a seat belongs to the body. */
typedef enum
{
  SAFEGUARD_STANDING_MEMBER,
  SAFEGUARD_STANDING_INVITED,
  SAFEGUARD_STANDING_PROPOSED,       /* the document only proposes it */
  SAFEGUARD_STANDING_ONE_OF_SEVERAL, /* the record does not identify which member it was */
} SafeguardSeatStanding;

typedef struct
{
  char *id;
  char *name;
  char *note; /* may be NULL */
  char **bodies;
  char *agency;             /* an actor's own id; NULL: none */
  SafeguardSeatClass klass; /* CORE by default */
  gboolean class_said;
  gboolean class_open; /* no document says whether the seat votes */
  SafeguardSeatStanding standing;
  guint count;
  gboolean votes;
  char **deputies;
  gint64 attendance; /* per cent; -1: no source says */
  char *gap;
  GListModel *citations;
} SafeguardSeat;

/* What the answers of a quorum mean, and their ranks. */
#define SAFEGUARD_QUORUM_QUORATE 1
#define SAFEGUARD_QUORUM_NOT_QUORATE 2
#define SAFEGUARD_QUORUM_CHAIR_DECIDES 3
/* ... and of a vote. */
#define SAFEGUARD_VOTE_RANK_CARRIED 1
#define SAFEGUARD_VOTE_RANK_NOT_CARRIED 2
#define SAFEGUARD_VOTE_RANK_REFERRED 3

typedef struct
{
  char *id;
  char *name;
  char *kind; /* may be NULL */
  char *note; /* likewise */
  SafeguardDayNumber from;
  SafeguardDayNumber until; /* 0: no end */
  char *reports_to;
  char *chair;
  char **succeeds;
  char **meets;
  char *members;       /* the membership in words if no members are listed, or NULL */
  gboolean no_meeting; /* a name for several groups, with no members */
  char *gap;
  GListModel *citations;
  guint size; /* how many members it has; 0 if the pack does not say */
  SafeguardDecision *quorum;
} SafeguardBody;

typedef struct
{
  char *id;
  char *name;
  char *about;      /* what is agreed, such as "the budget"; or NULL */
  char *body;       /* may be NULL */
  char **voters;    /* actors' own ids; the facts of the table are in the same order */
  char *voters_gap; /* the gap about who else can vote, or NULL */
  char *sign_off;
  char *settles_kind; /* the kind of workstream that needs this vote, or NULL */
  char *settles_act;
  char *duty; /* the right that is a duty whatever the vote; or NULL */
  GListModel *citations;
  SafeguardDecision *decision;
  GPtrArray *referred_to;   /* an actor's id or NULL for each row, by its index */
  gboolean may_stand_aside; /* a voter with a conflict does not block the others */
} SafeguardVoteRule;

typedef enum
{
  SAFEGUARD_TWO_SEATS_NOT_SAID,
  SAFEGUARD_TWO_SEATS_ONCE,
  SAFEGUARD_TWO_SEATS_TWICE,
} SafeguardTwoSeats;

/* The keys under `governance`, ending in NULL. */
extern const char *const *const safeguard_governance_sections;

struct _SafeguardGovernance
{
  GObject parent_instance;

  SafeguardLayers *layers;
  SafeguardActors *actors;
  const SafeguardGaps *gaps;
  GPtrArray *bodies; /* of SafeguardBody */
  GPtrArray *seats;  /* of SafeguardSeat */
  GPtrArray *votes;  /* of SafeguardVoteRule */
  char **body_ids;
  char **seat_ids;
  char **vote_ids;
  SafeguardIndex *body_places; /* of each list by id */
  SafeguardIndex *seat_places;
  SafeguardIndex *vote_places;
  GHashTable *offices;              /* from an id to the first with the same name, both borrowed */
  SafeguardUnderstood *said_bodies; /* what people call them */
  SafeguardUnderstood *called_bodies; /* the same, without guesses */
  SafeguardUnderstood *said_acts;
  SafeguardUnderstood *said_matters;
  GListModel *substitutes;   /* citations for the rules on substitutes, or NULL */
  gboolean substitutes_said; /* a document says who else can substitute, apart from deputies */
  gboolean substitutes_need_authority;
  gboolean substitutes_need_designation; /* nobody but a designated deputy stands in */
  char *substitutes_gap;
  SafeguardTwoSeats two_seats;
  char *two_seats_gap;
  GListModel *two_seats_citations;
  SafeguardBody *other_groups;          /* the rules for a group that is not listed; or NULL */
  const SafeguardVoteRule *other_votes; /* the rule for a decision that is not listed */
  SafeguardAssuranceRules *assurance;
  GPtrArray *screens;         /* of SafeguardScreen: wording for who decides what */
  GPtrArray *roles;           /* of SafeguardProvision, about each group, office and member */
  SafeguardGovernance *whole; /* the owner of the shared rules, for another date; or NULL */
};

/* Never returns NULL. Errors go in @log. */
SafeguardGovernance *safeguard_governance_compile (SafeguardLayers *layers,
                                                   SafeguardVocabulary *vocabulary,
                                                   SafeguardTimescales *timescales,
                                                   SafeguardActors *actors,
                                                   SafeguardIssueLog *log);
/* The same rules for the date of @layers. (transfer full) */
SafeguardGovernance *safeguard_governance_on (SafeguardGovernance *self, SafeguardLayers *layers);
void safeguard_body_free (SafeguardBody *body);
void safeguard_governance_check (SafeguardGovernance *self, SafeguardIssueLog *log);
/* As the members "bodies", "seats", "votes" and "checklists"; @self may be NULL. */
void safeguard_governance_write (SafeguardGovernance *self, SafeguardJson *builder);
/* These alone. */
void safeguard_governance_write_seats (SafeguardGovernance *self, SafeguardJson *builder);
void safeguard_governance_write_checklists (SafeguardGovernance *self, SafeguardJson *builder);

/* NULL with UNKNOWN_BODY, UNKNOWN_SEAT or UNKNOWN_DECISION, naming the nearest. @error may be NULL.
 */
const SafeguardBody *
safeguard_governance_find_body (SafeguardGovernance *self, const char *id, GError **error);
const SafeguardSeat *
safeguard_governance_find_seat (SafeguardGovernance *self, const char *id, GError **error);
const SafeguardVoteRule *
safeguard_governance_find_vote (SafeguardGovernance *self, const char *id, GError **error);
/* "the council, health and the police", from actors' ids. (transfer full) */
char *safeguard_governance_list_briefly (SafeguardGovernance *self, const char *const *ids);
/* What the rows of @decision with @rank need, in words: "5 members and all 3 partners". @size is
 * the number of members, or 0. NULL if the rows are too complex. (transfer full) */
char *safeguard_governance_describe (SafeguardGovernance *self,
                                     const SafeguardDecision *decision,
                                     gint32 rank,
                                     guint size);
/* Fails with OTHER_POLICY if the record was made for different rules. */
gboolean safeguard_governance_check_policy (SafeguardGovernance *self,
                                            SafeguardGovernance *of_record,
                                            GError **error);
/* "statutory"; NULL if no document says. */
const char *safeguard_seat_get_class (const SafeguardSeat *seat);
/* "invited", "proposed"; NULL of a member. */
const char *safeguard_seat_get_standing (const SafeguardSeat *seat);
gboolean safeguard_seat_is_of (const SafeguardSeat *seat, const char *body);

/* The facts that a quorum is judged by. */
typedef struct
{
  guint n_agencies;
  char **agencies; /* fact i: agency i is present. n_agencies + i: its nominee is */
  guint n_seats;
  char **seats; /* 2 * n_agencies + i */
  guint heads;  /* the numbers: facts too */
  guint members;
  guint n_agencies_fact;
} SafeguardQuorumFacts;

/* Adds the path of each of the group's members, such as "governance/seats/chair". */
void safeguard_governance_add_seat_places (const SafeguardGovernance *self,
                                           const char *body,
                                           GStrvBuilder *places);
void safeguard_quorum_facts_of (SafeguardGovernance *self, SafeguardQuorumFacts *out);
/* (transfer full) */
SafeguardVocabulary *safeguard_quorum_vocabulary_new (SafeguardGovernance *self);
/* (transfer full); voters are actors' own ids. */
SafeguardVocabulary *safeguard_vote_vocabulary_new (const SafeguardActors *actors,
                                                    const char *const *voters);
/* Checks text for a result or record. Fails with NOT_UTF8, or WRONG_VALUE if it is empty. */
gboolean safeguard_governance_check_text (const char *text, const char *what, GError **error);
