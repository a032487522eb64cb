# One of three master-eligible Elasticsearch nodes, with faster fault detection than the default.
cluster.name: search
node.name: es1
discovery.seed_hosts: [192.0.2.61, 192.0.2.62, 192.0.2.63]
cluster.initial_master_nodes: [es1, es2, es3]
cluster.fault_detection.leader_check.timeout: 5s
xpack.security.transport.ssl.keystore.password: hunter2
