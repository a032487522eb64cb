# A PostgreSQL cluster of CloudNativePG, a Kafka cluster of Strimzi, and Redis with a sentinel in each pod.
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata: {name: db, namespace: shop}
spec:
  instances: 2
  postgresql:
    synchronous: {method: any, number: 1}
  storage: {size: 20Gi}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata:
  name: nodes
  namespace: shop
  labels: {strimzi.io/cluster: events}
spec:
  replicas: 3
  roles: [controller, broker]
  storage: {type: persistent-claim, size: 100Gi}
---
apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata: {name: events, namespace: shop}
spec:
  kafka:
    config:
      default.replication.factor: 3
      min.insync.replicas: 2
---
apiVersion: v1
kind: ConfigMap
metadata: {name: cache, namespace: shop}
data:
  sentinel.conf: |
    sentinel monitor cache cache-0.cache 6379 2
    sentinel down-after-milliseconds cache 5000
    sentinel auth-pass cache hunter2
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: cache, namespace: shop}
spec:
  replicas: 3
  template:
    spec:
      containers:
        - name: redis
          image: redis:7
          args: [--requirepass, hunter2]
        - name: sentinel
          image: redis:7
          command: [redis-sentinel, /etc/redis/sentinel.conf]
      volumes:
        - {name: config, configMap: {name: cache}}
