/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-governance-unlisted-private.h"
#include "safeguard-organisation-private.h"

typedef enum
{
  SAFEGUARD_RECORDED_NOT,
  SAFEGUARD_RECORDED_NO,
  SAFEGUARD_RECORDED_YES,
} SafeguardRecorded;

typedef struct _SafeguardAttendee SafeguardAttendee;
typedef struct _SafeguardSitting SafeguardSitting;

/* Somebody at a meeting, for one agency: a person who is there for two has two entries. */
struct _SafeguardAttendee
{
  char *person;
  SafeguardPresence as;
  char *agency;                        /* an actor's own id, the name of another agency, or NULL */
  SafeguardOrganisation *organisation; /* who @agency is, or NULL */
  char *role;                          /* a member's id or free text, or NULL */
  const SafeguardSeat *seat;           /* their own, or the one that they substitute for, or NULL */
  SafeguardRecorded authority;
  SafeguardRecorded nominated;
  const SafeguardAttendee *before; /* the same person's previous entry, or NULL */
};

typedef struct
{
  char *id;
  SafeguardMoment moment; /* with no day, the meeting's time applies */
} SafeguardMeetingItem;

struct _SafeguardMeeting
{
  SafeguardRecord parent_instance;

  SafeguardGovernance *governance;
  const SafeguardBody *body;
  SafeguardBody *unlisted; /* the same as @body if the policy does not list it; otherwise NULL */
  SafeguardNaming naming;
  SafeguardMoment moment;
  GPtrArray *attendees; /* of SafeguardAttendee */
  GHashTable *people;   /* each person's last entry */
  GPtrArray *items;     /* of SafeguardMeetingItem */
  SafeguardIndex *item_ids;
  gboolean is_attendance_unknown; /* it has no attendees because none has been entered yet */
  gboolean has_standing_orders;   /* see safeguard_meeting_seat_substitutes() */
  gboolean has_own_substitute_rule;
};

struct _SafeguardMeetingClass
{
  SafeguardRecordClass parent_class;
};

/* As safeguard_meeting_new(), of a moment that is known already. */
SafeguardMeeting *safeguard_meeting_make (SafeguardGovernance *governance,
                                          const char *body,
                                          SafeguardMoment moment,
                                          GError **error);

/* Who the agency @name is at this meeting. @agency gets its id or name, which lasts as long as
 * @name and @self. (transfer full) */
SafeguardOrganisation *safeguard_meeting_resolve_agency (const SafeguardMeeting *self,
                                                         const char *name,
                                                         const char **agency);
/* The organisation for a list of attendees; see safeguard_organisation_describe(). (transfer full)
 * (nullable) */
char *safeguard_attendee_describe_agency (const SafeguardAttendee *self,
                                          const SafeguardActors *actors);

/* Whether a rule is the model's, even if it has been adopted. @citations may be NULL. */
gboolean safeguard_citations_are_of_model (GListModel *citations);
/* Applies the standing order on deputies, which the subject handle lacks. Each takes their
 * agency's place, and counts if they were named or have authority. Call it after adding everyone.
 */
void safeguard_meeting_seat_substitutes (SafeguardMeeting *self);

/* How an attendee counts towards the quorum. */
typedef enum
{
  SAFEGUARD_STANDING_COUNTS,
  SAFEGUARD_STANDING_NOT_THERE,
  SAFEGUARD_STANDING_UNRECOGNISED, /* their kind of agency is not known */
  SAFEGUARD_STANDING_OBSERVER,
  SAFEGUARD_STANDING_ADVISER,
  SAFEGUARD_STANDING_NO_AUTHORITY,
  SAFEGUARD_STANDING_FOR_NOBODY,
  SAFEGUARD_STANDING_BESIDE_MEMBER,
} SafeguardStanding;

