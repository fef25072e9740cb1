# SPDX-License-Identifier: LGPL-2.1-or-later
# Places and codes that people give in place of a council with children's services. The library reads this file only
# when a name is not in england.yaml. `also` lists other names, as ids. doc/reference/places.md describes the answers.
#
# Sources of the names, codes and home pages:
#   Office for National Statistics, geography look-ups for 2025, and the Department for Education's council codes.
#     Contains public sector information licensed under the Open Government Licence v3.0.
#   Government Digital Service, Local Links Manager (councils outside England). Crown copyright, MIT licence.
#   mySociety, UK local authority names and codes 1.7.3 (abolished councils). CC BY 4.0. Selected and rearranged.
#   GeoNames (most of the towns and villages). CC BY 4.0. Selected and rearranged.
# The other names, the counties, the postcode areas, the former codes of Barnsley and Sheffield, and who to contact
# outside England come from general knowledge. They have not been checked, and no home page was opened.
safeguard-places: 1

# The ONS and DfE codes of each council.
codes:
  barking-and-dagenham: [E09000002, 301]
  barnet: [E09000003, 302]
  barnsley: [E08000038, 370, E08000016]
  bath-and-north-east-somerset: [E06000022, 800]
  bedford: [E06000055, 822]
  bexley: [E09000004, 303]
  birmingham: [E08000025, 330]
  blackburn-with-darwen: [E06000008, 889]
  blackpool: [E06000009, 890]
  bolton: [E08000001, 350]
  bournemouth-christchurch-and-poole: [E06000058, 839]
  bracknell-forest: [E06000036, 867]
  bradford: [E08000032, 380]
  brent: [E09000005, 304]
  brighton-and-hove: [E06000043, 846]
  bristol: [E06000023, 801]
  bromley: [E09000006, 305]
  buckinghamshire: [E06000060, 825]
  bury: [E08000002, 351]
  calderdale: [E08000033, 381]
  cambridgeshire: [E10000003, 873]
  camden: [E09000007, 202]
  central-bedfordshire: [E06000056, 823]
  cheshire-east: [E06000049, 895]
  cheshire-west-and-chester: [E06000050, 896]
  city-of-london: [E09000001, 201]
  cornwall: [E06000052, 908]
  coventry: [E08000026, 331]
  croydon: [E09000008, 306]
  cumberland: [E06000063, 942]
  darlington: [E06000005, 841]
  derby: [E06000015, 831]
  derbyshire: [E10000007, 830]
  devon: [E10000008, 878]
  doncaster: [E08000017, 371]
  dorset: [E06000059, 838]
  dudley: [E08000027, 332]
  durham: [E06000047, 840]
  ealing: [E09000009, 307]
  east-riding-of-yorkshire: [E06000011, 811]
  east-sussex: [E10000011, 845]
  enfield: [E09000010, 308]
  essex: [E10000012, 881]
  gateshead: [E08000037, 390]
  gloucestershire: [E10000013, 916]
  greenwich: [E09000011, 203]
  hackney: [E09000012, 204]
  halton: [E06000006, 876]
  hammersmith-and-fulham: [E09000013, 205]
  hampshire: [E10000014, 850]
  haringey: [E09000014, 309]
  harrow: [E09000015, 310]
  hartlepool: [E06000001, 805]
  havering: [E09000016, 311]
  herefordshire: [E06000019, 884]
  hertfordshire: [E10000015, 919]
  hillingdon: [E09000017, 312]
  hounslow: [E09000018, 313]
  isle-of-wight: [E06000046, 921]
  isles-of-scilly: [E06000053, 420]
  islington: [E09000019, 206]
  kensington-and-chelsea: [E09000020, 207]
  kent: [E10000016, 886]
  kingston-upon-hull: [E06000010, 810]
  kingston-upon-thames: [E09000021, 314]
  kirklees: [E08000034, 382]
  knowsley: [E08000011, 340]
  lambeth: [E09000022, 208]
  lancashire: [E10000017, 888]
  leeds: [E08000035, 383]
  leicester: [E06000016, 856]
  leicestershire: [E10000018, 855]
  lewisham: [E09000023, 209]
  lincolnshire: [E10000019, 925]
  liverpool: [E08000012, 341]
  luton: [E06000032, 821]
  manchester: [E08000003, 352]
  medway: [E06000035, 887]
  merton: [E09000024, 315]
  middlesbrough: [E06000002, 806]
  milton-keynes: [E06000042, 826]
  newcastle-upon-tyne: [E08000021, 391]
  newham: [E09000025, 316]
  norfolk: [E10000020, 926]
  north-east-lincolnshire: [E06000012, 812]
  north-lincolnshire: [E06000013, 813]
  north-northamptonshire: [E06000061, 940]
  north-somerset: [E06000024, 802]
  north-tyneside: [E08000022, 392]
  north-yorkshire: [E06000065, 815]
  northumberland: [E06000057, 929]
  nottingham: [E06000018, 892]
  nottinghamshire: [E10000024, 891]
  oldham: [E08000004, 353]
  oxfordshire: [E10000025, 931]
  peterborough: [E06000031, 874]
  plymouth: [E06000026, 879]
  portsmouth: [E06000044, 851]
  reading: [E06000038, 870]
  redbridge: [E09000026, 317]
  redcar-and-cleveland: [E06000003, 807]
  richmond-upon-thames: [E09000027, 318]
  rochdale: [E08000005, 354]
  rotherham: [E08000018, 372]
  rutland: [E06000017, 857]
  salford: [E08000006, 355]
  sandwell: [E08000028, 333]
  sefton: [E08000014, 343]
  sheffield: [E08000039, 373, E08000019]
  shropshire: [E06000051, 893]
  slough: [E06000039, 871]
  solihull: [E08000029, 334]
  somerset: [E06000066, 933]
  south-gloucestershire: [E06000025, 803]
  south-tyneside: [E08000023, 393]
  southampton: [E06000045, 852]
  southend-on-sea: [E06000033, 882]
  southwark: [E09000028, 210]
  st-helens: [E08000013, 342]
  staffordshire: [E10000028, 860]
  stockport: [E08000007, 356]
  stockton-on-tees: [E06000004, 808]
  stoke-on-trent: [E06000021, 861]
  suffolk: [E10000029, 935]
  sunderland: [E08000024, 394]
  surrey: [E10000030, 936]
  sutton: [E09000029, 319]
  swindon: [E06000030, 866]
  tameside: [E08000008, 357]
  telford-and-wrekin: [E06000020, 894]
  thurrock: [E06000034, 883]
  torbay: [E06000027, 880]
  tower-hamlets: [E09000030, 211]
  trafford: [E08000009, 358]
  wakefield: [E08000036, 384]
  walsall: [E08000030, 335]
  waltham-forest: [E09000031, 320]
  wandsworth: [E09000032, 212]
  warrington: [E06000007, 877]
  warwickshire: [E10000031, 937]
  west-berkshire: [E06000037, 869]
  west-northamptonshire: [E06000062, 941]
  west-sussex: [E10000032, 938]
  westminster: [E09000033, 213]
  westmorland-and-furness: [E06000064, 943]
  wigan: [E08000010, 359]
  wiltshire: [E06000054, 865]
  windsor-and-maidenhead: [E06000040, 868]
  wirral: [E08000015, 344]
  wokingham: [E06000041, 872]
  wolverhampton: [E08000031, 336]
  worcestershire: [E10000034, 885]
  york: [E06000014, 816]

