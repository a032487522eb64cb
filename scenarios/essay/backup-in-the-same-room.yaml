# A backup stored next to its server does not survive a fire.
#
# A server is rebuilt from last night's backup, which is kept in the same room. A server failure loses at most 27 h of work. The
# room burns down once in 99 years and takes a year to rebuild; the backup burns too, and nothing is left to restore.
# Try: in: cellar, so that a fire also loses only 27 h of work; with logs: 5min it loses minutes.
title: What is a backup worth in the room of its server?
architecture: backup-and-restore
node: {failures: {hardware: {life: {exponential: 10y}, repair: {exponential: 8h}}}}
detection: {exponential: 5min}
sites:
  - {name: server room, kind: room, nodes: 1, destroys: true, life: {exponential: 99y}, repair: {exponential: 1y}}
  - {name: cellar, kind: room, nodes: 0, fails: false}
backup:
  every: 24h
  takes: 3h
  in: server room
  declare: {exponential: 1h}
  provision: {exponential: 2h}
  restore: {exponential: 4h}
objectives: {rpo: 30h}
expect:
  - {figure: rpo.causes.storage.longest, value: 27h, within: 1e-9, source: 24 h and 3 h}
  - {figure: rpo.causes.everything.perYear, value: 0.01, within: 1e-6, source: "once in 99 y and the year it takes to build anew"}
  - {figure: rpo.yearWithout, value: 0.990049833749168, within: 1e-6, source: "e^−0.01"}
  - {figure: rpo.verdict, equals: missed}
