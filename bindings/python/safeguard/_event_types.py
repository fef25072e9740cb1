# SPDX-License-Identifier: LGPL-2.1-or-later
# Written by ./run event-types. Do not edit.
"""The national and model events, and their fields by type."""
COMMON = {'date': 'at',
          'any': 'id recorded-by time strand under latest suggested-by note'}
SPELLINGS = {
    'accepted|returned':
        'returned-for-more-work-or-evidence',
    'agrees|disagrees|more-information|national-review':
        'it-agrees-with-the-decision it-disagrees-with-the-decision '
        'it-is-considering-a-national-review it-needs-more-information',
    'criminal-proceedings|inquest|other':
        'an-inquest something-else',
    'given|refused|not-asked|not-safe':
        'it-is-not-safe-to-ask no not-asked-yet yes',
    'local-review|national-review|learning-review|no-review':
        'a-local-child-safeguarding-practice-review a-national-review '
        'another-type-of-learning-review no-further-review',
    'member|substitute|observer|adviser':
        'a-member a-substitute an-adviser an-observer',
    'where-it-happened|home|looks-after':
        'it-looks-after-the-child the-child-normally-lives-in-its-area '
        'the-incident-happened-in-its-area',
    'yes|no':
        '0 1 false n off on true y',
    'yes|no|abstain|absent':
        '0 1 abstained against false for n off on true y',
    'yes|no|unknown':
        '0 1 false n not-known off on true y',
}
EVENTS: list[tuple[str, dict[str, str]]] = [
    ('absence-reported abuse abuse-linked-to-faith-or-belief '
     'abuse-or-neglect-known-or-suspected abuse-suspected acknowledged action-plan-agreed '
     'action-plan-required action-plan-submitted actions-completed adviser-commissioned '
     'agreement-proposed agreement-signed allegation-against-staff allegation-known '
     'analysis-form-sent analysis-started assessment-started at-risk at-risk-ended '
     'authority-aware brief-produced briefing-requested child-death-form-sent '
     'child-death-known child-found-or-returned child-not-located child-seriously-harmed '
     'child-sexual-exploitation child-told closed conference-held-elsewhere '
     'conference-not-required contact-received core-group-held criminal-exploitation '
     'criteria-met criteria-not-met database-informed dbs-referral-made decision-challenged '
     'designated-officer-informed domestic-abuse draft-circulated early-help-declined '
     'early-help-offered emergency-protection-order-ended enforcement-considered '
     'exemptions-considered exploitation exploitation-suspected facts-gathered '
     'failing-found family-engaged family-supported fgm-found fgm-reported first-day-absent '
     'forced-marriage goes-missing gp-informed group-commissioned handover-started '
     'harm-of-long-ago harmful-practice harms-others high-risk-domestic-abuse '
     'high-risk-identified home-education-known honour-based-abuse hurt-in-domestic-abuse '
     'immediate-danger immediate-danger-ended immediate-risk immediate-risk-ended '
     'improvement-confirmed incident-attended information-needed information-provided '
     'initial-health-assessment-completed joint-response-begun joint-response-not-needed '
     'lasting-placement-a-year-old learning-review-commissioned learning-review-completed '
     'learning-review-decided left-without-worker local-review-commissioned '
     'local-review-decided local-review-published local-review-signed-off '
     'marac-referral-made missing-from-education modern-slavery national-review-decided '
     'national-review-suggested neglect no-child-protection-plan no-review-decided '
     'non-accidental-injury non-mobile-baby-with-bruise notification-sent '
     'online-grooming-or-images other-area-told overdose partners-against-notifying '
     'partners-aware partners-for-notifying partners-informed partners-split '
     'pathway-plan-reviewed paused peer-review-commissioned person-posing-a-risk '
     'person-removed police-protection-ended policy-approved policy-published '
     'pre-birth-assessment-completed prevent-referral-made private-fostering-a-year-old '
     'private-fostering-begins private-fostering-ended private-fostering-known '
     'private-fostering-notified progress-monitored publication-withheld radicalisation '
     'radicalisation-suspected rapid-review-convened rapid-review-sent '
     'rapid-review-signed-off re-audited records-archived referral-chased referral-decided '
     'referral-sent referred-to-inspectorate referred-to-lead-partners regulator-considered '
     'report-sent-before-publication report-shared-with-family request-received '
     'request-refused request-sent response-agreed response-shared resumed '
     'return-home-interview-declined return-home-interview-held returned-to-school '
     'returns-complete review-closed review-health-assessment-completed review-meeting-held '
     'review-undertaken review-written reviews-ended risk-to-unborn-child-known '
     'safety-considered safety-plan-checked school-age-ended scrutiny-commissioned '
     'secretary-of-state-and-ofsted-notified '
     'secretary-of-state-and-ofsted-notified-of-care-leaver seen-at-hospital '
     'seen-by-childrens-doctor self-harm senior-manager-informed sexual-abuse '
     'sexual-activity short-breaks-began short-breaks-ended sibling-harmed '
     'significant-harm-suspected signs-of-harm social-care-informed '
     'substance-misuse-in-the-family suicidal suspect-released taken-into-police-protection '
     'taken-over-elsewhere temporary-approval-extended topic-agreed training-cancelled '
     'training-plan-agreed training-planned transferred-in transferred-out '
     'transition-needed unexplained-injury views-sought visit-attempted visit-planned '
     'welfare-considered went-missing work-reported work-signed-off young-carer-assessed '
     'young-carer-known',
     {'text': 'by reason'}),
    ('action-agreed', {'text': 'action by for-recommendation item owner priority reason what', 'date': 'due'}),
    ('action-changed', {'text': 'action by owner priority reason', 'date': 'due'}),
    ('action-completed', {'text': 'action by evidence reason'}),
    ('action-dropped action-signed-off', {'text': 'action by reason'}),
    ('action-moderated', {'text': 'action by reason', 'date': 'due', 'accepted|returned': 'outcome'}),
    ('action-reviewed', {'text': 'action meeting progress status what', 'date': 'completed-on due'}),
    ('adviser-reported channel-closed child-located early-help-ended family-group-meeting '
     'home-education-ended mediated outcome-recorded transition-completed',
     {'text': 'by outcome reason'}),
    ('agency-attended', {'text': 'agency by reason', 'integer': 'attended'}),
    ('agency-training-reported', {'text': 'agency course impact', 'integer': 'attended'}),
    ('agreement-drafted', {'text': 'boards by reason reporting roles'}),
    ('apologies', {'text': 'agency person seat', 'any': 'role'}),
    ('appointed',
     {'yes|no|unknown': 'agreed-by-the-leads delegated-safeguarding-partner independent-scrutineer',
      'text': 'person post',
      'any': 'seat',
      'date': 'until'}),
    ('arrived left', {'text': 'by'}),
    ('assessment-completed child-in-need-plan-began looked-after-first-review-held '
     'looked-after-later-review-held looked-after-review-held '
     'looked-after-second-review-held',
     {'text': 'approved-by by reason',
      'list': 'covers',
      'yes|no': 'warning-lifted'}),
    ('attended',
     {'text': 'agency for person role',
      'member|substitute|observer|adviser': 'as',
      'yes|no': 'authority nominated'}),
    ('audit-conducted', {'text': 'by reason', 'integer': 'cases good requested'}),
    ('became-care-leaver', {'text': 'by reason', 'yes|no': 'full-duties refuses-contact'}),
    ('became-looked-after first-day-in-care placement-described placement-made', {'text': 'by placement-type reason'}),
    ('board-agreed', {'text': 'board by reason'}),
    ('briefing-shared', {'text': 'audience by reason'}),
    ('briefing-written',
     {'text': 'background by findings good-practice learning questions reason resources '
      'why-it-matters'}),
    ('budget-proposed',
     {'integer': 'basis-points pence',
      'any': 'currency digest generated outcome pounds source',
      'text': 'year'}),
    ('budgeted',
     {'any': 'currency digest generated outcome pounds source',
      'integer': 'forecast-pence pence',
      'text': 'heading year'}),
    ('cancelled', {'text': 'reason'}),
    ('care-leaver-contacted', {'text': 'by reason', 'yes|no': 'refuses-contact'}),
    ('care-order-made', {'text': 'by reason', 'yes|no': 'final'}),
    ('carried-forward',
     {'text': 'clause year',
      'any': 'currency digest generated outcome pounds source',
      'integer': 'pence'}),
    ('case-closed ceased-to-be-looked-after child-in-need-plan-ended '
     'child-protection-plan-ended early-help-began no-further-action',
     {'text': 'approved-by by reason',
      'list': 'covers'}),
    ('case-refused', {'text': 'case reason', 'any': 'currency digest generated outcome source'}),
    ('case-submitted',
     {'any': 'currency digest generated outcome pounds source',
      'text': 'heading',
      'integer': 'pence'}),
    ('channel-panel-held', {'text': 'by decision reason'}),
    ('channel-reviewed transition-reviewed', {'text': 'by progress reason', 'date': 'review-on'}),
    ('channel-support-agreed', {'text': 'by reason support', 'date': 'review-on'}),
    ('child-in-need-review-held',
     {'text': 'approved-by by change reason',
      'list': 'covers',
      'yes|no': 'warning-lifted'}),
    ('child-protection-plan-began first-review-conference-held review-conference-held',
     {'text': 'approved-by by category reason',
      'list': 'covers',
      'yes|no': 'warning-lifted'}),
    ('child-seen private-fostering-visited', {'yes|no': 'alone', 'text': 'by reason'}),
    ('committed',
     {'text': 'case heading',
      'any': 'currency digest generated outcome pounds source',
      'integer': 'pence'}),
    ('contribution-requested', {'any': 'currency digest generated outcome source', 'text': 'from year'}),
    ('contributions-agreed', {'any': 'by currency digest generated outcome reason source', 'text': 'year'}),
    ('contributions-discussed shares-pledged', {'any': 'currency digest generated outcome source', 'text': 'year'}),
    ('corrected',
     {'any': 'currency digest generated outcome pounds source',
      'text': 'entry reason',
      'integer': 'pence'}),
    ('council-involved', {'text': 'child council', 'where-it-happened|home|looks-after': 'role'}),
    ('cut-notified lapsed waived',
     {'any': 'currency digest generated outcome pounds source',
      'text': 'from reason year',
      'integer': 'pence'}),
    ('decided', {'text': 'by case decision reason', 'any': 'currency digest generated outcome source'}),
    ('decision discussion', {'text': 'item what'}),
    ('decision-confirmed', {'date': 'held-on', 'text': 'meeting what'}),
    ('delegated substitute-named', {'text': 'person post', 'any': 'seat', 'date': 'until'}),
    ('delegation-ended stood-down', {'text': 'person post', 'any': 'seat'}),
    ('due', {'any': 'currency digest generated outcome pounds source', 'text': 'from year', 'integer': 'pence'}),
    ('duty-done', {'date': 'due', 'text': 'duty'}),
    ('early-help-assessed',
     {'text': 'by child-views lead-practitioner needs reason strengths',
      'yes|no': 'family-agrees'}),
    ('early-help-planned', {'text': 'by goals reason', 'date': 'review-on'}),
    ('early-help-reviewed', {'text': 'by change progress reason', 'date': 'review-on'}),
    ('emergency-protection-order-extended emergency-protection-order-made', {'text': 'by reason', 'date': 'until'}),
    ('entry', {'text': 'clause', 'any': 'currency digest generated outcome source'}),
    ('escalated', {'text': 'agency-name by challenge outcome reason to wanted'}),
    ('evidence-received', {'text': 'by reason standard'}),
    ('evidence-requested', {'text': 'agency reason standard', 'date': 'due'}),
    ('excused', {'list': 'agencies', 'text': 'reason'}),
    ('facts',
     {'any': '* additional-needs age-dispute agreed-by-the-leads covers-agencies covers-boundaries '
      'covers-commissioning-reviews covers-education covers-funding covers-joint-working '
      'covers-leaders covers-residential-settings covers-review-process covers-scrutiny '
      'covers-sharing covers-thresholds covers-training-and-audits covers-use-of-data '
      'covers-voice-and-disputes delegated-safeguarding-partner independent-scrutineer '
      'overdosed protective-factors sign-of-harm young-carers',
      'yes|no|unknown': 'abuse abuse-linked-to-faith-or-belief abuse-or-neglect-known-or-suspected '
      'abuse-possible-cause-of-death access-refused additional-need age-disputed '
      'allegation-against-staff anti-social-behaviour bereaved bullying care-leaver-under-25 '
      'child-back child-died child-mental-ill-health child-misuses-substances '
      'child-protection-plan child-seriously-harmed child-sexual-exploitation child-told '
      'complex-needs criminal-exploitation death-expected death-external-cause '
      'death-in-custody death-possibly-unnatural death-sudden-unexplained disabled '
      'domestic-abuse eating-disorder emergency-protection-order excluded-from-school '
      'exploitation family-without-a-home fgm-found forced-marriage goes-missing '
      'good-progress happened-again harm-of-long-ago harmful-practice harms-others '
      'health-or-development-impaired help-refused high-risk-domestic-abuse home-educated '
      'homeless-at-16-or-17 honour-based-abuse hurt-in-domestic-abuse illness-in-the-family '
      'immediate-danger in-area in-custody in-mental-health-unit in-police-protection '
      'increasing-unmet-need kinship-care learning-disability-in-the-family '
      'likely-significant-harm lives-in-another-area looked-after '
      'mental-health-problems-in-the-family missing-from-education modern-slavery '
      'needs-unclear neglect nobody-to-care non-accidental-injury '
      'non-mobile-baby-with-bruise normally-resident-here online-grooming-or-images '
      'outside-england overdose parent-in-prison person-posing-a-risk privately-fostered '
      'protective-factor radicalisation request-for-information returned-from-care '
      'risk-outside-the-home seen-at-hospital seen-by-childrens-doctor self-harm '
      'sexual-abuse sexual-activity sibling-harmed significant-harm '
      'significant-welfare-concern signs-of-harm single-need-met-by-universal '
      'special-educational-needs substance-misuse-in-the-family suicidal suspect-released '
      'unaccompanied-asylum-seeker unattended-stillbirth unborn-child unexplained-injury '
      'viewing-harmful-content young-carer',
      'integer': 'age',
      'text': 'child record-keeper reporter',
      'date': 'date-of-birth expected-birth'}),
    ('figure-reported',
     {'text': 'agency comment measure',
      'any': 'percentage rate',
      'date': 'quarter',
      'integer': 'snapshot total yearly-total'}),
    ('findings-reported', {'text': 'by improvements reason strengths'}),
    ('good-practice-recognised improvements-considered learning-shared', {'text': 'by reason what'}),
    ('hold-ended', {'text': 'by reason', 'criminal-proceedings|inquest|other': 'waiting-for'}),
    ('hold-reviewed put-on-hold',
     {'text': 'by reason',
      'date': 'review-on',
      'criminal-proceedings|inquest|other': 'waiting-for'}),
    ('home-changed', {'text': 'by lives reason'}),
    ('home-education-recorded', {'text': 'by reason', 'yes|no': 'known-to-social-care'}),
    ('home-education-reviewed', {'text': 'by findings reason', 'yes|no': 'child-seen', 'date': 'review-on'}),
    ('immediate-action-determined', {'text': 'action by owner reason', 'date': 'due'}),
    ('immediate-action-done', {'text': 'action by outcome'}),
    ('imported', {'any': 'not-held', 'text': 'stage'}),
    ('in-kind', {'any': 'currency digest generated outcome pounds source', 'text': 'from reason', 'integer': 'pence'}),
    ('incident-details', {'text': 'account child disability ethnicity place sex', 'date': 'incident-date'}),
    ('income-reversed',
     {'text': 'clause from heading year',
      'any': 'currency digest generated outcome pounds source',
      'integer': 'pence'}),
    ('information-received', {'text': 'by reason summary', 'yes|no': 'nil'}),
    ('information-requested', {'list': 'agencies', 'text': 'by reason', 'date': 'due'}),
    ('initial-conference-held',
     {'text': 'approved-by by category reason',
      'list': 'covers',
      'yes|no': 'plan warning-lifted'}),
    ('interest-declared', {'text': 'agency item person what', 'yes|no': 'stood-aside'}),
    ('item', {'text': 'item'}),
    ('judgement',
     {'text': 'approved-by by duty level reason',
      'list': 'covers signs',
      'any': 'level-duty level-id level-name level-response',
      'yes|no': 'warning-lifted'}),
    ('legal-status-changed', {'text': 'by legal-status reason'}),
    ('looked-after-child-visited looked-after-first-visit-held',
     {'yes|no': 'alone',
      'text': 'by placement-type reason'}),
    ('marac-held', {'yes|no': 'advocate repeat-case', 'text': 'by reason', 'integer': 'children'}),
    ('moderated',
     {'any': '*',
      'text': 'agency by reason s11-allegations s11-joint-work s11-leadership s11-learning '
      's11-listening s11-policies s11-recruitment s11-training s175-allegations '
      's175-attendance s175-governance s175-lead s175-online s175-policies s175-pupils '
      's175-records s175-recruitment s175-training',
      'yes|no': 'agree-rest'}),
    ('need-identified', {'text': 'agency by reason topic', 'integer': 'staff'}),
    ('note',
     {'text': 'by child reporter text',
      'any': 'currency digest generated outcome reading source suggested',
      'yes|no': 'from-child new-concern'}),
    ('note-reviewed', {'any': '*'}),
    ('observed', {'any': '* note topics', 'list': 'indicators', 'text': 'reporter'}),
    ('onward-referral-decided', {'text': 'by reason service', 'yes|no': 'taken-on'}),
    ('onward-referral-sent', {'text': 'by reason service'}),
    ('opened',
     {'text': 'about body lowest-met name process',
      'any': 'chair nobody-attended place',
      'list': 'grades parties standards'}),
    ('organisation-joined', {'text': 'agency organisation succeeds'}),
    ('paid',
     {'text': 'clause commitment grant heading review',
      'any': 'currency digest generated outcome pounds source',
      'integer': 'pence'}),
    ('panel-answered', {'text': 'by reason', 'agrees|disagrees|more-information|national-review': 'outcome'}),
    ('panel-reviewed', {'text': 'by learning reason', 'yes|no': 'expected modifiable', 'list': 'factors'}),
    ('partner-signed-off', {'text': 'by comment'}),
    ('peer-review-reported scrutiny-reported',
     {'text': 'by improvements reason reviewer strengths',
      'integer': 'recommendations'}),
    ('period-locked', {'any': 'currency digest generated outcome source', 'text': 'period'}),
    ('planned', {'text': 'body chair place', 'date': 'date', 'list': 'items'}),
    ('pledged',
     {'any': 'currency digest generated outcome pounds source',
      'text': 'from year',
      'integer': 'pence years',
      'yes|no': 'replaces'}),
    ('price-index', {'any': 'currency digest generated outcome source', 'integer': 'index', 'text': 'year'}),
    ('priority-ended', {'text': 'priority'}),
    ('priority-set', {'text': 'aim lead priority', 'date': 'until'}),
    ('publication-planned', {'text': 'by reason', 'date': 'date'}),
    ('raised',
     {'text': 'about agency-name by challenge kind owner reason wanted what',
      'integer': 'impact likelihood',
      'list': 'parties',
      'date': 'review-on',
      'yes|no': 'risk-not-known',
      'any': 'score'}),
    ('received',
     {'text': 'clause from heading purpose year',
      'any': 'currency digest generated outcome pounds source',
      'integer': 'pence',
      'date': 'spend-by'}),
    ('recommendation-answered',
     {'any': 'completed-on dropped-on evidence linked-action what',
      'text': 'recommendation response'}),
    ('recommendation-made',
     {'text': 'reason',
      'local-review|national-review|learning-review|no-review': 'recommendation'}),
    ('recommendation-received', {'text': 'recommendation source what'}),
    ('records-transferred', {'text': 'by reason recipient records', 'integer': 'open-actions open-reviews'}),
    ('redated', {'text': 'by reason step', 'date': 'due'}),
    ('referral-details', {'given|refused|not-asked|not-safe': 'consent', 'text': 'strengths'}),
    ('referral-received',
     {'text': 'account by child disability ethnicity place reason sex',
      'any': 'in-need',
      'date': 'incident-date'}),
    ('released',
     {'text': 'commitment reason',
      'any': 'currency digest generated outcome pounds source',
      'yes|no': 'none-paid',
      'integer': 'pence'}),
    ('reminder-sent', {'list': 'agencies', 'text': 'by reason', 'any': 'to'}),
    ('reopened', {'text': 'agency-name by challenge reason wanted'}),
    ('report-decided', {'text': 'approved-by by outcome reason', 'list': 'covers', 'yes|no': 'warning-lifted'}),
    ('request-answered', {'text': 'by exemptions outcome reason'}),
    ('reservation-posted',
     {'any': 'currency digest generated outcome pounds source',
      'integer': 'pence',
      'text': 'reservation'}),
    ('reservation-voided', {'any': 'currency digest generated outcome source', 'text': 'reason reservation'}),
    ('reserve-added',
     {'text': 'clause reserve',
      'any': 'currency digest generated outcome pounds source',
      'yes|no': 'from-balance',
      'integer': 'pence'}),
    ('reserve-drawn',
     {'text': 'clause reserve',
      'any': 'currency digest generated outcome pounds source',
      'integer': 'pence'}),
    ('reserved',
     {'any': 'currency digest generated outcome pounds source',
      'text': 'heading',
      'integer': 'pence',
      'date': 'until'}),
    ('resolved withdrawn', {'text': 'by decision outcome reason'}),
    ('responded', {'text': 'agency-name by reason response'}),
    ('return-received',
     {'any': '*',
      'text': 'by reason s11-allegations s11-joint-work s11-leadership s11-learning s11-listening '
      's11-policies s11-recruitment s11-training s175-allegations s175-attendance '
      's175-governance s175-lead s175-online s175-policies s175-pupils s175-records '
      's175-recruitment s175-training'}),
    ('return-requested', {'list': 'agencies', 'date': 'due', 'text': 'reason'}),
    ('review-ended', {'any': 'currency digest generated outcome source', 'text': 'review'}),
    ('review-started',
     {'text': 'by reason review',
      'any': 'currency digest generated outcome pounds source',
      'integer': 'pence'}),
    ('reviewed scored',
     {'text': 'by owner reason',
      'integer': 'impact likelihood',
      'date': 'review-on',
      'any': 'score'}),
    ('reviewer-appointed reviewer-checked',
     {'text': 'by reason',
      'yes|no|unknown': 'conflict-of-interest involved-in-case works-for-agency'}),
    ('risk-assessed', {'text': 'by reason risk', 'list': 'concerns', 'date': 'review-on'}),
    ('risk-reviewed', {'text': 'by progress reason risk', 'date': 'review-on'}),
    ('rows-missing', {'yes|no': 'checked', 'any': 'currency digest generated outcome source'}),
    ('school-notified', {'text': 'by reason', 'integer': 'children'}),
    ('section-47-enquiry-completed',
     {'text': 'approved-by by reason',
      'yes|no': 'conference warning-lifted',
      'list': 'covers'}),
    ('section-47-enquiry-started', {'text': 'approved-by by reason'}),
    ('signed', {'text': 'by case', 'any': 'currency digest generated outcome source'}),
    ('signed-off', {'text': 'by reason', 'any': 'vote'}),
    ('signs-of-harm-decided', {'any': 'about', 'text': 'by reason'}),
    ('spent',
     {'text': 'clause grant heading review',
      'any': 'currency digest generated outcome pounds source',
      'integer': 'pence'}),
    ('step-booked', {'yes|no': 'cancelled', 'date': 'for', 'text': 'step'}),
    ('step-done', {'text': 'by step', 'any': 'currency digest generated outcome source'}),
    ('step-reopened', {'text': 'by reason step'}),
    ('strategy-discussion', {'text': 'approved-by by reason', 'list': 'covers', 'yes|no': 'enquiry warning-lifted'}),
    ('subgroup-reported',
     {'text': 'decisions-needed group progress risks',
      'integer': 'meetings',
      'yes|no': 'on-track'}),
    ('support-offered', {'text': 'by reason support'}),
    ('team-established', {}),
    ('tested', {'yes|no': 'answer', 'text': 'case reason test', 'any': 'currency digest generated outcome source'}),
    ('tracking-checks-run', {'text': 'by checks findings reason', 'date': 'review-on'}),
    ('trainer-joined', {'text': 'agency topics trainer'}),
    ('trainer-left', {'text': 'trainer'}),
    ('trainer-time-given', {'text': 'course trainer', 'any': 'hours'}),
    ('trainers-supported', {'text': 'support', 'integer': 'trainers'}),
    ('training-evaluated', {'text': 'by learning reason', 'integer': 'responses satisfied'}),
    ('training-followed-up', {'text': 'by impact reason', 'integer': 'changed-practice responded surveyed'}),
    ('training-held', {'integer': 'absent attended booked places', 'text': 'by reason', 'any': 'charges'}),
    ('transition-plan-begun', {'text': 'by goals needs reason', 'date': 'review-on'}),
    ('undertaken',
     {'any': 'currency digest generated outcome pounds source',
      'text': 'from reason year',
      'integer': 'pence years'}),
    ('uplift-agreed', {'integer': 'basis-points', 'any': 'currency digest generated outcome source', 'text': 'year'}),
    ('views-acted-on', {'text': 'by changed reason'}),
    ('views-heard', {'text': 'by how reason said who', 'integer': 'people'}),
    ('visit-made',
     {'text': 'agency by improvements reason strengths',
      'yes|no': 'knows-learning knows-policies',
      'integer': 'practitioners'}),
    ('vote',
     {'any': '*',
      'list': 'conflicts',
      'text': 'decision item',
      'yes|no|abstain|absent': 'health local-authority police'}),
]
