# SPDX-License-Identifier: LGPL-2.1-or-later
# What is owed to a child in any area of England, with or without arrangements of its own, and the facts
# that every area asks for. An area's own facts, levels and words come on top.
safeguard-pack: 1
needs-library: "1.6"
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
    note: The 2023 edition was read. These rules have not been checked against the text of earlier editions.
  schools-guidance:
    title: Keeping Children Safe in Education 2025
    by: Department for Education
  common-practice:
    title: this tool's own advice
    note: This follows common practice. It is not in the law or the national guidance.
  sharing-advice:
    title: "Information sharing: advice for practitioners providing safeguarding services"
    by: Department for Education
    note: the 2024 advice, as quoted by partnerships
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
    note: as quoted in local procedures
  eating-disorder-standard:
    title: Access and waiting time standard for children and young people with an eating disorder (2015)
    by: NHS England
  prevent-guidance:
    title: Counter-Terrorism and Security Act 2015, section 36, and the guidance on Channel
status:
  reading: libsafeguard's own interpretation of the Act, and of public web pages that agree with each other
  read: 2026-12-01

definitions:
  private-fostering:
    name: Private fostering
    says: >-
      an arrangement, lasting or meant to last 28 days or more, for a child under 16 (or a disabled child under 18) to
      live with and be cared for by someone who is not a parent or a close relative, and has no parental responsibility
    cite: {document: children-act-1989, section: section 66}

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
    cite: {document: working-together, editions: {england-2023: {page: "85"}}}
  likely-significant-harm:
    name: significant harm is likely
    ask: Is the child likely to suffer significant harm?
    help: Consider what could happen if no action is taken. You do not need to be sure.
    also: [at-risk-of-significant-harm, risk-of-significant-harm, risk-of-harm, at-risk-of-harm, likely-harm]
    cite: {document: children-act-1989, section: section 47(1)(b)}
  significant-harm:
    name: significant harm
    ask: Has the child suffered significant harm, or are they suffering it now?
    help: >-
      Serious harm to the child's physical health, mental health or development, from ill-treatment or a lack of care.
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
    help: A court makes this order to protect a child immediately.
    also: [epo]
    cite: {document: children-act-1989, section: sections 44 and 47(1)(a)(i)}
  overdose:
    name: overdose or poisoning
    ask: Has the child taken an overdose or swallowed something harmful, and not yet been seen at a hospital?
    help: Call 999 if you think so, even if the child seems well.
    also: [overdosed, took-an-overdose, swallowed-something-harmful, poisoning]
    cite: {document: common-practice}
  seen-at-hospital:
    name: since seen at a hospital
    ask: Has the child been seen at a hospital since it happened?
    cite: {document: common-practice}

  # Signs that put the question of harm first. Any of them:
  signs-of-harm:
    name: signs of harm
    ask: >-
      Is there any sign of harm, such as abuse, an injury, neglect, self-harm, exploitation, going missing, female
      genital mutilation (FGM) or radicalisation?
    help: >-
      A suspicion is enough. You do not need to know what happened. Include anyone around the child who may pose a
      risk.
    group: abuse-and-neglect
    also: [sign-of-harm, any-sign-of-harm]
    cite: {document: children-act-1989, section: section 47(1)(b)}
  child-told:
    name: disclosure by the child
    ask: Has the child said that someone hurts them, touches them sexually or does not look after them?
    help: It does not matter what words the child used, or who they told.
    group: abuse-and-neglect
    also: [disclosure, disclosed-abuse, child-disclosed, disclosure-of-abuse]
    cite: {document: children-act-1989, section: section 47(1)(b)}
  abuse:
    name: signs of abuse
    ask: Are there signs of abuse?
    help: Abuse includes hurting, threatening or humiliating a child, in person or online.
    group: abuse-and-neglect
    also: [physical-abuse, emotional-abuse, child-abuse, child-on-child-abuse, peer-on-peer-abuse, maltreatment,
           abuse-or-neglect]
    cite: {document: children-act-1989, section: section 47(1)(b)}
  sexual-abuse:
    name: signs of sexual abuse
    ask: Are there signs of sexual abuse?
    help: This includes abuse without contact, such as asking for images.
    group: abuse-and-neglect
    also: [csa, child-sexual-abuse, sexually-abused]
    cite: {document: children-act-1989, section: section 47(1)(b)}
  non-mobile-baby-with-bruise:
    name: bruise or injury on a non-mobile baby
    ask: Does a non-mobile baby have a bruise or other injury, whatever the explanation?
    help: A non-mobile baby cannot roll or crawl yet, and rarely gets a bruise by accident.
    group: abuse-and-neglect
    also: [bruise-on-non-mobile-baby, bruised-baby, baby-with-a-bruise, bruise-on-a-baby, bruising-in-non-mobile-baby]
    cite: {document: children-act-1989, section: section 47(1)(b)}
  seen-by-childrens-doctor:
    name: since seen by a paediatrician
    ask: Has a paediatrician (children's doctor) seen the baby since the injury?
    also: [seen-by-paediatrician]
    cite: {document: common-practice}
  non-accidental-injury:
    name: possible non-accidental injury
    ask: Is there a burn, bite, hand mark, broken bone or other injury that someone may have caused?
    group: abuse-and-neglect
    also: [nai, inflicted-injury, hand-mark, bite-mark]
    cite: {document: children-act-1989, section: section 47(1)(b)}
  unexplained-injury:
    name: unexplained injury
    ask: Does the child have an unexplained injury?
    group: abuse-and-neglect
    also: [bruise, bruising]
    cite: {document: children-act-1989, section: section 47(1)(b)}
  neglect:
    name: signs of neglect
    ask: Are there signs of neglect?
    help: For example, the child is often hungry, dirty or left alone, or is not taken to a doctor.
    group: abuse-and-neglect
    cite: {document: children-act-1989, section: section 47(1)(b)}
  domestic-abuse:
    name: domestic abuse in the child's life
    ask: Is there domestic abuse in the child's life?
    help: Seeing or hearing domestic abuse also harms a child.
    group: abuse-and-neglect
    also: [domestic-violence, dv, coercive-control, exposed-to-domestic-abuse, domestic-abuse-in-the-family, violence,
           abusive-relationship-of-own]
    cite: {document: children-act-1989, section: section 47(1)(b)}
  hurt-in-domestic-abuse:
    name: child hurt during domestic abuse
    ask: Was the child hurt during domestic abuse?
    group: abuse-and-neglect
    cite: {document: children-act-1989, section: section 47(1)(b)}
  high-risk-domestic-abuse:
    name: domestic abuse with strangulation, a weapon or a pregnant victim
    ask: Did the domestic abuse involve strangulation or a weapon, or is the victim pregnant?
    group: abuse-and-neglect
    also: [strangulation, non-fatal-strangulation, strangled]
    cite: {document: children-act-1989, section: section 47(1)(b)}
  self-harm:
    name: self-harm
    ask: Does the child self-harm?
    help: For example, cutting, burning or hitting themselves.
    group: abuse-and-neglect
    cite: {document: children-act-1989, section: section 47(1)(b)}
  suicidal:
    name: thoughts of suicide
    ask: Has the child talked or thought about suicide?
    help: This includes anything said, written or posted online, even as a joke.
    group: abuse-and-neglect
    also: [suicide-risk, talk-of-suicide, suicidal-thoughts]
    cite: {document: children-act-1989, section: section 47(1)(b)}
  exploitation:
    name: exploitation
    ask: Are there signs that the child is being exploited, or is at risk of exploitation?
    group: complex-safeguarding
    also: [at-risk-of-exploitation, complex-safeguarding-concern, serious-organised-crime, knife-crime]
    cite:
      - {document: children-act-1989, section: section 47(1)(b)}
      - {document: working-together, editions: {england-2023: {paragraph: "194"}}}
  child-sexual-exploitation:
    name: sexual exploitation
    ask: Is the child being sexually exploited, or at risk of it?
    help: For example, older people offer gifts, lifts or money in return for sex or images.
    group: complex-safeguarding
    also: [cse, sexual-exploitation, high-risk-of-sexual-exploitation, online-grooming, grooming]
    cite: {document: children-act-1989, section: section 47(1)(b)}
  criminal-exploitation:
    name: criminal exploitation
    ask: Is the child being criminally exploited, or at risk of it?
    help: For example, carrying drugs, money or weapons for others.
    group: complex-safeguarding
    also: [cce, child-criminal-exploitation, county-lines]
    cite: {document: children-act-1989, section: section 47(1)(b)}
  modern-slavery:
    name: trafficking or forced labour
    ask: Has the child been trafficked, or forced to work for others?
    group: complex-safeguarding
    also: [trafficked, trafficking, child-trafficking]
    cite:
      - {document: children-act-1989, section: section 47(1)(b)}
      - {document: working-together, editions: {england-2023: {paragraph: "200"}}}
      - {document: working-together, editions: {england-2023: {paragraph: "201"}}}
  goes-missing:
    name: going missing
    ask: Does the child go missing?
    help: Answer yes even if it was only for a few hours, or was not reported to the police.
    group: complex-safeguarding
    also: [went-missing, missing-from-home, missing-from-care, goes-missing-repeatedly]
    cite: {document: missing-guidance}
  child-back:
    name: the child has returned
    ask: Has the child returned?
    also: [child-found, child-found-or-returned, returned-from-missing]
    cite: {document: missing-guidance}
  harmful-practice:
    name: female genital mutilation, forced marriage or honour-based abuse
    ask: >-
      Has the child experienced, or are they at risk of, female genital mutilation, forced marriage or honour-based
      abuse?
    help: For example, the child is afraid of a long trip abroad that is being planned.
    group: harmful-practice
    also: [fgm, female-genital-mutilation]
    cite: {document: children-act-1989, section: section 47(1)(b)}
  fgm-found:
    name: female genital mutilation found
    ask: Has a girl under 18 disclosed female genital mutilation, or have physical signs of it been found?
    group: harmful-practice
    cite: {document: fgm-act-2003, section: section 5B}
  radicalisation:
    name: radicalisation
    ask: Is the child being radicalised, or at risk of it?
    help: For example, the child starts to justify violence for a cause.
    group: complex-safeguarding
    also: [extremism]
    cite: {document: children-act-1989, section: section 47(1)(b)}

  # Circumstances that the law ties to a duty, or that change what to do.
  young-carer:
    name: young carer
    ask: Does the child care for someone, for example because of illness, disability, or alcohol or drug misuse?
    also: [young-carers]
    cite:
      - {document: children-act-1989, section: section 17ZA}
      - {document: working-together, editions: {england-2023: {paragraph: "192"}}}
  privately-fostered:
    name: private fostering
    ask: Is the child staying for four weeks or more with someone who is not a close relative?
    also: [private-fostering]
    cite: {document: private-fostering-regulations}
  homeless-at-16-or-17:
    name: homeless at 16 or 17
    ask: Is the child 16 or 17, with nowhere safe to live?
    cite: {document: children-act-1989, section: sections 17 and 20}
  unborn-child:
    name: unborn child
    ask: Is the concern about an unborn baby?
    also: [unborn, unborn-baby]
    cite: {document: working-together, editions: {england-2023: {paragraph: "142"}}}
  help-refused:
    name: help refused by the family
    ask: Has the family refused help that the child needs?
    also: [refuses-help, parents-refuse-help]
    cite: {document: working-together, editions: {england-2023: {paragraph: "133"}}}
  harm-of-long-ago:
    name: non-recent abuse
    ask: Is the concern about non-recent (historical) abuse or harm?
    also: [non-recent-abuse, historic-abuse, historical-abuse]
    cite: {document: children-act-1989, section: section 47(1)(b)}

  # Asks for what is known, and says nothing of the child.
  request-for-information:
    name: request for information only
    ask: Is this only a request for information?
    also: [information-request]
    cite: {document: common-practice}

  # A child in need.
  significant-welfare-concern:
    name: significant concerns for the child's welfare
    ask: Are there significant concerns for the child's welfare?
    help: This includes a child who has been admitted to a mental health unit.
    also: [welfare-concern]
    cite: {document: children-act-1989, section: section 17(10)}
  health-or-development-impaired:
    name: health or development at risk without services
    ask: Without services, would the child's health or development be impaired, or fall short of a reasonable standard?
    also: [child-in-need]
    cite: {document: children-act-1989, section: section 17(10)}
  disabled:
    name: disabled child
    ask: Is the child disabled?
    group: special-circumstances
    also: [disability]
    cite:
      - {document: children-act-1989, section: section 17(10)}
      - {document: working-together, editions: {england-2023: {paragraph: "187"}}}
      - {document: working-together, editions: {england-2023: {paragraph: "190"}}}

  # Needs below that.
  complex-needs:
    name: complex needs
    ask: Are the child's needs complex?
    cite: {document: working-together, editions: {england-2023: {paragraph: "115"}}}
  increasing-unmet-need:
    name: growing unmet needs
    ask: Are the child's unmet needs increasing?
    cite: {document: working-together, editions: {england-2023: {paragraph: "122"}}}
  additional-need:
    name: needs that universal services cannot meet
    ask: Does the child or family need more support than universal services can give?
    help: >-
      For example, special educational needs, bereavement, mental ill health, offending, harmful online content, a return
      from care, or absence or exclusion from school.
    also: [additional-needs, needs-early-help]
    cite: {document: working-together, editions: {england-2023: {paragraph: "118"}}}
  needs-unclear:
    name: unmet or unclear needs
    ask: Are the child's needs unmet or not yet clear?
    also: [needs-unmet, unclear-needs]
    cite: {document: working-together, editions: {england-2023: {paragraph: "122"}}}
  good-progress:
    name: good progress with universal services
    ask: Is the child making good progress with universal services alone?
    also: [doing-well]
    cite: {document: working-together, editions: {england-2023: {paragraph: "118"}}}
  single-need-met-by-universal:
    name: a single need that universal services can meet
    ask: Does the child have a single need that universal services can meet?
    cite: {document: working-together, editions: {england-2023: {paragraph: "118"}}}

  # What else the law ties to a duty, or changes what to do. New facts stand last: programs that pack cases count on
  # the places of the others.
  forced-marriage:
    name: forced marriage
    ask: Is the child at risk of being made to marry, or already married?
    help: >-
      For example, a wedding or a long trip is planned. Forced marriage is illegal, whatever the family's wishes or
      religion.
    group: harmful-practice
    cite: {document: forced-marriage-guidance}
  honour-based-abuse:
    name: honour-based abuse
    ask: Is the child being hurt, threatened or watched in the name of family honour?
    help: Several relatives may be involved.
    group: harmful-practice
    also: [honour-based-violence, hba, hbv]
    cite: {document: children-act-1989, section: section 47(1)(b)}
  abuse-linked-to-faith-or-belief:
    name: abuse linked to faith or belief
    ask: Is the child being hurt, or accused of witchcraft or of being possessed, because of a belief?
    help: Having a belief is not an offence, but harming a child is.
    group: harmful-practice
    also: [witchcraft, spirit-possession]
    cite: {document: children-act-1989, section: section 47(1)(b)}
  family-without-a-home:
    name: family homelessness
    ask: Is the family homeless, or about to lose their home?
    help: This includes families who cannot get help with housing because of their immigration status.
    also: [homeless, homelessness, homeless-family, no-recourse-to-public-funds, nrpf]
    cite: {document: working-together, editions: {england-2023: {paragraph: "257 and 258"}}}
  nobody-to-care:
    name: no one able to care for the child
    ask: Has the child been left with no one able to care for them?
    help: The child may be lost or abandoned, or their carer may be unable to look after them for any reason.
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
    ask: Does anyone doubt that the person is under 18?
    also: [disputed-age, age-dispute]
    cite: {document: children-act-1989, section: sections 17 and 20}
  child-protection-plan:
    name: child protection plan
    ask: Does the child have a child protection plan?
    also: [on-a-child-protection-plan, cp-plan]
    cite:
      - {document: working-together, editions: {england-2023: {page: "96"}}}
      - {document: working-together, editions: {england-2023: {paragraph: "215"}}}
  home-educated:
    name: home education
    ask: Is the child educated at home?
    also: [elective-home-education, ehe, home-schooled, home-education]
    cite: {document: education-act-1996, section: sections 7 and 437}
  in-custody:
    name: custody
    ask: Is the child in custody?
    group: special-circumstances
    cite: {document: working-together, editions: {england-2023: {paragraph: "202"}}}
  kinship-care:
    name: kinship care
    ask: Does the child live with relatives or friends, under an order or by agreement?
    also: [special-guardianship]
    cite: {document: working-together, editions: {england-2023: {page: "158"}}}
  protective-factor:
    name: protective factor
    ask: Are there any protective factors for the child?
    help: Protective factors are useful to record, but they never lower the response.
    also: [protective-factors]
    cite: {document: working-together, editions: {england-2023: {paragraph: "170"}}}
  sexual-activity:
    name: sexual activity
    ask: Is the child sexually active?
    help: A child under 13 cannot consent to sexual activity.
    group: abuse-and-neglect
    also: [sexually-active, underage-sex]
    cite: {document: schools-guidance, paragraph: "455"}

  # Around the child: the question of harm comes first.
  person-posing-a-risk:
    name: contact with a person who poses a risk
    ask: Does the child live with, or have contact with, someone who may pose a risk to children?
    help: For example, someone convicted of harming a child.
    also: [sex-offender, registered-sex-offender, sex-offender-in-the-home, risk-to-children]
    cite: {document: children-act-1989, section: section 47(1)(b)}
  sibling-harmed:
    name: brother or sister harmed
    ask: Has a brother, sister or other child in the household been harmed?
    also: [harmed-sibling, sibling-abused]
    cite: {document: children-act-1989, section: section 47(1)(b)}
  suspect-released:
    name: suspect released
    ask: Has someone suspected of harming a child been released, bailed or not charged?
    also: [suspect-bailed, released-on-bail, released-under-investigation]
    cite: {document: children-act-1989, section: section 47(1)(b)}
  allegation-against-staff:
    name: allegation against someone who works with children
    ask: Is the concern about someone who works or volunteers with children?
    help: >-
      They may have harmed a child, committed an offence involving one, or behaved in a way that suggests they are a risk
      to children or unsuitable to work with them.
    also: [allegation-against-teacher, allegation-against-a-professional, position-of-trust]
    cite: {document: working-together, editions: {england-2023: {paragraph: "223"}}}
  harms-others:
    name: child who harms others
    ask: Does the child hurt other children, or touch them sexually?
    help: A child who harms others may have been harmed.
    also: [harmful-sexual-behaviour, hsb]
    cite: {document: working-together, editions: {england-2023: {paragraph: "195"}}}
  substance-misuse-in-the-family:
    name: parental alcohol or drug misuse
    ask: Does a parent or carer misuse alcohol or take drugs?
    also: [parental-substance-misuse, parents-alcohol-or-drugs, parental-drug-misuse, parental-alcohol-misuse]
    cite: {document: children-act-1989, section: sections 17 and 47}

  # Around the child: no duty by themselves, and reason to ask who cares for whom.
  mental-health-problems-in-the-family:
    name: parental mental illness
    ask: Does a parent or carer have a mental illness?
    help: The child is in danger if they feature in the parent's delusions or suicidal thoughts.
    also: [parental-mental-health, parental-mental-ill-health]
    cite: {document: children-act-1989, section: sections 17 and 47}
  learning-disability-in-the-family:
    name: parental learning disability
    ask: Does a parent or carer have a learning disability?
    also: [parental-learning-disability]
    cite: {document: working-together, editions: {england-2023: {paragraph: "132"}}}
  illness-in-the-family:
    name: illness in the family
    ask: Is a parent or carer ill or disabled?
    also: [parental-illness, parent-ill]
    cite: {document: working-together, editions: {england-2023: {paragraph: "131"}}}
  parent-in-prison:
    name: parent in prison
    ask: Is a parent or carer in prison?
    also: [parental-imprisonment]
    cite: {document: working-together, editions: {england-2023: {paragraph: "124"}}}
  eating-disorder:
    name: eating disorder
    ask: Does the child have an eating disorder, or show signs of one?
    also: [anorexia, bulimia]
    cite: {document: eating-disorder-standard}
  child-misuses-substances:
    name: the child's alcohol or drug use
    ask: Does the child drink alcohol or take drugs?
    also: [child-substance-misuse, child-drug-use, child-alcohol-use]
    cite: {document: working-together, editions: {england-2023: {paragraph: "124"}}}
  bullying:
    name: bullying
    ask: Is the child being bullied?
    help: Hurting, threatening or sexual touching is abuse, even when another child does it.
    also: [bullied]
    cite: {document: schools-guidance, paragraph: "33"}
  age:
    name: age in years
    ask: How old is the child?
    help: Give the age in whole years, or 0 for a baby under 1. Adult safeguarding applies from age 18.
    type: number
    least: 0
    most: 25
    cite: {document: children-act-1989, section: section 105}
  online-grooming-or-images:
    name: grooming or sexual images online
    ask: Is the child being groomed or abused online, or are there sexual images of the child?
    help: Treat online abuse as seriously as any other abuse.
    cite: {document: children-act-1989, section: section 47(1)(b)}
  reporter:
    name: person reporting the concern
    ask: Who is reporting the concern?
    type: choice
    values: [professional, public, teacher, nurse, police-officer, parent, social-worker]
    cite: {document: working-together, editions: {england-2023: {paragraph: "150"}}}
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
    cite:
      - {document: children-act-1989, section: section 47(12)}
      - {document: working-together, editions: {england-2023: {page: "85"}}}

  # These are listed under `thresholds.counts-as`, so a form does not ask about each one.
  special-educational-needs:
    name: special educational needs
    ask: Does the child have special educational needs?
    help: Answer yes with or without an education, health and care plan.
    cite: {document: working-together, editions: {england-2023: {paragraph: "124"}}}
  bereaved:
    name: bereavement
    ask: Has someone close to the child died?
    also: [bereavement]
    cite: {document: working-together, editions: {england-2023: {paragraph: "124"}}}
  anti-social-behaviour:
    name: anti-social or criminal behaviour
    ask: Is the child being drawn into anti-social or criminal behaviour?
    help: If a gang or an adult may be using the child, also record criminal exploitation.
    cite: {document: working-together, editions: {england-2023: {paragraph: "124"}}}
  child-mental-ill-health:
    name: the child's mental ill health
    ask: Does the child have a mental health problem?
    help: Record any self-harm or thoughts of suicide as well.
    cite: {document: working-together, editions: {england-2023: {paragraph: "124"}}}
  returned-from-care:
    name: return home from care
    ask: Has the child gone back to their family after being in care?
    cite: {document: working-together, editions: {england-2023: {paragraph: "124"}}}
  missing-from-education:
    name: absence from education
    ask: Is the child often absent from school, or not getting a full-time education?
    help: If nobody knows where the child is, record that they go missing.
    also: [absent-from-education, persistently-absent]
    cite:
      - {document: working-together, editions: {england-2023: {paragraph: "124"}}}
      - {document: working-together, editions: {england-2023: {paragraph: "125"}}}
  excluded-from-school:
    name: exclusion from school
    ask: Has the child been permanently excluded, or are they at risk of it after several suspensions?
    also: [permanently-excluded]
    cite: {document: working-together, editions: {england-2023: {paragraph: "124"}}}
  viewing-harmful-content:
    name: viewing harmful content online
    ask: Is the child viewing violent or otherwise unsuitable content online?
    help: Record any grooming or sexual images as well.
    cite: {document: working-together, editions: {england-2023: {paragraph: "124"}}}
  in-mental-health-unit:
    name: admission to a mental health unit
    ask: Has the child been admitted to a mental health unit?
    help: Practitioners should refer the child. An early help assessment is not needed first.
    cite: {document: working-together, editions: {england-2023: {paragraph: "150"}}}

  # The advice below needs these. The rules on incidents for each date give their wording and source.
  abuse-or-neglect-known-or-suspected: {ask: "Is abuse or neglect of the child known or suspected?", cite: {document: common-practice}}
  child-died: {ask: "Has the child died?", cite: {document: common-practice}}
  child-seriously-harmed: {ask: "Has the child been seriously harmed?", cite: {document: common-practice}}

  risk-outside-the-home:
    name: risk from outside the home
    ask: Does the risk come from outside the home and family, such as from the child's own partner?
    cite: {document: working-together, editions: {england-2023: {paragraph: "194"}}}

thresholds:
  counts-as:
    additional-need:
      - special-educational-needs
      - bereaved
      - anti-social-behaviour
      - child-mental-ill-health
      - returned-from-care
      - missing-from-education
      - excluded-from-school
      - viewing-harmful-content
    significant-welfare-concern: [in-mental-health-unit]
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
      cite: {document: working-together, editions: {england-2023: {paragraph: "150"}}}
      do: >-
        Assess the risk of harm. If you cannot rule it out, tell children's social care. If you can, record who decided
        and why.
      who: safeguarding lead or social worker
      by: today
      contact: true
      not-for: public
      done: Risk of harm assessed
      ended-by: referral-received
    strategy-discussion:
      cite: {document: working-together, editions: {england-2023: {page: "86"}}}
      do: Hold a strategy discussion with the police and health to agree how to keep the child safe.
      after-headline: Agree with the police and health how to keep the child safe.
      who: social worker
      by: today
      not-for: public
      done: Strategy discussion held
      done-by: strategy-discussion
    assess-disabled-child:
      do: Complete the assessment of the disabled child's needs.
      who: children's social care
      clock: assessment
      done: Assessment completed
    safe-bed:
      cite: {document: children-act-1989, section: section 20(1)}
      do: Find them somewhere safe to stay tonight, then assess their needs.
      who: social worker
      by: tonight
      done: Safe place to stay found
      ended-by: became-looked-after
    apply-for-order:
      cite: {document: children-act-1989, section: section 47(6)}
      do: >-
        Apply to court for an emergency protection, child assessment, care or supervision order, unless satisfied that
        the child can be kept safe without one (section 47(6)).
      who: the council, with its lawyers
      by: decide today
      done: "Court order applied for, or ruled out"
      ended-by: [emergency-protection-order-made, care-order-made]
    reply:
      do: Decide what happens next, and tell the referrer.
      who: social worker
      clock: referral-decision
      done: Referral decided
  families:
    open: >-
      Tell the parents what you will share and why, unless that could put anyone at risk. Do not wait for them to
      agree.
    quiet: Do not ask or tell the family first. It could put the child at risk.
    not-first: Do not ask or tell the parents first. Children's social care decides who tells them, and when.
    agree: The family can accept or decline help. You can share a concern either way.
  # Whatever comes first: what the family is told where they may be the danger, the most careful words first, and what
  # nobody may forget.
  beside-any-duty:
    - when: {any: [harmful-practice, fgm-found, forced-marriage, honour-based-abuse]}
      family: quiet
      tell-family: not-first
      in-danger: true
      # The guidance says to be open only where that is safe. Which signs make it unsafe is our own judgement.
      cite: &unsafe-to-tell
        - {document: common-practice}
        - {document: working-together, editions: {england-2023: {paragraph: "33"}}}
        - {document: sharing-advice}
    - when: {any: [in-police-protection, emergency-protection-order]}
      family: The parents must be told promptly. The police and social care agree who does it, and what is safe to say.
      tell-family: not-first
      cite: {document: children-act-1989, section: sections 44(13) and 46(4)}
    - when: harm-of-long-ago
      family: Let the child know who you must tell. Do not ask or tell the family first.
      tell-family: not-first
      cite: *unsafe-to-tell
    - when: child-told
      family: Let the child know who you must tell. Only tell parents once social care agrees.
      tell-family: not-first
      in-danger: true
      cite:
        - {document: common-practice}
        - {document: working-together, editions: {england-2023: {paragraph: "33"}}}
        - {document: schools-guidance, paragraph: "15"}
    - when: {any: [sexual-abuse, {all: [sexual-activity, {age: {under: 13}}]}]}
      family: not-first
      tell-family: not-first
      in-danger: true
      cite: *unsafe-to-tell
    - when: {any: [abuse, non-accidental-injury, abuse-linked-to-faith-or-belief, sibling-harmed]}
      family: not-first
      tell-family: not-first
      in-danger: true
      cite: *unsafe-to-tell
    - when: access-refused
      family: &access-family Agree with the manager and the police what to tell them. A warning could put the child at risk.
      tell-family: not-first
      cite: {document: working-together, editions: {england-2023: {page: "87"}}}
    - when: allegation-against-staff
      family: With the designated officer, agree who will tell the family.
      tell-family: not-first
      cite: *unsafe-to-tell
    - when: {any: [unaccompanied-asylum-seeker, age-disputed]}
      family: Ask the child first if it is safe to call the family.
      tell-family: not-first
      cite: *unsafe-to-tell
    - when: {any: [homeless-at-16-or-17, {all: [family-without-a-home, {age: {at-least: 16, at-most: 17}}]}]}
      family: Ask the young person first if it is safe to call home.
      tell-family: not-first
      cite: *unsafe-to-tell
    - when: modern-slavery
      family: Do not tell the adults with the child first, even if they say that they are the parents.
      tell-family: not-first
      cite: *unsafe-to-tell
    - when: sexual-activity
      family: Do not tell the parents first. Ask the young person, and respect their confidence if they are competent and safe.
      tell-family: not-first
      cite: *unsafe-to-tell
    - when: {all: [risk-outside-the-home, {any: [domestic-abuse, hurt-in-domestic-abuse, high-risk-domestic-abuse]}]}
      family: Ask the young person first who it is safe to tell. Never tell their partner.
      tell-family: not-first
      steps:
        - {do: "Treat the young person as a victim. Speak to them alone, and agree a safety plan.", who: an adult the child trusts,
           by: today, id: support-young-victim, done: Safety plan agreed with the young person}
      cite: *unsafe-to-tell
    - when: {any: [domestic-abuse, hurt-in-domestic-abuse, high-risk-domestic-abuse]}
      family: Speak only to the parent who is being abused, when they are alone.
      tell-family: victim-only
      cite: *unsafe-to-tell
    - when: {any: [child-sexual-exploitation, criminal-exploitation, exploitation]}
      family: Tell the parents, unless they may be involved.
      tell-family: "yes"
    - when: self-harm
      family: Tell the parents, unless home may be the cause. Agree with the child how to do it.
      tell-family: "yes"
      steps:
        - {do: Listen to the child. Get any injuries treated. Ask a GP or mental health service for help.,
           after-headline: Get any injuries treated. Ask a GP or mental health service for help.,
           who: an adult the child trusts, by: now, urgency: now, anywhere: true,
           id: listen-and-treat, done: Child heard and any injuries treated,
           ended-by: [assessment-completed]}
    - when:
        all:
          - {any: [non-mobile-baby-with-bruise, {all: [unexplained-injury, {age: {under: 1}}]}]}
          - {none: [seen-by-childrens-doctor]}
      steps:
        - {do: Arrange for a paediatrician to see the baby., who: children's social care, by: now, urgency: now, anywhere: true,
           id: see-paediatrician, outlasts-closure: true, done: Examination by a paediatrician arranged}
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
      cite: {document: working-together, editions: {england-2023: {page: "86"}}}
    - when: high-risk-domestic-abuse
      steps:
        - do: Refer the victim, if 16 or over, to MARAC, the meeting on high-risk domestic abuse. Do not tell the abuser.
          who: the safeguarding lead or social worker
          by: as soon as possible
          not-for: public
          id: refer-to-marac
          done: Referred to MARAC
      cite: {document: common-practice}
    - when: access-refused
      steps: [apply-for-order]
      cite: {document: children-act-1989, section: section 47(6)}
    - when:
        all:
          - lives-in-another-area
          - any: [likely-significant-harm, significant-harm, in-police-protection, emergency-protection-order, access-refused]
      steps:
        - do: Consult the council where the child usually lives. It may take over the enquiry (section 47(12)).
          who: the council where the child is now
          by: today
          not-for: public
          cite: {document: children-act-1989, section: section 47(12)}
          id: consult-home-council
          done: Home council consulted
      cite: {document: children-act-1989, section: section 47(12)}
    # What the police or a court protect for a time; the days run from when it began.
    - when: in-police-protection
      steps:
        - do: Agree a safe place for the child before police protection ends. Ask the police, as it may end sooner.
          who: social worker
          clock: police-protection
          by: within 72 hours of its start
          id: place-after-police-protection
          done: Safe place agreed
          ended-by: [became-looked-after, care-order-made]
          urgency: today
      cite:
        - {document: children-act-1989, section: section 46}
        - {document: working-together, editions: {england-2023: {paragraph: "154"}}}
    - when: emergency-protection-order
      steps:
        - do: Agree a safe place for the child before the order expires. Check the date on the order.
          who: social worker
          clock: emergency-protection-order
          by: within eight days of the order
          id: place-after-order
          done: Safe place agreed
          ended-by: [became-looked-after, care-order-made]
          urgency: today
      cite:
        - {document: children-act-1989, section: section 45(1)}
        - {document: working-together, editions: {england-2023: {paragraph: "154"}}}
    - when: young-carer
      steps:
        - {do: Describe the child's caring role and request a young carer's assessment. The child or a parent can also ask., who: the person with the concern, by: today,
           cite: &cite-refer-young-carer {document: working-together, editions: {england-2023: {paragraph: "192"}}},
           id: refer-young-carer, done: Young carer's assessment requested, done-by: referral-received}
      cite:
        - {document: children-act-1989, section: section 17ZA}
        - {document: working-together, editions: {england-2023: {paragraph: "192"}}}
    - when: {all: [goes-missing, child-back]}
      steps:
        - {do: Ask the child what happened., who: parent or carer, by: today,
           id: ask-what-happened, done: Child asked what happened, ended-by: return-home-interview-held}
    - when: {all: [goes-missing, {none: [child-back]}]}
      steps:
        - do: If the child is still missing, call the police now. Use 999 if you fear for their safety.
          after-headline: Use 999 if you fear for their safety.
          anywhere: true
          who: parent or carer
          by: now
          urgency: now
          id: report-missing
          outlasts-closure: true
          done: Police told that the child is missing
    - when: privately-fostered
      steps:
        - {do: Tell the council who is caring for the child. Do not assume it already knows., who: "carer, parent or anyone who finds out", by: today, contact: true, not-for: social-worker,
           id: report-private-fostering, done: Council told of the private fostering, done-by: private-fostering-notified,
           ended-by: [private-fostering-visited, became-looked-after]}
        - {do: Visit the home and see the child., who: the council, by: within seven working days,
           clock: private-fostering-visit, id: visit-private-foster-home, done: Home visited, done-by: private-fostering-visited, urgency: next,
           ended-by: became-looked-after}
      cite: {document: private-fostering-regulations}
    - when: {any: [homeless-at-16-or-17, {all: [family-without-a-home, {age: {at-least: 16, at-most: 17}}]}]}
      steps: [safe-bed]
      cite: {document: children-act-1989, section: section 20(1)}
    - when: disabled
      steps: [assess-disabled-child]
      cite:
        - {document: working-together, editions: {england-2023: {paragraph: "155"}}}
        - {document: working-together, editions: {england-2023: {paragraph: "187"}}}
    - when: unborn-child
      prompt:
        headline: Find out today if the unborn baby is at risk
        do: Talk to the mother, alone if possible. If you cannot rule out harm, tell children's social care.
      steps:
        - {do: "Explain your concerns, and say when the baby is due.", who: "midwife, or anyone concerned", by: as soon as you have a concern, contact: true, not-for: social-worker,
           cite: &cite-refer-unborn-baby {document: working-together, editions: {england-2023: {paragraph: "150"}}},
           id: refer-unborn-baby, done: Unborn baby referred, done-by: referral-received}
      cite:
        - {document: working-together, editions: {england-2023: {paragraph: "150"}}}
    - when: nobody-to-care
      steps:
        - {do: Stay with the child until help arrives., who: anyone present, by: now, urgency: now, anywhere: true,
           id: stay-with-child, done: Stayed with the child until help arrived,
           ended-by: [strategy-discussion, section-47-enquiry-started, taken-into-police-protection, became-looked-after, assessment-completed,
                      initial-conference-held]}
        - {do: "Accommodate the child, or find a safe adult to care for them.", who: social worker, by: today,
           cite: {document: children-act-1989, section: section 20(1)},
           id: find-carer, done: Safe carer found,
           ended-by: [became-looked-after, assessment-completed, initial-conference-held]}
      cite:
        - {document: children-act-1989, section: section 20(1)}
        - {document: working-together, editions: {england-2023: {page: "53"}}}
    - when: unaccompanied-asylum-seeker
      steps:
        - &accommodate
          {do: Find the child somewhere safe to stay tonight. Look for signs of trafficking., who: social worker, by: tonight,
           after-headline: Look for signs of trafficking.,
           cite: {document: children-act-1989, section: section 20(1)},
           id: accommodate-unaccompanied-child, done: Safe place to stay found, ended-by: [became-looked-after, assessment-completed]}
      cite: {document: children-act-1989, section: section 20(1)}
    - when: age-disputed
      steps:
        - {do: Treat them as a child until their age is assessed., who: everyone who meets them, by: now, urgency: now, anywhere: true,
           id: treat-as-child, done: Treated as a child until their age was assessed}
    - when: child-protection-plan
      steps:
        - &own-worker
          do: Update the child's social worker. If there is no answer, ask for the duty social worker.
          after-headline: If there is no answer, ask for the duty social worker.
          who: the person with the concern
          by: today
          contact: true
          not-for: social-worker
          id: update-social-worker
          done: Social worker updated
          ended-by: referral-received
        - &new-discussion {do: Decide whether a new strategy discussion is needed., who: the child's social worker, by: today,
                           cite: {document: working-together, editions: {england-2023: {page: "86"}}},
                           id: consider-new-discussion, done: Need for a new strategy discussion decided,
                           ended-by: [strategy-discussion, section-47-enquiry-started, initial-conference-held]}
      cite:
        - {document: working-together, editions: {england-2023: {page: "82"}}}
        - {document: working-together, editions: {england-2023: {page: "86"}}}
    - when: family-without-a-home
      steps:
        - {do: Ask the council's housing team for somewhere to stay., who: "the family, with your help", by: today,
           id: ask-housing, done: Housing team asked, ended-by: [assessment-completed, initial-conference-held]}
      cite: {document: working-together, editions: {england-2023: {paragraph: "257 and 258"}}}
    - when: home-educated
      prompt: {headline: Ask how home education is going, do: &ask-needs "Ask whether the child needs any help, and record anything that concerns you.", routine: true}
      steps:
        - do: If the education may not be suitable, ask the parents how the child is taught.
          who: the council's education service
          by: allow at least 15 days for a reply
          id: ask-about-education
          done: Suitability of the education considered
          urgency: next
      cite:
        - {document: education-act-1996, section: section 437}
        - {document: working-together, editions: {england-2023: {paragraph: "130"}}}
    - when: kinship-care
      prompt: {headline: Ask what support the child and carer need, do: *ask-needs, routine: true}
      steps:
        - {do: "Find out who cares for the child, and who the child trusts. Care by a close relative, such as a grandparent, is not private fostering.",
           who: someone who knows the child, by: as soon as you can,
           id: find-trusted-adult, done: Carer and trusted adult identified, urgency: next,
           ended-by: [assessment-completed, initial-conference-held, no-further-action]}
    - when: in-custody
      steps:
        - {do: "Find out who is caring for the child, and who the child trusts there.", who: someone who knows the child, by: as soon as you can,
           id: find-trusted-adult, done: Carer and trusted adult identified, urgency: next,
           ended-by: [assessment-completed, initial-conference-held, no-further-action]}
    - when: {age: {at-least: 18}}
      steps:
        - do: >-
            Adult safeguarding applies from age 18, so tell adult social care. Check whether any children are affected
            too.
          who: the person with the concern
          by: today
          id: tell-adult-social-care
          done: Adult social care told
    - when: person-posing-a-risk
      steps:
        - {do: Work with the police and probation to assess the risk that the person poses., who: social worker, by: today,
           id: assess-person, done: Risk from the person assessed}
      cite: {document: working-together, editions: {england-2023: {page: "83"}}}
    - when: sibling-harmed
      steps:
        - {do: Make sure every child in the household is safe., who: social worker, by: today, anywhere: true,
           id: check-household, done: Safety of the other children checked}
      cite: {document: working-together, editions: {england-2023: {page: "85"}}}
    - when: suspect-released
      steps:
        - {do: Review the safety of every child the suspect could have contact with., who: police and social worker, by: "before the release, otherwise today",
           id: review-suspects-contact, done: Suspect's contact with children reviewed}
    - when: allegation-against-staff
      steps:
        - {do: Make sure no child is left with the person accused. Tell a headteacher or senior manager who is not involved., who: the employer, by: now, urgency: now, anywhere: true,
           id: separate-from-accused, done: Children kept away from the person accused}
        - &designated-officer
          do: Report the allegation to the local authority designated officer (LADO).
          who: the employer
          contact: allegations
          clock: lado-informed
          cite: {document: working-together, editions: {england-2023: {paragraph: "226"}}}
          id: lado-informed
          done: Allegation reported to the designated officer
          counts-from: allegation-against-staff
      cite:
        - {document: working-together, editions: {england-2023: {paragraph: "224"}}}
        - {document: working-together, editions: {england-2023: {paragraph: "226"}}}
    - when: harms-others
      steps:
        - {do: Find out what each child needs to be safe., who: social worker, by: today,
           cite: {document: working-together, editions: {england-2023: {paragraph: "195"}}},
           id: assess-each-child, done: Each child's needs identified}
      cite: {document: working-together, editions: {england-2023: {paragraph: "195"}}}
    - when: modern-slavery
      steps:
        - do: >-
            Refer the child to the National Referral Mechanism, and to a child trafficking guardian if your area has
            them. The child's consent is not needed.
          who: the council or the police
          by: as soon as possible
          cite: {document: working-together, editions: {england-2023: {paragraph: "200 and 201"}}}
          id: national-referral-mechanism
          done: Referred to the National Referral Mechanism
          urgency: next
      cite: {document: working-together, editions: {england-2023: {paragraph: "200 and 201"}}}
    - when: online-grooming-or-images
      steps:
        - do: Do not view, copy or forward images. Tell the police. Report grooming to CEOP, and images to the Internet Watch Foundation.
          who: the person with the concern
          by: today
          id: report-online-abuse
          done: Online abuse reported
    - when: forced-marriage
      steps:
        - {do: Call 999 if the child may be taken away soon., who: the person with the concern, by: now, urgency: now, anywhere: true,
           id: prevent-removal, done: Risk of the child being taken away checked}
    - when: mental-health-problems-in-the-family
      steps:
        - do: Tell children's social care at once if the parent has suicidal thoughts, or has delusions about the child.
          who: someone who knows the parent
          by: now
          urgency: now
          not-for: social-worker
          contact: true
          id: check-parents-illness
          done: Risk from the parent's illness checked
          ended-by: [referral-decided, section-47-enquiry-completed, assessment-completed, initial-conference-held, became-looked-after]
    - when:
        any:
          - mental-health-problems-in-the-family
          - substance-misuse-in-the-family
          - learning-disability-in-the-family
          - illness-in-the-family
          - parent-in-prison
      steps:
        - {do: "Ask who cares for the child, and whether the child cares for a parent.", who: someone who knows the family, by: as soon as you can,
           id: ask-who-cares, done: Asked who cares for whom, urgency: next,
           ended-by: [assessment-completed, initial-conference-held, no-further-action]}
    - when: eating-disorder
      prompt: {headline: Get a physical check from a doctor today}
      steps:
        - {do: Get a physical check from a doctor and a referral to the eating disorder team., who: "the family, or their GP", by: today,
           id: refer-eating-disorder, done: Referral to the eating disorder team requested}
        - {do: Begin treatment., who: the eating disorder team, by: "within one week if urgent, otherwise four weeks",
           id: treat-eating-disorder, done: Treatment started, urgency: next}
      cite: {document: eating-disorder-standard}
    - when: child-misuses-substances
      steps:
        - {do: "Ask who supplies the alcohol or drugs, and why.", who: an adult the child trusts, by: as soon as you can,
           id: ask-who-supplies, done: Asked who supplies the alcohol or drugs, urgency: next,
           ended-by: [assessment-completed, initial-conference-held, no-further-action]}
    - when: bullying
      steps:
        - {do: Stop the bullying. Ask both children what happened., who: the school, by: today,
           id: stop-bullying, done: Bullying dealt with, ended-by: [assessment-completed, child-protection-plan-began]}
      cite: {document: schools-guidance, paragraph: "32 and 33"}
    - when: missing-from-education
      prompt:
        headline: Find out why the child is not in school
        do: Contact the family. If you cannot rule out harm, tell children's social care.
      steps:
        - do: Find out why the child is absent, and who has seen them. It can be a sign of harm. Report 10 unauthorised days to the council.
          who: the school or the council
          by: today
          id: ask-about-absence
          done: Reason for the absence checked
          ended-by: [assessment-completed, initial-conference-held]
      cite:
        - {document: working-together, editions: {england-2023: {paragraph: "125"}}}
        - {document: schools-guidance, paragraph: "177"}
    - when: disabled
      steps:
        - do: Ask what the parent carer needs. You must assess them if they ask or may need support.
          who: the council
          by: as soon as you can
          urgency: next
          not-for: public
          cite: {document: working-together, editions: {england-2023: {paragraph: "190"}}}
          id: assess-parent-carer
          done: Parent carer's needs considered
          ended-by: [assessment-completed, initial-conference-held, no-further-action]
      cite: {document: working-together, editions: {england-2023: {paragraph: "190"}}}
    - when: {any: [in-police-protection, emergency-protection-order]}
      steps:
        - do: Consider other children in this household, and in any suspect's household.
          who: the council or the police
          by: today
          not-for: public
          id: consider-other-children
          done: Other children considered
          ended-by: [section-47-enquiry-completed, initial-conference-held]
      cite: {document: working-together, editions: {england-2023: {page: "85"}}}
    - when: {all: [lives-in-another-area, {any: [immediate-danger, in-police-protection, emergency-protection-order]}]}
      steps:
        - do: >-
            You must consult any council that looks after the child or has a protection plan for them. Emergency action
            is your responsibility until it agrees to take over.
          who: the council where the child is now
          by: today
          not-for: public
          cite: {document: working-together, editions: {england-2023: {page: "85"}}}
          id: consult-responsible-council
          done: Responsible council consulted
          ended-by: [taken-over-elsewhere, section-47-enquiry-completed, initial-conference-held]
      cite: {document: working-together, editions: {england-2023: {page: "85"}}}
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
          who: the person with the concern
          by: now
          urgency: now
          id: call-999
          done: Immediate danger ended
        - {do: "Tell children's social care too.", who: the caller, by: once help is coming, urgency: now, contact: true, not-for: social-worker,
           cite: &cite-refer {document: working-together, editions: {england-2023: {paragraph: "150"}}},
           id: refer, done: Referral made, done-by: referral-received}
      family: Tell the child that help is coming. Tell the family once the child is safe.
      tell-family: not-first
      in-case:
        - when: overdose
          headline: Call 999 now. Ask for an ambulance, even if the child feels well.
          short: Call 999 now. Ask for an ambulance.
          emergency-service: ambulance
          steps:
            - {do: "Call 999. Say what was taken, how much and when. Stay with the child.", who: anyone present, by: now, urgency: now,
               id: call-999, done: Immediate danger ended}
            - {do: "Tell children's social care too.", who: the caller, by: once help is coming, urgency: now, contact: true, not-for: social-worker,
               cite: *cite-refer,
               id: refer, done: Referral made, done-by: referral-received}
          family: Tell the parents where the child is, unless that could put anyone at risk.
          tell-family: "yes"
      do: >-
        call 999. Ask for an ambulance first if the child is hurt, ill or has swallowed something. Ask for the police if
        someone is a threat. Then tell children's social care at once
      who: anyone aware of the danger
      by: now
      agreement: you do not need anyone's agreement
      cite:
        - {document: working-together, editions: {england-2023: {page: "85"}}}
        - {document: common-practice}
    - id: section-47
      name: Child protection enquiries (section 47)
      when: {any: [likely-significant-harm, significant-harm, in-police-protection, emergency-protection-order, access-refused]}
      do: >-
        tell children's social care at once. It will hold a strategy discussion with health and the police, and make
        enquiries
      who: children's social care, where the child lives or is found
      by: the same day. Children's social care decides on the response within one working day
      agreement: no agreement is needed
      urgency: now
      headline: Tell children's social care at once
      short: "Now: tell children's social care"
      steps:
        - do: Contact children's social care at once and say what you know. Do not assume someone else has told them.
          who: the person with the concern
          by: now
          urgency: now
          contact: true
          cite: *cite-refer
          id: refer
          done: Referral made
          done-by: referral-received
        - strategy-discussion
      family: open
      tell-family: "yes"
      in-case:
        - when: suicidal
          headline: "Stay with the child, and tell children's social care at once"
          short: "Now: stay with the child, tell social care"
        - when: access-refused
          headline: &access Tell the social work manager now. The council may have to apply for a court order.
          short: &access-short "Now: access refused, decide on a court order"
          steps: &access-steps
            - do: Report the refusal to the social work manager. Call 999 if the child may be in danger.
              who: the person refused access
              by: now
              urgency: now
              contact: true
              id: report-refusal
              done: Refusal reported to the manager
            - apply-for-order
          family: *access-family
          tell-family: not-first
          why: &access-why "Access to the child was refused during the enquiry (Children Act 1989, section 47(6))"
          once-referred:
            {headline: *access, short: *access-short, steps: *access-steps, family: *access-family, tell-family: not-first, why: *access-why}
        - when: child-told
          steps:
            - do: Contact children's social care at once and say what you know. Do not assume someone else has told them.
              who: the person with the concern
              by: now
              urgency: now
              contact: true
              cite: *cite-refer
              id: refer
              done: Referral made
              done-by: referral-received
            - do: If no one answers, keep the child with you. Call 999 if home may be unsafe.
              anywhere: true
              who: safeguarding lead, or anyone with the child
              by: before the child goes home
              id: keep-child-with-you
              done: Child kept safe until social care responded
              urgency: now
            - strategy-discussion
        # The council must make enquiries, with no further test.
        - when: in-police-protection
          why: &police-protection "Police protection: the council must make enquiries (Children Act 1989, section 47(1)(a)(ii))"
          once-referred: {why: *police-protection}
        - when: emergency-protection-order
          why: &order "Emergency protection order: the council must make enquiries (Children Act 1989, section 47(1)(a)(i))"
          once-referred: {why: *order}
      once-referred:
        steps: [strategy-discussion, {do: Begin the section 47 enquiries., who: social worker, by: today,
                                      cite: {document: children-act-1989, section: section 47(1)},
                                      id: begin-enquiries, done: Section 47 enquiries started, done-by: section-47-enquiry-started}]
        headline: Hold the strategy discussion today, and begin child protection enquiries (section 47)
        short: "Today: strategy discussion"
        do: hold a strategy discussion with health and the police today, and begin the enquiries
        who: children's social care
        by: the same day
      clocks: [referral-decision, assessment]
      cite:
        - {document: children-act-1989, section: section 47(1)(b)}
        - {document: working-together, editions: {england-2023: {paragraph: "150"}}}
        - {document: working-together, editions: {england-2023: {paragraph: "212 and 213"}}}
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
          after-headline: Get help from a doctor, NHS 111 or a hospital. Call 999 if you cannot keep the child safe.
          who: anyone who is with the child
          by: now
          urgency: now
          id: get-medical-help
          outlasts-closure: true
          done: Medical help obtained
        - {do: "Tell children's social care too.", who: the person with the concern, by: now, urgency: now, contact: true, not-for: social-worker,
           cite: *cite-refer,
           id: refer, done: Referral made, done-by: referral-received}
      family: "Tell the parents, unless that could put anyone at risk."
      tell-family: "yes"
      do: >-
        stay with the child and get medical help today from a doctor, NHS 111 or a hospital. Call 999 if you cannot keep
        the child safe
      who: anyone who is with the child
      by: today
      agreement: tell the parents, unless that could put anyone at risk
      once-referred:
        headline: Get the child medical help now, then decide the next steps
        steps:
          - do: Make sure someone stays with the child and gets medical help. Call 999 if the child cannot be kept safe.
            anywhere: true
            who: social worker
            by: now
            urgency: now
            id: get-medical-help
            outlasts-closure: true
            done: Medical help obtained
          - do: Decide how to keep the child safe. If you cannot rule out significant harm, hold a strategy discussion.
            who: social worker
            by: today
            id: decide-on-harm
            done: Risk of significant harm decided
          - reply
      clocks: [referral-decision, assessment]
      verified: false
      because: this has not been checked against any guidance on suicide
      cite: {document: common-practice}
    # A sign that stands by itself, which only children's social care ends.
    - id: suspected-harm
      name: Suspected harm
      when: {all: [sexual-activity, {age: {under: 13}}]}
      urgency: today
      headline: Tell children's social care today
      short: "Today: tell children's social care"
      steps:
        - {do: "Pass on what you know, in the child's own words. You do not need to be sure.", who: the person with the concern, by: today, contact: true,
           cite: *cite-refer,
           id: refer, done: Referral made, done-by: referral-received}
        - strategy-discussion
      family: open
      tell-family: "yes"
      in-case:
        - when: {any: [non-mobile-baby-with-bruise, {all: [unexplained-injury, {age: {under: 1}}]}]}
          urgency: now
          headline: Call children's social care now
          short: "Now: call children's social care"
          steps:
            - {do: "Call children's social care, whatever the explanation.", who: the person who saw the injury, by: now, urgency: now, contact: true,
               cite: *cite-refer,
               id: refer, done: Referral made, done-by: referral-received}
            - strategy-discussion
        - when:
            all:
              - {any: [non-accidental-injury, sexual-abuse]}
              - {any: [harmful-practice, forced-marriage, honour-based-abuse]}
          headline: Tell children's social care today, before the child goes home. Do not warn the family.
          steps:
            - {do: "Pass on what you know before the child goes home. Ask about medical help, and mention any travel plans.",
               who: the person with the concern, by: today, contact: true, cite: *cite-refer,
               id: refer, done: Referral made, done-by: referral-received}
            - strategy-discussion
        # The personal legal duty leads, unless the reporter does not have it.
        - when: {all: [fgm-found, harmful-practice, &no-fgm-duty {reporter: {one-of: [public, parent, police-officer]}}]}
          headline: Tell children's social care today. Do not warn the family.
        - when: {all: [fgm-found, harmful-practice]}
          headline: &fgm Report the FGM to the police yourself, and tell children's social care today
          short: &fgm-short "Today: tell the police and social care"
          steps: &fgm-steps
            - &report-fgm
              {do: "Report the FGM to the police yourself, on 101.", who: &who-reports "the teacher, nurse, doctor or social worker who found it or was told",
               clock: fgm-report, cite: {document: fgm-act-2003, section: section 5B},
               id: fgm-report, done: FGM reported to the police, counts-from: fgm-found}
            - {do: "Tell children's social care. Mention any sisters or travel plans.", who: the person with the concern, by: today, contact: true,
               cite: *cite-refer,
               id: refer, done: Referral made, done-by: referral-received}
            - strategy-discussion
        - when: {any: [harmful-practice, forced-marriage, honour-based-abuse]}
          headline: Tell children's social care today. Do not warn the family.
          steps:
            - {do: "Explain your concerns, and mention any travel plans.", who: the person with the concern, by: today, contact: true,
               cite: *cite-refer,
               id: refer, done: Referral made, done-by: referral-received}
            - strategy-discussion
        - when: nobody-to-care
          urgency: now
          headline: Call children's social care now. Stay with the child.
          short: "Now: call social care, stay with the child"
          steps:
            - {do: "Call children's social care, and say what you know.", who: anyone present, by: now, urgency: now, contact: true,
               cite: *cite-refer,
               id: refer, done: Referral made, done-by: referral-received}
            - strategy-discussion
        - when: harm-of-long-ago
          headline: Tell children's social care today. The alleged abuser may still have contact with children.
        - when: child-told
          urgency: now
          headline: Call social care before the child goes home
          short: Call social care before the child goes home
          steps:
            - {do: "Pass on the child's own words. Ask if home is safe.", who: the person who was told, by: now, urgency: now, contact: true,
               cite: *cite-refer,
               id: refer, done: Referral made, done-by: referral-received}
            - do: If no one answers, keep the child with you. Call 999 if home may be unsafe.
              anywhere: true
              who: safeguarding lead, or anyone with the child
              by: before the child goes home
              id: keep-child-with-you
              done: Child kept safe until social care responded
              urgency: now
        - when: {all: [sexual-activity, {age: {under: 13}}]}
          urgency: now
          headline: Call social care before the child goes home
          short: Call social care before the child goes home
          steps:
            - {do: "Pass on what you know, and ask about medical help. A child under 13 cannot consent.", who: the person with the concern,
               by: now, urgency: now, contact: true, cite: *cite-refer, id: refer, done: Referral made, done-by: referral-received}
            - strategy-discussion
        # The child who is born and hurt comes first.
        - &born-and-hurt
          when: {all: [unborn-child, {any: [unexplained-injury, non-accidental-injury, abuse]}]}
          headline: Tell children's social care today. Say that a child is hurt and a baby is due.
          short: "Today: tell children's social care"
          steps:
            - {do: "Describe what you have seen, and any explanation given.", who: the person with the concern, by: today, contact: true,
               cite: *cite-refer,
               id: refer, done: Referral made, done-by: referral-received}
            - {do: "Make a safety plan for the baby with a parent who does not pose a risk.", who: social worker and midwife, by: now, urgency: now, anywhere: true,
               id: plan-for-baby, done: Safety plan made for the baby}
        - when: unborn-child
          headline: Tell children's social care today. Do not wait for the birth.
          steps:
            - {do: "Explain your concerns, and say when the baby is due.", who: "midwife, or anyone concerned", by: today, contact: true,
               cite: *cite-refer-unborn-baby,
               id: refer-unborn-baby, done: Unborn baby referred, done-by: referral-received}
            - {do: "Make a safety plan for the baby with a parent who does not pose a risk.", who: social worker and midwife, by: now, urgency: now, anywhere: true,
               id: plan-for-baby, done: Safety plan made for the baby}
            - strategy-discussion
        - when: {any: [non-accidental-injury, sexual-abuse]}
          headline: Tell children's social care today, before the child goes home
          steps:
            - {do: "Pass on what you know before the child goes home, and ask about medical help. You do not need to be sure.", who: the person with the concern, by: today, contact: true,
               cite: *cite-refer,
               id: refer, done: Referral made, done-by: referral-received}
            - strategy-discussion
        - when: {all: [fgm-found, *no-fgm-duty]}
          headline: Tell children's social care today. Do not warn the family.
        - {when: fgm-found, headline: *fgm, short: *fgm-short, steps: *fgm-steps}
        - when: {any: [child-sexual-exploitation, criminal-exploitation, modern-slavery, exploitation]}
          headline: Tell children's social care today. Someone may be exploiting this child.
          steps:
            - {do: "Pass on names, places and what you saw.", who: the person who noticed, by: today, contact: true,
               cite: *cite-refer,
               id: refer, done: Referral made, done-by: referral-received}
            - strategy-discussion
        - when: {any: [abuse, unexplained-injury, hurt-in-domestic-abuse]}
          steps:
            - {do: "Pass on what you know, in the child's own words. Ask if they can safely go home.", who: the person with the concern, by: today, contact: true,
               cite: *cite-refer,
               id: refer, done: Referral made, done-by: referral-received}
            - strategy-discussion
      do: tell children's social care today, using the child's own words if you have them. You do not need to be sure
      who: the person with the concern
      by: today
      agreement: do not wait for the family's agreement. Do not ask or tell them first if that could put anyone at risk
      once-referred:
        headline: Make sure the child is safe, then hold a strategy discussion
        short: Protect the child and hold a strategy discussion
        steps:
          - {do: Make sure the child is safe., who: social worker, by: now, urgency: now, contact: true,
             id: make-safe, done: Child's safety checked}
          - strategy-discussion
        do: make sure the child is safe, and decide today whether to hold a strategy discussion with health and the police
        who: a children's social worker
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
        - {do: "Pass on the information you have, unless harm is ruled out.", who: the person with the concern, by: today, contact: true,
           cite: *cite-refer,
           id: refer, done: Referral made, done-by: referral-received}
        - weigh-harm
      family: open
      tell-family: "yes"
      in-case:
        - when: nobody-to-care
          urgency: now
          headline: Call children's social care now. Stay with the child.
          short: "Now: call social care, stay with the child"
          steps:
            - {do: "Call children's social care, and say what you know.", who: anyone present, by: now, urgency: now, contact: true,
               cite: *cite-refer,
               id: refer, done: Referral made, done-by: referral-received}
            - reply
        - when: {all: [neglect, help-refused]}
          headline: Tell children's social care today, even though the parents refused help
          short: "Today: tell children's social care"
          steps:
            - {do: "Say what you have seen, how often, and what help was refused.", who: "safeguarding lead, or anyone concerned", by: today, contact: true,
               cite: *cite-refer,
               id: refer, done: Referral made, done-by: referral-received}
            - reply
        - when: allegation-against-staff
          headline: Make sure no child is left with the person accused, and tell social care today
          short: "Today: keep children away from the person accused"
          steps:
            - {do: Make sure no child is left with the person accused. Tell a headteacher or senior manager who is not involved., who: the employer, by: now, urgency: now, anywhere: true,
               id: separate-from-accused, done: Children kept away from the person accused}
            - *designated-officer
            - weigh-harm
          family: With the designated officer, agree who will tell the family.
          tell-family: not-first
        - when: neglect
          headline: Tell children's social care today. You do not need to be sure.
          short: "Today: tell children's social care"
          steps:
            - {do: "Say what you have seen, how often, and whether the child is safe tonight.", who: the person with the concern, by: today, contact: true,
               cite: *cite-refer,
               id: refer, done: Referral made, done-by: referral-received}
            - reply
        - when: {any: [homeless-at-16-or-17, privately-fostered]}
          headline: Tell children's social care today. You do not need to be sure.
          short: "Today: tell children's social care"
          steps:
            - {do: "Say what you know, and where the child will sleep tonight.", who: the person with the concern, by: today, contact: true,
               cite: *cite-refer,
               id: refer, done: Referral made, done-by: referral-received}
            - reply
        - *born-and-hurt
        - when: unborn-child
          headline: Tell children's social care today. Do not wait for the birth.
          short: "Today: tell children's social care"
          steps:
            - {do: "Explain your concerns, and say when the baby is due.", who: "midwife, or anyone concerned", by: today, contact: true,
               cite: *cite-refer-unborn-baby,
               id: refer-unborn-baby, done: Unborn baby referred, done-by: referral-received}
            - {do: "Make a safety plan for the baby with a parent who does not pose a risk.", who: social worker and midwife, by: now, urgency: now, anywhere: true,
               id: plan-for-baby, done: Safety plan made for the baby}
        - when: {any: [signs-of-harm, child-seriously-harmed, child-died]}
          headline: Tell children's social care today. You do not need to be sure.
          short: "Today: tell children's social care"
          steps:
            - {do: "Pass on what you saw, and the exact words of anything you were told.", who: the person with the concern, by: today, contact: true,
               cite: *cite-refer,
               id: refer, done: Referral made, done-by: referral-received}
            - reply
        - when: self-harm
          headline: Listen to the child now. Tell children's social care today, unless you can rule out significant harm.
          short: "Today: rule out harm, or tell social care"
          steps:
            - {do: Listen to the child. Get any injuries treated. Ask a GP or mental health service for help.,
               after-headline: Get any injuries treated. Ask a GP or mental health service for help.,
               who: an adult the child trusts, by: now, urgency: now, anywhere: true,
               id: listen-and-treat, done: Child heard and any injuries treated,
               ended-by: [assessment-completed]}
            - weigh-harm
        - when: {all: [goes-missing, child-back]}
          headline: Ask the child what happened. Tell children's social care today, unless you can rule out significant harm.
          short: "Today: rule out harm, or tell social care"
          steps:
            - {do: Ask the child what happened., who: parent or carer, by: today,
               id: ask-what-happened, done: Child asked what happened, ended-by: return-home-interview-held}
            - weigh-harm
          family: Explain that this is to keep the child safe, not to punish them.
        - when: goes-missing
          headline: Call the police now if the child is still missing. Tell children's social care today, unless you can rule out significant harm.
          short: "Today: rule out harm, or tell social care"
          steps:
            - do: If the child is still missing, call the police now. Use 999 if you fear for their safety.
              after-headline: Use 999 if you fear for their safety.
              anywhere: true
              who: parent or carer
              by: now
              urgency: now
              id: report-missing
              outlasts-closure: true
              done: Police told that the child is missing
            - {do: "Once the child is back, ask what happened.", who: parent or carer, by: today,
               id: ask-what-happened, done: Child asked what happened, ended-by: return-home-interview-held}
            - weigh-harm
          family: Explain that this is to keep the child safe, not to punish them.
        - when: sexual-activity
          steps:
            - {do: "Ask about the partner's age, and any pressure or gifts. Pass on anything that concerns you.", who: the person with the concern, by: today, contact: true,
               cite: *cite-refer,
               id: refer, done: Referral made, done-by: referral-received}
            - weigh-harm
      do: >-
        decide today whether the child is suffering or may suffer significant harm. If you cannot rule it out, tell
        children's social care today
      who: the person with the concern, with the safeguarding lead or a social worker
      by: today
      agreement: do not wait for the family's agreement. Do not ask or tell them first if that could put anyone at risk
      once-referred:
        headline: Decide the next steps for the child today
        short: "Today: decide the next steps"
        steps:
          - do: >-
              Decide whether the child is suffering or may suffer significant harm. If you cannot rule it out, hold a
              strategy discussion today. If you can, record who decided and why.
            who: social worker
            by: today
            id: decide-on-harm
            done: Risk of significant harm decided
            ended-by: [referral-decided, assessment-completed]
          - reply
        do: assess today whether the child is suffering or may suffer significant harm, and decide the next steps
        who: a children's social worker
        by: children's social care decides on the response within one working day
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
          - in-mental-health-unit
      urgency: next
      headline: Ask social care to assess the child's needs
      steps:
        - {do: Make a referral to children's social care with the information you have., who: the person with the concern, by: today, contact: true,
           cite: *cite-refer,
           id: refer, done: Referral made, done-by: referral-received}
        - reply
        - {do: Complete the assessment., who: children's social care, clock: assessment,
           id: complete-assessment, done: Assessment completed}
      family: agree
      tell-family: "yes"
      in-case:
        - when: nobody-to-care
          urgency: now
          headline: Call children's social care now. Stay with the child.
          short: "Now: call social care, stay with the child"
          steps:
            - {do: Call children's social care., who: anyone present, by: now, urgency: now, contact: true,
               cite: *cite-refer,
               id: refer, done: Referral made, done-by: referral-received}
          family: Tell the parents where the child is, unless that could put anyone at risk.
          once-referred:
            urgency: now
            headline: Find a safe adult to care for the child now
            steps:
              - {do: "See the child, and make sure a safe adult is caring for them.", who: social worker, by: now, urgency: now,
                 cite: &cite-see-child {document: working-together, editions: {england-2023: {page: "74"}}},
                 id: see-child, done: Child seen,
                 ended-by: [section-47-enquiry-completed, assessment-completed, initial-conference-held, became-looked-after]}
              - reply
            family: Tell the parents where the child is, unless that could put anyone at risk.
        - when: {any: [unaccompanied-asylum-seeker, age-disputed]}
          urgency: today
          headline: Ask social care to find the child a safe place for tonight
          short: Find the child a safe place for tonight
          steps:
            - {do: Call children's social care for the area where the child is now., who: anyone present, by: now, urgency: now, contact: true,
               cite: *cite-refer,
               id: refer, done: Referral made, done-by: referral-received}
            - reply
            - {do: Complete the assessment., who: children's social care, clock: assessment,
               id: complete-assessment, done: Assessment completed}
          family: Ask the child first if it is safe to call the family.
          tell-family: not-first
          once-referred:
            urgency: today
            headline: Find the child a safe place for tonight
            steps:
              - *accommodate
              - {do: "See the child, with an interpreter if they need one.", who: social worker, by: now, urgency: now,
                 cite: *cite-see-child,
                 id: see-child, done: Child seen,
                 ended-by: [section-47-enquiry-completed, assessment-completed, initial-conference-held, became-looked-after]}
              - reply
              - {do: Complete the assessment., who: children's social care, clock: assessment,
                 id: complete-assessment, done: Assessment completed}
            family: Ask the child first if it is safe to call the family.
            tell-family: not-first
        - when: child-protection-plan
          urgency: today
          headline: Update the child's social worker today
          steps:
            - *own-worker
            - *new-discussion
          family: open
        - when: {any: [homeless-at-16-or-17, {all: [family-without-a-home, {age: {at-least: 16, at-most: 17}}]}]}
          urgency: today
          headline: Ask social care for a safe place to stay tonight
          steps:
            - {do: Make the call with the young person. Do not just send them to housing., who: anyone present, by: now, urgency: now, contact: true,
               cite: *cite-refer,
               id: refer, done: Referral made, done-by: referral-received}
            - safe-bed
          family: Ask the young person first if it is safe to call home.
          tell-family: not-first
          once-referred:
            urgency: today
            headline: Find the young person a safe place for tonight
            steps:
              - safe-bed
              - reply
            family: Ask the young person first if it is safe to call home.
            tell-family: not-first
        - when: privately-fostered
          urgency: today
          headline: Tell the council about the private fostering today
          short: "Today: report the private fostering"
          steps:
            - {do: Tell the council who is caring for the child. Do not assume it already knows., who: "carer, parent or anyone who finds out", by: today, contact: true,
               id: report-private-fostering, done: Council told of the private fostering, done-by: private-fostering-notified,
               ended-by: [private-fostering-visited, became-looked-after]}
            - {do: Visit the home and see the child., who: the council, clock: private-fostering-visit,
               id: visit-private-foster-home, done: Home visited, done-by: private-fostering-visited, urgency: next,
               ended-by: became-looked-after}
          family: Explain that the council must be told, and will visit.
          once-referred:
            urgency: today
            headline: Find out today who is caring for the child, then visit the home
            short: "Today: find out who is caring for the child"
            steps:
              - {do: Find out today who is caring for the child., who: social worker, by: today,
                 id: identify-carer, done: Carer identified, ended-by: private-fostering-visited}
              - {do: Visit the home and see the child., who: the council, clock: private-fostering-visit,
                 id: visit-private-foster-home, done: Home visited, done-by: private-fostering-visited, urgency: next}
            family: Explain that the council must be told, and will visit.
        - when: {all: [young-carer, disabled]}
          headline: Ask for a young carer's assessment and a disabled child's assessment
          short: Ask for both assessments of the child
          steps:
            - {do: Describe the child's caring role and their own needs. Request both assessments. The child or a parent can also ask., who: the person with the concern, by: today, contact: true,
               cite: *cite-refer-young-carer,
               id: refer-young-carer, done: Referral made, done-by: referral-received}
            - reply
            - assess-disabled-child
        - when: disabled
          steps:
            - {do: Make a referral to children's social care with the information you have., who: the person with the concern, by: today, contact: true,
               cite: *cite-refer,
               id: refer, done: Referral made, done-by: referral-received}
            - reply
            - assess-disabled-child
          once-referred:
            steps:
              - reply
              - {do: See the child. Bring the due date forward if their needs require it., who: social worker or lead practitioner, by: as soon as you can,
                 cite: *cite-see-child,
                 id: see-child, done: Child seen, ended-by: assessment-completed, urgency: next}
              - assess-disabled-child
        - when: family-without-a-home
          urgency: today
          headline: Check that the family has somewhere to stay tonight. If not, call social care now.
          short: "Today: check they have somewhere to stay tonight"
          steps:
            - {do: "Ask where the family will stay tonight, then make a referral to children's social care. If they have nowhere, call now.",
               who: the person with the concern, by: today, contact: true, cite: *cite-refer,
               id: refer, done: Referral made, done-by: referral-received}
            - reply
            - {do: Complete the assessment., who: children's social care, clock: assessment,
               id: complete-assessment, done: Assessment completed}
        - when: young-carer
          headline: Ask the council for a young carer's assessment
          steps:
            - {do: Describe the child's caring role and request a young carer's assessment. The child or a parent can also ask., who: the person with the concern, by: today, contact: true,
               cite: *cite-refer-young-carer,
               id: refer-young-carer, done: Young carer's assessment requested, done-by: referral-received}
            - reply
      do: refer to children's social care for an assessment of the child's needs
      who: children's social care, led by a social worker
      by: a social worker decides on the response within one working day
      agreement: services need the family's agreement, but you can share the concern without it
      once-referred:
        headline: Decide on the referral, then assess the child
        steps:
          - reply
          - {do: See the child. Bring the due date forward if their needs require it., who: social worker or lead practitioner, by: as soon as you can,
             cite: *cite-see-child,
             id: see-child, done: Child seen, ended-by: assessment-completed, urgency: next}
          - {do: Complete the assessment., who: children's social care, clock: assessment,
             id: complete-assessment, done: Assessment completed}
        do: decide which services the child may need, and carry out an assessment
        who: children's social care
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
          - special-educational-needs
          - bereaved
          - anti-social-behaviour
          - child-mental-ill-health
          - returned-from-care
          - missing-from-education
          - excluded-from-school
          - viewing-harmful-content
      urgency: next
      headline: Offer the family an early help assessment
      steps:
        - do: If safe, agree with the family who leads the early help assessment.
          who: "school, health or another service"
          by: soon
          urgency: next
          contact: true
          not-for: public
          cite: {document: working-together, editions: {england-2023: {paragraph: "131"}}}
          id: begin-early-help
          done: Early help started
          ended-by: referral-received
          done-by: early-help-began
          office-hours: true
      family: agree
      tell-family: "yes"
      in-case:
        - when: help-refused
          headline: Ask why the family said no, and offer help again
          steps:
            - {do: Find out what would make it easier for the family to accept help., who: someone who knows the family, by: today,
               id: offer-help-again, done: Help offered again,
               ended-by: [early-help-began, referral-received]}
            - {do: "If they still decline and the child's needs are unmet, tell children's social care.", who: someone who knows the family, by: today, contact: true, not-for: social-worker,
               id: refer-if-declined, done: Referral considered, ended-by: [early-help-began, referral-received]}
        # The first match is used, so these keep the usual wording beside a need that one service can often meet.
        - when:
            any: [complex-needs, increasing-unmet-need, needs-unclear, mental-health-problems-in-the-family,
                  learning-disability-in-the-family, illness-in-the-family, parent-in-prison, eating-disorder,
                  child-misuses-substances, bullying, anti-social-behaviour, child-mental-ill-health, returned-from-care,
                  missing-from-education, excluded-from-school, viewing-harmful-content]
          headline: Offer the family an early help assessment
        - when: {any: [special-educational-needs, bereaved]}
          headline: Agree what support the child needs
          steps:
            - {do: "If safe, agree support with the family. Offer an assessment only if one service is not enough.",
               who: "school, health or another service", by: soon, urgency: next, contact: true, not-for: public,
               cite: {document: working-together, editions: {england-2023: {paragraph: "131"}}},
               id: begin-early-help, done: Early help started, ended-by: referral-received, done-by: early-help-began, office-hours: true}
      do: begin an early help assessment
      who: a lead practitioner from any agency that knows the family
      agreement: services need the family's agreement, but you can share the concern without it
      clocks: [referral-decision]
      cite: {document: working-together, editions: {england-2023: {paragraph: "131"}}}
    - id: universal
      name: Universal services
      when:
        all:
          - {any: [good-progress, single-need-met-by-universal, {none: [additional-need, needs-unclear]}]}
          - {none: [likely-significant-harm, significant-harm, immediate-danger]}
      urgency: next
      headline: Offer help through school, health visitor or GP
      steps:
        - {do: "Agree who will help, and set a review date.", who: someone who knows the child, by: today,
           id: agree-help, done: Help and a review date agreed,
           ended-by: [early-help-began, referral-received]}
      family: agree
      tell-family: "yes"
      do: continue with universal services, and review if anything changes
      who: people who know the child, such as the school or health visitor
      clocks: [referral-decision]
      cite: {document: working-together, editions: {england-2023: {paragraph: "118"}}}
    # What a sign brings with it, whatever is answered of harm.
    - id: fgm-report
      name: Report of female genital mutilation
      when: fgm-found
      stays: true
      steps: [*report-fgm]
      do: report the FGM to the police yourself, on 101
      who: *who-reports
      by: the end of the next working day. The Act allows one month at most
      clocks: [fgm-report]
      cite:
        - {document: fgm-act-2003, section: section 5B}
        - {document: fgm-procedure, verified: false, because: the next working day comes from a single web page}
    - id: return-interview
      name: Return home interview
      when: goes-missing
      stays: true
      steps:
        - do: Offer the child a return home interview with an independent person.
          who: the council
          clock: return-home-interview
          by: 72 hours after the child is found or returns
          cite: {document: missing-guidance}
          id: return-home-interview
          done: Return home interview held
          counts-from: child-back
      do: offer the child an interview with an independent person about why they went missing
      who: the council
      by: 72 hours after the child is found or returns
      clocks: [return-home-interview]
      cite: {document: missing-guidance}
    - id: prevent-referral
      name: Prevent referral
      when: radicalisation
      stays: true
      do: make a Prevent referral
      who: the person who noticed it, with the safeguarding lead
      cite: {document: prevent-guidance}
  sharing:
    says: >-
      You do not need the family's agreement to share a concern. Be open with them about the information you share,
      unless telling or asking them could put anyone at risk.
    cite: {document: sharing-advice}
  routes:
    emergency:
      when: immediate-danger
      id: police-999
      name: call 999, and tell children's social care at once
      cite:
        - {document: working-together, editions: {england-2023: {page: "85"}}}
        - {document: common-practice}
    professional:
      id: childrens-social-care
      name: children's social care in the area where the child lives or is found
      cite: {document: working-together, editions: {england-2023: {paragraph: "150"}}}
    public:
      id: childrens-social-care
      name: children's social care in the area where the child lives or is found
      cite: {document: working-together, editions: {england-2023: {paragraph: "150"}}}

escalation:
  # The words of the first screen, for every area.
  first-screens:
    - id: about-a-child
      fits: between-practitioners
      headline: Discuss the child's needs with each other today.
      short: "Today: discuss the child's needs"
      steps:
        - {do: Explain your concerns and the outcome you want. Keep supporting the child., who: those who disagree, by: today}
        - stage
        - next-stage
        - {do: "If you cannot agree, escalate to the managers in both agencies.", who: either of you, by: today, fits: no-stage}
      family: Tell the family which support will continue.
      why: Each area has its own escalation process.
      cite: {document: working-together, editions: {england-2023: {paragraph: "151"}}}
    - id: between-the-partners
      fits: between-partners
      headline: Start today to resolve the disagreement.
      steps:
        - {do: Set out what each option means for children., who: the partners who disagree, by: today}
        - stage
        - next-stage
        - {do: "If you still disagree, escalate to your chief officers.", who: any of you, by: by a date agreed at the meeting, fits: no-stage}
      why: The partners have an equal and joint duty, and decide together.
      cite: {document: working-together, editions: {england-2023: {paragraph: "38"}}}
