compare:
  architectures: [single, active-passive]
  services: 2
simulation:
  method: episodes
