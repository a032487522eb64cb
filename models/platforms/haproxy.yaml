# HAProxy: how quickly health checks mark a server down.
platforms:
  haproxy:
    release:
      value: HAProxy 2.6 and later
      grade: vendor
      source: doc/configuration.txt, and 127 failovers measured on HAProxy 2.6.12
    inter:
      value: 2s
      grade: vendor
      source: "haproxy doc/configuration.txt: inter 2000"
    fall:
      value: 3
      grade: vendor
      source: "haproxy doc/configuration.txt: fall 3"
    asks:
      value: connection
      grade: vendor
      source: "haproxy doc/configuration.txt: a check only opens a connection, unless option httpchk or another check type is set"
      note: The kernel still accepts connections for a frozen process, so a TCP check never detects a freeze.
    timeoutConnect:
      value: 5s
      grade: vendor
      source: "haproxy doc/configuration.txt: there is no default, and the manual's example uses 5s"
    check:
      value: true
      grade: assumed
      source: usual in production. Without check, a server always counts as available (doc/configuration.txt)
    clients:
      retry:
        value: 0s
        grade: assumed
        source: requests are independent, so the first one after recovery succeeds without a retry delay
        note: HAProxy's health checks are what redirects clients, and they already count toward the recovery time.
