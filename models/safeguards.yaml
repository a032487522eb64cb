# The safeguards of a stateful design, and what they cost. Witnesses, data and backups are priced in prices/.
safeguards:
  backupSuccess: {value: 100%, low: 80%, high: 100%, grade: assumed, source: "a restore works at the first attempt, in every command. A plan says if a lower rate would change its advice", note: "Give the share of your restore tests that pass as backup.success."}
  promotion: {value: {lognormal: {mean: 15s, sigma: 0.5}}, low: {lognormal: {mean: 5s, sigma: 0.5}}, high: {lognormal: {mean: 120s, sigma: 0.5}}, grade: assumed, source: "a running replica has nothing to mount or start. It is promoted in 1 to 8s, as in the Orchestrator and CloudNativePG presets, and clients then reconnect", note: "The high value is that of any failover: RDS Multi-AZ instances have a standby too, and take 60 to 120s."}
  fenceDelay: {value: 30s, low: 15s, high: 60s, kind: choice, grade: assumed, source: "a head start for the active node of a pair, so that the two nodes do not fence each other. It is as long as the slowest fence action"}
  watchdog: {value: 5s, low: 5s, high: 30s, kind: choice, grade: assumed, source: "a typical hardware watchdog timeout"}
prices:
  cloud:
    fencing: {value: $50/y, low: $0/y, high: $200/y, per: node, grade: assumed, source: "the provider's API is free, and testing the fencing takes half an hour per node per year"}
  own-hardware:
    fencing: {value: $100/y, low: $0/y, high: $300/y, per: node, grade: assumed, source: "a management controller (BMC) license or a switched PDU outlet, plus half an hour a year to test it"}
    sharedStorage: {value: $3000/y, low: $1000/y, high: $20000/y, per: cluster, grade: assumed, source: "three small storage servers at $5000 each, depreciated over 5 years. Their disks are priced under dataStorage"}
