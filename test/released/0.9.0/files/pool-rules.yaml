stack:
  pools:
    hosts: {hosts: 4, minHosts: 3, cores: 32, memory: 256GB, dataLoss: {node: 0s, storage: 26h}}
  services:
    sql-a: {pool: hosts, cores: 8, memory: 96GB, antiAffinity: [sql], dependsOn: [array]}
    sql-b: {pool: hosts, cores: 8, memory: 96GB, antiAffinity: [sql], dependsOn: [array]}
    array: {availability: 99.999%, isStorage: true}