# The districts of each county. The county council provides their children's services.
districts:
  cambridgeshire:
    - {name: Cambridge, codes: [E07000008]}
    - {name: East Cambridgeshire, codes: [E07000009], also: [east-cambs]}
    - {name: Fenland, codes: [E07000010]}
    - {name: Huntingdonshire, codes: [E07000011], also: [huntingdon]}
    - {name: South Cambridgeshire, codes: [E07000012], also: [south-cambs]}
  derbyshire:
    - {name: Amber Valley, codes: [E07000032]}
    - {name: Bolsover, codes: [E07000033]}
    - {name: Chesterfield, codes: [E07000034]}
    - {name: Derbyshire Dales, codes: [E07000035]}
    - {name: Erewash, codes: [E07000036]}
    - {name: High Peak, codes: [E07000037]}
    - {name: North East Derbyshire, codes: [E07000038]}
    - {name: South Derbyshire, codes: [E07000039]}
  devon:
    - {name: East Devon, codes: [E07000040]}
    - {name: Exeter, codes: [E07000041]}
    - {name: Mid Devon, codes: [E07000042]}
    - {name: North Devon, codes: [E07000043]}
    - {name: South Hams, codes: [E07000044]}
    - {name: Teignbridge, codes: [E07000045]}
    - {name: Torridge, codes: [E07000046]}
    - {name: West Devon, codes: [E07000047]}
  east-sussex:
    - {name: Eastbourne, codes: [E07000061]}
    - {name: Hastings, codes: [E07000062]}
    - {name: Lewes, codes: [E07000063]}
    - {name: Rother, codes: [E07000064]}
    - {name: Wealden, codes: [E07000065]}
  essex:
    - {name: Basildon, codes: [E07000066]}
    - {name: Braintree, codes: [E07000067]}
    - {name: Brentwood, codes: [E07000068]}
    - {name: Castle Point, codes: [E07000069]}
    - {name: Chelmsford, codes: [E07000070]}
    - {name: Colchester, codes: [E07000071]}
    - {name: Epping Forest, codes: [E07000072], also: [epping]}
    - {name: Harlow, codes: [E07000073]}
    - {name: Maldon, codes: [E07000074]}
    - {name: Rochford, codes: [E07000075]}
    - {name: Tendring, codes: [E07000076]}
    - {name: Uttlesford, codes: [E07000077]}
  gloucestershire:
    - {name: Cheltenham, codes: [E07000078]}
    - {name: Cotswold, codes: [E07000079], also: [cotswolds]}
    - {name: Forest of Dean, codes: [E07000080]}
    - {name: Gloucester, codes: [E07000081]}
    - {name: Stroud, codes: [E07000082]}
    - {name: Tewkesbury, codes: [E07000083]}
  hampshire:
    - {name: Basingstoke and Deane, codes: [E07000084], also: [basingstoke]}
    - {name: East Hampshire, codes: [E07000085]}
    - {name: Eastleigh, codes: [E07000086]}
    - {name: Fareham, codes: [E07000087]}
    - {name: Gosport, codes: [E07000088]}
    - {name: Hart, codes: [E07000089]}
    - {name: Havant, codes: [E07000090]}
    - {name: New Forest, codes: [E07000091]}
    - {name: Rushmoor, codes: [E07000092]}
    - {name: Test Valley, codes: [E07000093]}
    - {name: Winchester, codes: [E07000094]}
  hertfordshire:
    - {name: Broxbourne, codes: [E07000095]}
    - {name: Dacorum, codes: [E07000096]}
    - {name: East Hertfordshire, codes: [E07000242], also: [east-herts]}
    - {name: Hertsmere, codes: [E07000098]}
    - {name: North Hertfordshire, codes: [E07000099], also: [north-herts]}
    - {name: St Albans, codes: [E07000240], also: [saint-albans]}
    - {name: Stevenage, codes: [E07000243]}
    - {name: Three Rivers, codes: [E07000102]}
    - {name: Watford, codes: [E07000103]}
    - {name: Welwyn Hatfield, codes: [E07000241], also: [welwyn-garden-city, welwyn-and-hatfield]}
  kent:
    - {name: Ashford, codes: [E07000105]}
    - {name: Canterbury, codes: [E07000106]}
    - {name: Dartford, codes: [E07000107]}
    - {name: Dover, codes: [E07000108]}
    - {name: Folkestone and Hythe, codes: [E07000112], also: [folkestone, shepway]}
    - {name: Gravesham, codes: [E07000109], also: [gravesend]}
    - {name: Maidstone, codes: [E07000110]}
    - {name: Sevenoaks, codes: [E07000111]}
    - {name: Swale, codes: [E07000113]}
    - {name: Thanet, codes: [E07000114]}
    - {name: Tonbridge and Malling, codes: [E07000115], also: [tonbridge]}
    - {name: Tunbridge Wells, codes: [E07000116], also: [royal-tunbridge-wells]}
  lancashire:
    - {name: Burnley, codes: [E07000117]}
    - {name: Chorley, codes: [E07000118]}
    - {name: Fylde, codes: [E07000119]}
    - {name: Hyndburn, codes: [E07000120]}
    - {name: Lancaster, codes: [E07000121]}
    - {name: Pendle, codes: [E07000122]}
    - {name: Preston, codes: [E07000123]}
    - {name: Ribble Valley, codes: [E07000124]}
    - {name: Rossendale, codes: [E07000125]}
    - {name: South Ribble, codes: [E07000126]}
    - {name: West Lancashire, codes: [E07000127]}
    - {name: Wyre, codes: [E07000128]}
  leicestershire:
    - {name: Blaby, codes: [E07000129]}
    - {name: Charnwood, codes: [E07000130]}
    - {name: Harborough, codes: [E07000131], also: [market-harborough]}
    - {name: Hinckley and Bosworth, codes: [E07000132], also: [hinckley]}
    - {name: Melton, codes: [E07000133], also: [melton-mowbray]}
    - {name: North West Leicestershire, codes: [E07000134]}
    - {name: Oadby and Wigston, codes: [E07000135], also: [oadby, wigston]}
  lincolnshire:
    - {name: Boston, codes: [E07000136]}
    - {name: East Lindsey, codes: [E07000137]}
    - {name: Lincoln, codes: [E07000138]}
    - {name: North Kesteven, codes: [E07000139]}
    - {name: South Holland, codes: [E07000140]}
    - {name: South Kesteven, codes: [E07000141]}
    - {name: West Lindsey, codes: [E07000142]}
  norfolk:
    - {name: Breckland, codes: [E07000143]}
    - {name: Broadland, codes: [E07000144]}
    - {name: Great Yarmouth, codes: [E07000145]}
    - {name: "King's Lynn and West Norfolk", codes: [E07000146], also: [kings-lynn, west-norfolk]}
    - {name: North Norfolk, codes: [E07000147]}
    - {name: Norwich, codes: [E07000148]}
    - {name: South Norfolk, codes: [E07000149]}
  nottinghamshire:
    - {name: Ashfield, codes: [E07000170]}
    - {name: Bassetlaw, codes: [E07000171]}
    - {name: Broxtowe, codes: [E07000172]}
    - {name: Gedling, codes: [E07000173]}
    - {name: Mansfield, codes: [E07000174]}
    - {name: Newark and Sherwood, codes: [E07000175], also: [newark]}
    - {name: Rushcliffe, codes: [E07000176]}
  oxfordshire:
    - {name: Cherwell, codes: [E07000177]}
    - {name: Oxford, codes: [E07000178]}
    - {name: South Oxfordshire, codes: [E07000179]}
    - {name: Vale of White Horse, codes: [E07000180]}
    - {name: West Oxfordshire, codes: [E07000181]}
  staffordshire:
    - {name: Cannock Chase, codes: [E07000192], also: [cannock]}
    - {name: East Staffordshire, codes: [E07000193], also: [east-staffs]}
    - {name: Lichfield, codes: [E07000194]}
    - {name: Newcastle-under-Lyme, codes: [E07000195], also: [newcastle-borough]}
    - {name: South Staffordshire, codes: [E07000196], also: [south-staffs]}
    - {name: Stafford, codes: [E07000197]}
    - {name: Staffordshire Moorlands, codes: [E07000198]}
    - {name: Tamworth, codes: [E07000199]}
  suffolk:
    - {name: Babergh, codes: [E07000200]}
    - {name: East Suffolk, codes: [E07000244]}
    - {name: Ipswich, codes: [E07000202]}
    - {name: Mid Suffolk, codes: [E07000203]}
    - {name: West Suffolk, codes: [E07000245]}
  surrey:
    - {name: Elmbridge, codes: [E07000207]}
    - {name: Epsom and Ewell, codes: [E07000208], also: [epsom, ewell]}
    - {name: Guildford, codes: [E07000209]}
    - {name: Mole Valley, codes: [E07000210]}
    - {name: Reigate and Banstead, codes: [E07000211], also: [reigate, banstead]}
    - {name: Runnymede, codes: [E07000212]}
    - {name: Spelthorne, codes: [E07000213]}
    - {name: Surrey Heath, codes: [E07000214]}
    - {name: Tandridge, codes: [E07000215]}
    - {name: Waverley, codes: [E07000216]}
    - {name: Woking, codes: [E07000217]}
  warwickshire:
    - {name: North Warwickshire, codes: [E07000218]}
    - {name: Nuneaton and Bedworth, codes: [E07000219], also: [nuneaton, bedworth]}
    - {name: Rugby, codes: [E07000220]}
    - {name: Stratford-on-Avon, codes: [E07000221], also: [stratford-upon-avon]}
    - {name: Warwick, codes: [E07000222]}
  west-sussex:
    - {name: Adur, codes: [E07000223]}
    - {name: Arun, codes: [E07000224]}
    - {name: Chichester, codes: [E07000225]}
    - {name: Crawley, codes: [E07000226]}
    - {name: Horsham, codes: [E07000227]}
    - {name: Mid Sussex, codes: [E07000228]}
    - {name: Worthing, codes: [E07000229]}
  worcestershire:
    - {name: Bromsgrove, codes: [E07000234]}
    - {name: Malvern Hills, codes: [E07000235], also: [malvern]}
    - {name: Redditch, codes: [E07000236]}
    - {name: Worcester, codes: [E07000237]}
    - {name: Wychavon, codes: [E07000238]}
    - {name: Wyre Forest, codes: [E07000239]}

