# A node of a PostgreSQL cluster that names only one etcd server.
scope: s
name: a
etcd3: {host: "192.0.2.9:2379"}
bootstrap: {dcs: {ttl: 30}}
postgresql: {listen: "0.0.0.0:5432", data_dir: /d}
