# pg_auto_failover: when the monitor declares a primary unhealthy, and how long it then waits for it to stop.
platforms:
  pg-auto-failover:
    release:
      value: pg_auto_failover 2.0 to 2.2
      grade: vendor
      source: group_state_machine.c and health_check_worker.c, and 72 faults measured on 2.0
    period:
      value: 5s
      grade: vendor
      source: "pg_auto_failover.c of 2.2: health_check_period 5000"
    timeout:
      value: 5s
      grade: vendor
      source: "pg_auto_failover.c of 2.2: health_check_timeout 5000"
    retries:
      value: 2
      grade: vendor
      source: "pg_auto_failover.c of 2.2: health_check_max_retries 2"
    retryDelay:
      value: 2s
      grade: vendor
      source: "pg_auto_failover.c of 2.2: health_check_retry_delay 2000"
    unhealthy:
      value: 20s
      grade: vendor
      source: "pg_auto_failover.c of 2.2: node_considered_unhealthy_timeout 20000"
    demote:
      value: 30s
      grade: vendor
      source: "pg_auto_failover.c of 2.2: primary_demote_timeout 30000"
    clients:
      silenceTo:
        value: 30s
        grade: assumed
        source: the longest wait that most connection pools and proxies allow
      connect:
        value: 10s
        grade: vendor
        source: "pgjdbc PGProperty.java: connectTimeout 10"
      retry:
        value: 1s
        grade: assumed
        source: the application retries once a second
        note: The connection string lists all servers, and the driver looks for one that accepts writes.
