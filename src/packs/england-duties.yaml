# SPDX-License-Identifier: LGPL-2.1-or-later
# What is owed to a child in any area of England, with or without arrangements of its own, and the facts
# that every area asks for. An area's own facts, levels and words come on top.
safeguard-pack: 1
id: england-duties
area: england-duties
title: England, duties towards a child in any area
in-force:
  from: 1991-10-14
published: 1989-11-16
sources:
  children-act-1989:
    title: Children Act 1989
    law: true
    url: https://www.legislation.gov.uk/ukpga/1989/41
    note: >-
      Sections 20(1) and 45 to 47 were read
      in a third party's copy of legislation.gov.uk (legalize-dev/legalize-uk).
  children-act-2004:
    title: Children Act 2004
    law: true
    url: https://www.legislation.gov.uk/ukpga/2004/31
  working-together:
    title: Working Together to Safeguard Children
    by: HM Government
    note: read in agreeing public pages for the editions of 2018 and 2023
  sharing-advice:
    title: "Information sharing: advice for practitioners providing safeguarding services"
    by: Department for Education
    note: the advice of 2024, read as partnerships quote it
  missing-guidance:
    title: Statutory guidance on children who run away or go missing from home or care (2014)
  fgm-act-2003:
    title: Female Genital Mutilation Act 2003
    law: true
    url: https://www.legislation.gov.uk/ukpga/2003/31
    note: >-
      Section 5B was read as the Serious Crime Act 2015 inserted it,
      in a third party's copy of legislation.gov.uk (legalize-dev/legalize-uk).
  fgm-procedure:
    title: "Mandatory reporting of female genital mutilation: procedural information (2015, updated 2020)"
    by: Home Office
    url: https://www.gov.uk/government/publications/mandatory-reporting-of-female-genital-mutilation-procedural-information
  education-act-1996:
    title: Education Act 1996
    law: true
    url: https://www.legislation.gov.uk/ukpga/1996/56
  private-fostering-regulations:
    title: Children (Private Arrangements for Fostering) Regulations 2005
    law: true
    url: https://www.legislation.gov.uk/uksi/2005/1533
  forced-marriage-guidance:
    title: The right to choose, guidance on forced marriage (2023)
    note: read as areas quote it
  eating-disorder-standard:
    title: Access and waiting time standard for children and young people with an eating disorder (2015)
    by: NHS England
  prevent-guidance:
    title: Counter-Terrorism and Security Act 2015, section 36, and the guidance on Channel
status:
  reading: the project's own reading of the Act and of agreeing public pages
  read: 2026-12-01

# A form asks for these before all that an area puts in an order of its own.
order-of-questions:
  - immediate-danger
  - signs-of-harm
  - overdose
  - suicidal
  - child-told
  - non-mobile-baby-with-bruise
  - likely-significant-harm
  - significant-harm

