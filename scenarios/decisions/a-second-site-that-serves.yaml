# Variant of standby-region.yaml with one input changed: the RTO is five minutes.
#
# Starting the servers of a standby site takes half an hour, however quickly someone decides, so both regions must be active,
# which costs more.
# Run: hasim plan scenarios/decisions/a-second-site-that-serves.yaml
title: Portal with a 5-minute RTO for a region outage
needs:
  services: [{name: portal, kind: stateless}]
  objectives: {rto: {region: 5min}}
  constraints: {architectures: [pilot-light, multi-site], repairContracts: [four-hour], maxNodes: 2}
expect:
  - {figure: recommendation.choice, equals: both}
  - {figure: recommendation.candidate.architecture, equals: multi-site}
  - {figure: options.0.infrastructure, value: 38732}
