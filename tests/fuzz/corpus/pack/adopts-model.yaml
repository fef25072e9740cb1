safeguard-pack: 1
id: rutland-arrangements
overlays: rutland
title: Our safeguarding arrangements
in-force: {from: 2026-04-01}
adopts: {model: 2026, by: the lead safeguarding partners, except: [attendance]}
actors: {heads: head teachers}
thresholds:
  levels: {Everyday support: universal, Early support: early-help, Family support: section-17, Protection: section-47}
governance:
  bodies:
    executive: {name: the Partnership Board, quorum: 4 members and all three partners, meets: 6 times a year}
    education: {name: the Education Group, quorum: heads and two partners, otherwise: chair-decides, meets: twice a year}
escalation:
  ladders:
    between-practitioners:
      - The practitioners: 2 working days
      - Team managers: 4 working days
      - Service managers: 12 working days from the start
      - The Partnership Board: no limit
timescales: {agency-returns: 8 working days}
