needs:
  survive: site
  data: {link: 1Gbit/s}
tables:
  inventory: vms.csv
  tiers: tiers.csv
  restores: restores.csv
  quotes: quotes.csv
