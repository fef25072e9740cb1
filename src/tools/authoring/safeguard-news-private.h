/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-catalogue-private.h"

/* What changed from one set of packs to another, and whom it concerns. Policies are compared by
 * what they decide, area by area; the texts of the packs are compared too, so that what decides
 * nothing is at least counted. */

/* In the order in which they are told. */
typedef enum
{
  SAFEGUARD_NEWS_TOPIC_PROBLEMS,
  SAFEGUARD_NEWS_TOPIC_CONTACTS,
  SAFEGUARD_NEWS_TOPIC_LIMITS,
  SAFEGUARD_NEWS_TOPIC_LEVELS,
  SAFEGUARD_NEWS_TOPIC_EDITIONS,
  SAFEGUARD_NEWS_TOPIC_LAW,
  SAFEGUARD_NEWS_TOPIC_INCIDENTS,
  SAFEGUARD_NEWS_TOPIC_DISAGREEMENTS,
  SAFEGUARD_NEWS_TOPIC_SEATS,
  SAFEGUARD_NEWS_TOPIC_MONEY,
  SAFEGUARD_NEWS_TOPIC_OTHER,
} SafeguardNewsTopic;

/* One thing that changed; it owns all that it has. */
typedef struct
{
  SafeguardNewsTopic topic;
  guint rank;               /* in its topic; what people act on has the least */
  char *about;              /* "Rapid review" */
  char *values[2];          /* what it was and what it is; NULL where there is nothing */
  char *says;               /* all of it in a sentence, without whom it concerns */
  GPtrArray *cases;         /* of char *: the facts with which, or what is listed, in full */
  GListModel *citations[2]; /* either may be NULL */
  SafeguardDayNumber from;  /* 0: as soon as the packs are in use */
  char *past;               /* the edition that it is of, where that no longer answers */
  GPtrArray *areas;         /* of char *, as they were compared */
  gboolean is_wording;      /* only a free text differs, so the rule may or may not have changed */
  gboolean is_of_pack;      /* found in the text of a pack, not by comparing an area's policies */
} SafeguardNewsItem;

/* Takes @about and @says. */
SafeguardNewsItem *safeguard_news_item_new (SafeguardNewsTopic topic, char *about, char *says);
void safeguard_news_item_free (gpointer change);
/* For a change whose two values are free text. Sets its message, and marks it as wording unless
 * it @is_rule_change. */
void safeguard_news_item_describe_texts (SafeguardNewsItem *self, gboolean is_rule_change);

typedef enum
{
  SAFEGUARD_NUMBERS_SAME,
  SAFEGUARD_NUMBERS_ADDED, /* only plain numbers, as when "the fourth" becomes "stage 4" */
  SAFEGUARD_NUMBERS_CHANGED,
} SafeguardNumbersChange;

/* Compares the numbers, periods, email addresses and web addresses in two texts. */
SafeguardNumbersChange safeguard_news_compare_numbers (const char *was, const char *is);
/* Whether those have changed, or an agency or a word of urgency, or a name has been replaced. */
gboolean safeguard_news_key_terms_differ (const char *was, const char *is);
/* The key for a set of reported changes that says this pair of texts is reported. (transfer full)
 */
char *safeguard_news_make_text_key (const char *was, const char *is);
/* The edition that it cites, borrowed; NULL if it cites none. */
const char *safeguard_news_item_get_edition (const SafeguardNewsItem *self);
/* What @second has otherwise than @first, of SafeguardNewsItem; (transfer full). The rules that are
 * told of are added to the set @told, for safeguard_news_compare_texts(). */
GPtrArray *
safeguard_news_compare_policies (SafeguardPolicy *first, SafeguardPolicy *second, GHashTable *told);

/* A place at which two texts of one pack differ, and of which no change tells. */
typedef struct
{
  const char *edition;
  char *path;            /* "timescales/rapid-review/readings" */
  const char *values[2]; /* where it is one value; else NULL */
  gboolean is_there[2];
} SafeguardDetail;

typedef struct
{
  SafeguardCatalogue *sides[2];
  char *area; /* that is asked about; NULL: all */
  SafeguardDayNumber today;
  GPtrArray *changes;      /* of SafeguardNewsItem */
  GPtrArray *text_changes; /* of SafeguardNewsItem: reworded texts that could affect a rule */
  GPtrArray *new_areas;    /* of borrowed names */
  GArray *details;         /* of SafeguardDetail */
  GArray *rewordings;      /* of SafeguardDetail: all other changes to wording and sources */
  /* From the name of an area to the set of those that were compared and stand on it. */
  GHashTable *upon;
} SafeguardNews;

/* Adds to @self the differences between two versions of a pack that are not in @told. @past is the
 * pack's id if it is no longer used, and otherwise NULL. */
void safeguard_news_compare_texts (SafeguardNews *self,
                                   SafeguardPack *first,
                                   SafeguardPack *second,
                                   GHashTable *told,
                                   const char *past);

/* @area as people write it, or NULL for all; NULL with an error if it is none, or if no national
 * rules are of @today. */
SafeguardNews *safeguard_news_new (SafeguardCatalogue *before,
                                   SafeguardCatalogue *after,
                                   const char *area,
                                   SafeguardDayNumber today,
                                   GError **error);
void safeguard_news_free (SafeguardNews *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardNews, safeguard_news_free)

#define SAFEGUARD_NEWS_NATIONAL "england"

/* Whether anything at all differs. */
gboolean safeguard_news_has_any (const SafeguardNews *self);
/* Whether @change affects the area that was asked about. */
gboolean safeguard_news_affects_area (const SafeguardNews *self, const SafeguardNewsItem *change);
/* The members "area", "on", "changes", "past", "text_changes", "new_areas", "details", "reworded"
 * and "rewordings". */
void safeguard_news_write (const SafeguardNews *self, SafeguardJson *builder);
/* "1 Apr 2027"; (transfer full) */
char *safeguard_news_say_day (SafeguardDayNumber day);
