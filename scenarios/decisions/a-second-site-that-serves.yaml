# Variant of standby-region.yaml with one input changed: the RTO is five minutes.
#
# Starting the servers of a standby site takes half an hour, however quickly someone decides, so the more expensive design is
# needed.
title: Should the portal's second region serve, or wait, if it has five minutes?
needs:
  services: [{name: portal, kind: stateless}]
  objectives: {rto: {region: 5min}}
  constraints: {architectures: [pilot-light, multi-site], repairContracts: [four-hour], maxNodes: 2}
expect:
  - {figure: recommendation.strategy, equals: ha+dr}
  - {figure: recommendation.candidate.architecture, equals: multi-site}
  - {figure: options.0.infrastructure, value: 25920}