# Councils that were abolished on 1 April of `year`, grouped by the councils that cover their area now. `before` names
# the council that provided children's services until then, if that was a different one.
abolished:
  - now: [bournemouth-christchurch-and-poole]
    year: 2019
    before: Bournemouth Borough Council
    councils:
      - {name: Bournemouth, codes: [E06000028, 837]}
  - now: [bournemouth-christchurch-and-poole]
    year: 2019
    before: Dorset County Council
    councils:
      - {name: Christchurch, codes: [E07000048]}
  - now: [bournemouth-christchurch-and-poole]
    year: 2019
    before: Poole Borough Council
    councils:
      - {name: Poole, codes: [E06000029, 836]}
  - now: [buckinghamshire]
    year: 2020
    before: Buckinghamshire County Council
    councils:
      - {name: Aylesbury Vale, codes: [E07000004], also: [aylesbury]}
      - {name: Buckinghamshire County, codes: [E10000002]}
      - {name: Chiltern, codes: [E07000005]}
      - {name: South Bucks, codes: [E07000006], also: [south-buckinghamshire]}
      - {name: Wycombe, codes: [E07000007], also: [high-wycombe]}
  - now: [cumberland]
    year: 2023
    before: Cumbria County Council
    councils:
      - {name: Allerdale, codes: [E07000026]}
      - {name: Carlisle, codes: [E07000028]}
      - {name: Copeland, codes: [E07000029]}
  - now: [cumberland, westmorland-and-furness]
    year: 2023
    before: Cumbria County Council
    councils:
      - {name: Cumbria, codes: [E10000006, 909]}
  - now: [dorset]
    year: 2019
    before: Dorset County Council
    councils:
      - {name: Dorset County, codes: [E10000009, 835]}
      - {name: East Dorset, codes: [E07000049]}
      - {name: North Dorset, codes: [E07000050]}
      - {name: Purbeck, codes: [E07000051]}
      - {name: West Dorset, codes: [E07000052]}
      - {name: Weymouth and Portland, codes: [E07000053], also: [weymouth]}
  - now: [north-northamptonshire]
    year: 2021
    before: Northamptonshire County Council
    councils:
      - {name: Corby, codes: [E07000150]}
      - {name: East Northamptonshire, codes: [E07000152]}
      - {name: Kettering, codes: [E07000153]}
      - {name: Wellingborough, codes: [E07000156]}
  - now: [north-northamptonshire, west-northamptonshire]
    year: 2021
    before: Northamptonshire County Council
    councils:
      - {name: Northamptonshire, codes: [E10000021, 928], also: [northants]}
  - now: [north-yorkshire]
    year: 2023
    councils:
      - {name: Craven, codes: [E07000163]}
      - {name: Hambleton, codes: [E07000164]}
      - {name: Harrogate, codes: [E07000165]}
      - {name: Richmondshire, codes: [E07000166]}
      - {name: Ryedale, codes: [E07000167]}
      - {name: Scarborough, codes: [E07000168]}
      - {name: Selby, codes: [E07000169]}
  - now: [somerset]
    year: 2019
    councils:
      - {name: Taunton Deane, codes: [E07000190], also: [taunton]}
      - {name: West Somerset, codes: [E07000191]}
  - now: [somerset]
    year: 2023
    councils:
      - {name: Mendip, codes: [E07000187]}
      - {name: Sedgemoor, codes: [E07000188]}
      - {name: Somerset West and Taunton, codes: [E07000246]}
      - {name: South Somerset, codes: [E07000189]}
  - now: [suffolk]
    year: 2019
    councils:
      - {name: Forest Heath, codes: [E07000201]}
      - {name: St Edmundsbury, codes: [E07000204], also: [bury-st-edmunds]}
      - {name: Suffolk Coastal, codes: [E07000205]}
      - {name: Waveney, codes: [E07000206]}
  - now: [west-northamptonshire]
    year: 2021
    before: Northamptonshire County Council
    councils:
      - {name: Daventry, codes: [E07000151]}
      - {name: Northampton, codes: [E07000154]}
      - {name: South Northamptonshire, codes: [E07000155]}
  - now: [westmorland-and-furness]
    year: 2023
    before: Cumbria County Council
    councils:
      - {name: Barrow-in-Furness, codes: [E07000027], also: [barrow]}
      - {name: Eden, codes: [E07000030]}
      - {name: South Lakeland, codes: [E07000031]}

