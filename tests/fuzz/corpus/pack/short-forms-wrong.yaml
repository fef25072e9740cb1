safeguard-pack: 1
id: wrong
overlays: leeds
in-force: {from: 2026-01-01}
actors: {"": "", a/b: [x]}
thresholds:
  levels: {"?": section-47, Low: [], Other: {duty: {}}}
governance:
  bodies:
    executive: {quorum: 2 of a, b, meets: 0 times a day, otherwise: [x]}
    other: {name: [x], quorum: ""}
    third: {quorum: half of the members and , meets: every  }
escalation:
  ladders: {empty: [], mixed: [One: soon, {id: two}, [x]], twice: [A: "", A: no limit]}
timescales: {nothing: 1 day, executive-meeting: ""}
