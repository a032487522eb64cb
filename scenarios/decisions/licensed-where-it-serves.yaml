# Variant of every-server-at-work.yaml with one input changed: the software license costs $20,000 a year per active server.
#
# A standby needs no license, so active-passive costs $20,000 less. In this case active-active is the expensive design.
# Run: hasim plan scenarios/decisions/licensed-where-it-serves.yaml
title: Active-active or active-passive when each active server needs a license?
environment: none # compare only the clusters
needs:
  services: [{name: search, kind: stateless}]
  objectives: {availability: 99.99%}
  downtimeCost: $2000/min
  prices: [{like: own-hardware, servingLicence: $20k/y}]
  constraints: {repairContracts: [four-hour]}
  safeguards: {required: true}
expect:
  - {figure: recommendation.choice, equals: ha}
  - {figure: recommendation.candidate.architecture, equals: active-passive}
  - {figure: recommendation.candidate.nodes, value: 2}
  - {figure: options.0.infrastructure, value: 36320}