# The other nations of the UK. `code` is how their councils' ONS codes begin. Councils in Northern Ireland do not
# provide children's services, so they have no home page here. `towns` have at least 5,000 people, and a name that
# GeoNames does not list in England.
# `postcodes` has postcode areas and districts. `border` has districts that are partly in England, and takes priority.
# `except` has names that end with the nation's name but are somewhere else.
nations:
  - name: Wales
    also: [cymru, gwent, dyfed, clwyd, glamorgan]
    contact: children's social services at the local council
    code: W06
    postcodes: [CF, LD, LL, NP, SA, CH5, CH6, CH7, CH8, SY16, SY17, SY18, SY19, SY20, SY23, SY24, SY25]
    border: [CH1, CH4, GL16, HR2, HR3, HR5, LD7, LD8, LL11, LL12, LL13, LL14, LL20, NP5, NP6, NP7, NP16, NP25, SY5, SY7,
      SY9, SY10, SY11, SY12, SY13, SY14, SY15, SY21, SY22]
    except: [new-south-wales, prince-of-wales, princess-of-wales]
    towns: [Abercanaid, Abercarn, Abercynon, Aberdare, Abergavenny, Abergele, Aberkenfig, Abertillery, Abertridwr,
      Ammanford, Bargoed, Barry, Beddau, Bedwas, Blaenavon, Brecon, Briton Ferry, Brymbo, Brynamman, Brynmawr, Brynna,
      Buckley, Burry Port, Caerleon, Caernarfon, Caldicot, Cardigan, Chepstow, Clydach, Coedpoeth, Coity, Colwyn Bay,
      Cwmafan, Deeside, Deganwy, Denbigh, Dinas Powys, Ebbw Vale, Flint, Gelligaer, Glyn-neath, Gorseinon, Gresford,
      Haverfordwest, Hawarden, Hengoed, Hirwaun, Holyhead, Llandrindod Wells, Llanharan, Llantrisant, Llantwit Major,
      Maesteg, Magor, Milford Haven, Mold, Mountain Ash, Pembroke, Pembroke Dock, Penarth, Pencoed, Pentre,
      Pontarddulais, Pontyclun, Pontypool, Porthcawl, Prestatyn, Pyle, Rhoose, Rhymney, Risca, Ruthin, Tonypandy,
      Tonyrefail, Tredegar, Treharris, Treorchy, Undy, Welshpool, Ystalyfera]
    councils:
      - {name: Blaenau Gwent, url: "https://www.blaenau-gwent.gov.uk"}
      - {name: Bridgend, url: "https://www.bridgend.gov.uk"}
      - {name: Caerphilly, url: "http://www.caerphilly.gov.uk"}
      - {name: Carmarthenshire, url: "https://www.carmarthenshire.gov.wales", also: [carmarthen, llanelli]}
      - {name: Ceredigion, url: "http://www.ceredigion.gov.uk", also: [aberystwyth]}
      - {name: Swansea, url: "https://www.swansea.gov.uk", also: [abertawe]}
      - {name: Cardiff, url: "https://www.cardiff.gov.uk", also: [caerdydd]}
      - {name: Conwy, url: "https://www.conwy.gov.uk", also: [llandudno]}
      - {name: Denbighshire, url: "https://www.denbighshire.gov.uk", also: [rhyl, st-asaph]}
      - {name: Flintshire, url: "http://www.flintshire.gov.uk"}
      - {name: Gwynedd, url: "https://www.gwynedd.llyw.cymru"}
      - {name: Isle of Anglesey, url: "https://www.anglesey.gov.uk", also: [anglesey, ynys-mon]}
      - {name: Merthyr Tydfil, url: "https://www.merthyr.gov.uk", also: [merthyr]}
      - {name: Monmouthshire, url: "https://www.monmouthshire.gov.uk", also: [monmouth]}
      - {name: Neath Port Talbot, url: "http://www.neath-porttalbot.gov.uk", also: [neath, port-talbot]}
      - {name: Newport, url: "https://www.newport.gov.uk", also: [newport-city, city-of-newport, casnewydd]}
      - {name: Pembrokeshire, url: "http://www.pembrokeshire.gov.uk", also: [st-davids]}
      - {name: Powys, url: "http://www.powys.gov.uk"}
      - name: Rhondda Cynon Taf
        url: "https://www.rctcbc.gov.uk"
        also: [rhondda, rhondda-cynon-taff, rct, pontypridd]
      - {name: Torfaen, url: "http://www.torfaen.gov.uk", also: [cwmbran]}
      - {name: Vale of Glamorgan, url: "https://valeofglamorgan.gov.uk"}
      - {name: Wrexham, url: "http://www.wrexham.gov.uk"}
  - name: Scotland
    also: [alba, ayrshire, lanarkshire, lothian]
    contact: the social work department of the local council
    code: S12
    postcodes: [AB, DD, DG, EH, FK, G, HS, IV, KA, KW, KY, ML, PA, PH, TD, ZE]
    border: [CA6, DG14, DG16, TD5, TD9, TD12, TD15]
    towns: [Airdrie, Alloa, Alness, Annan, Arbroath, Ardrossan, Armadale, Balerno, Ballingry, Banchory, Bannockburn,
      Barrhead, Bathgate, Bearsden, Beith, Bellshill, Bishopbriggs, Blantyre, Bonhill, Bonnybridge, Bonnyrigg, Bothwell,
      Brechin, Bridge of Allan, Broxburn, Buckie, Burntisland, Cambuslang, Carluke, Carnoustie, Chapelhall, Clarkston,
      Clydebank, Coatbridge, Cockenzie, Colinton, Cowdenbeath, Crieff, Cumnock, Cupar, Currie, Dalgety Bay, Dalkeith,
      Dalry, Dalserf, Denny, Dingwall, Dumbarton, Dunbar, Dunblane, Dunoon, Duntocher, Dyce, Elderslie, Elgin, Ellon,
      Erskine, Faifley, Forfar, Forres, Fort William, Fraserburgh, Galashiels, Giffnock, Girvan, Glenrothes, Gorebridge,
      Gourock, Grangemouth, Haddington, Hamilton, Hawick, Helensburgh, High Blantyre, Holytown, Inverkeithing,
      Inverurie, Irvine, Isle of Arran, Isle of Bute, Isle of Lewis, Johnstone, Kelso, Kelty, Kilbirnie, Kilsyth,
      Kilwinning, Kirkintilloch, Kirkwall, Kirriemuir, Lanark, Larbert, Largs, Larkhall, Lenzie, Lerwick, Linlithgow,
      Loanhead, Locharbriggs, Lochgelly, Lossiemouth, Methil, Milngavie, Monifieth, Montrose, Moodiesburn, Musselburgh,
      Nairn, Neilston, New Stevenston, Newarthill, Newmains, Newton Mearns, North Berwick, Oban, Peebles, Penicuik,
      Peterhead, Polmont, Port Glasgow, Portlethen, Prestonpans, Prestwick, Renfrew, Rosyth, Rutherglen, Saint Andrews,
      Saltcoats, Selkirk, Shotts, St Andrews, Stenhousemuir, Stepps, Stevenston, Stewarton, Stonehaven, Stornoway,
      Stranraer, Strathaven, Thurso, Tillicoultry, Tranent, Troon, Tullibody, Turriff, Uddingston, Vale of Leven,
      Viewpark, Wishaw]
    councils:
      - {name: Aberdeen, url: "https://www.aberdeencity.gov.uk"}
      - {name: Aberdeenshire, url: "https://www.aberdeenshire.gov.uk"}
      - {name: Angus, url: "https://www.angus.gov.uk"}
      - {name: Argyll and Bute, url: "https://www.argyll-bute.gov.uk", also: [argyll]}
      - {name: Edinburgh, url: "https://www.edinburgh.gov.uk"}
      - {name: Clackmannanshire, url: "https://www.clacks.gov.uk"}
      - name: Na h-Eileanan Siar
        url: "https://www.cne-siar.gov.uk"
        also: [comhairle-nan-eilean-siar, eilean-siar, western-isles, outer-hebrides]
      - {name: Dumfries and Galloway, url: "https://www.dumgal.gov.uk", also: [dumfries]}
      - {name: Dundee, url: "https://www.dundeecity.gov.uk"}
      - {name: East Ayrshire, url: "https://www.east-ayrshire.gov.uk", also: [kilmarnock]}
      - {name: East Dunbartonshire, url: "https://www.eastdunbarton.gov.uk"}
      - {name: East Lothian, url: "https://www.eastlothian.gov.uk"}
      - {name: East Renfrewshire, url: "http://www.eastrenfrewshire.gov.uk"}
      - {name: Falkirk, url: "https://www.falkirk.gov.uk"}
      - {name: Fife, url: "https://www.fife.gov.uk", also: [dunfermline, kirkcaldy]}
      - {name: Glasgow, url: "https://www.glasgow.gov.uk"}
      - {name: Inverclyde, url: "https://www.inverclyde.gov.uk", also: [greenock]}
      - {name: Midlothian, url: "https://www.midlothian.gov.uk"}
      - {name: North Ayrshire, url: "https://www.north-ayrshire.gov.uk"}
      - {name: North Lanarkshire, url: "https://www.northlanarkshire.gov.uk", also: [cumbernauld, motherwell]}
      - {name: Orkney Islands, url: "https://www.orkney.gov.uk", also: [orkney]}
      - {name: Perth and Kinross, url: "https://www.pkc.gov.uk", also: [perth]}
      - {name: Renfrewshire, url: "https://www.renfrewshire.gov.uk", also: [paisley]}
      - {name: Scottish Borders, url: "https://www.scotborders.gov.uk"}
      - {name: Shetland Islands, url: "https://www.shetland.gov.uk", also: [shetland]}
      - {name: South Ayrshire, url: "https://www.south-ayrshire.gov.uk", also: [ayr]}
      - {name: South Lanarkshire, url: "https://www.southlanarkshire.gov.uk", also: [east-kilbride]}
      - {name: Stirling, url: "https://stirling.gov.uk"}
      - {name: Highland, url: "https://www.highland.gov.uk", also: [highlands, inverness]}
      - {name: Moray, url: "http://www.moray.gov.uk"}
      - {name: West Dunbartonshire, url: "https://www.west-dunbarton.gov.uk"}
      - {name: West Lothian, url: "https://www.westlothian.gov.uk", also: [livingston]}
  - name: Northern Ireland
    also: [ni, n-ireland, north-ireland, north-of-ireland, ulster, county-down, tyrone, county-tyrone, county-antrim, county-armagh]
    contact: the Gateway team of the local Health and Social Care Trust
    code: N09
    postcodes: [BT]
    towns: [Ballycastle, Ballyclare, Ballymoney, Ballynahinch, Carryduff, Coalisland, Comber, Cookstown, Donaghadee,
      Downpatrick, Dromore, Dungannon, Greenisland, Holywood, Jordanstown, Kilkeel, Limavady, Magherafelt, Portrush,
      Portstewart, Randalstown, Warrenpoint]
    councils:
      - {name: Antrim and Newtownabbey, also: [antrim, newtownabbey]}
      - {name: Ards and North Down, also: [newtownards]}
      - name: "Armagh City, Banbridge and Craigavon"
        also: [armagh, banbridge, craigavon, lurgan, portadown, armagh-banbridge-and-craigavon]
      - {name: Belfast}
      - {name: Causeway Coast and Glens, also: [coleraine]}
      - {name: Derry City and Strabane, also: [derry, londonderry, strabane, derry-londonderry, derry-and-strabane]}
      - {name: Fermanagh and Omagh, also: [fermanagh, omagh, enniskillen]}
      - {name: Lisburn and Castlereagh, also: [lisburn, castlereagh]}
      - {name: Mid Ulster}
      - {name: Mid and East Antrim, also: [ballymena, carrickfergus, larne]}
      - {name: "Newry, Mourne and Down", also: [newry]}
  - name: Wales or Northern Ireland
    contact: children's social services at the council in Wales, or the local Gateway team in Northern Ireland
    councils:
      - {name: Bangor}
  - name: Isle of Man
    also: [iom]
    contact: the island's children and families social work team
    outside-uk: true
    postcodes: [IM]
  - name: Jersey
    contact: the island's Children and Families Hub
    outside-uk: true
    postcodes: [JE]
    except: [new-jersey]
  - name: Guernsey
    contact: the island's multi-agency support hub
    outside-uk: true
    postcodes: [GY]
  - name: Jersey or Guernsey
    also: [channel-islands]
    contact: the island's children's services
    outside-uk: true
  - name: Ireland
    also: [republic-of-ireland, eire, southern-ireland]
    contact: Tusla, the Child and Family Agency (in Northern Ireland, the local Gateway team)
    outside-uk: true
    towns: [Cork, Dublin, Galway, Limerick]

