# A catalog may be down for an evening, but has an availability target of 99.98%.
#
# RTO and availability are different targets. One server fails every two years and is repaired in six hours. That always meets the
# two-day RTO, but it averages three hours a year, and only 105 minutes are allowed. The availability target decides, and the
# break-even point is the server's own availability.
# Run: hasim plan scenarios/decisions/rto-met-availability-missed.yaml
# Variant: rto-met-availability-met.yaml.
title: Is one server enough for a 48-hour RTO and 99.98% availability?
state: stateless
node: {failures: {hardware: {mtbf: {exponential: 2y}}}}
detection: immediate
failover: immediate
coverage: 100%
mttr: {exponential: 6h}
crews: 1
scope: cluster # leave out the outages of the network, the racks and the site
needs:
  objectives: {rto: 48h, availability: 99.98%}
  constraints: {architectures: [single, active-passive], maxNodes: 2}
expect:
  - {figure: recommendation.choice, equals: ha}
  - {figure: recommendation.candidate.architecture, equals: active-passive}
  - {figure: recommendation.because.0.decides, equals: availability}
  - {figure: recommendation.because.0.instead, equals: single/1}
  - {figure: recommendation.wouldChangeIf.0.input, equals: availability}
  - {figure: recommendation.wouldChangeIf.0.value, value: 0.99965788, within: 1e-7, source: "1 - 6 h/(2 y + 6 h)"}
