# On a single server, planned maintenance is an outage.
#
# The server is patched once a month for ten minutes, or two hours a year. This counts as downtime, and is reported separately
# from the unplanned downtime of 8 h in 10 years.
# Compare with zero-downtime-deployment.yaml, which has a second server.
title: Is a service down while its server is patched, if there is one?
architecture: single
node: {failures: {hardware: {life: {exponential: 10y}, repair: {exponential: 8h}}}}
detection: immediate
takeover: immediate
coverage: 100%
maintenance: [{kind: patching, every: {exponential: 730h}, takes: {exponential: 10min}}]
expect:
  - {figure: planned, between: [119min, 121min], source: "12 × 10 min"}
  - {figure: unplanned, value: 48min, within: 1e-3, source: "8 h in 10 y"}
  - {figure: outagesPerYear, between: [12, 12.2], source: once a month and once in 10 y}