# Names that belong to more than one place or council. These take priority over the lists above.
# The request `places` offers the `councils`.
shared:
  - name: Newport
    councils: [isle-of-wight, telford-and-wrekin]
    says: >-
      Newport could mean several places. In England, use 'Isle of Wight' or 'Telford and Wrekin'. For the city in Wales,
      where England's law does not apply, use 'Newport City Council'.
  - name: Bedfordshire
    councils: [bedford, central-bedfordshire, luton]
    says: >-
      Bedfordshire has several councils. Use 'Bedford', 'Central Bedfordshire' or 'Luton'.
  - name: Berkshire
    councils: [bracknell-forest, reading, slough, west-berkshire, windsor-and-maidenhead, wokingham]
    says: >-
      Berkshire has several councils. Use 'Bracknell Forest', 'Reading', 'Slough', 'West Berkshire', 'Windsor and
      Maidenhead' or 'Wokingham'.
  - name: Cheshire
    councils: [cheshire-east, cheshire-west-and-chester, halton, warrington]
    says: >-
      Cheshire has several councils. Use 'Cheshire East', 'Cheshire West and Chester', 'Halton' or 'Warrington'.
  - name: South Yorkshire
    councils: [barnsley, doncaster, rotherham, sheffield]
    says: >-
      South Yorkshire has several councils. Use 'Barnsley', 'Doncaster', 'Rotherham' or 'Sheffield'.
  - name: Tyne and Wear
    councils: [gateshead, newcastle-upon-tyne, north-tyneside, south-tyneside, sunderland]
    says: >-
      Tyne and Wear has several councils. Use 'Gateshead', 'Newcastle upon Tyne', 'North Tyneside', 'South Tyneside' or
      'Sunderland'.
  - name: West Yorkshire
    councils: [bradford, calderdale, kirklees, leeds, wakefield]
    says: >-
      West Yorkshire has several councils. Use 'Bradford', 'Calderdale', 'Kirklees', 'Leeds' or 'Wakefield'.
  - name: Yorkshire
    says: >-
      Yorkshire has many councils. Find the right one at https://www.gov.uk/report-child-abuse-to-local-council.

