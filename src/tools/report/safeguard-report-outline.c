/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-report-outline-private.h"

#define ACTIVITY "Children and safeguarding in our area"
#define LEARNING "Learning and improvement"
#define EFFECTIVENESS "How effective our arrangements were"

#define CHAIR "The chair"
#define PARTNERS "The safeguarding partners"
#define MANAGER "The business manager"

/* An introduction must be true of every partnership, so it explains terms and claims nothing. */
static const SafeguardOutlineEntry outline[] = {
    {.id = "foreword",
     .author = "The chair or the lead safeguarding partners",
     .task = "introduce the report in about 300 words. Give the main achievements, the main "
             "difficulties and your thanks, and end with your name and role"},
    {SAFEGUARD_OUTLINE_IN_BRIEF, .id = "in-brief", .title = SAFEGUARD_REPORT_IN_BRIEF,
     .author = CHAIR, .task = "add the two or three messages that readers should remember"},

    {SAFEGUARD_OUTLINE_MEMBERS, SAFEGUARD_REPORT_ABOUT, "who-we-are",
     "The partnership brings local agencies together to protect children from harm and to promote "
     "their welfare.",
     MANAGER,
     "name the lead and delegated safeguarding partners, the chair and the independent "
     "scrutineer. Describe any changes to the arrangements this year",
     "Who we are"},
    {.chapter = SAFEGUARD_REPORT_ABOUT,
     .id = "meetings",
     .author = MANAGER,
     .task = "say what each group does and who it reports to, and give its main decisions"},
    {.chapter = SAFEGUARD_REPORT_ABOUT,
     .id = "attendance",
     .introduction = "An agency counts as present if its member or a deputy attended.",
     .author = CHAIR,
     .task = "say whether attendance was good enough, and what was done about any gaps"},
    {.chapter = SAFEGUARD_REPORT_ABOUT,
     .id = "oversight",
     .author = MANAGER,
     .task = "describe the main risks and how they are being managed. Say which policies changed, "
             "and what agencies learned from any disputes"},
    {.chapter = SAFEGUARD_REPORT_ABOUT,
     .id = "money",
     .author = PARTNERS,
     .task = "say whether the funding was enough and was shared fairly. Include any staff or "
             "premises that partners provided, and explain how any balance will be used"},

    {SAFEGUARD_OUTLINE_OPTIONAL, ACTIVITY, "report-context", .title = "Our area",
     .author = "The local authority",
     .task = "describe the area and its children, such as the child population, poverty, "
             "ethnicity and schools. Give the source and date of each figure"},
    {.chapter = ACTIVITY,
     .id = "activity",
     .introduction = "These figures are provided by the agencies. A rise or a fall does not by "
                     "itself show that children are more or less safe.",
     .author = "The performance lead",
     .task = "explain the main changes, how they compare with similar areas, and what the "
             "partnership did in response"},
    {.chapter = ACTIVITY,
     .id = "returns",
     .author = "Children's social care",
     .task = "explain what these figures show about children's journeys from referral to "
             "protection"},

    {.id = "priorities",
     .author = "The lead for each priority",
     .task = "say what you set out to do, what was done and what changed for children. Where there "
             "was little progress, say why and what will happen next"},
    {.id = "feedback",
     .author = "The participation lead",
     .task = "say how children and families were asked for their views, whose views are still "
             "not heard, and how feedback changed services"},

    {.chapter = LEARNING,
     .id = "reviews",
     .introduction = "A serious incident is one in which a child dies or is seriously harmed, and "
                     "abuse or neglect is known or suspected. Reviews look for ways in which "
                     "agencies can protect children better.",
     .author = "The chair of the review group",
     .task = "give the themes from this year's local and national reviews, and explain any delays. "
             "Do not add small numbers, or details that could identify a child or family"},
    {.chapter = LEARNING,
     .id = "recommendations",
     .author = "The chair of the review group",
     .task = "describe what changed as a result of the recommendations, and how you know. Say when "
             "any overdue actions will be completed"},
    {.chapter = LEARNING,
     .id = "audits",
     .introduction = "An audit checks a sample of cases, or agencies' own assessments, against the "
                     "standards that are expected.",
     .author = "The quality assurance lead",
     .task = "give the strengths and weaknesses that the audits found, and what was done next"},
    {.chapter = LEARNING,
     .id = "training",
     .author = "The training lead",
     .task = "give an example of how training changed practice, and say which staff it has not yet "
             "reached"},

    {.chapter = EFFECTIVENESS,
     .id = "effect",
     .author = PARTNERS,
     .task = "say how effective the arrangements were, and what difference they made to children "
             "and families. Give the evidence, and include what did not work"},
    {.chapter = EFFECTIVENESS,
     .id = "scrutineer",
     .author = "The independent scrutineer",
     .task = "say what you examined, what you found and what you recommend. Say whether this "
             "report is a fair account of the year"},
    {SAFEGUARD_OUTLINE_LOCAL, .task = "provide this section"},
    {SAFEGUARD_OUTLINE_OPTIONAL, .id = "report-conclusion", .title = "Conclusions and next steps",
     .author = PARTNERS,
     .task = "sum up the year and set out next year's priorities, with who will lead each one"},
    {SAFEGUARD_OUTLINE_OPTIONAL, .id = "report-sign-off",
     .title = "Sign-off by the lead safeguarding partners",
     .author = "The lead safeguarding partners",
     .task = "confirm that you have all contributed to this report and signed it off, and give "
             "your names and the date"},

    {SAFEGUARD_OUTLINE_AGENCIES,
     .task = "describe your contribution to the priorities, your main challenges, your "
             "safeguarding training and your plans for next year"},
};

const SafeguardOutlineEntry *
safeguard_report_get_outline (guint *n_entries)
{
  *n_entries = G_N_ELEMENTS (outline);

  return outline;
}

const SafeguardOutlineEntry *
safeguard_report_find_outline_entry (const char *id)
{
  for (guint i = 0; i < G_N_ELEMENTS (outline); i++)
    if ((outline[i].kind == SAFEGUARD_OUTLINE_SECTION
         || outline[i].kind == SAFEGUARD_OUTLINE_OPTIONAL)
        && g_str_equal (outline[i].id, id))
      return &outline[i];

  return NULL;
}
