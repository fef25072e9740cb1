/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Lists the fields of a caseload, and recognises each from a heading or an XML element's name. */
#include "safeguard-case-fields-private.h"

#include <string.h>

#include "safeguard-journey-steps-private.h"

typedef struct
{
  const char *name;
  SafeguardCaseSays says;
  const char *const *called; /* only letters and digits, closest match first; ends in NULL */
} Field;

#define CALLED(...)                                                                                \
  (const char *const[])                                                                            \
  {                                                                                                \
    __VA_ARGS__, NULL                                                                              \
  }

static const Field fields[] = {
    [SAFEGUARD_CASE_FIELD_CHILD] = {"the child ID", SAFEGUARD_CASE_SAYS_TEXT,
                                    CALLED ("lachildid",
                                            "childuniqueid",
                                            "childuniqueidentifier",
                                            "childid",
                                            "childreference",
                                            "uniqueid",
                                            "personid",
                                            "clientid",
                                            "child",
                                            "caseid",
                                            "id")},
    [SAFEGUARD_CASE_FIELD_REFERRAL]
    = {"the referral date", SAFEGUARD_CASE_SAYS_DAY,
       CALLED (
           "cinreferraldate", "dateofreferral", "referraldate", "referralreceived", "referral")},
    [SAFEGUARD_CASE_FIELD_NO_FURTHER_ACTION]
    = {"the \"no further action\" flag", SAFEGUARD_CASE_SAYS_YES_OR_NO,
       CALLED ("referralnfa", "nfa", "nofurtheraction")},
    [SAFEGUARD_CASE_FIELD_EARLIER_REFERRALS]
    = {"the number of referrals in the previous 12 months", SAFEGUARD_CASE_SAYS_COUNT,
       CALLED ("numberofreferralsinlast12months",
               "numberofreferralsinthelast12months",
               "referralslast12months")},
    [SAFEGUARD_CASE_FIELD_CLOSURE] = {"the case closure date", SAFEGUARD_CASE_SAYS_DAY,
                                      CALLED ("cinclosuredate", "closuredate", "caseclosed")},
    [SAFEGUARD_CASE_FIELD_ASSESSMENT] = {"the assessment start date", SAFEGUARD_CASE_SAYS_DAY,
                                         CALLED ("assessmentactualstartdate",
                                                 "continuousassessmentstartdate",
                                                 "continuousassessmentstart",
                                                 "assessmentstartdate",
                                                 "assessmentstart",
                                                 "assessmentstarted")},
    [SAFEGUARD_CASE_FIELD_ASSESSMENT_COMPLETED]
    = {"the assessment completion date", SAFEGUARD_CASE_SAYS_DAY,
       CALLED ("assessmentauthorisationdate",
               "continuousassessmentdateofauthorisation",
               "continuousassessmentauthdate",
               "assessmentcompleted",
               "assessmentenddate",
               "assessmentend",
               "assessmentcompletiondate",
               "assessmentauthorised")},
    [SAFEGUARD_CASE_FIELD_NEED_PLAN]
    = {"the child in need plan start date", SAFEGUARD_CASE_SAYS_DAY, CALLED ("cinplanstartdate")},
    [SAFEGUARD_CASE_FIELD_NEED_PLAN_ENDED]
    = {"the child in need plan end date", SAFEGUARD_CASE_SAYS_DAY, CALLED ("cinplanenddate")},
    [SAFEGUARD_CASE_FIELD_ENQUIRY]
    = {"the section 47 enquiry start date", SAFEGUARD_CASE_SAYS_DAY,
       CALLED ("s47actualstartdate",
               "strategydiscussioninitiatingsection47enquirystartdate",
               "section47startdate",
               "s47startdate",
               "section47enquirystartdate",
               "strategydiscussiondate",
               "stratdiscussiondate",
               "strategydiscussion")},
    [SAFEGUARD_CASE_FIELD_CONFERENCE]
    = {"the initial child protection conference date", SAFEGUARD_CASE_SAYS_DAY,
       CALLED ("dateofinitialcpc",
               "dateofinitialchildprotectionconference",
               "initialcpconfdate",
               "icpcdate",
               "dateoficpc",
               "initialconferencedate",
               "initialconference",
               "icpc")},
    [SAFEGUARD_CASE_FIELD_CONFERENCE_NOT_REQUIRED]
    = {"the \"conference not required\" flag", SAFEGUARD_CASE_SAYS_YES_OR_NO,
       CALLED ("icpcnotrequired",
               "wasaninitialchildprotectionconferencedeemedunnecessary",
               "initialcpconfunnecessary")},
    [SAFEGUARD_CASE_FIELD_PLAN] = {"the child protection plan start date", SAFEGUARD_CASE_SAYS_DAY,
                                   CALLED ("cppstartdate",
                                           "childprotectionplanstartdate",
                                           "cpplanstartdate",
                                           "cpplanstart",
                                           "childprotectionplanstart")},
    [SAFEGUARD_CASE_FIELD_PLAN_ENDED]
    = {"the child protection plan end date", SAFEGUARD_CASE_SAYS_DAY,
       CALLED ("cppenddate",
               "childprotectionplanenddate",
               "cpplanenddate",
               "cpplanend",
               "childprotectionplanend")},
    [SAFEGUARD_CASE_FIELD_EARLIER_PLANS]
    = {"the number of previous child protection plans", SAFEGUARD_CASE_SAYS_COUNT,
       CALLED ("numberofpreviouscpp", "numberofpreviouschildprotectionplans")},
    [SAFEGUARD_CASE_FIELD_PLAN_REVIEW]
    = {"the review conference date", SAFEGUARD_CASE_SAYS_DAY,
       CALLED ("cppreviewdate", "reviewconferencedate", "reviewconference")},
    [SAFEGUARD_CASE_FIELD_LATEST_PLAN_REVIEW]
    = {"the latest review conference date", SAFEGUARD_CASE_SAYS_DAY,
       CALLED ("dateoflatestreviewconference", "dateoflatestreviewconf", "latestreviewconference")},
    [SAFEGUARD_CASE_FIELD_CARE]
    = {"the date the child became looked after", SAFEGUARD_CASE_SAYS_DAY,
       CALLED ("datestartedtobelookedafter",
               "loookedafterstartdate", /* as the standard safeguarding dataset spells it */
               "becamelookedafter",
               "lookedafterstartdate",
               "lacstartdate",
               "clastartdate")},
    [SAFEGUARD_CASE_FIELD_CARE_ENDED]
    = {"the date the child ceased to be looked after", SAFEGUARD_CASE_SAYS_DAY,
       CALLED ("dateceasedtobelookedafter",
               "ceasedlookedafterdate",
               "ceasedtobelookedafter",
               "lookedafterenddate",
               "lacenddate",
               "claenddate")},
    [SAFEGUARD_CASE_FIELD_LATEST_CARE_REVIEW]
    = {"the latest looked-after review date", SAFEGUARD_CASE_SAYS_DAY,
       CALLED ("dateoflateststatutoryreview",
               "lateststatutoryreviewdate",
               "dateoflatestreview",
               "latestlookedafterreview")},
    [SAFEGUARD_CASE_FIELD_PLACEMENT]
    = {"the latest placement start date", SAFEGUARD_CASE_SAYS_DAY,
       CALLED (
           "startdateofmostrecentplacement", "mostrecentplacementstartdate", "placementstartdate")},
    [SAFEGUARD_CASE_FIELD_LATEST_VISIT]
    = {"the date of the latest visit to a looked-after child", SAFEGUARD_CASE_SAYS_DAY,
       CALLED ("dateoflastsocialworkvisit", "lastsocialworkvisitdate", "latestvisit", "lastvisit")},
    [SAFEGUARD_CASE_FIELD_CARE_REVIEW] = {"the looked-after review date", SAFEGUARD_CASE_SAYS_DAY,
                                          CALLED ("reviewdate", "lookedafterreview", "review")},
    [SAFEGUARD_CASE_FIELD_CARE_EPISODE]
    = {"the care episode start date", SAFEGUARD_CASE_SAYS_DAY, CALLED ("decom")},
    [SAFEGUARD_CASE_FIELD_CARE_EPISODE_ENDED]
    = {"the care episode end date", SAFEGUARD_CASE_SAYS_DAY, CALLED ("dec")},
    [SAFEGUARD_CASE_FIELD_CARE_EPISODE_BEGAN_WITH]
    = {"the reason for a new episode of care", SAFEGUARD_CASE_SAYS_TEXT, CALLED ("rne")},
    [SAFEGUARD_CASE_FIELD_CARE_EPISODE_ENDED_WITH]
    = {"the reason an episode of care ended", SAFEGUARD_CASE_SAYS_TEXT, CALLED ("rec")},
    [SAFEGUARD_CASE_FIELD_REFERENCE_DAY]
    = {"the reference date", SAFEGUARD_CASE_SAYS_DAY, CALLED ("referencedate")},
    [SAFEGUARD_CASE_FIELD_TEAM] = {"the allocated team", SAFEGUARD_CASE_SAYS_TEXT,
                                   CALLED ("allocatedteam",
                                           "team",
                                           "teamname",
                                           "currentteam",
                                           "caseteam",
                                           "responsibleteam",
                                           "socialworkteam",
                                           "socialcareteam",
                                           "allocatedteamname")},
    [SAFEGUARD_CASE_FIELD_WORKER] = {"the allocated worker", SAFEGUARD_CASE_SAYS_TEXT,
                                     CALLED ("allocatedworker",
                                             "worker",
                                             "workername",
                                             "socialworker",
                                             "socialworkername",
                                             "allocatedsocialworker",
                                             "allocatedworkername",
                                             "allocatedcaseworker",
                                             "allocatedto",
                                             "currentworker",
                                             "caseworker",
                                             "caseholder",
                                             "keyworker",
                                             "leadpractitioner",
                                             "leadprofessional")},
    [SAFEGUARD_CASE_FIELD_CASE] = {"the child in need start date", SAFEGUARD_CASE_SAYS_DAY,
                                   CALLED ("cinstartdate", "childinneedstartdate")},
    [SAFEGUARD_CASE_FIELD_LEGAL_STATUS]
    = {"the legal status", SAFEGUARD_CASE_SAYS_TEXT,
       CALLED ("ls", "legalstatus", "childslegalstatus", "childlegalstatus")},
    [SAFEGUARD_CASE_FIELD_BIRTH] = {"the date of birth", SAFEGUARD_CASE_SAYS_DAY,
                                    CALLED ("personbirthdate",
                                            "dob",
                                            "dateofbirth",
                                            "birthdate",
                                            "childdateofbirth",
                                            "dateofbirthofchild")},
    [SAFEGUARD_CASE_FIELD_DEATH]
    = {"the date of death", SAFEGUARD_CASE_SAYS_DAY,
       CALLED ("persondeathdate", "dateofdeath", "deathdate", "dod", "childdateofdeath")},
    [SAFEGUARD_CASE_FIELD_ENDED_WITH]
    = {"the reason for closing the case or ending care", SAFEGUARD_CASE_SAYS_TEXT,
       CALLED ("reasonforclosure", "closurereason", "reasonceasedtobelookedafter")},
    [SAFEGUARD_CASE_FIELD_AUTHORITY]
    = {"the local authority", SAFEGUARD_CASE_SAYS_TEXT,
       CALLED ("lea", "leacode", "lacode", "localauthoritycode", "la", "laname", "localauthority")},
    [SAFEGUARD_CASE_FIELD_EXPECTED_BIRTH]
    = {"the expected date of birth", SAFEGUARD_CASE_SAYS_TEXT,
       CALLED (
           "expectedpersonbirthdate", "expecteddateofbirth", "expectedbirthdate", "expecteddob")},
    [SAFEGUARD_CASE_FIELD_INITIAL_CATEGORY]
    = {"the initial category of abuse", SAFEGUARD_CASE_SAYS_TEXT,
       CALLED ("initialcategoryofabuse", "initialcategory")},
    [SAFEGUARD_CASE_FIELD_LATEST_CATEGORY]
    = {"the latest category of abuse", SAFEGUARD_CASE_SAYS_TEXT,
       CALLED ("latestcategoryofabuse",
               "latestcategory",
               "categoryofabuse",
               "abusecategory",
               "cpcategory",
               "cppcategory")},
    [SAFEGUARD_CASE_FIELD_PLACEMENT_TYPE]
    = {"the placement type", SAFEGUARD_CASE_SAYS_TEXT, CALLED ("placementtype", "place", "pl")},
    [SAFEGUARD_CASE_FIELD_PLACEMENT_COUNT]
    = {"the number of placements in the last 12 months", SAFEGUARD_CASE_SAYS_COUNT,
       CALLED ("numberofplacementsinthelast12months",
               "numberofplacementsinlast12months",
               "placementslast12months")},
    [SAFEGUARD_CASE_FIELD_HEALTH_ASSESSMENT]
    = {"the health assessment date", SAFEGUARD_CASE_SAYS_DAY,
       CALLED ("dateoflasthealthassessment",
               "lasthealthassessmentdate",
               "latesthealthassessment",
               "lasthealthassessment",
               "healthassessmentdate")},
    [SAFEGUARD_CASE_FIELD_DENTAL_CHECK] = {"the dental check date", SAFEGUARD_CASE_SAYS_DAY,
                                           CALLED ("dateoflastdentalcheck",
                                                   "lastdentalcheckdate",
                                                   "latestdentalcheck",
                                                   "lastdentalcheck",
                                                   "dentalcheckdate")},
    [SAFEGUARD_CASE_FIELD_HAD_HEALTH_ASSESSMENT]
    = {"the \"had an annual health assessment\" flag", SAFEGUARD_CASE_SAYS_YES_OR_NO,
       CALLED ("healthassessment")},
    [SAFEGUARD_CASE_FIELD_HAD_DENTAL_CHECK]
    = {"the \"teeth checked\" flag", SAFEGUARD_CASE_SAYS_YES_OR_NO, CALLED ("teethcheck")},
    [SAFEGUARD_CASE_FIELD_MISSING]
    = {"the start date of a missing incident", SAFEGUARD_CASE_SAYS_DAY,
       CALLED ("misstart", "missingstartdate", "missingepisodestartdate")},
    [SAFEGUARD_CASE_FIELD_MISSING_ENDED]
    = {"the end date of a missing incident", SAFEGUARD_CASE_SAYS_DAY,
       CALLED ("misend", "missingenddate", "missingepisodeenddate")},
    [SAFEGUARD_CASE_FIELD_MISSING_TYPE]
    = {"the type of a missing incident", SAFEGUARD_CASE_SAYS_TEXT,
       CALLED ("missing", "missingtype", "missingepisodetype")},
    [SAFEGUARD_CASE_FIELD_MISSING_COUNT]
    = {"the number of missing incidents in the last 12 months", SAFEGUARD_CASE_SAYS_COUNT,
       CALLED ("numberofepisodesthechildhasbeenmissingfromtheirplacementinthelast12months",
               "missingepisodeslast12months")},
    [SAFEGUARD_CASE_FIELD_AWAY_COUNT]
    = {"the number of absences without authorisation in the last 12 months",
       SAFEGUARD_CASE_SAYS_COUNT,
       CALLED ("numberofepisodesthechildhasbeenabsentfromtheirplacementinthelast12months",
               "absentepisodeslast12months")},
    [SAFEGUARD_CASE_FIELD_PLAN_VISIT]
    = {"the date of a visit to a child on a protection plan", SAFEGUARD_CASE_SAYS_DAY,
       CALLED ("dateofthelaststatutoryvisit",
               "dateoflaststatutoryvisit",
               "laststatutoryvisit",
               "lastcpvisit",
               "cpvisitdate")},
    [SAFEGUARD_CASE_FIELD_NEED_VISIT]
    = {"the date of a visit to a child in need", SAFEGUARD_CASE_SAYS_DAY,
       CALLED ("datechildwaslastseen",
               "datechildlastseen",
               "datelastseen",
               "lastcinvisit",
               "cinvisitdate")},
    [SAFEGUARD_CASE_FIELD_CASE_STATUS]
    = {"the case status", SAFEGUARD_CASE_SAYS_TEXT, CALLED ("casestatus")},
};

