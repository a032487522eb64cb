# Each server is down a fifth of the time, and any one of them can run the service.
#
# Enough unreliable servers make a reliable service: all six are down together 0.2⁶ of the time, or 0.0064%.
# Run: hasim plan scenarios/decisions/unreliable-servers-four-nines.yaml
# Variant: unreliable-servers-two-nines.yaml.
title: How many servers with 80% availability does it take to reach 99.99%?
state: stateless
node: {failures: {hardware: {mtbf: {exponential: 80h}, mttr: {exponential: 20h}}}}
crews: unlimited
detection: immediate
failover: immediate
coverage: 100%
scope: cluster # leave out the outages of the network, the racks and the site
needs:
  objectives: {availability: 99.99%}
  constraints: {architectures: [active-passive]}
expect:
  - {figure: recommendation.choice, equals: ha}
  - {figure: recommendation.candidate.architecture, equals: active-passive}
  - {figure: recommendation.candidate.nodes, value: 6}
