# SPDX-License-Identifier: LGPL-2.1-or-later
# The steps on the checklist of a meeting, a fund and an audit. These defaults apply to every edition, including pinned
# ones. Under `record-steps`, a pack can change any key that is here, and can give any step a `who`.

# A step with no `do` gets its instruction from the outcome of the quorum or the vote.
meeting:
  opened:
    {name: The meeting is held, do: "Record which group met and who attended, or record a vote.", done: Meeting held,
     short: Record which group met}
  attended:
    {name: Attendance is recorded, do: "Record who attended, to find out whether the meeting was quorate.",
     done: Attendance recorded, short: Record who attended}
  quorum: {name: Decisions made without a quorum are confirmed, done: Lack of a quorum dealt with, who: the chair}
  vote: {name: "A vote is held: {decision}", do: Hold the vote., done: "Vote held: {decision}"}
  confirm-decision: {name: "The decision is confirmed: {decision}", done: "Decision confirmed: {decision}", who: the chair}
  notify-panel: {name: The national panel is notified, done: National panel notified}
  ask-council: {name: The council is asked whether it will notify, done: Council asked whether it will notify}
  challenge-decision:
    {name: The disagreement about notifying is settled or escalated, done: Disagreement settled or escalated}
  record-reasons: {name: The reasons for not notifying are recorded, done: Reasons for not notifying recorded}
  vote-duty: {name: "A duty still applies after the vote: {decision}", done: "Duty met: {decision}"}
  refer-decision: {name: "The decision is referred: {decision}", done: "Decision referred: {decision}"}
  signed-off:
    {name: "The decision is signed off: {decision}", do: Sign off the decision., done: "Decision signed off: {decision}"}

# With no `who`, the fund's rules say who is responsible: the host, the contributor or whoever approves a business case.
fund:
  first-entry:
    {name: Make the first entry, do: Record the contributions that were promised or received., done: First entry made}
  budget-proposed:
    {name: Propose a new total or an uplift, do: "Propose a new total or an uplift for {year}.", done: Budget proposed}
  contributions-agreed:
    {name: Agree the contributions, do: "Agree the contributions for {year}.", done: Contributions agreed,
     who: the partners}
  pledged:
    {name: "Get a promise from {agency}", do: "Get a promise from {agency} for {year}.",
     done: "Contribution promised by {agency}"}
  budgeted: {name: Set the spending budget, do: "Set the spending budget for {year}.", done: Spending budget set}
  contribution-requested:
    {name: "Request payment from {agency}", do: "Request payment from {agency} for {year}.",
     done: "Payment requested from {agency}"}
  received:
    {name: "Receive the contribution from {agency}", do: "Pay the contribution of {amount} for {year}.",
     done: "Contribution received from {agency}"}
  standstill: {do: Review the contributions for future years., done: Future contributions reviewed}
  tested: {do-all: "Test {case}."}
  decided: {name: Decide on the business case, do: "Decide on {case}.", done: Business case decided}
  signed: {name: Sign off the business case, do: "Sign off {case}.", done: Business case signed off}

# With no `who`, the agency that was asked or the group that oversees the audit is responsible.
audit:
  opened:
    {name: Open the audit, do: Record whether it is a section 11 or section 175 audit., done: Audit opened,
     short: Open the audit}
  return-requested:
    {name: Ask agencies for their returns, do: "Ask agencies for their returns, and set a due date.",
     done: Returns requested, short: Ask agencies for their returns}
  return-received:
    name: Return from {agency}
    do: Collect the return from {agency}.
    do-all: Collect the returns from {agency}.
    chase: Chase the overdue return from {agency}.
    chase-all: Chase the overdue returns from {agency}.
    done: Return received from {agency}
  evidence-received:
    name: Evidence from {agency}
    do: Collect the evidence from {agency}.
    do-all: Collect the evidence from {agency}.
    chase: Chase the overdue evidence from {agency}.
    chase-all: Chase the overdue evidence from {agency}.
    done: Evidence received from {agency}
  moderated:
    name: Moderate the return from {agency}
    do: Moderate the return from {agency}.
    do-all: Moderate the returns from {agency}.
    done: Return from {agency} moderated
  signed-off: {name: Sign off the audit, do: Sign off the audit., done: Audit signed off}
