# A report is written at night and read in the morning. Nobody minds if it is two days late.
#
# Not everything needs a standby. With an RTO of 48 h and downtime at $20 an hour, it is enough to wait for the repair. A script
# that rebuilds the server from last night's backup is faster, but needs a spare server, which costs many times what it saves.
# Run: hasim plan scenarios/decisions/rebuild-script.yaml
# Variants: rebuild-script-rto-60s.yaml, rebuild-script-with-costly-downtime.yaml.
title: Nightly report server with a 48-hour RTO
needs:
  services: [{name: nightly report, kind: stateful}]
  objectives: {rto: 48h, rpo: 26h}
  downtimeCost: $20/h
  data: {size: 200GB}
  backup: {every: 24h, takes: 2h}
expect:
  - {figure: recommendation.choice, equals: neither}
  - {figure: recommendation.candidate.architecture, equals: single}
  - {figure: recommendation.candidate.nodes, value: 1}
