# Nomad servers: how quickly they elect a new leader.
platforms:
  nomad-servers:
    release:
      value: Nomad 1.9 and later
      grade: vendor
      source: hashicorp/raft 1.7 (with pre-vote), nomad/leader.go, and kills, freezes and graceful shutdowns measured on Nomad 1.11.3
    servers:
      value: 3
      grade: assumed
      source: the smallest cluster that survives the loss of one server
    raftMultiplier:
      value: 1
      grade: vendor
      source: "hashicorp/nomad command/agent: DefaultRaftMultiplier 1"
    roundTrip:
      value: 1ms
      grade: assumed
      source: servers in one rack, including the disk writes on both sides
    clients:
      retry:
        value: 156.25ms
        grade: vendor
        source: "hashicorp/nomad nomad/rpc.go: while there is no leader, a request waits up to a sixteenth of RPCHoldTimeout (5s) before it is retried"
      jitter:
        value: 100%
        grade: vendor
        source: "hashicorp/nomad helper.RandomStagger: the wait is random, up to twice the mean retry delay"