# The councils of each region, or the id of a region with the same councils. An error lists them if it needs a council.
# Some regions have a pack of shared rules, so they can be opened. From general knowledge, and not checked.
region-councils:
  greater-london: [barking-and-dagenham, barnet, bexley, brent, bromley, camden, city-of-london, croydon, ealing,
    enfield, greenwich, hackney, hammersmith-and-fulham, haringey, harrow, havering, hillingdon, hounslow, islington,
    kensington-and-chelsea, kingston-upon-thames, lambeth, lewisham, merton, newham, redbridge, richmond-upon-thames,
    southwark, sutton, tower-hamlets, waltham-forest, wandsworth, westminster]
  greater-manchester: [bolton, bury, manchester, oldham, rochdale, salford, stockport, tameside, trafford, wigan]
  hips-procedures: [hampshire, isle-of-wight, portsmouth, southampton]
  london: greater-london
  london-thresholds: greater-london
  merseyside: [knowsley, liverpool, sefton, st-helens, wirral]
  sussex: [brighton-and-hove, east-sussex, west-sussex]
  teesside: [hartlepool, middlesbrough, redcar-and-cleveland, stockton-on-tees]
  west-midlands: [birmingham, coventry, dudley, sandwell, solihull, walsall, wolverhampton]
  west-yorkshire-region: [bradford, calderdale, kirklees, leeds, wakefield]

