# Variant of cloud-vs-on-premises-rent.yaml with one input changed: a rented machine costs $6,000 a year.
#
# Owning the pair is then cheaper, including all operating costs.
# Run: hasim plan scenarios/decisions/cloud-vs-on-premises-buy.yaml
title: Cloud or on premises, at $6,000 a year per cloud instance?
environment: none # compare only the clusters
needs:
  objectives: {availability: 99.99%}
  data: {size: 200GB}
  prices: [own-hardware, {like: cloud, instance: $6000/y}]
  constraints: {architectures: [active-passive], maxNodes: 2}
  safeguards: {required: true}
expect:
  - {figure: recommendation.choice, equals: ha}
  - {figure: recommendation.candidate.architecture, equals: active-passive}
  - {figure: recommendation.candidate.repairContract, equals: next-business-day}
