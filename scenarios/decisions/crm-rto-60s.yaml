# An internal CRM with its own database tolerates an outage of one minute, but no longer.
#
# This is the case for a pair. An operator or a repair is too slow for 60 s, and one service needs only one standby. With a
# start-up time of 20 s the service is back in time unless the failover fails (one in forty), so the RTO is met in 97% of years.
# Run: hasim plan scenarios/decisions/crm-rto-60s.yaml
# Variant: crm-rto-2d.yaml.
title: Internal CRM with a 60-second RTO
failover: {lognormal: {mean: 20s, sigma: 0.4}}
needs:
  services: [{name: CRM, kind: stateful}]
  objectives: {rto: 60s, rpo: 26h}
  downtimeCost: $50/h
  data: {size: 500GB}
  backup: {every: 24h, takes: 2h}
expect:
  - {figure: recommendation.choice, equals: ha}
  - {figure: recommendation.candidate.architecture, equals: active-passive}
  - {figure: recommendation.candidate.nodes, value: 2}