G_STATIC_ASSERT (G_N_ELEMENTS (fields) == SAFEGUARD_CASE_N_FIELDS);

/* Matches a date column by any name for a step of the case, as in "Date of strat discussion". */
static SafeguardCaseField
find_step (const char *name)
{
  static const struct
  {
    SafeguardStep step;
    SafeguardCaseField field;
  } steps[] = {
      {SAFEGUARD_STEP_REFERRAL, SAFEGUARD_CASE_FIELD_REFERRAL},
      {SAFEGUARD_STEP_ASSESSMENT_STARTED, SAFEGUARD_CASE_FIELD_ASSESSMENT},
      {SAFEGUARD_STEP_ASSESSMENT_COMPLETED, SAFEGUARD_CASE_FIELD_ASSESSMENT_COMPLETED},
      {SAFEGUARD_STEP_NEED_PLAN, SAFEGUARD_CASE_FIELD_NEED_PLAN},
      {SAFEGUARD_STEP_NEED_PLAN_ENDED, SAFEGUARD_CASE_FIELD_NEED_PLAN_ENDED},
      {SAFEGUARD_STEP_ENQUIRY, SAFEGUARD_CASE_FIELD_ENQUIRY},
      {SAFEGUARD_STEP_CONFERENCE, SAFEGUARD_CASE_FIELD_CONFERENCE},
      {SAFEGUARD_STEP_PLAN, SAFEGUARD_CASE_FIELD_PLAN},
      {SAFEGUARD_STEP_PLAN_ENDED, SAFEGUARD_CASE_FIELD_PLAN_ENDED},
      {SAFEGUARD_STEP_CARE, SAFEGUARD_CASE_FIELD_CARE},
      {SAFEGUARD_STEP_CARE_ENDED, SAFEGUARD_CASE_FIELD_CARE_ENDED},
      {SAFEGUARD_STEP_CLOSED, SAFEGUARD_CASE_FIELD_CLOSURE},
  };
  g_autofree char *small = g_ascii_strdown (name, -1);
  g_auto (GStrv) words = g_strsplit_set (small, " _-/\r\n\t", -1);
  g_autoptr (GString) said = g_string_new (NULL);
  gboolean is_day = FALSE;

  for (guint i = 0; words[i] != NULL; i++)
    if (strcmp (words[i], "date") == 0 || strcmp (words[i], "day") == 0)
      is_day = TRUE;
    else if (*words[i] != '\0' && strcmp (words[i], "actual") != 0 && strcmp (words[i], "of") != 0)
      g_string_append_printf (said, "%s%s", said->len > 0 ? "-" : "", words[i]);

  const SafeguardStepEntry *entry = is_day ? safeguard_step_find (said->str) : NULL;

  for (guint i = 0; entry != NULL && i < G_N_ELEMENTS (steps); i++)
    if (steps[i].step == entry->step)
      return steps[i].field;

  return SAFEGUARD_CASE_N_FIELDS;
}

