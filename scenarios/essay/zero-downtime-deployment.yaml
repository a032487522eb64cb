# With a second active server, planned maintenance is not an outage.
#
# Two servers, either of which is enough, are patched one after the other once a month, for ten minutes each. This never takes the
# service down, but it reduces redundancy: both servers are down together once in 440 years instead of once in 550.
# Compare with patching-one-server.yaml, which applies the same maintenance to a single server.
title: Is a service down while its servers are patched, if there are two?
architecture: active-active
nodes: 2
service: {need: 1}
node: {failures: {hardware: {life: {exponential: 1y}, repair: {exponential: 8h}}}}
detection: immediate
takeover: immediate
coverage: 100%
crews: unlimited
maintenance: [{kind: patching, every: {exponential: 730h}, takes: {exponential: 10min}}]
expect:
  - {figure: planned, value: 0s, within: 1e-9, source: one server is always left}
  - {figure: outagesPerYear, value: 0.002281, within: 5e-3, source: "two failures a year, each followed by the other within 8 h: 2 × 8/8766; and 4 h of work a year in which the other one fails: 4/8766"}
