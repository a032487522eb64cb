# Two servers share a rack that loses power for four hours every two years.
#
# Replicas do not survive the failure domain they share. The rack alone is down two hours a year, with one server or three, and
# only 53 minutes are allowed. The second server belongs in another rack. One rack would be enough if it failed only every four
# and a half years.
# Run: hasim plan scenarios/decisions/rack-outage-second-rack.yaml
# Variant: rack-outage-single-rack.yaml.
title: Does 99.99% availability need a second rack?
state: stateless
node: {failures: {hardware: {mtbf: {exponential: 10000y}, mttr: {exponential: 6h}}}}
detection: immediate
failover: immediate
coverage: 100%
sites:
  - {name: left, kind: rack, nodes: 1, mtbf: {exponential: 2y}, mttr: {exponential: 4h}, detection: immediate, restart: immediate}
  - {name: right, kind: rack, nodes: 0, mtbf: {exponential: 2y}, mttr: {exponential: 4h}, detection: immediate, restart: immediate}
scope: cluster # leave out the outages of the network, the racks and the site
needs:
  objectives: {availability: 99.99%}
  constraints: {architectures: [single, active-passive], repairContracts: [four-hour], maxNodes: 2}
expect:
  - {figure: recommendation.choice, equals: ha}
  - {figure: recommendation.candidate.architecture, equals: active-passive}
  - {figure: recommendation.candidate.settings, equals: in 2 racks}
  - {figure: recommendation.because.0.decides, equals: availability}
  - {figure: recommendation.wouldChangeIf.2.input, equals: placeLife}
  - {figure: recommendation.wouldChangeIf.2.value, value: 39996h, within: 0.005, source: "the MTBF at which 4 h/(4 h + MTBF) = 0.01%"}
