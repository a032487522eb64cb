resources: [../../base, budgets.yml]
replicas:
  - {name: web, count: 3}
  - {name: api, count: 3}
