# Variant of unreliable-servers-four-nines.yaml with one input changed: the availability target is 99%.
#
# All three servers are down together 0.2³ of the time, or 0.8%.
title: How many servers that are up 80 % of the time does it take for two nines?
state: stateless
node: {failures: {hardware: {life: {exponential: 80h}, repair: {exponential: 20h}}}}
crews: unlimited
detection: immediate
takeover: immediate
coverage: 100%
needs:
  objectives: {availability: 99%}
  constraints: {architectures: [active-passive]}
expect:
  - {figure: recommendation.strategy, equals: ha}
  - {figure: recommendation.candidate.architecture, equals: active-passive}
  - {figure: recommendation.candidate.nodes, value: 3}
