# A pair must recover within ten minutes from 98% of server failures, but one failover in 40 needs an operator.
#
# This is the case for drills. A third server would not help, because it is the failover that fails. Quarterly drills find 58% of
# the faults in advance, so 1 - 2.5% · 42% = 98.95% of failovers succeed.
# Run: hasim plan scenarios/decisions/failover-success-98.yaml
# Variant: failover-success-95.yaml.
title: Dispatch service that must meet its RTO in 98% of failures
node: {failures: {hardware: {mtbf: {exponential: 0.5y}, mttr: {exponential: 30min}}}}
takeoverFailed: waits for a person
scope: cluster # leave out the outages of the network, the racks and the site
needs:
  services: [{name: dispatch, kind: stateful}]
  objectives: {rto: 10min, compliance: 98%}
  constraints: {architectures: [active-passive], repairContracts: [four-hour]}
expect:
  - {figure: recommendation.choice, equals: ha}
  - {figure: recommendation.candidate.architecture, equals: active-passive}
  - {figure: recommendation.candidate.nodes, value: 2}
  - {figure: recommendation.candidate.settings, equals: 4 drills a year}
  - {figure: recommendation.scenario.coverage, equals: 98.95%}
