# The safeguards that a plan adds to a stateful design, and what they cost. Witnesses, data and backups are priced in prices/.
safeguards:
  backupSuccess: {value: 95%, low: 80%, high: 99%, grade: assumed, source: "one restore in twenty finds the newest backup unusable, where restores are tested now and then"}
  promotion: {value: {lognormal: {mean: 15s, sigma: 0.5}}, low: {lognormal: {mean: 5s, sigma: 0.5}}, high: {lognormal: {mean: 30s, sigma: 0.5}}, grade: assumed, source: "a running replica has nothing to mount or start: it is promoted in 1 to 8 s, as in the presets of Orchestrator and CloudNativePG, and then clients reconnect"}
  fenceDelay: {value: 30s, low: 15s, high: 60s, grade: assumed, source: "a head start for the active node of a pair, as long as the slowest fence action, so that the two do not fence each other"}
  watchdog: {value: 5s, low: 5s, high: 30s, grade: assumed, source: "a usual timeout of a hardware watchdog"}
prices:
  cloud:
    fencing: {value: $50/y, low: $0/y, high: $200/y, per: node, grade: assumed, source: "the provider's API is free; half an hour a year to test that a node can be fenced"}
  own-hardware:
    fencing: {value: $100/y, low: $0/y, high: $300/y, per: node, grade: assumed, source: "a management board license or a switched outlet, and half an hour a year to test it"}
    sharedStorage: {value: $3000/y, low: $1000/y, high: $20000/y, per: cluster, grade: assumed, source: "three small storage servers at $5000, written off over 5 years; their disks are dataStorage"}
