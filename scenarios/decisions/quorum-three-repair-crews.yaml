# Variant of quorum-one-repair-crew.yaml with one input changed: there are three repair crews.
#
# More than three of seven voters are down 0.02% of the time.
title: How many voters does it take if three crews mend them?
node: {failures: {hardware: {life: {exponential: 30d}, repair: {exponential: 36h}}}}
crews: 3
detection: immediate
takeover: immediate
coverage: 100%
needs:
  services: [{kind: stateful}]
  objectives: {availability: 99.95%}
  constraints: {architectures: [quorum]}
expect:
  - {figure: recommendation.strategy, equals: ha}
  - {figure: recommendation.candidate.architecture, equals: quorum}
  - {figure: recommendation.candidate.nodes, value: 7}
