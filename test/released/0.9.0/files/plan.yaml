title: What does the shop need?
needs:
  services: [{name: shop, kind: stateful}]
  objectives: {availability: 99.9%, rto: 48h}
  downtimeCost: $20/min
  constraints: {architectures: [single, active-passive], repairContracts: [next-business-day]}
