# What fails as one: places and supplies. A host is repaired as any server is, by the repair contract. Dean's list is of the first year of a cluster of about 2000 machines at Google.
site:
  region:
    life: {value: 10y, low: 20y, high: 5y, grade: measured, source: "AWS (2017-22) and Google Cloud (2022-24) status pages: 25 events in 196 region-years, one in 15 y at Google and in 5 y at AWS; scope model-labelled", note: "Rounded from 7.8 y, because many of these events left running machines alone. Regions differ: us-east-1 had 1.2 a year."}
    repair: {value: {lognormal: {mean: 5h, sigma: 1.4}}, low: {lognormal: {mean: 2h, sigma: 1.4}}, high: {lognormal: {mean: 14h, sigma: 1.4}}, grade: measured, source: "AWS and Google Cloud status pages: 24 regional events, median 2.6 h, mean 4.7 h, sigma 1.4", note: "The real tail is longer: after AWS me-central-1 failed in March 2026, incidents of its customers stayed open for months."}
    restart: {value: {lognormal: {mean: 10min, sigma: 0.5}}, low: 2min, high: {lognormal: {mean: 60min, sigma: 0.5}}, grade: assumed, source: "many start at once and in order; caches are cold"}
  zone:
    life: {value: 10y, low: 25y, high: 4y, grade: measured, source: "AWS (2017-22) and Google Cloud (2022-24) status pages: 56 events in 196 region-years, one in 25 zone-years at Google and in 6 at AWS; scope model-labelled", note: "Three zones a region are assumed. Most events took part of a zone, and those that were never posted are missing."}
    repair: {value: {lognormal: {mean: 3.8h, sigma: 1.05}}, low: {lognormal: {mean: 1h, sigma: 1.05}}, high: {lognormal: {mean: 12h, sigma: 1.05}}, grade: measured, source: "AWS and Google Cloud status pages: 55 zonal events, median 2.1 h, mean 3.8 h, sigma 1.05"}
    restart: {value: {lognormal: {mean: 5min, sigma: 0.5}}, low: 1min, high: {lognormal: {mean: 30min, sigma: 0.5}}, grade: assumed, source: "boot and warm-up of many at once"}
  site:
    life: {value: 50y, low: 200y, high: 20y, grade: assumed, source: "fire, flood and the like: no series of such losses is public"}
    repair: {value: {lognormal: {mean: 30d, sigma: 0.5}}, low: {lognormal: {mean: 7d, sigma: 0.5}}, high: {lognormal: {mean: 180d, sigma: 0.5}}, grade: assumed, source: "machines are bought and installed anew"}
    restart: {value: {lognormal: {mean: 10min, sigma: 0.5}}, low: 2min, high: {lognormal: {mean: 60min, sigma: 0.5}}, grade: assumed, source: "boot and warm-up of many at once"}
  room:
    life: {value: 2y, low: 4y, high: 1y, grade: measured, source: "Jeff Dean, first year of a cluster at Google: overheating once in two years takes most machines within 5 min"}
    repair: {value: {lognormal: {mean: 36h, sigma: 0.3}}, low: {lognormal: {mean: 24h, sigma: 0.3}}, high: {lognormal: {mean: 48h, sigma: 0.3}}, grade: measured, source: "Jeff Dean, the same list: 1 to 2 days to recover"}
    restart: {value: {lognormal: {mean: 10min, sigma: 0.5}}, low: 2min, high: {lognormal: {mean: 60min, sigma: 0.5}}, grade: assumed, source: "boot and warm-up of many at once"}
  rack:
    life: {value: 2y, low: 4y, high: 1y, grade: measured, source: "Jeff Dean, first year of a cluster at Google: 20 racks fail of about 2000 machines, 40 to 80 in a rack, so one of 25 to 50 racks in 15 to 30 months"}
    repair: {value: {uniform: [1h, 6h]}, low: {uniform: [30min, 2h]}, high: {uniform: [3h, 12h]}, grade: measured, source: "Jeff Dean, the same list: 1 to 6 h to get back"}
    restart: {value: {lognormal: {mean: 3min, sigma: 0.5}}, low: 1min, high: {lognormal: {mean: 10min, sigma: 0.5}}, grade: assumed, source: "boot of a server"}
  power:
    life: {value: 2y, low: 5y, high: 1y, grade: measured, source: "Jeff Dean, first year of a cluster at Google: one power distribution unit of several fails, which takes 500 to 1000 machines"}
    repair: {value: {lognormal: {mean: 6h, sigma: 0.5}}, low: {lognormal: {mean: 2h, sigma: 0.5}}, high: {lognormal: {mean: 12h, sigma: 0.5}}, grade: measured, source: "Jeff Dean, the same list: about 6 h to come back"}
    restart: {value: {lognormal: {mean: 3min, sigma: 0.5}}, low: 1min, high: {lognormal: {mean: 10min, sigma: 0.5}}, grade: assumed, source: "boot of a server"}
  host:
    life: {value: {exponential: {rate: 2.9%/y}}, low: {exponential: {rate: 2%/y}}, high: {exponential: {rate: 8%/y}}, grade: measured, source: "as a server that is one node: more than 5 of 64 000 a day at Amazon, as quoted with Jeff Dean's list"}
    restart: {value: {lognormal: {mean: 3min, sigma: 0.5}}, low: 1min, high: {lognormal: {mean: 10min, sigma: 0.5}}, grade: assumed, source: "boot of a server and of what runs on it"}
