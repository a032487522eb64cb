# Variant of budget-for-two-servers.yaml with one input changed: the budget does not cover a second server.
#
# When the budget buys nothing better, the recommendation is also the best design for the budget.
# Run: hasim plan scenarios/decisions/budget-for-one-server.yaml
title: Stateless service with a budget of $10,000 a year
state: stateless
node: {failures: {hardware: {mtbf: {exponential: 1y}}}}
detection: immediate
failover: immediate
coverage: 100%
mttr: {exponential: 24h}
crews: unlimited
scope: cluster # leave out the outages of the network, the racks and the site
needs:
  objectives: {availability: 99%}
  budget: $10k/y
  constraints: {architectures: [single, active-passive], maxNodes: 2}
expect:
  - {figure: recommendation.choice, equals: neither}
  - {figure: recommendation.candidate.architecture, equals: single}
  - {figure: options.0.is.1, equals: bestForBudget}
  - {figure: options.0.unavailability, value: 0.00273038, within: 1e-5, source: "24 h/8790 h"}
