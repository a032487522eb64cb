# Each server is down a fifth of the time, and any one of them can run the service.
#
# Enough unreliable servers make a reliable service: all six are down together 0.2⁶ of the time, or 0.0064%.
# Variant: unreliable-servers-two-nines.yaml.
title: How many servers that are up 80 % of the time does it take for four nines?
state: stateless
node: {failures: {hardware: {life: {exponential: 80h}, repair: {exponential: 20h}}}}
crews: unlimited
detection: immediate
takeover: immediate
coverage: 100%
needs:
  objectives: {availability: 99.99%}
  constraints: {architectures: [active-passive]}
expect:
  - {figure: recommendation.strategy, equals: ha}
  - {figure: recommendation.candidate.architecture, equals: active-passive}
  - {figure: recommendation.candidate.nodes, value: 6}
