# A server is down for a day once a year. The only requirement is the lowest total cost.
#
# Without targets, the cost of downtime decides. A second server costs $9,060 a year in total and saves 24 hours of downtime. At
# twice the break-even price, the plan recommends the pair.
# Run: hasim plan scenarios/decisions/lowest-cost-no-objectives.yaml
# Variant: lowest-cost-break-even.yaml.
title: Does a second server pay off if downtime costs $750 an hour?
state: stateless
node: {failures: {hardware: {mtbf: {exponential: 1y}}}}
detection: immediate
failover: immediate
coverage: 100%
mttr: {exponential: 24h}
crews: unlimited
scope: cluster # leave out the outages of the network, the racks and the site
needs:
  downtimeCost: $750/h
  constraints: {architectures: [single, active-passive], maxNodes: 2}
expect:
  - {figure: recommendation.choice, equals: ha}
  - {figure: recommendation.candidate.architecture, equals: active-passive}
  - {figure: recommendation.because.0.decides, equals: downtimeCost}
  - {figure: recommendation.wouldChangeIf.0.input, equals: downtimeCost}
  - figure: recommendation.wouldChangeIf.0.value
    value: 0.105436
    within: 1e-4
    source: "$9,060 a year / downtime saved, in dollars per second; the downtime saved is 8766 h · (q - q²) with q = 24 h/8790 h"
