# Variant of failover-success-98.yaml with one input changed: 95% of takeovers must succeed.
#
# Even without drills, 97.5% succeed.
title: What does a pair lack that must take over 95 times of 100?
node: {failures: {hardware: {life: {exponential: 0.5y}, repair: {exponential: 30min}}}}
takeoverFailed: waits for a person
needs:
  services: [{name: dispatch, kind: stateful}]
  objectives: {rto: 10min, compliance: 95%}
  constraints: {architectures: [active-passive], repairContracts: [four-hour]}
expect:
  - {figure: recommendation.strategy, equals: ha}
  - {figure: recommendation.candidate.architecture, equals: active-passive}
  - {figure: recommendation.candidate.id, equals: active-passive/2/four-hour}
