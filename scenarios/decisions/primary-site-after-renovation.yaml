# Variant of primary-site-choice.yaml with one input changed: the old room has been renovated and fails once in a thousand years.
#
# The old room is then the primary site, and the new one the standby.
title: Which of two rooms should serve, once the old one is mended?
nodes: 2
sites:
  - {name: old, kind: site, nodes: 1, life: {exponential: 1000y}, repair: {exponential: 24h}}
  - {name: new, kind: site, nodes: 1, life: {exponential: 100y}, repair: {exponential: 24h}}
needs:
  services: [{name: files, kind: stateful}]
  downtimeCost: $10k/h
  constraints: {architectures: [hot-standby], repairContracts: [four-hour], maxNodes: 2, settings: false}
expect:
  - {figure: recommendation.strategy, equals: ha+dr}
  - {figure: recommendation.candidate.architecture, equals: hot-standby}
  - {figure: recommendation.scenario.sites.0.name, equals: old}
