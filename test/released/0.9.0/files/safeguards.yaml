title: What protects the orders against ransomware?
ransomware: {every: 10y}
needs:
  services: [{name: orders, kind: stateful}]
  objectives: {availability: 99%}
  downtimeCost: $20/min
  dataValue: $2M
  immutableCopy: {every: 7d, retention: 90d, price: $12k/y}
  safeguards: {required: true, waive: [fencing]}
  constraints: {architectures: [single], repairContracts: [next-business-day], newPractices: false}
