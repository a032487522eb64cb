/** The flags that take each kind of value. Help shows the kind after the flag: `--rto <duration>`. */
const FLAGS_BY_PLACEHOLDER: Readonly<Record<string, string>> = {
  duration: `mtbf mttr detection failover-time heartbeat timeout horizon warmup rto rpo length max-time longer-than window for
    forecast backup-every backup-takes write-within latency-p99 request-time delivery client-timeout restart-time checkpoint-every checkpoint-takes reboot-time start-time
    site-loss-every new-servers-in`,
  n: `nodes gpus need spares zones sites regions crews years runs run trials outage max-events max-states max-nodes
    max-sites workers services concurrency client-retries people missed-heartbeats`,
  percent:
    "availability minimum max-utilization failover-success compliance precision growth host-overhead daily-change",
  file: "csv chart report out save diff sarif junit evidence history quotes measured tiers restores",
  name: `arch platform service cluster history-service slo-name environment prices repair-contract cause fault method draw
    format to timezone env sheet model`,
  list: "survive price-lists distances repair-contracts architectures platforms waive seeds keep-services",
  "name=value": "set columns severities phases",
  "name=values": "vary",
  "true|false": "third-site count-site-loss cloud settings new-practices safeguards automatic-site-failover downgrades",
  cost: "downtime-cost data-loss-cost data-value budget power-price server-price array-price",
  rate: "demand capacity-per-node restore-rate write-rate link start-rate exchange-rate",
  date: "since until from date",
  factor: "season peak write-peak overcommit memory-overcommit",
  kind: "state standby quorum witness clients storage order-every load-unit recovery-strategy replica-kind recovery-space",
  level: "impact fail-on",
  event: "rto-from rto-at",
  spec: "stalls partitions fencing immutable-copy upgrades host owned license extra-cost",
  target: "slo degraded",
  condition: "threshold",
  days: "days",
  design: "today",
  folder: "keep",
  revision: "base",
  "from-to": "hours",
  "i/n": "shard",
  order: "dates",
  place: "recovery-place backup-in",
  scope: "covers scope",
  size: "data-size",
  text: "seed title",
  time: "fault-at",
  unit: "time-unit latency-unit",
  url: "queue",
};

/** Returns the kind of value that a flag takes, or "value" if it is not listed. */
export const getFlagPlaceholder = (flag: string): string =>
  Object.entries(FLAGS_BY_PLACEHOLDER).find(([, flags]) => flags.split(/\s+/).includes(flag))?.[0] ?? "value";
