stack:
  pools:
    hosts:
      hosts: 3
      cores: 15.04
      memory: 123208MiB
      overcommit: 4
      price: 3199.662 USD/y
  services:
    size-1:
      pool: hosts
      count: 2
      cores: 8
      memory: 48GiB
    size-2:
      pool: hosts
      count: 6
      cores: 4
      memory: 16GiB
scope: infrastructure
purchase:
  maxUtilization: 90%
  spares: 1
# hasim may replace this file until you edit it. Checksum: 4b7f749bb151ec6d
