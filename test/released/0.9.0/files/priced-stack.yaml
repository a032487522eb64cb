stack:
  services:
    web: {architecture: single, state: stateless, dependsOn: [database]}
    database: {architecture: single}
downtimeCost: $5000/h
