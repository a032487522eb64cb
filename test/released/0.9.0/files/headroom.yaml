title: How many servers keep the shop at most 70% busy?
needs:
  services: [{name: shop, kind: stateless, demand: 200/s, capacityPerNode: 50/s, maxUtilization: 70%}]
  objectives: {availability: 99%}
