title: How many hosts do the virtual machines need?
stack:
  pools:
    vmware: {hosts: 4, cores: 32, memory: 256GB, overcommit: 2, preemption: true, mtbf: 3y, mttr: 1d, failover: 5min}
  services:
    erp: {pool: vmware, count: 2, cores: 8, memory: 96GB, priority: gold, objectives: {availability: 99%}, downtimeCost: $900/h}
    web: {pool: vmware, replicas: 3, need: 2, perHost: 1, cores: 4, memory: 16GB}
    files: {pool: vmware, pinnedTo: host, cores: 2, memory: 32GB, priority: bronze}