facts:
  # The questions that come first.
  immediate-danger:
    name: danger right now
    ask: Is the child in danger right now?
    help: For example, being hurt now, badly injured, or not safe tonight.
    also: [in-danger, danger, danger-now, danger-right-now, in-danger-now, in-danger-right-now, in-immediate-danger,
           immediate-risk, at-immediate-risk, immediate-risk-of-harm, at-immediate-risk-of-harm,
           immediate-risk-of-significant-harm, at-immediate-risk-of-significant-harm, imminent-danger,
           in-imminent-danger, imminent-risk, at-imminent-risk, imminent-risk-of-harm, at-imminent-risk-of-harm,
           imminent-risk-of-significant-harm, at-imminent-risk-of-significant-harm, child-in-danger,
           child-is-in-danger, child-in-immediate-danger, child-is-in-immediate-danger, life-at-risk, life-in-danger,
           risk-to-life, danger-to-life, life-threatening, not-safe-now, not-safe-right-now, isnt-safe-right-now,
           unsafe-now, unsafe-right-now, being-attacked, being-attacked-now, being-hurt-now, being-hurt-right-now,
           not-breathing, unconscious, emergency, needs-999, call-999, ring-999, "999"]
    cite: {document: working-together}
  likely-significant-harm:
    name: significant harm is likely
    ask: Is the child likely to suffer significant harm?
    help: Think of what may happen if nobody acts. You do not need to be sure.
    also: [at-risk-of-significant-harm, risk-of-significant-harm, risk-of-harm, at-risk-of-harm, likely-harm]
    cite: {document: children-act-1989, section: section 47(1)(b)}
  significant-harm:
    name: significant harm
    ask: Is the child suffering significant harm, or has the child suffered it?
    help: Serious harm to body, mind or development, by what is done to the child or is not done for them.
    also: [significant-harm-suspected]
    cite: {document: children-act-1989, section: section 47(1)(b)}

  in-police-protection:
    name: police protection
    ask: Is the child in police protection?
    help: The police can keep a child safe for up to 72 hours.
    also: [police-protection, taken-into-police-protection]
    cite: {document: children-act-1989, section: sections 46 and 47(1)(a)(ii)}
  emergency-protection-order:
    name: emergency protection order
    ask: Is there an emergency protection order for the child?
    help: A court makes one, to keep a child safe at once.
    also: [epo]
    cite: {document: children-act-1989, section: sections 44 and 47(1)(a)(i)}
  overdose:
    name: overdose, or something harmful swallowed
    ask: Has the child taken an overdose, or swallowed something harmful, and not been seen at a hospital since?
    help: Ring 999 if you think so, even if the child seems well.
    also: [overdosed, took-an-overdose, swallowed-something-harmful, poisoning]
    cite: {document: working-together}
  seen-at-hospital:
    name: seen at a hospital since
    ask: Has a hospital seen the child since?
    cite: {document: working-together}

  # Signs that put the question of harm first. Any of them:
  signs-of-harm:
    name: signs of harm
    ask: >-
      Is there any sign of harm, such as abuse, an injury, neglect, self-harm, exploitation, going missing, female
      genital mutilation (FGM) or radicalisation?
    help: Suspected is enough. You do not need to know what happened.
    group: abuse-and-neglect
    also: [sign-of-harm, any-sign-of-harm]
    cite: {document: children-act-1989, section: section 47(1)(b)}
  child-told:
    name: the child told somebody
    ask: Has the child said that somebody hurts them, touches them sexually or leaves them without care?
    help: Whatever words the child used, and whomever they told.
    group: abuse-and-neglect
    also: [disclosure, disclosed-abuse, child-disclosed, disclosure-of-abuse]
    cite: {document: children-act-1989, section: section 47(1)(b)}
  abuse:
    name: signs of abuse
    ask: Are there signs of abuse?
    help: Hurting, threatening or humiliating a child, online as well.
    group: abuse-and-neglect
    also: [physical-abuse, emotional-abuse, child-abuse, child-on-child-abuse, peer-on-peer-abuse, maltreatment,
           abuse-or-neglect]
    cite: {document: children-act-1989, section: section 47(1)(b)}
  sexual-abuse:
    name: signs of sexual abuse
    ask: Are there signs of sexual abuse?
    help: Also without touching, such as asking for pictures.
    group: abuse-and-neglect
    also: [csa, child-sexual-abuse, sexually-abused]
    cite: {document: children-act-1989, section: section 47(1)(b)}
  non-mobile-baby-with-bruise:
    name: bruise or injury on a baby who does not move about yet
    ask: Has a baby who does not move about yet a bruise or another injury, whatever the explanation?
    help: A baby who does not roll or crawl yet seldom gets a bruise by accident.
    group: abuse-and-neglect
    also: [bruise-on-non-mobile-baby, bruised-baby, baby-with-a-bruise, bruise-on-a-baby, bruising-in-non-mobile-baby]
    cite: {document: children-act-1989, section: section 47(1)(b)}
  seen-by-childrens-doctor:
    name: seen by a children's doctor since
    ask: Has a children's doctor seen the baby since?
    also: [seen-by-paediatrician]
    cite: {document: working-together}
  non-accidental-injury:
    name: injury that somebody may have caused
    ask: Is there a burn, a bite, a hand mark, a broken bone or another injury that somebody may have caused?
    group: abuse-and-neglect
    also: [nai, inflicted-injury, hand-mark, bite-mark]
    cite: {document: children-act-1989, section: section 47(1)(b)}
  unexplained-injury:
    name: injury that nobody can explain
    ask: Is there an injury that nobody can explain?
    group: abuse-and-neglect
    also: [bruise, bruising]
    cite: {document: children-act-1989, section: section 47(1)(b)}
  neglect:
    name: signs of neglect
    ask: Are there signs of neglect?
    help: For example, often hungry, dirty, left alone, or not taken to a doctor.
    group: abuse-and-neglect
    cite: {document: children-act-1989, section: section 47(1)(b)}
  domestic-abuse:
    name: domestic abuse around the child
    ask: Is there domestic abuse around the child?
    help: Seeing or hearing it harms a child too.
    group: abuse-and-neglect
    also: [domestic-violence, dv, coercive-control, exposed-to-domestic-abuse, domestic-abuse-in-the-family, violence,
           abusive-relationship-of-own]
    cite: {document: children-act-1989, section: section 47(1)(b)}
  hurt-in-domestic-abuse:
    name: child hurt in domestic abuse
    ask: Was the child hurt in domestic abuse?
    group: abuse-and-neglect
    cite: {document: children-act-1989, section: section 47(1)(b)}
  high-risk-domestic-abuse:
    name: strangling, a weapon or a pregnant parent hurt
    ask: In the domestic abuse, was somebody strangled, was there a weapon, or is the parent who is hurt pregnant?
    group: abuse-and-neglect
    also: [strangulation, non-fatal-strangulation, strangled]
    cite: {document: children-act-1989, section: section 47(1)(b)}
  self-harm:
    name: self-harm
    ask: Does the child harm itself?
    help: For example, cutting, burning or hitting themselves.
    group: abuse-and-neglect
    cite: {document: children-act-1989, section: section 47(1)(b)}
  suicidal:
    name: thoughts of suicide
    ask: Does the child speak or think of suicide?
    help: In words, in writing or online, also if it was said as a joke.
    group: abuse-and-neglect
    also: [suicide-risk, talk-of-suicide, suicidal-thoughts]
    cite: {document: children-act-1989, section: section 47(1)(b)}
  exploitation:
    name: exploitation
    ask: Are there signs that the child is exploited, or at risk of it?
    group: complex-safeguarding
    also: [at-risk-of-exploitation, complex-safeguarding-concern, serious-organised-crime, knife-crime]
    cite: {document: children-act-1989, section: section 47(1)(b)}
  child-sexual-exploitation:
    name: sexual exploitation
    ask: Is there sexual exploitation of the child, or a risk of it?
    help: For example, gifts, lifts or money from older people, for sex or pictures.
    group: complex-safeguarding
    also: [cse, sexual-exploitation, high-risk-of-sexual-exploitation, online-grooming, grooming]
    cite: {document: children-act-1989, section: section 47(1)(b)}
  criminal-exploitation:
    name: criminal exploitation
    ask: Is the child exploited by criminals, or at risk of it?
    help: For example, carrying drugs, money or weapons for others.
    group: complex-safeguarding
    also: [cce, child-criminal-exploitation, county-lines]
    cite: {document: children-act-1989, section: section 47(1)(b)}
  modern-slavery:
    name: trafficking or forced work
    ask: Is the child trafficked, or made to work for others?
    group: complex-safeguarding
    also: [trafficked, trafficking, child-trafficking]
    cite: {document: children-act-1989, section: section 47(1)(b)}
  goes-missing:
    name: going missing
    ask: Does the child go missing?
    help: Also for a few hours, and also if nobody told the police.
    group: complex-safeguarding
    also: [went-missing, missing-from-home, missing-from-care, goes-missing-repeatedly, missing-from-education]
    cite: {document: missing-guidance}
  child-back:
    name: the child is back
    ask: Is the child back?
    also: [child-found, child-found-or-returned, returned-from-missing]
    cite: {document: missing-guidance}
  harmful-practice:
    name: female genital mutilation, forced marriage or honour-based abuse
    ask: >-
      Is there a risk of female genital mutilation, of forced marriage or of abuse in the name of honour, or
      was there any?
    help: For example, a long journey abroad is planned and the child is afraid of it.
    group: harmful-practice
    also: [fgm, female-genital-mutilation]
    cite: {document: children-act-1989, section: section 47(1)(b)}
  fgm-found:
    name: female genital mutilation found
    ask: Was female genital mutilation found on a girl under 18, or did she tell of it?
    group: harmful-practice
    cite: {document: fgm-act-2003, section: section 5B}
  radicalisation:
    name: radicalisation
    ask: Is the child being radicalised, or at risk of it?
    help: For example, the child begins to defend violence for a cause.
    group: complex-safeguarding
    also: [extremism]
    cite: {document: children-act-1989, section: section 47(1)(b)}

  # Circumstances that the law ties to a duty, or that change what to do.
  young-carer:
    name: young carer
    ask: Does the child look after somebody who is ill, disabled or dependent?
    also: [young-carers]
    cite: {document: children-act-1989, section: section 17ZA}
  privately-fostered:
    name: private fostering
    ask: Does the child live with somebody who is not closely related, for four weeks or more?
    also: [private-fostering]
    cite: {document: private-fostering-regulations}
  homeless-at-16-or-17:
    name: homeless at 16 or 17
    ask: Is the child 16 or 17, with nowhere safe to live?
    cite: {document: children-act-1989, section: sections 17 and 20}
  unborn-child:
    name: unborn child
    ask: Is the child not born yet?
    also: [unborn, unborn-baby]
    cite: {document: working-together}
  help-refused:
    name: help refused by the family
    ask: Did the family refuse help that the child needs?
    also: [refuses-help, parents-refuse-help]
    cite: {document: working-together}
  harm-of-long-ago:
    name: harm of long ago
    ask: Is it about harm of long ago?
    also: [non-recent-abuse, historic-abuse, historical-abuse]
    cite: {document: children-act-1989, section: section 47(1)(b)}

  # Asks for what is known, and says nothing of the child.
  request-for-information:
    name: request for information only
    ask: Does somebody ask only for information?
    also: [information-request]
    cite: {document: working-together}

  # A child in need.
  significant-welfare-concern:
    name: significant concerns for the child's welfare
    ask: Are there significant concerns for the child's welfare?
    also: [welfare-concern]
    cite: {document: children-act-1989, section: section 17(10)}
  health-or-development-impaired:
    name: health or development suffers without services
    ask: Without services, would the child's health or development be impaired, or fall short of a reasonable standard?
    also: [child-in-need]
    cite: {document: children-act-1989, section: section 17(10)}
  disabled:
    name: disabled child
    ask: Is the child disabled?
    group: special-circumstances
    also: [disability]
    cite: {document: children-act-1989, section: section 17(10)}

  # Needs below that.
  complex-needs:
    name: complex needs
    ask: Are the child's needs complex?
    cite: {document: working-together}
  increasing-unmet-need:
    name: growing unmet needs
    ask: Is the extent to which the child's needs go unmet growing?
    cite: {document: working-together}
  additional-need:
    name: more needs than universal services meet
    ask: Does the child or the family need more than universal services alone can give?
    also: [additional-needs, needs-early-help]
    cite: {document: working-together}
  needs-unclear:
    name: needs unmet or unclear
    ask: Are the child's needs unmet or not yet clear?
    also: [needs-unmet, unclear-needs]
    cite: {document: working-together}
  good-progress:
    name: good progress with universal services
    ask: Does the child make good progress with universal services alone?
    also: [doing-well]
    cite: {document: working-together}
  single-need-met-by-universal:
    name: one need that universal services meet
    ask: Is there one need only, which universal services can meet?
    cite: {document: working-together}

  # What else the law ties to a duty, or changes what to do. New facts stand last: programs that pack cases count on
  # the places of the others.
  forced-marriage:
    name: forced marriage
    ask: Is there a risk that the child is made to marry, or was the child married?
    help: For example, a wedding or a long journey is planned. Family and religion do not make it lawful.
    group: harmful-practice
    cite: {document: forced-marriage-guidance}
  honour-based-abuse:
    name: abuse in the name of honour
    ask: Is the child hurt, threatened or watched in the name of the family's honour?
    help: Several relatives may take part.
    group: harmful-practice
    also: [honour-based-violence, hba, hbv]
    cite: {document: children-act-1989, section: section 47(1)(b)}
  abuse-linked-to-faith-or-belief:
    name: abuse linked to faith or belief
    ask: Is the child hurt, or called possessed or a witch, because of a belief?
    help: The belief is no offence; the harm is.
    group: harmful-practice
    also: [witchcraft, spirit-possession]
    cite: {document: children-act-1989, section: section 47(1)(b)}
  family-without-a-home:
    name: no home
    ask: Has the family nowhere to live, or will it lose its home soon?
    help: Also a family that gets no help with housing because of its immigration status.
    also: [homeless, homelessness, homeless-family, no-recourse-to-public-funds, nrpf]
    cite: &from-general-knowledge
      {document: working-together, verified: false, because: this rests on general knowledge; no source was read for it}
  nobody-to-care:
    name: nobody able to care for the child
    ask: Is there nobody who can care for the child?
    help: Lost, left, or with a carer who cannot care, whatever the reason.
    also: [abandoned, nobody-to-care-for-the-child, carer-cannot-care]
    cite: {document: children-act-1989, section: section 20(1)}
  unaccompanied-asylum-seeker:
    name: unaccompanied child
    ask: Did the child come to the country without a parent or carer?
    group: special-circumstances
    also: [unaccompanied-child, unaccompanied-asylum-seeking-child, uasc, unaccompanied-minor]
    cite: {document: children-act-1989, section: sections 17 and 20}
  age-disputed:
    name: disputed age
    ask: Does anybody doubt that the person is under 18?
    also: [disputed-age, age-dispute]
    cite: {document: children-act-1989, section: sections 17 and 20}
  child-protection-plan:
    name: child protection plan
    ask: Has the child a child protection plan?
    also: [on-a-child-protection-plan, cp-plan]
    cite: *from-general-knowledge
  home-educated:
    name: home education
    ask: Is the child taught at home?
    also: [elective-home-education, ehe, home-schooled, home-education]
    cite: {document: education-act-1996, section: sections 7 and 437}
  in-custody:
    name: custody
    ask: Is the child in custody?
    group: special-circumstances
    cite: *from-general-knowledge
  kinship-care:
    name: care by relatives
    ask: Does the child live with relatives or friends, under an order or by agreement?
    also: [special-guardianship]
    cite: *from-general-knowledge
  protective-factor:
    name: something that protects the child
    ask: Is there something that protects the child?
    help: It is good to know, and lowers no answer.
    also: [protective-factors]
    cite: *from-general-knowledge
  sexual-activity:
    name: sexual activity
    ask: Does the child have sex?
    help: Under 13 nobody can agree to it.
    group: abuse-and-neglect
    also: [sexually-active, underage-sex]
    cite: *from-general-knowledge

  # Around the child: the question of harm comes first.
  person-posing-a-risk:
    name: somebody dangerous around the child
    ask: Does somebody who may be dangerous to children live with the child, or meet the child?
    help: For example, somebody convicted of hurting a child.
    also: [sex-offender, registered-sex-offender, sex-offender-in-the-home, risk-to-children]
    cite: {document: children-act-1989, section: section 47(1)(b)}
  sibling-harmed:
    name: brother or sister harmed
    ask: Was a brother, a sister or another child of the home harmed?
    also: [harmed-sibling, sibling-abused]
    cite: {document: children-act-1989, section: section 47(1)(b)}
  suspect-released:
    name: suspect released
    ask: Was somebody who is suspected of harming a child released, bailed or not charged?
    also: [suspect-bailed, released-on-bail, released-under-investigation]
    cite: {document: children-act-1989, section: section 47(1)(b)}
  allegation-against-staff:
    name: allegation against somebody who works with children
    ask: Is it about somebody who works with children, paid or not?
    also: [allegation-against-teacher, allegation-against-a-professional, position-of-trust]
    cite: {document: working-together}
  harms-others:
    name: child who harms others
    ask: Does the child hurt other children, or touch them sexually?
    help: A child who harms others may have been harmed.
    also: [harmful-sexual-behaviour, hsb]
    cite: *from-general-knowledge
  substance-misuse-in-the-family:
    name: drink or drugs in the family
    ask: Does a parent or carer drink too much, or take drugs?
    also: [parental-substance-misuse, parents-alcohol-or-drugs, parental-drug-misuse, parental-alcohol-misuse]
    cite: {document: children-act-1989, section: sections 17 and 47}

  # Around the child: no duty by themselves, and reason to ask who cares for whom.
  mental-health-problems-in-the-family:
    name: mental ill-health of a parent
    ask: Has a parent or carer a mental illness?
    help: Delusions or thoughts of suicide that involve the child are danger.
    also: [parental-mental-health, parental-mental-ill-health]
    cite: {document: children-act-1989, section: sections 17 and 47}
  learning-disability-in-the-family:
    name: learning disability of a parent
    ask: Has a parent or carer a learning disability?
    also: [parental-learning-disability]
    cite: *from-general-knowledge
  illness-in-the-family:
    name: illness in the family
    ask: Is a parent or carer ill or disabled?
    also: [parental-illness, parent-ill]
    cite: *from-general-knowledge
  parent-in-prison:
    name: parent in prison
    ask: Is a parent or carer in prison?
    also: [parental-imprisonment]
    cite: *from-general-knowledge
  eating-disorder:
    name: eating disorder
    ask: Has the child an eating disorder, or signs of one?
    also: [anorexia, bulimia]
    cite: {document: eating-disorder-standard}
  child-misuses-substances:
    name: the child's own drink or drugs
    ask: Does the child drink or take drugs?
    also: [child-substance-misuse, child-drug-use, child-alcohol-use]
    cite: *from-general-knowledge
  bullying:
    name: bullying
    ask: Is the child bullied?
    help: Hurting, threatening or sexual touching is abuse, by a child too.
    also: [bullied]
    cite: *from-general-knowledge
  age:
    name: age in years
    ask: How old is the child?
    help: In full years; 0 for a baby. From 18 on adult safeguarding answers.
    type: number
    least: 0
    most: 25
    cite: {document: children-act-1989, section: section 105}
  online-grooming-or-images:
    name: grooming or sexual images online
    ask: Is the child groomed or abused online, or are there sexual pictures of the child?
    help: It is abuse like any other.
    cite: {document: children-act-1989, section: section 47(1)(b)}
  reporter:
    name: who reports it
    ask: Who reports the concern?
    type: choice
    values: [professional, public, teacher, nurse, police-officer, parent, social-worker]
    cite: {document: working-together}
  access-refused:
    name: access to the child refused during a section 47 enquiry
    ask: During a section 47 enquiry, has anyone refused to let the council see the child, or to say where the child is?
    help: This includes refusing someone who is making the enquiry for the council.
    also: [access-to-the-child-refused, access-denied, whereabouts-withheld]
    cite: {document: children-act-1989, section: section 47(6)}
  lives-in-another-area:
    name: the child usually lives in another council's area
    ask: Does the child usually live in another council's area?
    also: [ordinarily-resident-elsewhere]
    cite: {document: children-act-1989, section: section 47(12)}

