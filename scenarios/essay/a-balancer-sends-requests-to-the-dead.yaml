# A load balancer keeps sending requests to a dead server until its health checks fail, so requests are lost without an outage.
#
# One of four servers is lost every 50 days. Health checks run every 30 s and must fail twice, so detection takes a minute, during
# which a quarter of the requests fail. That equals a 15 s outage seven times a year, in a service that is never down.
# Try: detection: {exponential: 5s}.
title: What is lost behind a load balancer that has not noticed?
architecture: active-active
nodes: 4
service: {need: 1}
node: {failures: {hardware: {life: {exponential: 200d}, repair: {exponential: 5min}, crew: false}}}
detection: {exponential: 1min}
takeover: immediate
coverage: 100%
crews: unlimited
expect:
  - {figure: served, value: 0.9999965278, within: 1e-9, source: "4 losses in 200 d, each a quarter of the requests for 60 s: 60 s of 200 d = 3.47e-6"}
