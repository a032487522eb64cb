# Variant of rto-met-availability-missed.yaml with one input changed: the target is 99.96%, which the server exceeds.
#
# One server is then enough.
# Run: hasim plan scenarios/decisions/rto-met-availability-met.yaml
title: Is one server enough for a 48-hour RTO and 99.96% availability?
state: stateless
node: {failures: {hardware: {mtbf: {exponential: 2y}}}}
detection: immediate
failover: immediate
coverage: 100%
mttr: {exponential: 6h}
crews: 1
scope: cluster # leave out the outages of the network, the racks and the site
needs:
  objectives: {rto: 48h, availability: 99.96%}
  constraints: {architectures: [single, active-passive], maxNodes: 2}
expect:
  - {figure: recommendation.candidate.architecture, equals: single}
  - {figure: recommendation.choice, equals: neither}
