# Variant of batch-deadline-1h-slack.yaml with one input changed: the settlement must finish within twelve hours.
#
# Slack is the cheapest redundancy. The server has nine outages a year of one hour on average, but only e⁻⁶ of those that hit the
# job last six hours. The job is late once in 150 years, and a standby would gain nothing.
title: Does the settlement need a standby, with the morning to finish in?
node: {failures: {server: {life: {exponential: 1000h}, repair: {exponential: 1h}, crew: false, recovery: failover}}}
detection: immediate
takeover: immediate
coverage: 100%
batch: {takes: 6h, deadline: 12h}
needs:
  services: [{kind: batch}]
  constraints: {architectures: [single, active-passive], repairContracts: [next-business-day], maxNodes: 2}
expect:
  - {figure: recommendation.strategy, equals: none}
  - {figure: recommendation.candidate.architecture, equals: single}
