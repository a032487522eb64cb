# A server is down for a day once a year. The only requirement is the lowest total cost.
#
# Without objectives, the cost of downtime decides. A second server costs $8360 a year in total and saves 24 hours of downtime. At
# twice the break-even price, the plan recommends the pair.
# Variant: lowest-cost-break-even.yaml.
title: From which price of downtime on does a second server pay?
state: stateless
node: {failures: {hardware: {life: {exponential: 1y}}}}
detection: immediate
takeover: immediate
coverage: 100%
repair: {exponential: 24h}
crews: unlimited
needs:
  downtimeCost: $750/h
  constraints: {architectures: [single, active-passive], maxNodes: 2}
expect:
  - {figure: recommendation.strategy, equals: ha}
  - {figure: recommendation.candidate.architecture, equals: active-passive}
  - {figure: recommendation.because.0.decides, equals: downtimeCost}
  - {figure: recommendation.wouldChangeIf.0.input, equals: downtimeCost}
  - figure: recommendation.wouldChangeIf.0.value
    value: 0.0972898
    within: 1e-4
    source: "$8360 a year over 8766 h · (q - q²) of downtime saved, q = 24 h/8790 h; money a second"
