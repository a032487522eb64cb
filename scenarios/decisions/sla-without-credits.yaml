# Variant of sla-credits.yaml with one input changed: customers get no SLA credits.
#
# The server has the same downtime, but it costs nothing.
# Run: hasim plan scenarios/decisions/sla-without-credits.yaml
title: Does a second server pay off without SLA credits?
state: stateless
node: {failures: {hardware: {mtbf: {exponential: 1y}}}}
detection: immediate
failover: immediate
coverage: 100%
mttr: {exponential: 24h}
crews: unlimited
scope: cluster # leave out the outages of the network, the racks and the site
needs:
  constraints: {architectures: [single, active-passive], maxNodes: 2}
expect:
  - {figure: recommendation.choice, equals: neither}
  - {figure: recommendation.candidate.architecture, equals: single}
  - {figure: recommendation.because.0.decides, equals: cost}
