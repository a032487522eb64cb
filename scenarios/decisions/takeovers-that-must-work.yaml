# A pair that must be back within ten minutes after 98 of 100 lost servers, and of whose takeovers one in 40 needs a person.
#
# Teaches what a drill is for. A third server would not help, as it is the takeover that fails. Practised four times a year, 58 % of what makes it
# fail is found before: 1 - 2.5 % · 42 % = 98.95 % work.
# Its twin: takeovers-that-mostly-work.yaml.
title: What does a pair lack that must take over 98 times of 100?
node: {failures: {hardware: {life: {exponential: 0.5y}, repair: {exponential: 30min}}}}
takeoverFailed: waits for a person
needs:
  services: [{name: dispatch, kind: stateful}]
  objectives: {rto: 10min, compliance: 98%}
  constraints: {architectures: [active-passive], repairContracts: [four-hour]}
expect:
  - {figure: recommendation.strategy, equals: ha}
  - {figure: recommendation.candidate.architecture, equals: active-passive}
  - {figure: recommendation.candidate.nodes, value: 2}
  - {figure: recommendation.candidate.settings, equals: 4 drills a year}
  - {figure: recommendation.scenario.coverage, equals: 98.95%}
