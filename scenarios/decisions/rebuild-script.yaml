# A report that is written at night and read in the morning; nobody minds if it is two days late.
#
# Teaches that not everything needs a standby. With an RTO of 48 h and downtime that costs $20 an hour, a script that
# rebuilds the server from last night's backup is enough; a second server would cost many times what it saves. One
# server with only a backup is cheaper still, but nobody has a procedure to replace it: the RTO rules it out.
# Twins, each with one input changed: rebuild-script-in-a-minute.yaml (the RTO) and
# rebuild-script-with-costly-downtime.yaml (the money alone changes the answer).
title: What should the nightly report run on?
needs:
  services: [{name: nightly report, kind: stateful}]
  objectives: {rto: 48h, rpo: 26h}
  downtimeCost: $20/h
  data: {size: 200GB}
  backup: {every: 24h, takes: 2h}
expect:
  - {figure: recommendation.strategy, equals: dr}
  - {figure: recommendation.candidate.architecture, equals: backup-and-restore}
  - {figure: recommendation.candidate.nodes, value: 1}
