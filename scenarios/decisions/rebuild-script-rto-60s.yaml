# Variant of rebuild-script.yaml with one input changed: the report server must be back within 60 s.
#
# Neither a restore from backup nor a reboot finishes in a minute. A standby takes over in a third of that time.
# Run: hasim plan scenarios/decisions/rebuild-script-rto-60s.yaml
title: Nightly report server with a 60-second RTO
needs:
  services: [{name: nightly report, kind: stateful}]
  objectives: {rto: 60s, rpo: 26h}
  downtimeCost: $20/h
  data: {size: 200GB}
  backup: {every: 24h, takes: 2h}
expect:
  - {figure: recommendation.choice, equals: ha}
  - {figure: recommendation.candidate.architecture, equals: active-passive}
  - {figure: recommendation.candidate.nodes, value: 2}
