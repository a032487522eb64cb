# Variant of rebuild-script.yaml with one input changed: downtime costs $300,000 an hour instead of $20.
#
# The RTO of 48 h still allows waiting for the repair. But at $5,000 a minute, that time costs far more than a second server,
# so cost alone changes the recommendation. It even pays to put that server in another building.
# Run: hasim plan scenarios/decisions/rebuild-script-with-costly-downtime.yaml
title: Nightly report server with downtime at $5,000 a minute
needs:
  services: [{name: nightly report, kind: stateful}]
  objectives: {rto: 48h, rpo: 26h}
  downtimeCost: $5000/min
  data: {size: 200GB}
  backup: {every: 24h, takes: 2h}
expect:
  - {figure: recommendation.choice, equals: both}
  - {figure: recommendation.candidate.architecture, equals: active-passive}
  - {figure: recommendation.candidate.nodes, value: 2}
