# Variant of downtime-cost-escalating.yaml with one input changed: downtime costs $300 an hour, however long the outage lasts.
#
# The server has the same downtime, but its annual cost is now less than that of a second server.
# Run: hasim plan scenarios/decisions/downtime-cost-flat.yaml
title: Does a second server pay off if downtime costs $300 an hour?
state: stateless
node: {failures: {hardware: {mtbf: {exponential: 1y}}}}
detection: immediate
failover: immediate
coverage: 100%
mttr: {exponential: 24h}
crews: unlimited
scope: cluster # leave out the outages of the network, the racks and the site
needs:
  downtimeCost: $300/h
  constraints: {architectures: [single, active-passive], maxNodes: 2}
expect:
  - {figure: recommendation.choice, equals: neither}
  - {figure: recommendation.candidate.architecture, equals: single}
  - figure: candidates.0.outageCost
    value: $7180.34
    within: 1e-6
    source: "300 · 24 · 8766/8790"
