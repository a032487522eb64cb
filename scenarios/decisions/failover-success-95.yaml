# Variant of failover-success-98.yaml with one input changed: 95% of failovers must succeed.
#
# Even without drills, 97.5% succeed.
# Run: hasim plan scenarios/decisions/failover-success-95.yaml
title: Dispatch service that must meet its RTO in 95% of failures
node: {failures: {hardware: {mtbf: {exponential: 0.5y}, mttr: {exponential: 30min}}}}
takeoverFailed: waits for a person
scope: cluster # leave out the outages of the network, the racks and the site
needs:
  services: [{name: dispatch, kind: stateful}]
  objectives: {rto: 10min, compliance: 95%}
  constraints: {architectures: [active-passive], repairContracts: [four-hour]}
expect:
  - {figure: recommendation.choice, equals: ha}
  - {figure: recommendation.candidate.architecture, equals: active-passive}
  - {figure: recommendation.candidate.id, equals: active-passive/2/four-hour}