# Only the request `places` uses the next two lists. They come from general knowledge and have not been checked.
# `regions` have several councils. `main-towns` has larger towns that are not named after their council or district,
# and towns whose name is also used elsewhere.
regions: [London, Greater London, Greater Manchester, Merseyside, Sussex, Teesside, West Midlands]
main-towns:
  barnet: [Finchley, Hendon]
  bexley: [Bexleyheath, Erith, Sidcup]
  birmingham: [Sutton Coldfield]
  bournemouth-christchurch-and-poole: [Boscombe]
  bradford: [Bingley, Ilkley, Keighley]
  brent: [Wembley, Willesden]
  bromley: [Beckenham, Orpington]
  buckinghamshire: [Amersham, Beaconsfield, Buckingham, Chesham, Marlow]
  bury: [Prestwich, Ramsbottom]
  calderdale: [Brighouse, Halifax, Todmorden]
  cambridgeshire: [Ely, St Ives, St Neots, Wisbech]
  central-bedfordshire: [Biggleswade, Dunstable, Leighton Buzzard]
  cheshire-east: [Congleton, Crewe, Macclesfield, Nantwich, Wilmslow]
  cheshire-west-and-chester: [Ellesmere Port, Northwich, Winsford]
  cornwall: [Bodmin, Camborne, Falmouth, Newquay, Penzance, Redruth, St Austell, St Ives, Truro]
  cumberland: [Whitehaven, Workington]
  derbyshire: [Buxton, Glossop, Ilkeston, Long Eaton, Matlock, Swadlincote]
  devon: [Barnstaple, Bideford, Exmouth, Newton Abbot, Tiverton]
  doncaster: [Hatfield, Mexborough]
  dorset: [Bridport, Dorchester, Gillingham]
  dudley: [Halesowen, Stourbridge]
  durham: [Bishop Auckland, Chester-le-Street, Consett, Newton Aycliffe, Peterlee]
  ealing: [Acton, Southall]
  east-riding-of-yorkshire: [Beverley, Bridlington, Goole]
  east-sussex: [Bexhill, Crowborough, Hailsham, Seaford]
  enfield: [Edmonton]
  essex: [Billericay, Canvey Island, Clacton-on-Sea, Harwich, Loughton, Saffron Walden, Witham]
  gloucestershire: [Cirencester]
  greenwich: [Eltham, Woolwich]
  halton: [Runcorn, Widnes]
  hampshire: [Aldershot, Andover, Farnborough, Petersfield, Waterlooville]
  haringey: [Tottenham]
  havering: [Hornchurch, Romford]
  herefordshire: [Leominster, Ross-on-Wye]
  hertfordshire: ["Bishop's Stortford", Borehamwood, Cheshunt, Harpenden, Hatfield, Hemel Hempstead, Hertford, Hitchin,
    Letchworth, Rickmansworth]
  hillingdon: [Ruislip, Uxbridge]
  hounslow: [Brentford, Chiswick, Feltham]
  isle-of-wight: [Cowes, Ryde]
  kent: [Broadstairs, Deal, Faversham, Herne Bay, Margate, Ramsgate, Sittingbourne, Whitstable]
  kirklees: [Batley, Dewsbury, Huddersfield]
  knowsley: [Huyton, Kirkby]
  lambeth: [Brixton, Streatham]
  lancashire: [Accrington, Fleetwood, Leyland, Lytham St Annes, Morecambe, Ormskirk, Skelmersdale]
  leeds: [Otley, Pudsey, Wetherby]
  leicestershire: [Coalville, Loughborough]
  lincolnshire: [Gainsborough, Grantham, Skegness, Sleaford, Spalding, Stamford]
  medway: [Chatham, Gillingham, Rochester]
  merton: [Mitcham, Wimbledon]
  milton-keynes: [Bletchley, Newport Pagnell]
  newham: [East Ham, Stratford]
  norfolk: [Dereham, Thetford]
  north-east-lincolnshire: [Cleethorpes, Grimsby]
  north-lincolnshire: [Scunthorpe]
  north-northamptonshire: [Rushden]
  north-somerset: [Clevedon, Portishead, Weston-super-Mare]
  north-tyneside: [North Shields, Wallsend, Whitley Bay]
  north-yorkshire: [Northallerton, Richmond, Ripon, Skipton, Whitby]
  northumberland: [Alnwick, Ashington, Berwick-upon-Tweed, Blyth, Cramlington, Hexham, Morpeth]
  nottinghamshire: [Retford, Sutton-in-Ashfield, West Bridgford, Worksop]
  oxfordshire: [Abingdon, Banbury, Bicester, Didcot, Witney]
  redbridge: [Ilford]
  richmond-upon-thames: [Twickenham]
  sandwell: [Smethwick, Tipton, Wednesbury, West Bromwich]
  sefton: [Bootle, Formby, Southport]
  shropshire: [Bridgnorth, Ludlow, Oswestry, Shrewsbury]
  somerset: [Bridgwater, Frome, Glastonbury, Yeovil]
  south-gloucestershire: [Yate]
  south-tyneside: [Jarrow, South Shields]
  southwark: [Peckham]
  staffordshire: [Burton upon Trent, Leek, Rugeley, Uttoxeter]
  stockton-on-tees: [Billingham]
  suffolk: [Felixstowe, Haverhill, Lowestoft, Newmarket, Stowmarket]
  sunderland: [Washington]
  surrey: [Ashford, Camberley, Dorking, Farnham, Leatherhead, Redhill, Staines, Walton-on-Thames]
  tameside: [Ashton-under-Lyne, Stalybridge]
  thurrock: [Grays, Tilbury]
  torbay: [Brixham, Paignton, Torquay]
  trafford: [Altrincham, Sale, Stretford]
  wakefield: [Castleford, Pontefract]
  waltham-forest: [Chingford, Leyton, Walthamstow]
  wandsworth: [Battersea, Putney, Tooting]
  warwickshire: [Kenilworth, Leamington Spa, Stratford]
  west-berkshire: [Newbury, Thatcham]
  west-sussex: [Bognor Regis, Burgess Hill, East Grinstead, Haywards Heath, Littlehampton]
  westmorland-and-furness: [Kendal, Penrith]
  wiltshire: [Chippenham, Devizes, Salisbury, Trowbridge]
  wirral: [Birkenhead, Wallasey]
  worcestershire: [Droitwich, Evesham, Kidderminster]

