safeguard-pack: 1
id: hull-own
overlays: hull
title: Hull's own rules
in-force: {from: 2025-04-01}
governance:
  procedures:
    campaign:
      name: A campaign
      stages: [{id: work, name: The work, holder: police}]
      acts:
        started: {name: The campaign starts, also: [opened], enters: work, fields: {aim: {name: Aim, type: text, topic: true}}}
        stall-held:
          name: A stall is held
          to-do: Hold a stall.
          repeats: true
          table: Stalls
          report-section: feedback
          fields:
            children: {name: Children seen, type: count, required: true, in-year: sum}
            hours: {name: Hours, type: number, least: 0, most: 24}
            cost: {name: Cost, type: money, in-year: sum}
            next-on: {name: Next stall, type: date, due-for: stall-held}
            place: {name: Place, type: choice, choices: {park: A park, shop: A shop}, in-year: count}
            topics: {name: Topics, type: choices, choices: {roads: Roads, water: Water}, in-year: count}
            busy: {name: Busy, type: yes-or-no, in-year: count}
            heard: {name: What we heard, type: text, in-year: list}
        finished: {name: The campaign finishes, closes: completed}
  events:
    volunteer-joined: {name: A volunteer joins, register: volunteers, ended-by: volunteer-left, fields: &who {who: {name: Who, type: text}}}
    volunteer-left: {name: A volunteer leaves, fields: *who}
    room-hire: {name: Room hire, kind: meeting, adds-to: opened, fields: {cost: {name: Cost, type: money, in-year: sum}}}
casework:
  events:
    child-seen: {table: Visits, fields: {mood: {name: Mood, type: choice, choices: {calm: Calm, upset: Upset}}}}
  steps:
    call-back: {starts: [{mood: upset}], do: Call back.}
record-documents:
  volunteer: {name: Volunteer, kind: partnership, needs: volunteers, for-each: who, sections: [{heading: All, table: volunteer-joined}]}
  campaign-report:
    name: Campaign report
    process: campaign
    sections:
      - {heading: Latest stall, fields: [cost, heard]}
      - {heading: Plans, prompt: Say what comes next.}
