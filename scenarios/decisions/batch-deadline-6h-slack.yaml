# Variant of batch-deadline-1h-slack.yaml with one input changed: the settlement must finish within twelve hours.
#
# Slack is the cheapest redundancy. The server has nine outages a year of one hour on average, but only e⁻⁶ of those that hit the
# job last six hours. The job is late once in 150 years, and a standby would gain nothing.
# Run: hasim plan scenarios/decisions/batch-deadline-6h-slack.yaml
title: Six-hour settlement job with a 12-hour deadline
node: {failures: {server: {mtbf: {exponential: 1000h}, mttr: {exponential: 1h}, crew: false, recovery: failover}}}
detection: immediate
failover: immediate
coverage: 100%
batch: {takes: 6h, deadline: 12h}
scope: cluster # leave out the outages of the network, the racks and the site
needs:
  services: [{kind: batch}]
  constraints: {architectures: [single, active-passive], repairContracts: [next-business-day], maxNodes: 2}
expect:
  - {figure: recommendation.choice, equals: neither}
  - {figure: recommendation.candidate.architecture, equals: single}
