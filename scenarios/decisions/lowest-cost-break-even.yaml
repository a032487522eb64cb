# Variant of lowest-cost-no-objectives.yaml with one input changed: downtime costs $380 an hour instead of $750.
#
# At this price both designs cost the same to within 0.25%. No price is known that precisely, so the plan reports a tie.
# Run: hasim plan scenarios/decisions/lowest-cost-break-even.yaml
title: Does a second server pay off if downtime costs $380 an hour?
state: stateless
node: {failures: {hardware: {mtbf: {exponential: 1y}}}}
detection: immediate
failover: immediate
coverage: 100%
mttr: {exponential: 24h}
crews: unlimited
scope: cluster # leave out the outages of the network, the racks and the site
needs:
  downtimeCost: $380/h
  constraints: {architectures: [single, active-passive], maxNodes: 2}
expect:
  - {figure: recommendation.choice, equals: ha}
  - {figure: recommendation.candidate.architecture, equals: active-passive}
  - {figure: recommendation.ties.0, equals: single/1}
