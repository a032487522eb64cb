# A store needs a majority of its members, on machines that are down for two days every other month.
#
# Three voters are not enough here. Each is down 1/21 of the time, so three lose their majority 0.66% of the time and five 0.1%.
# An even number tolerates no more failures than the odd number below it.
# Variant: quorum-size-three-nodes.yaml.
title: How many voters does the store need to be there 99.8 % of the time?
node: {failures: {hardware: {life: {exponential: 40d}, repair: {exponential: 48h}}}}
crews: unlimited
detection: immediate
takeover: immediate
coverage: 100%
needs:
  services: [{name: store, kind: stateful}]
  objectives: {availability: 99.8%}
  constraints: {architectures: [quorum]}
expect:
  - {figure: recommendation.strategy, equals: ha}
  - {figure: recommendation.candidate.architecture, equals: quorum}
  - {figure: recommendation.candidate.nodes, value: 5}
