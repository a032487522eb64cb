# Vault: how quickly a standby replaces a failed active server.
platforms:
  vault:
    release:
      value: Vault 1.18 and later
      grade: vendor
      source: hashicorp/raft 1.7, physical/raft/raft.go, physical/consul/consul.go, Consul's api/lock.go, and kills, freezes and graceful shutdowns measured on Vault 2.0.1 with integrated storage
      note: A standby that has just been unsealed has a first timeout three times as long. That is not modeled.
    storage:
      value: raft
      grade: vendor
      source: "Vault documentation, integrated storage: recommended for new clusters"
      note: With the lock in Consul, replacing a killed server takes three quarters of a minute.
    servers:
      value: 3
      grade: assumed
      source: the smallest cluster that survives the loss of one server. Five servers are recommended for production
    performanceMultiplier:
      value: 5
      grade: vendor
      source: "Vault documentation, integrated storage: performance_multiplier defaults to 0, which acts like 5, and 1 is recommended for production"
    forwards:
      value: false
      grade: assumed
      source: a load balancer sends requests only to the active server
      note: If standbys forward requests, an unresponsive server causes a 30s outage even with a multiplier of 1 (measured with Vault 2.0.1).
    sessionTtl:
      value: 15s
      grade: vendor
      source: "Vault documentation, Consul storage backend: session_ttl 15s"
    sessionTtlMin:
      value: 10s
      grade: vendor
      source: "Consul agent configuration: session_ttl_min 10s"
    clients:
      silenceTo:
        value: 60s
        grade: vendor
        source: "hashicorp/vault api/client.go: a request times out after 60s"
      retry:
        value: 1s
        grade: vendor
        source: "hashicorp/vault api/client.go: RetryWaitMin 1000ms"
      retryMost:
        value: 1500ms
        grade: vendor
        source: "hashicorp/vault api/client.go: RetryWaitMax 1500ms"
