# Variant of downtime-cost-escalating.yaml with one input changed: downtime costs $300 an hour, however long the outage lasts.
#
# The server has the same downtime, but its annual cost is now less than that of a second server.
title: Does a second server pay at $300 an hour?
state: stateless
node: {failures: {hardware: {life: {exponential: 1y}}}}
detection: immediate
takeover: immediate
coverage: 100%
repair: {exponential: 24h}
crews: unlimited
needs:
  downtimeCost: $300/h
  constraints: {architectures: [single, active-passive], maxNodes: 2}
expect:
  - {figure: recommendation.strategy, equals: none}
  - {figure: recommendation.candidate.architecture, equals: single}
  - figure: candidates.0.outageCost
    value: $7180.34
    within: 1e-6
    source: "300 · 24 · 8766/8790"
