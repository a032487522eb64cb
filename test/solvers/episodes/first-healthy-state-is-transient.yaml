# Once the cluster has left its first healthy state, it never returns there.
architecture: orchestrated
nodes: 3
pods:
  count: 3
  perNode: 2
  need: 2
node:
  failures:
    hardware:
      mtbf:
        exponential: 4300h
      detection:
        exponential: 0.17h
      mttr:
        exponential: 0.5h
      crew: true
      parts:
        count: 2
        swap:
          exponential: 15h
detection:
  exponential: 0.076h
failover:
  exponential: 0.0057h
coverage: 100%
manualRecovery:
  exponential: 0.52h
takeoverFailed: waits for a person
crews: 1
autoscaling:
  launch:
    exponential: 0.15h
  capacityError: 0%
  retry:
    exponential: 0.76h
