safeguard-pack: 1
id: again
overlays: stockport
in-force: {from: 2026-01-01}
adopts: {edition: stockport-2019, model: 2026, by: the executive, except: [quorums, fund]}
thresholds:
  levels: {Low: [universal, early-help], High: {duty: [section-17, section-47]}}
governance:
  quorum: {executive: "2 of school, probation, health and the police or cafcass"}
