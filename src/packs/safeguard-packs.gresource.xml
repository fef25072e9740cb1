<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: LGPL-2.1-or-later -->
<gresources>
  <gresource prefix="/org/safeguard/packs">
    <file alias="barnsley.yaml">areas/barnsley.yaml</file>
    <file alias="birmingham.yaml">areas/birmingham.yaml</file>
    <file alias="blackburn-with-darwen.yaml">areas/blackburn-with-darwen.yaml</file>
    <file alias="blackpool.yaml">areas/blackpool.yaml</file>
    <file alias="bradford.yaml">areas/bradford.yaml</file>
    <file alias="brighton-and-hove.yaml">areas/brighton-and-hove.yaml</file>
    <file alias="buckinghamshire.yaml">areas/buckinghamshire.yaml</file>
    <file alias="cheshire-east.yaml">areas/cheshire-east.yaml</file>
    <file alias="cheshire-west-and-chester.yaml">areas/cheshire-west-and-chester.yaml</file>
    <file alias="cornwall.yaml">areas/cornwall.yaml</file>
    <file alias="coventry.yaml">areas/coventry.yaml</file>
    <file alias="croydon.yaml">areas/croydon.yaml</file>
    <file alias="darlington.yaml">areas/darlington.yaml</file>
    <file alias="derby.yaml">areas/derby.yaml</file>
    <file alias="derbyshire.yaml">areas/derbyshire.yaml</file>
    <file alias="doncaster.yaml">areas/doncaster.yaml</file>
    <file alias="dudley.yaml">areas/dudley.yaml</file>
    <file alias="durham.yaml">areas/durham.yaml</file>
    <file alias="east-sussex.yaml">areas/east-sussex.yaml</file>
    <file alias="essex.yaml">areas/essex.yaml</file>
    <file alias="hampshire.yaml">areas/hampshire.yaml</file>
    <file alias="hips-procedures.yaml">areas/hips-procedures.yaml</file>
    <file alias="isles-of-scilly.yaml">areas/isles-of-scilly.yaml</file>
    <file alias="islington.yaml">areas/islington.yaml</file>
    <file alias="kent.yaml">areas/kent.yaml</file>
    <file alias="kingston-and-richmond.yaml">areas/kingston-and-richmond.yaml</file>
    <file alias="kingston-upon-thames.yaml">areas/kingston-upon-thames.yaml</file>
    <file alias="lancashire.yaml">areas/lancashire.yaml</file>
    <file alias="leeds.yaml">areas/leeds.yaml</file>
    <file alias="liverpool.yaml">areas/liverpool.yaml</file>
    <file alias="london.yaml">areas/london.yaml</file>
    <file alias="london-thresholds.yaml">areas/london-thresholds.yaml</file>
    <file alias="manchester.yaml">areas/manchester.yaml</file>
    <file alias="newcastle-upon-tyne.yaml">areas/newcastle-upon-tyne.yaml</file>
    <file alias="norfolk.yaml">areas/norfolk.yaml</file>
    <file alias="nottinghamshire.yaml">areas/nottinghamshire.yaml</file>
    <file alias="oldham.yaml">areas/oldham.yaml</file>
    <file alias="oxfordshire.yaml">areas/oxfordshire.yaml</file>
    <file alias="richmond-upon-thames.yaml">areas/richmond-upon-thames.yaml</file>
    <file alias="salford.yaml">areas/salford.yaml</file>
    <file alias="sheffield.yaml">areas/sheffield.yaml</file>
    <file alias="somerset.yaml">areas/somerset.yaml</file>
    <file alias="staffordshire.yaml">areas/staffordshire.yaml</file>
    <file alias="stockport.yaml">areas/stockport.yaml</file>
    <file alias="suffolk.yaml">areas/suffolk.yaml</file>
    <file alias="surrey.yaml">areas/surrey.yaml</file>
    <file alias="sussex.yaml">areas/sussex.yaml</file>
    <file alias="sutton.yaml">areas/sutton.yaml</file>
    <file alias="tameside.yaml">areas/tameside.yaml</file>
    <file alias="trafford.yaml">areas/trafford.yaml</file>
    <file alias="wakefield.yaml">areas/wakefield.yaml</file>
    <file alias="west-yorkshire-region.yaml">areas/west-yorkshire-region.yaml</file>
    <file alias="wigan.yaml">areas/wigan.yaml</file>
    <file alias="wolverhampton.yaml">areas/wolverhampton.yaml</file>
    <file>bank-holidays-england-and-wales.yaml</file>
    <file>cheshire-west-and-chester-2019.yaml</file>
    <file>england-2010.yaml</file>
    <file>england-2015.yaml</file>
    <file>england-2018.yaml</file>
    <file>england-2023.yaml</file>
    <file>england-2026.yaml</file>
    <file>england-2027-education.yaml</file>
    <file>england-2027-teams.yaml</file>
    <file>england-duties.yaml</file>
    <file>england-incidents.yaml</file>
    <file>england-time-limits.yaml</file>
    <file>greater-manchester.yaml</file>
    <file>pan-cheshire.yaml</file>
    <file>salford-2022.yaml</file>
    <file>stockport-2010.yaml</file>
    <file>stockport-2017.yaml</file>
    <file>stockport-2019.yaml</file>
  </gresource>
  <gresource prefix="/org/safeguard">
    <file>VERSION</file>
  </gresource>
  <gresource prefix="/org/safeguard/authorities">
    <file alias="england.yaml">authorities/england.yaml</file>
    <file alias="places.yaml" compressed="true">authorities/places.yaml</file>
  </gresource>
  <gresource prefix="/org/safeguard/published">
    <file alias="children-in-need.csv" compressed="true">published/children-in-need.csv</file>
    <file alias="population.csv" compressed="true">published/population.csv</file>
  </gresource>
  <gresource prefix="/org/safeguard/defaults">
    <file alias="england-casework.yaml">defaults/england-casework.yaml</file>
    <file alias="incident-casework.yaml">defaults/incident-casework.yaml</file>
    <file alias="calendar-titles.yaml">defaults/calendar-titles.yaml</file>
    <file alias="entry-names.yaml">defaults/entry-names.yaml</file>
    <file alias="form-groups.yaml">defaults/form-groups.yaml</file>
    <file alias="other-names.yaml">defaults/other-names.yaml</file>
    <file alias="record-links.yaml">defaults/record-links.yaml</file>
    <file alias="night.yaml">defaults/night.yaml</file>
    <file alias="table-codes.yaml">defaults/table-codes.yaml</file>
    <file alias="table-rows.yaml">defaults/table-rows.yaml</file>
    <file alias="row-order.yaml">defaults/row-order.yaml</file>
    <file alias="import-stages.yaml">defaults/import-stages.yaml</file>
    <file alias="record-documents.yaml">defaults/record-documents.yaml</file>
    <file alias="record-steps.yaml">defaults/record-steps.yaml</file>
    <file alias="task-outcomes.yaml">defaults/task-outcomes.yaml</file>
    <file alias="report-contents.yaml">defaults/report-contents.yaml</file>
    <file alias="review-checklist.yaml">defaults/review-checklist.yaml</file>
    <file alias="journey.yaml">defaults/journey.yaml</file>
    <file alias="review-terms.yaml">defaults/review-terms.yaml</file>
    <file alias="subject-handles.yaml">defaults/subject-handles.yaml</file>
    <file alias="text-reading.yaml">defaults/text-reading.yaml</file>
    <file alias="advice-review.yaml">defaults/advice-review.yaml</file>
    <file alias="rules-document.yaml">defaults/rules-document.yaml</file>
  </gresource>
  <gresource prefix="/org/safeguard/profiles">
    <file alias="author.yaml">profiles/author.yaml</file>
    <file alias="release.yaml">profiles/release.yaml</file>
  </gresource>
  <gresource prefix="/org/safeguard/starter">
    <file alias="model-questions.yaml">starter/model-questions.yaml</file>
    <file alias="overlay.yaml">starter/overlay.yaml</file>
    <file alias="questions.yaml">starter/questions.yaml</file>
    <file alias="starter.yaml">starter/starter.yaml</file>
    <file alias="recipes/flat-grant.yaml">starter/recipes/flat-grant.yaml</file>
    <file alias="recipes/quorum-and-chair.yaml">starter/recipes/quorum-and-chair.yaml</file>
    <file alias="recipes/stricter-limit.yaml">starter/recipes/stricter-limit.yaml</file>
    <file alias="recipes/timed-ladder.yaml">starter/recipes/timed-ladder.yaml</file>
  </gresource>
  <gresource prefix="/org/safeguard/models">
    <file alias="model-2026.yaml">models/model-2026.yaml</file>
    <file alias="model-indicators.yaml">models/model-indicators.yaml</file>
    <file alias="model-patterns.yaml">models/model-patterns.yaml</file>
    <file alias="model-processes.yaml">models/model-processes.yaml</file>
  </gresource>
</gresources>