SafeguardMeeting *safeguard_meeting_copy (SafeguardMeeting *self);
/* A list of who is present at one time. The meeting must outlive it, and must not change. */
typedef struct
{
  SafeguardMeeting *meeting;
  SafeguardQuorumFacts all;
  /* Of SafeguardCounted, whether or not the person is there. */
  GArray *unauthorised; /* the substitutes who lack authority */
  GArray *unnominated;  /* the other entries that lack a nomination which the quorum asks for */

  /*< private >*/
  GHashTable *people;      /* from a name to its Person */
  GHashTable *kinds;       /* from a description of an entry to its Kind */
  GHashTable *peers;       /* from a description of someone's entries to their Peers */
  GHashTable *members;     /* from a seat to an int: how many of its members are there */
  GHashTable *represented; /* the same for an agency, seat or role */
  GArray *sample;          /* of SafeguardCounted, for the first people in each set of peers */
  GArray *movements;
  guint spell;
} SafeguardRoll;

SafeguardRoll *safeguard_roll_new (SafeguardMeeting *meeting, const SafeguardMoment *at);
/* A roll in spell 0, which is before the first arrival or departure. Each of those begins the next
 * spell. They count in the order of @movements, or by their times if that is NULL. */
SafeguardRoll *safeguard_roll_start (SafeguardMeeting *meeting, const GPtrArray *movements);
/* Only for a roll that goes by times. */
guint safeguard_roll_find_spell (const SafeguardRoll *self, const SafeguardMoment *at);
/* Takes one step for each spell that it passes. */
void safeguard_roll_move (SafeguardRoll *self, guint spell);
/* Whether a member or substitute with this agency, seat or role is there, or @ever was. */
gboolean safeguard_roll_represents (const SafeguardRoll *self, const char *id, gboolean ever);
void safeguard_roll_free (SafeguardRoll *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardRoll, safeguard_roll_free)
SafeguardStanding safeguard_roll_get_standing (const SafeguardRoll *self,
                                               const SafeguardAttendee *attendee);
/* The seats of the body for which nobody is there; borrowed, (transfer container). */
GPtrArray *safeguard_roll_list_absent (const SafeguardRoll *self);
/* When the meeting came to the item. */
SafeguardMoment safeguard_meeting_item_get_moment (SafeguardMeeting *self,
                                                   const SafeguardMeetingItem *item);
/* FALSE with TOO_LARGE if its items would take too long. */
gboolean safeguard_meeting_check_size (SafeguardMeeting *self, GError **error);
/* Whether a substitute is one of the deputies whom a document names for the seat. */
gboolean safeguard_attendee_is_deputy (const SafeguardAttendee *attendee);
/* Whether the rules or the substitute's agency named them beforehand. */
gboolean safeguard_meeting_is_named (const SafeguardMeeting *self,
                                     const SafeguardAttendee *attendee);
/* Whether being named is enough for a substitute to count. */
gboolean safeguard_meeting_accepts_naming (const SafeguardMeeting *self);
/* Whether a substitute can act for the member. SAFEGUARD_RECORDED_NOT means that it is not known.
 */
SafeguardRecorded safeguard_meeting_find_authority (const SafeguardMeeting *self,
                                                    const SafeguardAttendee *attendee);
/* Whether the attendee is a substitute but not a deputy, and no document allows that. */
gboolean safeguard_meeting_is_stranger (SafeguardMeeting *self, const SafeguardAttendee *attendee);
/* Whether no rule says if the member in @seat counts towards this meeting's quorum. */
gboolean safeguard_meeting_is_seat_open (const SafeguardMeeting *self, const SafeguardSeat *seat);
/* The agency that somebody counts for; NULL if for none. */
const char *safeguard_attendee_get_agency (const SafeguardAttendee *attendee);
/* Whether two entries are of one person in two seats or for two agencies. */
gboolean safeguard_attendee_is_in_two_seats (const SafeguardAttendee *a,
                                             const SafeguardAttendee *b);

/* The quorum's result at one time. */
typedef struct
{
  SafeguardQuorate answer;
  int row; /* the row that decides; or SAFEGUARD_NO_ROW */
  gboolean
      two_seats_open;    /* it depends on how one person in two roles counts, which is not stated */
  gboolean seats_open;   /* it depends on whether some members count, which is not stated */
  SafeguardFacts *facts; /* as if nothing were in doubt; for the trace */
  /* The first substitute whose unknown authority leaves the answer undetermined; or NULL. */
  const SafeguardAttendee *unconfirmed;
} SafeguardQuorumAnswer;

void safeguard_quorum_judge (SafeguardMeeting *meeting,
                             const SafeguardMoment *at,
                             SafeguardQuorumAnswer *out);