/* Keeps only letters and digits. */
char *
safeguard_case_name_strip (const char *name)
{
  char *bare = g_new (char, strlen (name) + 1);
  gsize n = 0;

  for (const char *c = name; *c != '\0'; c++)
    if (g_ascii_isalnum (*c))
      bare[n++] = g_ascii_tolower (*c);
  bare[n] = '\0';

  return bare;
}

static SafeguardCaseField
find_called (const char *name, guint *rank)
{
  g_autofree char *bare = safeguard_case_name_strip (name);

  for (guint i = 0; i < SAFEGUARD_CASE_N_FIELDS; i++)
    for (*rank = 0; fields[i].called[*rank] != NULL; (*rank)++)
      if (strcmp (fields[i].called[*rank], bare) == 0)
        return (SafeguardCaseField)i;
  *rank = G_MAXUINT;

  return find_step (name);
}

/* Ignores a hint about the format, such as "(dd/mm/yyyy)" or "(Y/N)". */
SafeguardCaseField
safeguard_case_field_find_ranked (const char *name, guint *rank)
{
  static const char *const hints[]
      = {"ddmmyyyy", "ddmmyy", "ddmmmyyyy",    "ddmmmyy", "yyyymmdd", "mmddyyyy", "date",
         "yn",       "yesno",  "ifapplicable", "ifany",   "ifknown",  NULL};
  const char *bracket = strrchr (name, '(');
  g_autofree char *hint = bracket != NULL ? safeguard_case_name_strip (bracket) : NULL;
  g_autofree char *before = hint != NULL && g_strv_contains (hints, hint)
                                ? g_strndup (name, (gsize)(bracket - name))
                                : NULL;
  SafeguardCaseField field = find_called (name, rank);

  return field == SAFEGUARD_CASE_N_FIELDS && before != NULL ? find_called (before, rank) : field;
}

