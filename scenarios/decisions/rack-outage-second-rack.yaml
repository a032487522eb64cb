# Two servers share a rack that loses power for four hours every two years.
#
# Replicas do not survive the failure domain they share. The rack alone is down two hours a year, with one server or three, and
# only 53 minutes are allowed. The second server belongs in another rack. One rack would be enough if it failed only every four
# and a half years.
# Variant: rack-outage-single-rack.yaml.
title: Where does the second server belong?
state: stateless
node: {failures: {hardware: {life: {exponential: 10000y}, repair: {exponential: 6h}}}}
detection: immediate
takeover: immediate
coverage: 100%
sites:
  - {name: left, kind: rack, nodes: 1, life: {exponential: 2y}, repair: {exponential: 4h}, detection: immediate, restart: immediate}
  - {name: right, kind: rack, nodes: 0, life: {exponential: 2y}, repair: {exponential: 4h}, detection: immediate, restart: immediate}
needs:
  objectives: {availability: 99.99%}
  constraints: {architectures: [single, active-passive], repairContracts: [four-hour], maxNodes: 2}
expect:
  - {figure: recommendation.strategy, equals: ha}
  - {figure: recommendation.candidate.architecture, equals: active-passive}
  - {figure: recommendation.candidate.settings, equals: in 2 racks}
  - {figure: recommendation.because.0.decides, equals: availability}
  - {figure: recommendation.wouldChangeIf.2.input, equals: placeLife}
  - {figure: recommendation.wouldChangeIf.2.value, value: 39996h, within: 0.005, source: "4 h/(4 h + life) is 1 in 10 000 there"}
