# Every key of a question. No job reads them all, so the saved questions beside this file are the ones that run.
title: What do we ask?
tables:
  inventory: vms.xlsx
  sheet: Production
  cluster: prod
  columns: [count=Count]
  load: load.csv
  loadUnit: /s
  quotes: quotes.csv
  tiers: tiers.csv
  restores: restores.csv
  outages: outages.csv
  measured: requests.csv
purchase:
  host: cores=16,memory=128GB,price=$9k
  owned: 2
  license: $350/core/y,min=16
  powerPrice: $0.2
  budget: $90k
  growth: 10%
  horizon: 2y
  spares: 1
  maxUtilization: 90%
  overcommit: 3
  memoryOvercommit: 1.2
  hostOverhead: 10%
  measuredUse: true
  zones: 2
  platform: vsphere
  storage: san
  arrayPrice: $45k
  witness: none
  delivery: 30d
  orderEvery: quarter
  from: 2027-01-15
compare: {architectures: [n+m, active-active], nodes: [4, 5], spares: [1, 2], services: 2}
simulation: {method: monte-carlo, runs: 3, length: 1y, precision: 30%, maxEvents: 20000, maxTime: 100s, phases: repair=2, maxStates: 1000}
history:
  service: orders
  since: 2024-01-01
  until: 2024-12-31
  impact: minor
  planned: true
  dates: ymd
  columns: start=Start,end=End
  severities: red=critical
  timezone: Europe/Berlin
  skipIncomplete: true
drill: {fault: all, faultAt: 10s, timeUnit: s, latencyUnit: ms, columns: [time=time]}
needs: {today: active-passive/3/four-hour}
