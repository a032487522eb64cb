needs:
  services:
    - demand: 100/s
      capacityPerNode: 50/s
      latencyP99: 5s
  objectives: {availability: 99%}
requests:
  takes: 400ms