void safeguard_quorum_judge_roll (const SafeguardRoll *roll, SafeguardQuorumAnswer *out);
void safeguard_quorum_answer_clear (SafeguardQuorumAnswer *self);
/* A list of SafeguardChange with the fewest people or details that would make it quorate. It is
 * empty if none are needed, or none would do. @complete, which may be NULL, is FALSE if the search
 * gave up. (transfer full) */
GListModel *safeguard_quorum_find_missing (const SafeguardRoll *roll, gboolean *complete);

/* With more doubts than this about who counts, the answer is undetermined. */
#define SAFEGUARD_QUORUM_MAX_DOUBTS 10

/* One entry that counts, as the table sees it. */
typedef struct
{
  const char *person;
  int agency; /* among SafeguardQuorumFacts.agencies; -1: none */
  int seat;   /* among its seats; -1: none */
  SafeguardRecorded nominated;
  gboolean open;                     /* no document says whether this one counts */
  const SafeguardAttendee *attendee; /* NULL for someone invented while searching for a quorum */
  guint n_more;    /* how many more people have the same entry, and are not listed */
  guint n_repeats; /* how many more entries of this kind each of them has */
  /* The quorum cannot tell apart people with the same @peers, or one person's entries of a @kind.
   */
  gconstpointer peers, kind;
} SafeguardCounted;

/* (transfer full): of SafeguardCounted. */
GArray *safeguard_meeting_count (const SafeguardRoll *roll);
/* Adds to @counted the substitutes who would count if they were known to have authority. Returns
 * the one to ask about first, or NULL. */
const SafeguardAttendee *safeguard_roll_add_unconfirmed (const SafeguardRoll *self,
                                                         GArray *counted);
/* Evaluates the quorum for any list of attendees who count. With @yes_or_not, it stops as soon as
 * the answer cannot be yes, so the other answers cannot be told apart. */
void safeguard_quorum_judge_counted (SafeguardGovernance *governance,
                                     const SafeguardBody *body,
                                     const SafeguardQuorumFacts *all,
                                     const GArray *counted,
                                     gboolean yes_or_not,
                                     SafeguardQuorumAnswer *out);

struct _SafeguardMeetingRuling
{
  SafeguardRuling parent_instance;

  SafeguardMeeting *meeting; /* an unchanging copy */
  SafeguardMoment at;
  SafeguardQuorumAnswer answer;
  SafeguardIndex *items;     /* by id */
  guint *spells;             /* of each item; see safeguard_roll_start() */
  guint8 *item_answers;      /* of each item: a SafeguardQuorate */
  SafeguardSitting *sitting; /* NULL for a subject handle */
  gboolean is_whole;         /* the answer is for the whole sitting, and not for the time @at */
};

struct _SafeguardMeetingRulingClass
{
  SafeguardRulingClass parent_class;
};

SafeguardMeetingRuling *safeguard_meeting_ruling_new (SafeguardMeeting *meeting,
                                                      SafeguardMoment at);
/* A result with a sitting. It is for the whole meeting, unless @at gives a time. */
SafeguardMeetingRuling *safeguard_meeting_ruling_new_sitting (SafeguardMeeting *meeting,
                                                              const SafeguardMoment *at);
/* Who was there when the answer applies. (transfer full) */
SafeguardRoll *safeguard_meeting_ruling_call_roll (const SafeguardMeetingRuling *self);
/* What to ask about @substitute, whose authority is not known. (transfer full) */
char *safeguard_meeting_ask_authority (const SafeguardMeeting *self,
                                       const SafeguardAttendee *substitute);
/* Reports a meeting from before its group existed, or after it ended. */
void safeguard_meeting_add_existence (const SafeguardMeeting *self, GPtrArray *out);
void safeguard_meeting_ruling_take_stance (SafeguardRuling *ruling, SafeguardStance *out);
void safeguard_meeting_ruling_summarise (SafeguardRuling *ruling, SafeguardSummaryParts *out);
/* Whether the quorum is only the model's suggestion. */
gboolean safeguard_meeting_is_suggested (const SafeguardMeeting *self);
void safeguard_meeting_ruling_add_findings (SafeguardRuling *ruling, GPtrArray *out);
