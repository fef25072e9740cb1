# SPDX-License-Identifier: LGPL-2.1-or-later
# The documents that any area has. A pack can add or replace one under `record-documents`.
action-plan:
  name: Action plan
  needs: actions
  sections:
    - {heading: Recommendations, table: recommendation-progress}
    - {heading: Actions, table: actions, fields: [action, what, priority, owner, due, status, evidence]}

subgroup-report:
  name: Subgroup report
  kind: partnership
  needs: subgroup-reported
  for-each: group
  sections:
    - {heading: About this report, fields: [at, meetings, on-track]}
    - {heading: Progress on the work plan, fields: [progress]}
    - {heading: Risks, fields: [risks]}
    - {heading: Decisions needed, fields: [decisions-needed]}

early-help-plan:
  name: Early help plan
  process: early-help
  sections:
    - {heading: About this plan, fields: [lead-practitioner, family-agrees, review-on]}
    - {heading: What the child says, fields: [child-views]}
    - {heading: What is going well, fields: [strengths]}
    - {heading: What the family needs help with, fields: [needs]}
    - {heading: What we want to achieve, fields: [goals]}
    - {heading: Who will do what, table: actions, fields: [what, owner, due, status], prompt: Add the agreed actions.}
    - {heading: Reviews, table: early-help-reviewed}

seven-minute-briefing:
  name: Seven-minute briefing
  process: seven-minute-briefing
  sections:
    - {heading: 1. Background, fields: [background]}
    - {heading: 2. Why it matters, fields: [why-it-matters]}
    - {heading: 3. What we found, fields: [findings]}
    - {heading: 4. What worked well, fields: [good-practice]}
    - {heading: 5. What to do differently, fields: [learning]}
    - {heading: 6. Questions for your team, fields: [questions]}
    - {heading: 7. Where to find out more, fields: [resources]}
