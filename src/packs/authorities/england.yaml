# SPDX-License-Identifier: LGPL-2.1-or-later
# The local authorities of England that have children's services, as they were in 2026: 153. An area
# of this list without a pack is answered by the national rules. Its id is what a pack of it calls its
# area. `also` has what people call it beside its name; "Council", "Borough of" and the like are left
# out of what they write, and need no entry. `shares-names` means that one of those other
# names is also in places.yaml, which is then checked first. `namesake` is shown when one of them is used
# and another place has the same name, and for every name from the date in `replaced`.
# `levels-from` is the area whose levels of need replace the model's
# for a council that has no pack. `procedures-from` is the area whose escalation process replaces the
# model's, for a council that has no process of its own.
#
# Written from general knowledge and not held against an official list.
safeguard-authorities: 1
verified: false
authorities:
  # counties
  cambridgeshire: {name: Cambridgeshire}
  derbyshire: {name: Derbyshire}
  devon: {name: Devon}
  east-sussex: {name: East Sussex}
  essex: {name: Essex}
  gloucestershire: {name: Gloucestershire}
  hampshire: {name: Hampshire}
  hertfordshire: {name: Hertfordshire, also: [herts]}
  kent: {name: Kent}
  lancashire: {name: Lancashire}
  leicestershire: {name: Leicestershire}
  lincolnshire: {name: Lincolnshire}
  norfolk: {name: Norfolk}
  nottinghamshire: {name: Nottinghamshire, also: [notts]}
  oxfordshire: {name: Oxfordshire}
  staffordshire: {name: Staffordshire}
  suffolk: {name: Suffolk}
  surrey: {name: Surrey, also: [east-surrey, west-surrey], replaced: 2027-04-01,
    namesake: "East Surrey and West Surrey replace Surrey on 1 April 2027. Their own rules and contacts are not included."}
  warwickshire: {name: Warwickshire}
  west-sussex: {name: West Sussex, procedures-from: sussex}
  worcestershire: {name: Worcestershire}
  # London
  barking-and-dagenham: {name: Barking and Dagenham, also: [barking, dagenham, lbbd],
    levels-from: london-thresholds, procedures-from: london}
  barnet: {name: Barnet, levels-from: london-thresholds, procedures-from: london}
  bexley: {name: Bexley, levels-from: london-thresholds, procedures-from: london}
  brent: {name: Brent, levels-from: london-thresholds, procedures-from: london}
  bromley: {name: Bromley, levels-from: london-thresholds, procedures-from: london}
  camden: {name: Camden, levels-from: london-thresholds, procedures-from: london}
  city-of-london: {name: City of London, also: [london-city, corporation-of-london, city-of-london-corporation],
    levels-from: london-thresholds, procedures-from: london}
  croydon: {name: Croydon}
  ealing: {name: Ealing, levels-from: london-thresholds, procedures-from: london}
  enfield: {name: Enfield, levels-from: london-thresholds, procedures-from: london}
  greenwich: {name: Greenwich, levels-from: london-thresholds, procedures-from: london}
  hackney: {name: Hackney, levels-from: london-thresholds, procedures-from: london}
  hammersmith-and-fulham: {name: Hammersmith and Fulham, also: [hammersmith, fulham, lbhf],
    levels-from: london-thresholds, procedures-from: london}
  haringey: {name: Haringey, levels-from: london-thresholds, procedures-from: london}
  harrow: {name: Harrow, levels-from: london-thresholds, procedures-from: london}
  havering: {name: Havering, levels-from: london-thresholds, procedures-from: london}
  hillingdon: {name: Hillingdon, levels-from: london-thresholds, procedures-from: london}
  hounslow: {name: Hounslow, levels-from: london-thresholds, procedures-from: london}
  islington: {name: Islington}
  kensington-and-chelsea: {name: Kensington and Chelsea, also: [kensington, chelsea, rbkc],
    levels-from: london-thresholds, procedures-from: london}
  kingston-upon-thames: {name: Kingston upon Thames, also: [kingston],
    namesake: "For Kingston upon Hull, use 'Hull'."}
  lambeth: {name: Lambeth, levels-from: london-thresholds, procedures-from: london}
  lewisham: {name: Lewisham, levels-from: london-thresholds, procedures-from: london}
  merton: {name: Merton, levels-from: london-thresholds, procedures-from: london}
  newham: {name: Newham, levels-from: london-thresholds, procedures-from: london}
  redbridge: {name: Redbridge, levels-from: london-thresholds, procedures-from: london}
  richmond-upon-thames: {name: Richmond upon Thames, also: [richmond],
    namesake: "For the other Richmond, use 'North Yorkshire'."}
  southwark: {name: Southwark, levels-from: london-thresholds, procedures-from: london}
  sutton: {name: Sutton}
  tower-hamlets: {name: Tower Hamlets, also: [lbth], levels-from: london-thresholds, procedures-from: london}
  waltham-forest: {name: Waltham Forest, levels-from: london-thresholds, procedures-from: london}
  wandsworth: {name: Wandsworth, levels-from: london-thresholds, procedures-from: london}
  westminster: {name: Westminster, levels-from: london-thresholds, procedures-from: london}
  # metropolitan boroughs
  barnsley: {name: Barnsley}
  birmingham: {name: Birmingham}
  bolton: {name: Bolton, procedures-from: greater-manchester}
  bradford: {name: Bradford, procedures-from: west-yorkshire-region}
  bury: {name: Bury, procedures-from: greater-manchester}
  calderdale: {name: Calderdale, procedures-from: west-yorkshire-region}
  coventry: {name: Coventry}
  doncaster: {name: Doncaster}
  dudley: {name: Dudley}
  gateshead: {name: Gateshead}
  kirklees: {name: Kirklees, procedures-from: west-yorkshire-region}
  knowsley: {name: Knowsley}
  leeds: {name: Leeds}
  liverpool: {name: Liverpool}
  manchester: {name: Manchester}
  newcastle-upon-tyne: {name: Newcastle upon Tyne, also: [newcastle], shares-names: true,
    namesake: "For Newcastle-under-Lyme, use 'Staffordshire'."}
  north-tyneside: {name: North Tyneside}
  oldham: {name: Oldham}
  rochdale: {name: Rochdale, procedures-from: greater-manchester}
  rotherham: {name: Rotherham}
  salford: {name: Salford}
  sandwell: {name: Sandwell}
  sefton: {name: Sefton}
  sheffield: {name: Sheffield}
  solihull: {name: Solihull}
  south-tyneside: {name: South Tyneside}
  st-helens: {name: St Helens, also: [saint-helens]}
  stockport: {name: Stockport}
  sunderland: {name: Sunderland}
  tameside: {name: Tameside}
  trafford: {name: Trafford}
  wakefield: {name: Wakefield}
  walsall: {name: Walsall}
  wigan: {name: Wigan}
  wirral: {name: Wirral, also: [the-wirral]}
  wolverhampton: {name: Wolverhampton}
  # unitary authorities
  bath-and-north-east-somerset: {name: Bath and North East Somerset, also: [bath, banes]}
  bedford: {name: Bedford}
  blackburn-with-darwen: {name: Blackburn with Darwen, also: [blackburn, darwen]}
  blackpool: {name: Blackpool}
  bournemouth-christchurch-and-poole: {name: "Bournemouth, Christchurch and Poole", also: [bcp, bournemouth, christchurch, poole], shares-names: true}
  bracknell-forest: {name: Bracknell Forest, also: [bracknell]}
  brighton-and-hove: {name: Brighton and Hove, also: [brighton, hove]}
  bristol: {name: Bristol}
  buckinghamshire: {name: Buckinghamshire, also: [bucks]}
  central-bedfordshire: {name: Central Bedfordshire}
  cheshire-east: {name: Cheshire East, also: [east-cheshire]}
  cheshire-west-and-chester: {name: Cheshire West and Chester, also: [cheshire-west, west-cheshire, chester, cwac]}
  cornwall: {name: Cornwall}
  cumberland: {name: Cumberland}
  darlington: {name: Darlington}
  derby: {name: Derby}
  dorset: {name: Dorset}
  durham: {name: Durham, also: [county-durham]}
  east-riding-of-yorkshire: {name: East Riding of Yorkshire, also: [east-riding]}
  halton: {name: Halton, procedures-from: pan-cheshire}
  hartlepool: {name: Hartlepool}
  herefordshire: {name: Herefordshire, also: [hereford]}
  isle-of-wight: {name: Isle of Wight, procedures-from: hips-procedures}
  isles-of-scilly: {name: Isles of Scilly, also: [scilly, scilly-isles]}
  kingston-upon-hull: {name: Kingston upon Hull, also: [hull]}
  leicester: {name: Leicester}
  luton: {name: Luton}
  medway: {name: Medway}
  middlesbrough: {name: Middlesbrough, also: [middlesborough]}
  milton-keynes: {name: Milton Keynes, also: [mk]}
  north-east-lincolnshire: {name: North East Lincolnshire}
  north-lincolnshire: {name: North Lincolnshire}
  north-northamptonshire: {name: North Northamptonshire, also: [north-northants]}
  north-somerset: {name: North Somerset}
  north-yorkshire: {name: North Yorkshire}
  northumberland: {name: Northumberland}
  nottingham: {name: Nottingham}
  peterborough: {name: Peterborough}
  plymouth: {name: Plymouth}
  portsmouth: {name: Portsmouth, procedures-from: hips-procedures}
  reading: {name: Reading}
  redcar-and-cleveland: {name: Redcar and Cleveland, also: [redcar]}
  rutland: {name: Rutland}
  shropshire: {name: Shropshire}
  slough: {name: Slough}
  somerset: {name: Somerset}
  south-gloucestershire: {name: South Gloucestershire, also: [south-glos]}
  southampton: {name: Southampton, procedures-from: hips-procedures}
  southend-on-sea: {name: Southend-on-Sea, also: [southend]}
  stockton-on-tees: {name: Stockton-on-Tees, also: [stockton]}
  stoke-on-trent: {name: Stoke-on-Trent, also: [stoke]}
  swindon: {name: Swindon}
  telford-and-wrekin: {name: Telford and Wrekin, also: [telford, the-wrekin]}
  thurrock: {name: Thurrock}
  torbay: {name: Torbay}
  warrington: {name: Warrington, procedures-from: pan-cheshire}
  west-berkshire: {name: West Berkshire, also: [west-berks]}
  west-northamptonshire: {name: West Northamptonshire, also: [west-northants]}
  westmorland-and-furness: {name: Westmorland and Furness, also: [westmorland]}
  wiltshire: {name: Wiltshire}
  windsor-and-maidenhead: {name: Windsor and Maidenhead, also: [windsor, maidenhead, rbwm]}
  wokingham: {name: Wokingham}
  york: {name: York}
