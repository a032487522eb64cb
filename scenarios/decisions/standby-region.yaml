# A stateless portal must be back within four hours of a region failure.
#
# An active second site costs more than a standby site. Both need a server ($6,460 with its staff time). A pilot light adds a
# server that is off ($4,800), a firewall and a switch ($200) and 30 hours, for a total of $14,460. Two active sites, with two running
# servers, their load balancers and a redundant network, cost $38,732.
# Run: hasim plan scenarios/decisions/standby-region.yaml
# Variant: a-second-site-that-serves.yaml.
title: Portal with a 4-hour RTO for a region outage
needs:
  services: [{name: portal, kind: stateless}]
  objectives: {rto: {region: 4h}}
  constraints: {architectures: [pilot-light, multi-site], repairContracts: [four-hour], maxNodes: 2}
expect:
  - {figure: recommendation.choice, equals: dr}
  - {figure: recommendation.candidate.architecture, equals: pilot-light}
  - {figure: options.0.infrastructure, value: 14460}
