needs:
  downtimeCost: $900/h
run: {architecture: active-passive, mtbf: 1y}
compare:
  subject: designs
  designs: [{architecture: single}, {architecture: active-passive}]
plan: {subject: applications, budget: $40k/y}
capacity: {subject: load, demand: 1000/s, capacityPerNode: 900/s}
tables:
  applications: applications.csv
  inventory: vms.csv
  cluster: prod
  quotes: [quotes.csv, other-quotes.csv]
  model: large
