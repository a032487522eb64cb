title: What does the wiki need, with its settings as they are?
needs:
  services: [{name: wiki, kind: stateful}]
  objectives: {availability: 99%}
  thorough: true
  constraints: {architectures: [single], repairContracts: [next-business-day], settings: false}
