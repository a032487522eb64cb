needs:
  services:
    - capacityPerNode: 1000/s
  objectives: {availability: 99%}
scope: cluster
tables:
  load: load.csv
  loadUnit: /s