# Towns and villages whose names look like a typo for a council or a district. They never get a suggestion.
towns: [alford, alton, alva, amesbury, ancaster, arlesey, arne, babworth, badsworth, bagworth, baildon, bamburgh, banks,
  bardsey, barnes, barningham, barrowby, basford, baston, beeford, beighton, belford, belton, bembridge, betley,
  bideford, billingham, bishton, blackwell, blackwood, blandford, blidworth, boldon, boughton, boyton, bramford,
  bramley, brentford, brewood, bridge, brighstone, brightons, briston, brixton, brockley, broseley, broughton, bucknell,
  burley, burntwood, burringham, carden, chelford, chigwell, chilwell, chopwell, cleland, colerne, corbridge, cosby,
  cowbridge, creswell, crondall, dale, darrington, debenham, denham, derwen, durnford, durrington, east-dean, edenfield,
  edworth, elton, eston, fakenham, farnham, ford, foulsham, gilford, gosforth, grovesend, hackleton, hadlow, hallow,
  hapton, harringay, hartford, hatfield, hatton, haverigg, hayton, hertford, hill, hilton, hindley, hockley, holton,
  hope, horley, horsford, humbleton, huntington, hythe, ivington, kedington, kenn, kennington, kineton, kingstone,
  kington, kinross, knighton, knowle, lanchester, ledsham, lee, lees, lesbury, lingfield, loddon, lutton, mainstone,
  malton, markfield, marldon, marshfield, marton, mayfield, meldon, milton, morton, murton, newtown, northwich, otford,
  over, pool, porth, portland, prenton, priston, radford, red-scar, redding, romford, rothes, roydon, sale, salfords,
  saltford, sandford, seafield, seaford, seaton, shadwell, shefford, shenfield, shinfield, shirland, snodland, southery,
  southwick, stakeford, stamford, stanford, stanwell, stone, stourport, stratford, strood, swinton, tadworth, thame,
  thetford, tidworth, tolworth, trowbridge, valley, waddington, wadworth, walford, walkington, wallington, waltham,
  wansford, ware, warfield, washington, watlington, wells, welwyn, werrington, whitford, wigton, wingham, winston,
  wiston, woldingham, wolsingham, workington, wrington, wye, yarmouth]
