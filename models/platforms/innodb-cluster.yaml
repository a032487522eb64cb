# MySQL InnoDB Cluster: Group Replication with a single primary, and MySQL Router.
platforms:
  innodb-cluster:
    release:
      value: MySQL 8.0.21 and later
      grade: vendor
      source: gcs_xcom_control_interface.cc, and 4 failovers measured on MySQL 9.5.0
    unreachable:
      value: 5s
      grade: vendor
      source: "MySQL manual, group-replication-responses-failure-expel: an unresponsive member is suspected after 5s"
    expel:
      value: 5s
      grade: vendor
      source: "MySQL manual: group_replication_member_expel_timeout 5 since 8.0.21"
      note: The check that expels members runs every 15s, so all values from 1s to 15s take equally long. Only 0s is faster.
    router:
      value: 500ms
      grade: assumed
      source: MySQL Router refreshes the topology every half second
    clients:
      retry:
        value: 1s
        grade: assumed
        source: the application retries once a second
        note: MySQL Router closes connections to a member that is no longer the primary.
