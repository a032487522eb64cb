# Variant of quorum-size-five-nodes.yaml with one input changed: the availability target is 99%.
#
# Two or more of three members are down 0.66% of the time.
title: How many voters does the store need to be there 99 % of the time?
node: {failures: {hardware: {life: {exponential: 40d}, repair: {exponential: 48h}}}}
crews: unlimited
detection: immediate
takeover: immediate
coverage: 100%
needs:
  services: [{name: store, kind: stateful}]
  objectives: {availability: 99%}
  constraints: {architectures: [quorum]}
expect:
  - {figure: recommendation.strategy, equals: ha}
  - {figure: recommendation.candidate.architecture, equals: quorum}
  - {figure: recommendation.candidate.nodes, value: 3}
