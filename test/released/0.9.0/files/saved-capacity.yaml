needs:
  objectives: {rto: 15m, rpo: 0s}
tables:
  inventory: vms.csv
  quotes: quotes.csv
  cluster: prod
  columns: count=Count
purchase:
  growth: 10%
  horizon: 2y
  arrayPrice: $45k
  witness: node
