# A nightly settlement takes six hours and must finish within seven.
#
# A deadline is a separate target that neither availability nor an RTO captures. The server is up 99.9% of the time, yet the job
# is late in six years of ten. It has nine outages a year of one hour on average, and e⁻¹ of those that hit the job last longer
# than the hour of slack. A standby is needed.
# Run: hasim plan scenarios/decisions/batch-deadline-1h-slack.yaml
# Variant: batch-deadline-6h-slack.yaml.
title: Six-hour settlement job with a 7-hour deadline
node: {failures: {server: {mtbf: {exponential: 1000h}, mttr: {exponential: 1h}, crew: false, recovery: failover}}}
detection: immediate
failover: immediate
coverage: 100%
batch: {takes: 6h, deadline: 7h}
scope: cluster # leave out the outages of the network, the racks and the site
needs:
  services: [{kind: batch}]
  constraints: {architectures: [single, active-passive], repairContracts: [next-business-day], maxNodes: 2}
expect:
  - {figure: recommendation.choice, equals: ha}
  - {figure: recommendation.candidate.architecture, equals: active-passive}
  - {figure: recommendation.because.0.decides, equals: deadline}
  - {figure: recommendation.because.0.instead, equals: single/1/next-business-day}
