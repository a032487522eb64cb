title: Do unequal hosts carry the stores?
stack:
  pools:
    vmware: {hosts: [{count: 2, cores: 16, memory: 128GB}, {count: 1, cores: 32, memory: 256GB}]}
  services:
    erp: {pool: vmware, cores: 8, memory: 96GB, backup: {every: 1d}, objectives: {rpo: 2d}, dependsOn: [database]}
    database: {managed: aws-rds-multi-az, backup: {every: 1d}, objectives: {rpo: 2d}}
    search: {architecture: single, neverWorks: its index is missing}
  otherCosts: {support contract: $16k/y}
objectives: {rpo: 2d}
