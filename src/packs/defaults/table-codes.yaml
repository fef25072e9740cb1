# SPDX-License-Identifier: LGPL-2.1-or-later
# The known values in the coded columns of the Standard Safeguarding Dataset. A value must match as a whole, apart from its case,
# its spacing and a label such as "a)". List only values that mean one thing everywhere. A council's own go in safeguard-codes.csv.
#
# `values` has each meaning, with its other spellings. `affects` and `if-unknown` are printed in the draft and the report.
# `is-national`: the meanings are the Department for Education's codes, so a value may also start with one.
# `is-list`: a cell has flags in JSON, or several values with commas between them.
# `is-setting`: the codes file says whether to use the whole column.
columns:
  cont_contact_outcome_json:
    affects: decisions on contacts
    if-unknown: A recent contact may still need a decision
    is-list: true
    values:
      referral: [NEW_REFERRAL, CP_ENQUIRY, MISSING, PRIVATE_FOSTERING, Progress to referral]
      ended: [NFA, No further action, ADVICE, EXISTING_REFERRAL, OLA_CP, NON_AGENCY_ADOPTION, OTHER_OUTCOMES_EXIST]
  cine_referral_outcome_json:
    affects: assessments and transfers in
    if-unknown: An assessment is treated as due
    is-list: true
    values:
      assessment: [SINGLE_ASSESSMENT, STRATEGY_DISCUSSION, CLA_REQUEST, CP_CONFERENCE]
      transfer-in: [CP_TRANSFER_IN, Transfer in conference]
      private-fostering: []
      care-leaver: []
      non-agency-adoption: []
      other: [NFA, No further action, OTHER_OUTCOMES_EXIST]
  cina_assessment_outcome_json:
    affects: private fostering
    if-unknown: It is not treated as private fostering
    is-list: true
    values:
      private-fostering: []
      other: [NFA, No further action, NFA_S47_END, STRATEGY_DISCUSSION, CLA_REQUEST, LEGAL_ACTION, PROV_OF_SERVICES, PROV_OF_SB_CARE,
              SPECIALIST_ASSESSMENT, REFERRAL_TO_OTHER_AGENCY, OTHER_ACTIONS, OTHER_OUTCOMES_EXIST]
  s47e_s47_outcome_json:
    affects: initial conferences
    if-unknown: A conference may be due
    is-list: true
    values:
      conference: [CP_CONFERENCE, ICPC, Initial CP conference, Initial child protection conference]
      other: [NFA, No further action, NFA_CONTINUE_SINGLE, LEGAL_ACTION, MONITOR, PROV_OF_SERVICES, PROV_OF_SB_CARE, OTHER_OUTCOMES_EXIST]

  cine_close_reason:
    affects: deaths
    if-unknown: It is not treated as a death
    is-national: true
    values:
      RC1: [Adopted]
      RC2: [Died, Child died, Deceased]
      RC3: [Child arrangements order]
      RC4: [Special guardianship order]
      RC5: [Transferred to services of another local authority]
      RC6: [Transferred to adult social care services]
      RC7: ["Services ceased for any other reason, including child no longer in need"]
      RC8: ["Case closed after assessment, no further action"]
      RC9: ["Case closed after assessment, referred to early help"]
      other: [NFA, No further action]
  lega_legal_status:
    affects: emergency powers, short breaks and care
    if-unknown: An episode that begins with it is treated as full-time care
    is-national: true
    values:
      C1: [Interim care order]
      C2: [Full care order]
      D1: [Freeing order granted, Freeing order]
      E1: [Placement order granted, Placement order]
      J1: [Remanded to local authority accommodation or to youth detention accommodation]
      J2: []
      J3: []
      L1: [Police protection, Under police protection, Under police protection and in local authority accommodation]
      L2: [Emergency protection order, Emergency protection order (EPO), EPO]
      L3: [Under child assessment order and in local authority accommodation]
      V2: [Accommodated under section 20, Single period of accommodation under section 20,
           Single period of accommodation under section 20 (Children Act 1989)]
      V3: ["Accommodated under an agreed series of short-term breaks, when individual episodes of care are recorded"]
      V4: [Agreed series of short-term breaks,
           "Accommodated under an agreed series of short-term breaks, when agreements are recorded (NOT individual episodes of care)"]
      private fostering: [Privately fostered]
      not-care: [Supervision order, Interim supervision order, Special guardianship order, Child arrangements order]
  clae_cla_episode_start_reason:
    affects: moves and periods of care
    if-unknown: The dates and IDs decide when care began
    is-national: true
    values:
      S: [Started to be looked after]
      L: [Change of legal status only, Change of legal status]
      P: [Change of placement and carer(s) only, Change of placement only, Change of placement]
      T: [Change of placement (but same carer(s)) only]
      B: [Change of legal status and placement and carer(s) at the same time]
      U: [Change of legal status and change of placement (but same carer(s)) at the same time]
  clae_cla_episode_ceased_reason:
    affects: periods of care
    if-unknown: Care is treated as ended, unless another episode follows
    is-national: true
    values:
      X1: ["Episode ceases, and new episode begins on same day, for any reason", "Episode ceases, and new episode begins on same day",
           New episode, Change of placement, Change of legal status]
      E2: [Died, Child died, Deceased]
      E3: [Care taken over by another local authority in the UK]
      E4A: []
      E4B: []
      E5: []
      E6: []
      E7: [Transferred to residential care funded by adult social services, Transferred to residential care funded by adult social care services]
      E8: [Period of being looked after ceased for any other reason (where none of the other reasons apply)]
      E9: [Sentenced to custody]
      E11: [Adopted - application for an adoption order unopposed]
      E12: [Adopted - consent dispensed with by the court]
      E13: []
      E14: [Accommodation on remand ended]
      E15: []
      E16: [Child moved abroad]
      E17: []
      E41: [Residence order or child arrangement order granted]
      E45: []
      E46: []
      E47: []
      E48: []
  clap_cla_placement_type:
    affects: visits to children in care
    if-unknown: Visits are treated as due every six weeks
    is-national: true
    values:
      {A3: [], A4: [], A5: [], A6: [], H5: [], K1: [Secure children's homes], K2: [Children's homes subject to Children's Homes Regulations], K3: [],
       P1: [Placed with own parent(s) or other person(s) with parental responsibility], P2: [],
       P3: [Residential employment], R1: [Residential care home], R2: [], R3: [Family centre or mother and baby unit],
       R5: [Young offender institution (YOI)], S1: [], T0: [], T1: [], T2: [], T3: [], T4: [],
       U1: [Foster placement with relative(s) or friend(s) - long term fostering], U2: [], U3: [],
       U4: [Foster placement with other foster carer(s) - long term fostering], U5: [], U6: [],
       Z1: [], Z11: [], Z12: [], Z13: [], Z14: []}
  clah_health_check_type:
    affects: health assessments
    if-unknown: It is not counted, so a health assessment may be due
    values:
      health-assessment: [Initial health assessment, Review health assessment, Annual health assessment, IHA, RHA]
      dental: [Dental check, Dentist]
      other: [Optician check, Eye test]
  clah_health_check_status:
    affects: health assessments
    if-unknown: It is not counted, so a health assessment may be due
    values:
      done: [Completed, Complete]
      # Eclipse writes "Refused" for any check that did not happen.
      not-done: [Planned, Cancelled, Refused, Declined, Incomplete, Not completed, Outstanding]
      refused-by-child: []
  miss_missing_episode_type:
    affects: missing children
    if-unknown: The child is treated as missing
    is-national: true
    values:
      missing: [M, Missing from care]
      away: [A, Away from placement without authorisation]
  invo_professional_role_id:
    affects: teams and workers
    if-unknown: A child with no known worker is also listed for that person's team
    values:
      worker: [CW, 16PLUS, ALLWKR, REL.ALLWORK, REL.ALLWORKCF, Allocated worker, Allocated social worker, Allocated case worker,
               Social worker, Case worker, Personal adviser, Personal advisor]
      other: [IRO, Independent reviewing officer]
  clea_care_leaver_eligibility:
    affects: care leavers
    if-unknown: The duties to a care leaver continue
    values:
      eligible: [Eligible child]
      relevant: [Relevant child, Former relevant, Former relevant child]
      qualifying: [Qualifying care leaver]
  clea_care_leaver_in_touch:
    affects: care leavers
    if-unknown: The duties to a care leaver continue
    is-national: true
    values: {"YES": [Yes - in touch], "NO": [No - not in touch], DIED: [Died after leaving care], REFU: [Young person refuses contact],
             NREQ: [Young person no longer requires children's social care services], RHOM: []}

  miss_missing_rhi_offered: &interview
    affects: return home interviews
    if-unknown: The interview is not counted, so it may be due
    values: {"yes": &yeses ["Y", "1", "true", T], "no": &noes ["N", "0", "false", F], not-applicable: [NA, N/A]}
  miss_missing_rhi_accepted: *interview
  cinv_cin_visit_seen: &seen
    affects: visits
    if-unknown: The visit is not counted
    values: &flag {"yes": *yeses, "no": *noes}
  cppv_cp_visit_seen: *seen
  clav_cla_visit_seen: *seen
  clar_cla_review_cancelled: {affects: reviews of children in care, if-unknown: The review is not counted, values: *flag}
  cppl_cp_plan_ola: {affects: protection plans, if-unknown: The plan is treated as this council's, values: *flag}
  icpc_icpc_transfer_in: {affects: transfers in, if-unknown: It is not treated as a transfer in, values: *flag}
  icpc_icpc_outcome_cp_flag: {affects: protection plans, if-unknown: The table of plans decides whether one was made, values: *flag}
  cine_referral_nfa: &no-action
    affects: assessments and initial conferences
    if-unknown: The work is treated as continuing
    values: {"yes": ["Y", "1", "true", T, NFA, No further action], "no": ["N", "0", "false", F, Not NFA, Further action]}
  s47e_s47_nfa: *no-action

  pers_legacy_id: {affects: the ID on a team's list, is-setting: true, values: {use: [], ignore: []}}
  clea_care_leaver_latest_contact: {affects: keeping in touch with care leavers, is-setting: true, values: {use: [], ignore: []}}

# A report repeats an unknown value only if it has no other words, because any other word could be a name.
safe-words: [absence, absent, accommodated, accommodation, action, advice, agency, allocated, and, assessment, breaks, by, camhs, care,
             case, check, child, closed, completed, conference, contact, continue, cpc, dental, emergency, enquiry, family, for, fostering,
             from, further, given, group, health, home, icpc, in, information, initial, interim, lac, legal, medical, meeting, missing,
             need, "no", not, nurse, of, officer, "on", order, other, placement, plan, police, protection, referral, respite, returned,
             review, reviewing, s20, s31, s38, s47, school, section, signposted, single, social, strategy, support, the, time, to,
             transfer, unauthorised, unknown, with, worker]
