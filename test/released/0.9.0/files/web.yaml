title: Do four web servers carry the busy hour, two of them old?
architecture: active-active
service: {demand: 250/s, capacityPerNode: 100/s, minimum: 60%}
nodeClasses:
  - {name: new, count: 2, failures: {hardware: {}, os: {}}}
  - {name: old, count: 2, failures: {hardware: {life: 1y}}}
repair: 8h
detection: 3s
takeover: immediate
coverage: 100%
survivorsFailWhileDown: true
cascade: {power: 1}
pattern: {months: [90%, 90%, 90%, 90%, 90%, 90%, 90%, 90%, 90%, 90%, 100%, 100%]}
requests: {takes: 10ms, p99: 500ms}
disruptions: [{kind: first-year}]
