# A node of a PostgreSQL cluster. Somebody shortened ttl and left the other two times as they were.
scope: orders
name: db1
restapi:
  listen: 0.0.0.0:8008
  connect_address: 192.0.2.11:8008
etcd3:
  hosts: 192.0.2.21:2379,192.0.2.22:2379
bootstrap:
  dcs:
    ttl: 25
    loop_wait: 10
    retry_timeout: 10
  pg_hba:
    - host replication replicator 192.0.2.11/32 scram-sha-256
    - host replication replicator 192.0.2.12/32 scram-sha-256
postgresql:
  listen: 0.0.0.0:5432
  connect_address: 192.0.2.11:5432
  authentication:
    replication:
      username: replicator
      password: hunter2
