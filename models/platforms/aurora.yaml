# Amazon Aurora with a replica.
platforms:
  aurora:
    release:
      value: the service of 2023
      grade: vendor
      source: Amazon Aurora user guide
    from:
      value: 15s
      grade: assumed
      source: half of the 30s within which a failover often completes, according to the Aurora user guide
    to:
      value: 60s
      grade: vendor
      source: "Amazon Aurora user guide (copy of 2023): typically under 60s, often under 30s"
      note: Without a replica, the instance is recreated, which takes under 10 minutes.
    patience:
      value: 7.5s
      grade: assumed
      source: half of the minimum failover time. AWS does not publish how long it waits before failing over
    orderedFrom:
      value: 7s
      grade: derived
      source: "zatoima.github.io/en/aws-aurora-failover-time-test: writes to Aurora PostgreSQL stopped for 13, 11, 16, 10 and 12s"
      note: The value excludes the 3s that DNS and the next retry add on average. The clients settings cover those.
    orderedTo:
      value: 13s
      grade: derived
      source: "zatoima.github.io/en/aws-aurora-failover-time-test: writes to Aurora PostgreSQL stopped for 13, 11, 16, 10 and 12s"
      note: The value excludes the 3s that DNS and the next retry add on average. The clients settings cover those.
    clients:
      ttl:
        value: 5s
        grade: vendor
        source: "Amazon Aurora MySQL database administrator’s handbook, DNS caching: the DNS TTL is 5s"
        note: A JVM caches DNS lookups for 30s, or forever (networkaddress.cache.ttl).
      silenceTo:
        value: 30s
        grade: assumed
        source: the longest wait that most connection pools allow (HikariCP connectionTimeout 30s)
        note: Without socketTimeout, a JDBC driver waits until TCP times out, about 15 minutes.
      connect:
        value: 10s
        grade: vendor
        source: "pgjdbc PGProperty.java: connectTimeout 10"
      retry:
        value: 1s
        grade: assumed
        source: the application retries once a second
