/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-catalogue-private.h"

/* The changes between two sets of packs, and the areas affected. Each area's policies are compared
 * by outcome. The packs' text is also compared, so that changes with no effect are still counted.
 */

/* In the order in which they are reported. */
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

/* One change. It owns its members. */
typedef struct
{
  SafeguardNewsTopic topic;
  guint rank;               /* within its topic. Changes to act on come first */
  char *about;              /* "Rapid review" */
  char *values[2];          /* old and new; either may be NULL */
  char *says;               /* the change as a sentence, without the areas */
  GPtrArray *cases;         /* of char *: every set of facts or listed item */
  GListModel *citations[2]; /* either may be NULL */
  SafeguardDayNumber from;  /* 0: as soon as the packs are in use */
  char *past;               /* its edition, if that is no longer in use */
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
/* Returns a SafeguardNewsItem for each difference from @first to @second. Adds the reported rules
 * to the set @told, for safeguard_news_compare_texts(). (transfer full) */
GPtrArray *
safeguard_news_compare_policies (SafeguardPolicy *first, SafeguardPolicy *second, GHashTable *told);

/* A difference between two versions of a pack that no change reports. */
typedef struct
{
  const char *edition;
  char *path;            /* "timescales/rapid-review/readings" */
  const char *values[2]; /* NULL unless it is a single value */
  gboolean is_there[2];
} SafeguardDetail;

typedef struct
{
  SafeguardCatalogue *sides[2];
  char *area; /* NULL for all areas */
  SafeguardDayNumber today;
  GPtrArray *changes;      /* of SafeguardNewsItem */
  GPtrArray *text_changes; /* of SafeguardNewsItem: reworded texts that could affect a rule */
  GPtrArray *new_areas;    /* of borrowed names */
  GArray *details;         /* of SafeguardDetail */
  GArray *rewordings;      /* of SafeguardDetail: all other changes to wording and sources */
  /* From an area's name to the set of compared areas that build on it. */
  GHashTable *upon;
} SafeguardNews;

/* Adds to @self the differences between two versions of a pack that are not in @told. @past is the
 * pack's id if it is no longer used, and otherwise NULL. */
void safeguard_news_compare_texts (SafeguardNews *self,
                                   SafeguardPack *first,
                                   SafeguardPack *second,
                                   GHashTable *told,
                                   const char *past);

/* @area is a typed name, or NULL for all areas. Fails if it is unknown, or if no national rules
 * apply on @today. */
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
