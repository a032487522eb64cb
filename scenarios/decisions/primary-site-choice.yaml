# Of two server rooms, the old one is down for a day every other year and the new one almost never. Operators fail back when both are up.
#
# It matters which site is the primary. With the new room, disaster recovery is needed once in a lifetime. With the old room it is
# needed every other year, each time with a manual declaration and a second outage for the failback.
# Variant: primary-site-after-renovation.yaml.
title: Which of two rooms should serve?
nodes: 2
sites:
  - {name: old, kind: site, nodes: 1, life: {exponential: 2y}, repair: {exponential: 24h}}
  - {name: new, kind: site, nodes: 1, life: {exponential: 100y}, repair: {exponential: 24h}}
needs:
  services: [{name: files, kind: stateful}]
  downtimeCost: $10k/h
  constraints: {architectures: [hot-standby], repairContracts: [four-hour], maxNodes: 2, settings: false}
expect:
  - {figure: recommendation.strategy, equals: ha+dr}
  - {figure: recommendation.candidate.architecture, equals: hot-standby}
  - {figure: recommendation.scenario.sites.0.name, equals: new}