SafeguardCaseField
safeguard_case_field_find (const char *name)
{
  guint rank;

  return safeguard_case_field_find_ranked (name, &rank);
}

SafeguardCaseSays
safeguard_case_field_says (SafeguardCaseField field)
{
  return fields[field].says;
}

const char *
safeguard_case_field_get_name (SafeguardCaseField field)
{
  return fields[field].name;
}

gboolean
safeguard_case_field_is_holder (SafeguardCaseField field)
{
  return field == SAFEGUARD_CASE_FIELD_TEAM || field == SAFEGUARD_CASE_FIELD_WORKER;
}

gboolean
safeguard_case_field_is_event (SafeguardCaseField field)
{
  return field != SAFEGUARD_CASE_N_FIELDS && field != SAFEGUARD_CASE_FIELD_CHILD
         && field != SAFEGUARD_CASE_FIELD_BIRTH && field != SAFEGUARD_CASE_FIELD_DEATH
         && field != SAFEGUARD_CASE_FIELD_LEGAL_STATUS && field != SAFEGUARD_CASE_FIELD_ENDED_WITH
         && field != SAFEGUARD_CASE_FIELD_EXPECTED_BIRTH
         && field != SAFEGUARD_CASE_FIELD_PLACEMENT_TYPE
         && field != SAFEGUARD_CASE_FIELD_MISSING_TYPE && field != SAFEGUARD_CASE_FIELD_CASE_STATUS
         && field != SAFEGUARD_CASE_FIELD_INITIAL_CATEGORY
         && field != SAFEGUARD_CASE_FIELD_LATEST_CATEGORY && field != SAFEGUARD_CASE_FIELD_AUTHORITY
         && !safeguard_case_field_is_holder (field);
}
