title: How soon is the shop back after a lost site or ransomware?
stack:
  services:
    web: {architecture: single, state: stateless, runsTwice: true, restartTime: 1min, startTime: 30s, dependsOn: [database]}
    database: {architecture: single, host: "cores=16,memory=128GB,price=$12k"}
objectives: {rto: {node: 4d, site: 2d, ransomware: 30d}}
needs:
  survive: site
  surviveRansomware: true
  constraints: {keep: all}