thresholds:
  # A "no" to harm suffered does not answer whether harm is likely.
  harm:
    asks: [likely-significant-harm, significant-harm]
    # The first asks for all the others.
    signs:
      - signs-of-harm
      - neglect
      - unexplained-injury
      - self-harm
      - suicidal
      - overdose
      - domestic-abuse
      - exploitation
      - goes-missing
      - radicalisation
      - child-seriously-harmed
      - person-posing-a-risk
      - sibling-harmed
      - suspect-released
      - allegation-against-staff
      - harms-others
      - substance-misuse-in-the-family
      - sexual-activity
      - online-grooming-or-images
    # Each is reasonable cause to suspect significant harm, though nobody can say yet that there is any.
    stand:
      - child-told
      - abuse
      - sexual-abuse
      - non-mobile-baby-with-bruise
      - non-accidental-injury
      - hurt-in-domestic-abuse
      - high-risk-domestic-abuse
      - child-sexual-exploitation
      - criminal-exploitation
      - modern-slavery
      - harmful-practice
      - forced-marriage
      - honour-based-abuse
      - abuse-linked-to-faith-or-belief
      - fgm-found
      - abuse-or-neglect-known-or-suspected
      - harm-of-long-ago
    kinds:
      unexplained-injury: [non-mobile-baby-with-bruise, non-accidental-injury]
      exploitation: [child-sexual-exploitation, criminal-exploitation, modern-slavery]
    over-with: {overdose: seen-at-hospital}
    decided-with: {non-mobile-baby-with-bruise: seen-by-childrens-doctor}
    ask-next:
      non-mobile-baby-with-bruise: [seen-by-childrens-doctor]
      domestic-abuse: [high-risk-domestic-abuse, hurt-in-domestic-abuse]
      self-harm: [suicidal, overdose]
      suicidal: [overdose]
      overdose: [seen-at-hospital, suicidal]
      harmful-practice: [fgm-found]
      goes-missing: [child-back]
    social-care:
      - social worker
      - social care
      - social services
      - children's services
      - childrens services
      - social work manager
      - social work team manager
      - front door
      - MASH
      - MASSH
    family:
      - parent
      - parents
      - mother
      - father
      - mum
      - dad
      - stepmother
      - stepfather
      - partner
      - boyfriend
      - girlfriend
      - carer
      - family
      - grandmother
      - grandfather
      - grandparent
      - aunt
      - uncle
      - brother
      - sister
      - stepmum
      - stepdad
      - husband
      - wife
      - grandma
      - grandad
      - gran
      - nan
      - cousin
      - neighbour
      - friend
      - child
      - young person
      - pupil
      - suspect
      - perpetrator
      - abuser
  steps:
    weigh-harm:
      do: >-
        Weigh the risk of harm. If you cannot rule it out, tell children's social care. If you can, write down who
        decided, and why.
      who: safeguarding lead or social worker
      by: today
      contact: true
      not-for: public
    strategy-discussion:
      do: "Hold a strategy discussion: agree with the police and health how to keep the child safe."
      who: social worker
      by: today
      not-for: public
    assess-disabled-child:
      do: Finish the assessment of what the disabled child needs.
      who: children's social care
      clock: assessment
    safe-bed:
      do: "Find a safe place for tonight, then look at what they need."
      who: social worker
      by: tonight
    apply-for-order:
      do: >-
        Apply to court for an emergency protection, child assessment, care or supervision order, unless satisfied that
        the child can be kept safe without one (section 47(6)).
      who: the council, with its lawyers
      by: decide today
    reply:
      do: Decide what happens next, and tell whoever called.
      who: social worker
      clock: referral-decision
  families:
    open: >-
      Tell the parents what you will pass on and why, unless that could put anyone at risk. Do not wait for them to agree.
    quiet: Do not ask or tell the family first. It could put the child at risk.
    not-first: Do not ask or tell the parents first. Children's social care decides who tells them, and when.
    agree: The family can say yes or no to help. You can share a worry either way.
  # Whatever comes first: what the family is told where they may be the danger, the most careful words first, and what
  # nobody may forget.
  beside-any-duty:
    - when: {any: [harmful-practice, fgm-found, forced-marriage, honour-based-abuse]}
      family: quiet
      tell-family: not-first
      in-danger: true
    - when: harm-of-long-ago
      family: Tell the child who will hear of it. Do not ask or tell the family first.
      tell-family: not-first
    - when: child-told
      family: Tell the child who will know; the parents, once social care agrees.
      tell-family: not-first
      in-danger: true
    - when: sexual-abuse
      family: not-first
      tell-family: not-first
      in-danger: true
    - when: {any: [abuse, non-accidental-injury, abuse-linked-to-faith-or-belief]}
      family: not-first
      tell-family: not-first
      in-danger: true
    - when: allegation-against-staff
      family: Agree with the designated officer who tells them.
      tell-family: not-first
    - when: {any: [unaccompanied-asylum-seeker, age-disputed]}
      family: Ask the child first if it is safe to call the family.
      tell-family: not-first
    - when: {any: [homeless-at-16-or-17, {all: [family-without-a-home, {age: {at-least: 16, at-most: 17}}]}]}
      family: Ask them first if it is safe to call home.
      tell-family: not-first
    - when: {any: [domestic-abuse, hurt-in-domestic-abuse, high-risk-domestic-abuse]}
      family: Speak only to the parent who is being hurt, alone.
      tell-family: victim-only
    - when: {any: [child-sexual-exploitation, criminal-exploitation, modern-slavery, exploitation]}
      family: Tell the parents, unless they may be part of it.
      tell-family: "yes"
    - when: self-harm
      family: Tell the parents, unless home may be the cause. Ask the child how.
      tell-family: "yes"
      steps:
        - {do: Listen. Have the wounds seen to., who: an adult whom the child trusts, by: now, anywhere: true}
    - when:
        all:
          - {any: [non-mobile-baby-with-bruise, {all: [unexplained-injury, {age: {under: 1}}]}]}
          - {none: [seen-by-childrens-doctor]}
      steps:
        - {do: Have a children's doctor see the baby., who: children's social care, by: now, anywhere: true}
    # What is reason by itself is discussed at once, whatever else comes first.
    - when:
        any:
          - child-told
          - abuse
          - sexual-abuse
          - non-mobile-baby-with-bruise
          - non-accidental-injury
          - hurt-in-domestic-abuse
          - high-risk-domestic-abuse
          - child-sexual-exploitation
          - criminal-exploitation
          - modern-slavery
          - harmful-practice
          - forced-marriage
          - honour-based-abuse
          - abuse-linked-to-faith-or-belief
          - fgm-found
          - harm-of-long-ago
      steps: [strategy-discussion]
    - when: access-refused
      steps: [apply-for-order]
    - when:
        all:
          - lives-in-another-area
          - any: [likely-significant-harm, significant-harm, in-police-protection, emergency-protection-order, access-refused]
      steps:
        - do: Consult the council where the child usually lives. It may take over the enquiry (section 47(12)).
          who: the council where the child is now
          by: today
          not-for: public
    # What the police or a court protect for a time; the days run from when it began.
    - when: in-police-protection
      steps:
        - do: Settle where the child is safe next. Police protection ends by then, or sooner; ask the police.
          who: social worker
          clock: police-protection
          by: within 72 hours of its start
    - when: emergency-protection-order
      steps:
        - do: Settle where the child is safe next. The order ends by itself, on the day written in it.
          who: social worker
          clock: emergency-protection-order
          by: within eight days of the order
    - when: young-carer
      steps:
        - {do: "Say what the child does at home, and ask for a young carer's assessment. Child or parent may ask too.", who: whoever knows, by: today}
    - when: {all: [goes-missing, child-back]}
      steps:
        - {do: Ask the child what happened., who: whoever cares for them, by: today}
    - when: {all: [goes-missing, {none: [child-back]}]}
      steps:
        - do: Is the child still missing? Call the police now, 999 if you fear for the child.
          anywhere: true
          who: whoever cares for them
          by: now
    - when: privately-fostered
      steps:
        - {do: Tell the council who cares for the child. Do not assume that others have., who: "carer, parent or whoever finds out", by: today, contact: true, not-for: social-worker}
        - {do: Visit the home and see the child., who: the council, by: within seven working days}
    - when: {any: [homeless-at-16-or-17, {all: [family-without-a-home, {age: {at-least: 16, at-most: 17}}]}]}
      steps: [safe-bed]
    - when: disabled
      steps: [assess-disabled-child]
    - when: unborn-child
      steps:
        - {do: Say what worries you and when the baby is due., who: "midwife, or whoever knows", by: as soon as anything worries you, contact: true, not-for: social-worker}
    - when: nobody-to-care
      steps:
        - {do: Stay with the child until somebody comes., who: whoever is there, by: now, anywhere: true}
        - {do: "Take the child in, or find somebody safe who can care for them.", who: social worker, by: today}
    - when: unaccompanied-asylum-seeker
      steps:
        - {do: Give the child a safe home for tonight. Look for signs of trafficking., who: social worker, by: tonight}
    - when: age-disputed
      steps:
        - {do: Treat them as a child until their age is assessed., who: everybody who meets them, by: now, anywhere: true}
    - when: child-protection-plan
      steps:
        - &own-worker
          do: "Tell the child's own social worker what is new. Nobody answers? Ask for the duty social worker."
          who: whoever knows
          by: today
          contact: true
          not-for: social-worker
        - &new-discussion {do: Weigh whether a new strategy discussion is needed., who: the child's social worker, by: today}
    - when: family-without-a-home
      steps:
        - {do: Ask the council's housing office for a place to stay., who: "the family, with whoever knows", by: today}
    - when: home-educated
      steps:
        - do: "Ask the parents how the child is taught, if anybody doubts that it is enough."
          who: the council's education service
          by: with at least 15 days to answer
    - when: {any: [in-custody, kinship-care]}
      steps:
        - {do: Ask who cares for the child and whom the child trusts there., who: whoever knows the child, by: today}
    - when: {age: {at-least: 18}}
      steps:
        - do: "From 18 on it is for adult safeguarding: tell the council's adult social care. Are there children there too?"
          who: whoever knows of it
          by: today
    - when: person-posing-a-risk
      steps:
        - {do: Find out with the police and probation how dangerous the person is., who: social worker, by: today}
    - when: sibling-harmed
      steps:
        - {do: See that every child of the home is safe., who: social worker, by: today, anywhere: true}
    - when: suspect-released
      steps:
        - {do: Look again at how every child whom the suspect can reach is kept safe., who: police and social worker, by: "before the release, or else today"}
    - when: allegation-against-staff
      steps:
        - {do: See that no child is left with the person whom it is about., who: the employer, by: now, anywhere: true}
        - &designated-officer
          do: "Tell the council's designated officer, who deals with allegations against people who work with children."
          who: the employer
          contact: allegations
          clock: lado-informed
    - when: harms-others
      steps:
        - {do: Ask what each of the children needs to be safe., who: social worker, by: today}
    - when: modern-slavery
      steps:
        - do: Refer the child to the National Referral Mechanism. The child's consent is not needed.
          who: the council or the police
          by: once the child is safe
    - when: online-grooming-or-images
      steps:
        - do: Tell the police. Report grooming to CEOP, and pictures to the Internet Watch Foundation.
          who: whoever knows of it
          by: today
    - when: forced-marriage
      steps:
        - {do: Call 999 if the child may be taken away soon., who: whoever knows, by: now, anywhere: true}
    - when: mental-health-problems-in-the-family
      steps:
        - do: Does the parent think of suicide, or see the child as part of a delusion? Tell children's social care at once.
          who: whoever knows the parent
          by: now
          not-for: social-worker
    - when:
        any:
          - mental-health-problems-in-the-family
          - substance-misuse-in-the-family
          - learning-disability-in-the-family
          - illness-in-the-family
          - parent-in-prison
      steps:
        - {do: "Ask who cares for the child, and whether the child cares for a parent.", who: whoever knows the family, by: today}
    - when: eating-disorder
      steps:
        - {do: Ask for the eating disorder team., who: "the family, or their GP", by: today}
        - {do: Begin treatment., who: the eating disorder team, by: "within one week if it is urgent, else within four"}
    - when: child-misuses-substances
      steps:
        - {do: "Ask who gives it to the child, and what for.", who: an adult whom the child trusts, by: today}
    - when: bullying
      steps:
        - {do: Stop it. Ask both children what happened., who: the school, by: today}
  # The most serious first. What is low is not told before harm has been asked about.
  duties:
    - id: immediate-protection
      name: Immediate protection
      when: {any: [immediate-danger, overdose]}
      urgency: now
      headline: Call 999 now
      short: Call 999 now
      steps:
        - do: >-
            Call 999. Ask for an ambulance if the child is hurt, ill or has taken something. Stay with the child if you
            safely can.
          who: whoever knows of it
          by: now
        - {do: "Tell children's social care too.", who: whoever called, by: once help is coming, contact: true, not-for: social-worker}
      family: Tell the child that help is coming; the family, once the child is safe.
      tell-family: not-first
      in-case:
        - when: overdose
          headline: Call 999 now. Ask for an ambulance, even if the child feels well.
          short: Call 999 now. Ask for an ambulance.
          emergency-service: ambulance
          steps:
            - {do: "Call 999. Say what was taken, how much and when. Stay there.", who: whoever is there, by: now}
            - {do: "Tell children's social care too.", who: whoever called, by: today, contact: true, not-for: social-worker}
          family: Tell the parents where the child is, unless that could put anyone at risk.
          tell-family: "yes"
      do: >-
        call 999; ask for an ambulance first if the child is hurt, ill or has swallowed something, and for the police if
        someone is a threat; then tell children's social care at once
      who: whoever knows of the danger
      by: now
      agreement: nobody's agreement is needed
      cite: {document: working-together}
    - id: section-47
      name: Child protection enquiries (section 47)
      when: {any: [likely-significant-harm, significant-harm, in-police-protection, emergency-protection-order, access-refused]}
      do: tell children's social care at once; it holds a strategy discussion with health and the police, and makes enquiries
      who: children's social care, where the child lives or is found
      by: the same day; a social worker decides on the response within one working day
      agreement: no agreement is needed
      urgency: now
      headline: Tell children's social care at once
      short: "Now: tell children's social care"
      steps:
        - do: Tell children's social care at once. Say what you know; do not assume that the police have.
          who: whoever knows of it
          by: now
          contact: true
        - strategy-discussion
      family: open
      tell-family: "yes"
      in-case:
        - when: suicidal
          headline: "Stay with the child, and tell children's social care at once"
          short: "Now: stay there, tell children's social care"
        - when: access-refused
          headline: &access Tell the social work manager now. The council may have to apply for a court order.
          short: &access-short "Now: access refused, decide on a court order"
          steps: &access-steps
            - do: Report the refusal to the social work manager. Call 999 if the child may be in danger.
              who: whoever was refused
              by: now
              contact: true
            - apply-for-order
          family: &access-family Agree with the manager and the police what to tell them. A warning could put the child at risk.
          tell-family: not-first
          why: &access-why "Access to the child was refused during the enquiry (Children Act 1989, section 47(6))"
          once-referred:
            {headline: *access, short: *access-short, steps: *access-steps, family: *access-family, tell-family: not-first, why: *access-why}
        - when: child-told
          steps:
            - do: Tell children's social care at once. Say what you know; do not assume that the police have.
              who: whoever knows of it
              by: now
              contact: true
            - do: Nobody answers? Keep the child with you; call 999 if home may be unsafe.
              anywhere: true
              who: safeguarding lead, or whoever is with the child
              by: before the child goes home
            - strategy-discussion
        # The council must make enquiries, with no further test.
        - when: in-police-protection
          why: &police-protection "Police protection: the council must make enquiries (Children Act 1989, section 47(1)(a)(ii))"
          once-referred: {why: *police-protection}
        - when: emergency-protection-order
          why: &order "Emergency protection order: the council must make enquiries (Children Act 1989, section 47(1)(a)(i))"
          once-referred: {why: *order}
      once-referred:
        steps: [strategy-discussion, {do: Begin the section 47 enquiries., who: social worker, by: today}]
        headline: Hold the strategy discussion today, and begin child protection enquiries (section 47)
        short: "Today: strategy discussion"
        do: hold a strategy discussion with health and the police today, and begin the enquiries
        who: children's social care
        by: the same day
      clocks: [referral-decision, assessment]
      cite: {document: children-act-1989, section: section 47(1)(b)}
    - id: medical-help
      name: Medical help today
      when: suicidal
      urgency: now
      stays: true
      headline: Stay with the child and get medical help now
      short: "Now: stay with the child, get medical help"
      steps:
        - do: >-
            Stay with the child. Get medical help from a doctor, NHS 111 or a hospital. Call 999 if you cannot keep the
            child safe.
          who: whoever is with the child
          by: now
        - {do: "Tell children's social care too.", who: whoever knows of it, by: now, contact: true, not-for: social-worker}
      family: "Tell the parents, unless that could put anyone at risk."
      tell-family: "yes"
      do: >-
        stay with the child and get medical help today, from a doctor, NHS 111 or a hospital; ring 999 if you cannot
        keep the child safe
      who: whoever is with the child
      by: today
      agreement: tell the parents, unless that could put anyone at risk
      once-referred:
        headline: Get the child medical help now, then decide what follows
        steps:
          - do: See that someone stays with the child and gets medical help. Call 999 if the child cannot be kept safe.
            anywhere: true
            who: social worker
            by: now
          - reply
      clocks: [referral-decision, assessment]
      verified: false
      because: no guidance on suicide was read for this
      cite: {document: working-together}
    # A sign that stands by itself, which only children's social care ends.
    - id: suspected-harm
      name: Suspected harm
      when: {all: [sexual-activity, {age: {under: 13}}]}
      urgency: today
      headline: Tell children's social care today
      short: "Today: tell children's social care"
      steps:
        - {do: "Pass on what you know, in the child's own words. You do not need to be sure.", who: whoever knows of it, by: today, contact: true}
        - strategy-discussion
      family: open
      tell-family: "yes"
      in-case:
        - when: {any: [non-mobile-baby-with-bruise, {all: [unexplained-injury, {age: {under: 1}}]}]}
          urgency: now
          headline: Call children's social care now
          short: "Now: call children's social care"
          steps:
            - {do: "Call children's social care, whatever the explanation.", who: whoever saw it, by: now, contact: true}
            - strategy-discussion
        - when: {any: [harmful-practice, forced-marriage, honour-based-abuse]}
          headline: Tell children's social care today. Do not warn the family.
          steps:
            - {do: "Say what worries you, and any travel plans.", who: whoever is worried, by: today, contact: true}
            - strategy-discussion
        - when: nobody-to-care
          urgency: now
          headline: Call children's social care now. Stay with the child.
          short: "Now: call social care, stay with the child"
          steps:
            - {do: "Call children's social care, and say what you know.", who: whoever is there, by: now, contact: true}
            - strategy-discussion
        - when: harm-of-long-ago
          headline: Tell children's social care today. That person may still reach children.
        - when: child-told
          urgency: now
          headline: Call social care before the child goes home
          short: Call social care before the child goes home
          steps:
            - {do: "Pass on the child's own words. Ask if home is safe.", who: whoever was told, by: now, contact: true}
            - do: Nobody answers? Keep the child with you; call 999 if home may be unsafe.
              anywhere: true
              who: safeguarding lead, or whoever is with the child
              by: before the child goes home
        # The child who is born and hurt comes first.
        - &born-and-hurt
          when: {all: [unborn-child, {any: [unexplained-injury, non-accidental-injury, abuse]}]}
          headline: Tell children's social care today. Say that a child is hurt and a baby is due.
          short: "Today: tell children's social care"
          steps:
            - {do: "Say what you see, and how it is explained.", who: whoever knows of it, by: today, contact: true}
            - {do: "Plan how the baby will be safe, with a parent who is no danger.", who: social worker and midwife, by: now, anywhere: true}
        - when: unborn-child
          headline: Tell children's social care today. Do not wait for the birth.
          steps:
            - {do: Say what worries you and when the baby is due., who: "midwife, or whoever knows", by: today, contact: true}
            - {do: "Plan how the baby will be safe, with a parent who is no danger.", who: social worker and midwife, by: now, anywhere: true}
            - strategy-discussion
        - when: {any: [child-sexual-exploitation, criminal-exploitation, modern-slavery, exploitation]}
          headline: Tell children's social care today. Someone may be using this child.
          steps:
            - {do: "Pass on names, places and what you saw.", who: whoever noticed, by: today, contact: true}
            - strategy-discussion
      do: tell children's social care today, in the child's own words where there are any; you need not be sure
      who: whoever knows of it
      by: today
      agreement: >-
        do not wait for the family's agreement, nor ask or tell the family first where that may put somebody at risk
      once-referred:
        headline: "See that the child is safe, then hold a strategy discussion"
        short: "See that the child is safe; strategy discussion"
        steps:
          - {do: See that the child is safe., who: social worker, by: now, contact: true}
          - strategy-discussion
        do: see that the child is safe, and decide today on a strategy discussion with health and the police
        who: a social worker of children's social care
        by: today
      clocks: [referral-decision, assessment]
      cite: {document: children-act-1989, section: section 47(1)(b)}
    # Any other sign, as long as nobody has weighed it.
    - id: possible-harm
      name: Possible harm
      urgency: today
      headline: Tell children's social care today, unless you can rule out significant harm
      short: "Today: rule out harm, or tell social care"
      steps:
        - {do: Say what you know., who: whoever knows of it, by: today, contact: true}
        - weigh-harm
      family: open
      tell-family: "yes"
      in-case:
        - when: nobody-to-care
          urgency: now
          headline: Call children's social care now. Stay with the child.
          short: "Now: call social care, stay with the child"
          steps:
            - {do: "Call children's social care, and say what you know.", who: whoever is there, by: now, contact: true}
            - reply
        - when: {all: [neglect, help-refused]}
          headline: Tell children's social care today, even though the parents said no
          short: "Today: tell children's social care"
          steps:
            - {do: "Say what you see, how often, and what was refused.", who: "safeguarding lead, or whoever knows", by: today, contact: true}
            - reply
        - when: allegation-against-staff
          headline: See that no child is left with that person, and tell social care today
          short: "Today: keep children from that person"
          steps:
            - {do: See that no child is left with the person whom it is about., who: the employer, by: now, anywhere: true}
            - *designated-officer
            - weigh-harm
          family: Agree with the designated officer who tells them.
          tell-family: not-first
        - when: neglect
          headline: Tell children's social care today. You do not need to be sure.
          short: "Today: tell children's social care"
          steps:
            - {do: "Say what you see, how often, and whether the child is safe tonight.", who: whoever knows of it, by: today, contact: true}
            - reply
        - when: {any: [homeless-at-16-or-17, privately-fostered]}
          headline: Tell children's social care today. You do not need to be sure.
          short: "Today: tell children's social care"
          steps:
            - {do: "Say what you know, and where the child sleeps tonight.", who: whoever knows of it, by: today, contact: true}
            - reply
        - *born-and-hurt
        - when: unborn-child
          headline: Tell children's social care today. Do not wait for the birth.
          short: "Today: tell children's social care"
          steps:
            - {do: Say what worries you and when the baby is due., who: "midwife, or whoever knows", by: today, contact: true}
            - {do: "Plan how the baby will be safe, with a parent who is no danger.", who: social worker and midwife, by: now, anywhere: true}
        - when: signs-of-harm
          headline: Tell children's social care today. You do not need to be sure.
          short: "Today: tell children's social care"
          steps:
            - {do: "Pass on what was said, in the same words.", who: whoever was told, by: today, contact: true}
            - reply
        - when: self-harm
          steps:
            - {do: Listen. Have the wounds seen to., who: an adult whom the child trusts, by: now, anywhere: true}
            - weigh-harm
        - when: {all: [goes-missing, child-back]}
          steps:
            - {do: Ask the child what happened., who: whoever cares for them, by: today}
            - weigh-harm
          family: Say that this is for safety, not punishment.
        - when: goes-missing
          steps:
            - do: Is the child still missing? Call the police now, 999 if you fear for the child.
              anywhere: true
              who: whoever cares for them
              by: now
            - {do: "Once the child is back, ask what happened.", who: whoever cares for them, by: today}
            - weigh-harm
          family: Say that this is for safety, not punishment.
      do: >-
        weigh today whether the child suffers or may suffer significant harm; if you cannot rule it out, tell
        children's social care today
      who: whoever knows of it, with the safeguarding lead or a social worker
      by: today
      agreement: >-
        do not wait for the family's agreement, nor ask or tell the family first where that may put somebody at risk
      once-referred:
        headline: Decide today what follows for the child
        short: "Today: decide what follows"
        steps:
          - do: >-
              Weigh whether the child suffers or may suffer significant harm. If you cannot rule it out, hold a strategy
              discussion today. If you can, write down who decided, and why.
            who: social worker
            by: today
          - reply
        do: weigh today whether the child suffers or may suffer significant harm, and decide what follows
        who: a social worker of children's social care
        by: a social worker decides on the response within one working day
      clocks: [referral-decision, assessment]
      cite: {document: children-act-1989, section: section 47(1)(b)}
    - id: section-17
      name: Child in need (section 17)
      when:
        any:
          - significant-welfare-concern
          - health-or-development-impaired
          - disabled
          - young-carer
          - privately-fostered
          - homeless-at-16-or-17
          - family-without-a-home
          - nobody-to-care
          - unaccompanied-asylum-seeker
          - age-disputed
          - child-protection-plan
      urgency: next
      headline: Ask social care to assess what the child needs
      steps:
        - {do: Send what you know to children's social care., who: whoever knows of it, by: today, contact: true}
        - reply
        - {do: Finish the assessment., who: children's social care, clock: assessment}
      family: agree
      tell-family: "yes"
      in-case:
        - when: nobody-to-care
          urgency: now
          headline: Call children's social care now. Stay with the child.
          short: "Now: call social care, stay with the child"
          steps:
            - {do: Call children's social care., who: whoever is there, by: now, contact: true}
          family: Tell the parents where the child is, unless that could put anyone at risk.
          once-referred:
            urgency: now
            headline: See that somebody safe cares for the child now
            steps:
              - {do: See the child., who: social worker, by: now}
              - reply
            family: Tell the parents where the child is, unless that could put anyone at risk.
        - when: {any: [unaccompanied-asylum-seeker, age-disputed]}
          urgency: today
          headline: Get the child a safe home for tonight from social care
          short: Get the child a safe home for tonight
          steps:
            - {do: "Call the children's social care where the child is now.", who: whoever is there, by: now, contact: true}
            - reply
            - {do: Finish the assessment., who: children's social care, clock: assessment}
          family: Ask the child first if it is safe to call the family.
          tell-family: not-first
          once-referred:
            urgency: today
            headline: Get the child a safe home for tonight
            steps:
              - {do: See the child., who: social worker, by: now}
              - reply
              - {do: Finish the assessment., who: children's social care, clock: assessment}
            family: Ask the child first if it is safe to call the family.
            tell-family: not-first
        - when: child-protection-plan
          urgency: today
          headline: Tell the child's social worker today what is new
          steps:
            - *own-worker
            - *new-discussion
          family: open
        - when: {any: [homeless-at-16-or-17, {all: [family-without-a-home, {age: {at-least: 16, at-most: 17}}]}]}
          urgency: today
          headline: Get a safe bed for tonight from social care
          steps:
            - {do: "Call together; do not just send them to housing.", who: whoever is there, by: now, contact: true}
            - safe-bed
          family: Ask them first if it is safe to call home.
          tell-family: not-first
          once-referred:
            urgency: today
            headline: Find a safe bed for tonight
            steps:
              - safe-bed
              - reply
            family: Ask them first if it is safe to call home.
            tell-family: not-first
        - when: privately-fostered
          urgency: today
          headline: Tell the council today who cares for the child
          steps:
            - {do: Tell the council who cares for the child. Do not assume that others have., who: "carer, parent or whoever finds out", by: today, contact: true}
            - {do: Visit the home and see the child., who: the council, clock: private-fostering-visit}
          family: Say that the council must know and will visit.
          once-referred:
            urgency: today
            headline: Visit the home and see the child
            steps:
              - {do: Find out today who cares for the child., who: social worker, by: today}
              - {do: Visit the home and see the child., who: the council, clock: private-fostering-visit}
            family: Say that the council must know and will visit.
        - when: {all: [young-carer, disabled]}
          headline: "Ask for two assessments: as a young carer, and of a disabled child"
          short: Ask for both assessments of the child
          steps:
            - {do: Say what the child does at home and what they need. Child or parent may ask too., who: whoever knows, by: today, contact: true}
            - reply
            - assess-disabled-child
        - when: disabled
          steps:
            - {do: Send what you know to children's social care., who: whoever knows of it, by: today, contact: true}
            - reply
            - assess-disabled-child
          once-referred:
            steps:
              - reply
              - {do: See the child. Choose an earlier day if the child needs it., who: social worker or lead practitioner, by: now}
              - assess-disabled-child
        - when: family-without-a-home
          urgency: today
          headline: Check that there is a bed for tonight. If there is none, call social care now.
          short: "Today: is there a bed for tonight?"
        - when: young-carer
          headline: Ask the council for a young carer's assessment
          steps:
            - {do: "Say what the child does at home, and ask for a young carer's assessment. Child or parent may ask too.", who: whoever knows, by: today, contact: true}
            - reply
      do: refer to children's social care, which assesses what services the child needs
      who: children's social care; a social worker leads
      by: a social worker decides on the response within one working day
      agreement: the family agrees to the service; sharing the concern does not wait for that
      once-referred:
        headline: Assess what services the child needs
        steps:
          - reply
          - {do: See the child. Choose an earlier day if the child needs it., who: social worker or lead practitioner, by: now}
          - {do: Finish the assessment., who: children's social care, clock: assessment}
        do: decide what services the child may need, and assess that
        who: children's social care; a social worker leads
      clocks: [referral-decision, assessment]
      cite: {document: children-act-1989, section: section 17(10)}
    - id: early-help
      name: Early help
      when:
        any:
          - complex-needs
          - increasing-unmet-need
          - additional-need
          - needs-unclear
          - mental-health-problems-in-the-family
          - learning-disability-in-the-family
          - illness-in-the-family
          - parent-in-prison
          - eating-disorder
          - child-misuses-substances
          - bullying
      urgency: next
      headline: Offer the family an early help assessment
      steps:
        - do: Choose with the family who leads one look at what they need.
          who: "school, health or another service"
          by: today
          contact: true
          not-for: public
      family: agree
      tell-family: "yes"
      in-case:
        - when: help-refused
          headline: Ask why the family said no, and offer help again
          steps:
            - {do: Find out what would make it easier to say yes., who: whoever knows the family, by: today}
            - {do: "Still no, and the child goes without? Tell children's social care.", who: whoever knows the family, by: today, contact: true, not-for: social-worker}
      do: begin an early help assessment
      who: a lead practitioner from any agency that knows the family
      agreement: the family agrees to the service; sharing the concern does not wait for that
      clocks: [referral-decision]
      cite: {document: working-together}
    - id: universal
      name: Universal services
      when:
        all:
          - {any: [good-progress, single-need-met-by-universal, {none: [additional-need, needs-unclear]}]}
          - {none: [likely-significant-harm, significant-harm, immediate-danger]}
      urgency: next
      headline: "Help through school, health visitor or GP"
      steps:
        - {do: "Agree who helps, and choose a day to look again.", who: whoever knows the child, by: today}
      family: agree
      tell-family: "yes"
      do: go on with the services that every child has, and look again if anything changes
      who: those who know the child, such as the school or the health visitor
      clocks: [referral-decision]
      cite: {document: working-together}
    # What a sign brings with it, whatever is answered of harm.
    - id: fgm-report
      name: Report of female genital mutilation
      when: fgm-found
      stays: true
      steps:
        - {do: "Report it to the police yourself, on 101.", who: &who-reports "the teacher, nurse, doctor or social worker who found it or was told", clock: fgm-report}
      do: report it to the police yourself, on 101
      who: *who-reports
      by: the end of the next working day; the Act sets one month at most
      clocks: [fgm-report]
      cite:
        - {document: fgm-act-2003, section: section 5B}
        - {document: fgm-procedure, verified: false, because: the next working day was read in one page only}
    - id: return-interview
      name: Return home interview
      when: goes-missing
      stays: true
      steps:
        - do: "Offer the child a talk about why they left, with somebody independent."
          who: the council
          clock: return-home-interview
          by: 72 hours after the child is found or returns
      do: offer the child a talk about why they left, with somebody independent
      who: the council
      by: 72 hours after the child is found or returns
      clocks: [return-home-interview]
      cite: {document: missing-guidance}
    - id: prevent-referral
      name: Prevent referral
      when: radicalisation
      stays: true
      do: make a Prevent referral
      who: whoever noticed it, with the safeguarding lead
      cite: {document: prevent-guidance}
  sharing:
    says: >-
      Sharing a concern does not wait for the family's agreement. Tell the family openly what is shared, unless
      telling or asking may put somebody at risk.
    cite: {document: sharing-advice}
  routes:
    emergency:
      when: immediate-danger
      id: police-999
      name: call 999, and tell children's social care at once
      cite: {document: working-together}
    professional:
      id: childrens-social-care
      name: children's social care of the council where the child lives or is found
      cite: {document: working-together}
    public:
      id: childrens-social-care
      name: children's social care of the council where the child lives or is found
      cite: {document: working-together}

escalation:
  # The words of the first screen, for every area.
  first-screens:
    - id: about-a-child
      fits: between-practitioners
      headline: Talk together today about what the child needs.
      short: "Today: talk about what the child needs"
      steps:
        - {do: Say what you fear for the child and what you want. Keep helping meanwhile., who: those who disagree, by: today}
        - stage
        - next-stage
        - {do: "Not settled? Go to the managers of both.", who: either of you, by: today, fits: no-stage}
      family: Tell them what help goes on.
      why: Each area has its own steps.
      cite: {document: working-together, verified: false, because: what the guidance says of disagreements was not read}
    - id: between-the-partners
      fits: between-partners
      headline: Meet today and settle it between you.
      steps:
        - {do: Say what each choice means for children., who: the partners who disagree, by: today}
        - stage
        - next-stage
        - {do: "Still stuck? Ask your chief officers.", who: any of you, by: on a day that you set when you meet, fits: no-stage}
      why: The partners have an equal and joint duty, and decide together.
      cite: {document: children-act-2004, section: section 16E}
