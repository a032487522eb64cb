# A booking service in two regions, with one RTO for a server failure and another for a region failure.
#
# A single RTO for all failures is either too expensive or meaningless. A failed server is replaced locally within a minute; the
# other region cannot take over that quickly and does not need to. Each disruption class is assessed separately, with the copy of
# the data that survives it: the lagging replica after a region failure, last night's backup after a deletion. Classes without an
# objective (rack, room) are out of scope, and the output says so.
# Try: --compliance 90%, which counts disruptions instead of years: half of the deletions lose too much data. Or --rto zone=5min,
# which is undecided because no zone fails in this scenario.
#
# Sources: servers, regions, detection and recovery steps are assumed, and are spelled out so that the expected figures can be
# derived.
title: Is a lost server back within a minute, and a lost region within four hours?
architecture: warm-standby
nodes: 4
service: {need: 1}
node:
  failures:
    hardware: {life: {exponential: 2y}, repair: {exponential: 8h}}
    process: {class: application, life: {exponential: 90d}, repair: {exponential: 10s}, crew: false}
detection: {exponential: 3s}
takeover: {exponential: 5s}
coverage: 100%
sites:
  - {name: Frankfurt, kind: region, nodes: 2, life: {exponential: 10y}, repair: {exponential: 24h}}
  - {name: Dublin, kind: region, nodes: 2, life: {exponential: 10y}, repair: {exponential: 24h}}
corruption: {every: {exponential: 10y}, found: {exponential: 30min}, restore: {exponential: 6h}}
backup: {every: 24h, takes: 3h}
objectives:
  rto: {application: 1min, node: 1min, region: 4h}
  rpo: {region: 15min, corruption: 15h}
  compliance: {years: 90%}
expect:
  - {figure: rto.byClass.node.verdict, equals: met}
  - {figure: rto.byClass.region.verdict, equals: met}
  - figure: rpo.byClass.corruption.violationsPerYear
    value: 0.0499963
    within: 1e-5
    source: once in 10 y and 6.5 h, and half of the backups, 3 to 27 h old, are older than 15 h
  - {figure: rpo.verdict, equals: met}
