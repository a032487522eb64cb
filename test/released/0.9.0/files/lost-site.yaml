title: How soon is the database back if its site is lost?
architecture: single
backup: {every: 1d, restore: {size: 2TB, rate: 200MB/s}}
storage: {kind: raid, units: 4, survives: 1, restore: backup}
recovery: {strategy: restore, place: new-hardware, leadTime: 10d}
license: $350/core/y,cores=8
needs: {survive: site, data: {dailyChange: 2%}}
objectives: {rto: {site: 30d}, rpo: {site: 2d}}
prices:
  like: own-hardware
  siteSpace: $6000/y
  cloudNetwork: $1000/y
  cloudInstance: $2000/y
  cloudStorage: $900/y
  replicaReceiver: $300/y
  vmReplication: $250/y
  standbyUpkeep: 40h
