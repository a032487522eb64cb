// For each rule, a repository that breaks it and a similar one that does not.

import type { RuleCode } from "../../src/review/model/rules.js";
import { readExampleFile } from "./importHelpers.js";
import { workload } from "./repository/repositoryHelpers.js";

export type Files = Readonly<Record<string, string>>;
type Case = readonly [broken: Files, clean: Files];

/** Builds a case from the files for two values. */
const vary = <T>(build: (value: T) => Files, broken: T, clean: T): Case => [build(broken), build(clean)];
/** Builds a case from a line that breaks the rule. */
const add = (build: (line: string) => Files, line: string): Case => vary(build, line, "");
/** Builds a case from a line without which the rule is broken. */
const lack = (build: (line: string) => Files, line: string): Case => vary(build, "", line);
const repeat = (count: number, format: (i: number) => string): string[] =>
  Array.from({ length: count }, (_, i) => format(i + 1));

const etcd = (members: number, more = ""): Files => ({
  "etcd.yml": `initial-cluster: ${repeat(members, (i) => `m${i}=http://10.0.0.${i}:2380`).join()}\n${more}`,
});
const etcd3 = (more: string) => etcd(3, more);
const patroni = (dcs: string, more = ""): Files => ({
  "patroni.yml": `scope: pg\nrestapi: {}\nbootstrap:\n  dcs: {${dcs}}\n${more}`,
});
const kafka = (settings: string): Files => ({
  "server.properties": `process.roles=broker,controller\nnode.id=1\ncontroller.quorum.voters=1@a:9093,2@b:9093,3@c:9093\n${settings}\n`,
});
const mongo = (third: string): Files => ({
  "rs.json": `{"_id": "rs", "members": [{"host": "a:1"}, {"host": "b:1"}, {"host": "c:1"${third}}]}`,
});
const sentinel = (quorum: number): Files => ({ "sentinel.conf": `sentinel monitor m 10.0.0.1 6379 ${quorum}\n` });

const corosync = (nodes: number, quorum = "", node = ""): Files => ({
  "corosync.conf": `totem {\nversion: 2\n}\nnodelist {\n${repeat(nodes, (i) => `node {\nring0_addr: 10.0.0.${i}\n${node}\n}\n`).join("")}}\nquorum {\nprovider: corosync_votequorum\n${quorum}\n}\n`,
});
const quorumOf = (nodes: number) => (quorum: string) => corosync(nodes, quorum);
const device = (host: string) => corosync(2, `device {\nmodel: net\nnet {\nhost: ${host}\n}\n}`);
const cib = ({
  nodes = 3,
  more = "",
  fence = "stonith:fence_ipmilan",
  properties = "stonith-enabled=true",
}): Files => ({
  "cib.conf": `${repeat(nodes, (i) => `node n${i}\n`).join("")}primitive web ocf:heartbeat:apache op monitor interval=10s ${more}\nprimitive fence ${fence}\nproperty cib-bootstrap-options: ${properties}\n`,
});
const resources = (more: string) => cib({ more });
const FILE_SYSTEM = "\nprimitive fs ocf:heartbeat:Filesystem op monitor interval=10s\n";

const haproxy = ({ servers = 2, check = "check", more = "", port = 80 }): Files => ({
  "haproxy.cfg": `listen web\n  bind :80\n  ${more}\n${repeat(servers, (i) => `  server s${i} 10.0.0.${i}:${port} ${check}\n`).join("")}`,
});
const nginx = (more: string): Files => ({
  "nginx.conf": `upstream web {\n  server a;\n  server b;\n}\nserver {\n  location / {\n    proxy_pass http://web;\n    ${more}\n  }\n}\n`,
});
const vrrp = (settings: string, script = "") =>
  `vrrp_script ok {\n  script /bin/ok\n  ${script}\n}\nvrrp_instance a {\n  state MASTER\n  virtual_router_id 51\n  virtual_ipaddress {\n    10.0.0.9\n  }\n  ${settings}\n}\n`;
const track = (name: string) => `track_script {\n${name}\n}`;
const keepalived = (settings: string, script = ""): Files => ({ "keepalived.conf": vrrp(settings, script) });

const compose = (settings: string, image = "shop/web"): Files => ({
  "compose.yaml": `services:\n  web: {image: ${image}, ports: ["80:80"], ${settings}}\n`,
});
const swarm = (deploy: string, more = "", image?: string) =>
  compose(`deploy: {placement: {max_replicas_per_node: 1}, ${deploy}}, ${more}`, image);

const object = (apiVersion: string, kind: string, body: object, name = "web"): string =>
  `---\n${Object.entries({ apiVersion, kind, metadata: { name }, ...body })
    .map(([key, value]) => `${key}: ${JSON.stringify(value)}\n`)
    .join("")}`;
const LABELS = { matchLabels: { app: "web" } };
const pods = ({ kind = "Deployment", spec = {}, pod = {}, container = {}, more = "" }): Files => {
  const containers = [{ name: "web", image: "shop/web", ports: [{ containerPort: 80 }], ...container }];
  const template = { metadata: { labels: { app: "web" } }, spec: { containers, ...pod } };
  return { "web.yaml": object("apps/v1", kind, { spec: { replicas: 2, selector: LABELS, template, ...spec } }) + more };
};
const beside = (more: string) => pods({ more });
const nodes = (zones: readonly string[], ready = "True"): string =>
  zones
    .map((zone, i) =>
      object("v1", "Node", {
        metadata: { name: `n${i}`, labels: { "topology.kubernetes.io/zone": zone } },
        status: {
          allocatable: { cpu: 2, memory: "8Gi" },
          conditions: [{ type: "Ready", status: i === 0 ? ready : "True" }],
        },
      }),
    )
    .join("");
/** A dump of the Deployment and its two pods. */
const running = (ready: number) =>
  beside(
    repeat(2, (i) =>
      object("v1", "Pod", {
        metadata: { name: `web-x-${i}`, ownerReferences: [{ kind: "ReplicaSet", name: "web-x", controller: true }] },
        status: { phase: "Running", conditions: [{ type: "Ready", status: i <= ready ? "True" : "False" }] },
      }),
    ).join(""),
  );
const requesting = (cpu: number) => pods({ container: { resources: { requests: { cpu } } }, more: nodes(["a", "b"]) });
const spread = (app: string) => {
  const rule = { maxSkew: 1, topologyKey: "kubernetes.io/hostname", whenUnsatisfiable: "DoNotSchedule" };
  return pods({ pod: { topologySpreadConstraints: [{ ...rule, labelSelector: { matchLabels: { app } } }] } });
};
const budget = (maxUnavailable: number) =>
  object("policy/v1", "PodDisruptionBudget", { spec: { selector: LABELS, maxUnavailable } });
const webhook = (failurePolicy: string) => {
  const rules = [{ operations: ["*"], apiGroups: ["*"], apiVersions: ["*"], resources: ["pods"] }];
  const webhooks = [{ failurePolicy, rules, clientConfig: { service: { name: "web" } } }];
  return beside(object("admissionregistration.k8s.io/v1", "MutatingWebhookConfiguration", { webhooks }));
};
const ceph = (size: number): Files => ({
  "ceph.yaml":
    object("ceph.rook.io/v1", "CephCluster", { spec: { mon: { count: 3 } } }) +
    object("ceph.rook.io/v1", "CephBlockPool", { spec: { replicated: { size } } }),
});
export const shop = (apiReplicas: number): Files => ({
  "web.yaml": workload("web", 2, { API_URL: "http://api" }),
  "api.yaml": workload("api", apiReplicas),
});

const resource = (type: string, ...lines: string[]): string => `resource "${type}" "a" {\n${lines.join("\n")}\n}\n`;
const terraform = (...blocks: string[]): Files => ({ "main.tf": blocks.join("") });
const rds = (line: string) => terraform(resource("aws_db_instance", 'engine = "postgres"', line));
const failoverGroup = (mode: string, address: string) =>
  terraform(
    resource("azurerm_mssql_server"),
    resource("azurerm_mssql_database", "server_id = azurerm_mssql_server.a.id"),
    resource(
      "azurerm_mssql_failover_group",
      "databases = [azurerm_mssql_database.a.id]",
      `read_write_endpoint_failover_policy {\nmode = "${mode}"\n}`,
    ),
    resource("azurerm_linux_web_app", `app_settings = { DB_HOST = ${address} }`),
  );
const LISTENER = "azurerm_mssql_failover_group.a.name";
const plan = (from: string, to: string): Case =>
  vary((text) => ({ "plan.json": readExampleFile("tfplan.json").replace(from, text) }), to, from);
const changing = (action: string) =>
  `"resource_changes": [{"address": "aws_db_instance.orders", "change": {"actions": ["${action}"]}}], "planned_values"`;

/** The rules that only a simulation or a second revision can decide, each with the file in this folder that tests it. */
export const EVALUATED_RULES = {
  "failover-exceeds-rto": "commands.test.ts",
  "load-carried": "proxyOverload.test.ts",
  "load-inconclusive": "proxyOverload.test.ts",
  "overload-collapse": "proxyOverload.test.ts",
  "survivors-overloaded": "proxyOverload.test.ts",
  "needed-service-lost": "rules.test.ts",
  "request-path-broken": "repository/requestPaths.test.ts",
} as const;

export const RULE_CASES: Readonly<Record<Exclude<RuleCode, keyof typeof EVALUATED_RULES>, Case>> = {
  "cannot-be-built": add(
    (more) => ({ ...shop(2), "kustomization.yaml": `resources: [web.yaml, api.yaml${more}]` }),
    ", db.yaml",
  ),
  "cannot-be-read": add((more) => ({ ...shop(2), "api.yaml": workload("api", 2) + more }), "bad: ["),
  "down-now": vary(running, 0, 1),
  "pods-not-ready": vary(running, 1, 2),
  "scaled-to-zero": vary(shop, 0, 2),

  "does-not-start": vary(etcd3, "name: other", "name: m1"),
  "files-disagree": vary((count) => ({ ...corosync(3), ...cib({ nodes: count }) }), 2, 3),
  "setting-ignored": add((more) => patroni("", more), "ttl: 30"),
  "setting-refused": vary(etcd3, "election-timeout: 100", "election-timeout: 1000"),
  "setting-rewritten": vary(patroni, "ttl: 20", "ttl: 30"),

  "unknown-count": vary(
    (count) => terraform(resource("aws_ecs_service", `desired_count = ${count}`)),
    "data.external.a.result.count",
    "2",
  ),
  "no-standby": lack(rds, "multi_az = true"),
  "not-spread": [pods({}), spread("web")],
  "one-gateway": plan('"aws_db_instance"', '"aws_nat_gateway"'),
  "one-host": [compose(""), swarm("replicas: 2")],
  "one-zone": vary((zone) => beside(nodes(["a", zone])), "a", "b"),
  "zonal-storage": vary(
    (tier) =>
      terraform(
        resource("google_filestore_instance", `tier = "${tier}"`),
        resource("google_cloud_run_service", "nfs = google_filestore_instance.a.id"),
      ),
    "ZONAL",
    "REGIONAL",
  ),
  "rule-selects-nothing": vary(spread, "wbe", "web"),
  "service-selects-nothing": vary(
    (app) => beside(object("v1", "Service", { spec: { selector: { app } } })),
    "we",
    "web",
  ),
  "single-balancer": [haproxy({}), { ...haproxy({}), ...keepalived("") }],
  "single-link": lack((link) => corosync(3, "", link), "ring1_addr: 10.0.1.1"),
  "single-replica": vary(shop, 1, 2),
  "single-server": vary((servers) => haproxy({ servers }), 1, 2),

  "arbiter-in-majority": add(mongo, ', "arbiterOnly": true'),
  "deciding-voter": vary(quorumOf(2), "auto_tie_breaker: 1", "two_node: 1"),
  "even-voters": vary(etcd, 4, 3),
  "expected-votes": add(quorumOf(3), "expected_votes: 5"),
  "forces-new-cluster": add(etcd3, "force-new-cluster: true"),
  "no-spare-sentinel": vary(sentinel, 3, 2),
  "node-twice": add((id) => corosync(3, "", id), "nodeid: 1"),
  "quorum-ignored": add((policy) => cib({ properties: `stonith-enabled=true ${policy}` }), "no-quorum-policy=ignore"),
  "quorum-out-of-reach": add(quorumOf(3), "expected_votes: 9"),
  "single-voter": vary(etcd, 1, 3),
  "strict-without-spare": add(
    (strict) => patroni(`synchronous_mode: true, ${strict}`),
    "synchronous_mode_strict: true",
  ),
  "too-few-copies": add(kafka, "offsets.topic.replication.factor=1\nmin.insync.replicas=2"),
  "two-node-of-many": vary((count) => corosync(count, "two_node: 1"), 3, 2),
  "witness-shares-fate": vary(device, "10.0.0.1", "10.0.0.3"),

  "fence-race": lack(
    (delay) => cib({ nodes: 2, fence: `stonith:fence_ipmilan ${delay}` }),
    "params pcmk_delay_base=15s",
  ),
  "no-fence-device": [cib({ fence: "stonith:external/ssh" }), cib({})],
  "no-fencing": [cib({ properties: "stonith-enabled=false" }), cib({})],
  "no-watchdog": vary((mode) => patroni("", `watchdog: {mode: ${mode}}`), "off", "required"),
  "stop-ignored": add(resources, "op stop on-fail=ignore"),
  "two-masters": add((more) => ({ "a.conf": vrrp(""), "b.conf": vrrp(more) }), "advert_int 3"),
  "two-node-needs-fencing": [corosync(2, "two_node: 1"), { ...corosync(2, "two_node: 1"), ...cib({ nodes: 2 }) }],
  "two-node-without-fencing": [cib({ nodes: 2, properties: "stonith-enabled=false" }), cib({ nodes: 2 })],

  "check-only-connects": lack((check) => haproxy({ more: `mode http\n  ${check}` }), "option httpchk"),
  "check-too-hasty": vary((inter) => haproxy({ check: `check inter ${inter}` }), "2", "2s"),
  "health-check-unheeded": plan('"ELB"', '"EC2"'),
  "no-health-check": lack((check) => haproxy({ check }), "check"),
  "no-monitor": lack(
    (monitor) => resources(`\nprimitive db ocf:heartbeat:pgsql ${monitor}`),
    "op monitor interval=10s",
  ),
  "no-probe": [
    pods({}),
    pods({ container: { readinessProbe: { tcpSocket: { port: 80 } }, livenessProbe: { tcpSocket: { port: 80 } } } }),
  ],
  "no-role-check": lack((more) => haproxy({ more, port: 5432 }), "option httpchk GET /primary"),
  "nothing-tracked": lack(keepalived, track("ok")),
  "unknown-script": vary(keepalived, track("ko"), track("ok")),
  "weight-never-moves": add((weight) => keepalived(`priority 255\n${track("ok")}`, weight), "weight -20"),
  "weight-unchecked": add((weight) => keepalived(track("ok"), weight), "weight -20"),

  "leftover-constraint": add(resources, "\nlocation cli-ban-web-on-n1 web -inf: n1"),
  "listener-bypassed": vary(
    (address) => failoverGroup("Automatic", address),
    "azurerm_mssql_server.a.fully_qualified_domain_name",
    LISTENER,
  ),
  "manual-region-failover": vary((mode) => failoverGroup(mode, LISTENER), "Manual", "Automatic"),
  "no-automatic-failover": add(patroni, "pause: true"),
  "no-restart": lack(compose, "restart: always"),
  "no-room": vary(requesting, 1.5, 0.5),
  "node-in-standby": add(resources, "\nnode n4 attributes standby=on"),
  "node-not-ready": vary((ready) => beside(nodes(["a", "b", "c"], ready)), "False", "True"),
  "not-for-a-swarm": vary(
    (condition) => compose(`deploy: {restart_policy: {condition: ${condition}}}`),
    "always",
    "any",
  ),
  "port-taken": add(compose, "scale: 2"),
  "rejoins-by-hand": vary(resources, "params AUTOMATED_REGISTER=false", "params AUTOMATED_REGISTER=true"),
  "restarts-end": add((limit) => swarm(`restart_policy: {${limit}}`), "max_attempts: 3"),
  "requests-not-retried": add(nginx, "proxy_next_upstream off;"),
  "resources-not-grouped": lack((group) => resources(FILE_SYSTEM + group), "group all fs web"),
  "resources-not-ordered": lack(
    (order) => resources(`${FILE_SYSTEM}colocation c inf: web fs\n${order}`),
    "order o Mandatory: fs web",
  ),
  "restart-only-on-failure": vary(compose, "restart: on-failure", "restart: always"),
  "slow-connect-timeout": lack(nginx, "proxy_connect_timeout 5s;"),
  "sessions-not-cut": lack(
    (cut) => haproxy({ more: "option httpchk GET /primary", check: `check ${cut}` }),
    "on-marked-down shutdown-sessions",
  ),
  "stays-on-lost-node": vary((kind) => pods({ kind }), "StatefulSet", "Deployment"),
  unmanaged: add(resources, "meta is-managed=false"),
  unschedulable: vary(requesting, 64, 0.5),

  "deploy-downtime": vary((type) => pods({ spec: { strategy: { type } } }), "Recreate", "RollingUpdate"),
  "killed-while-starting": vary(
    (seconds) =>
      pods({
        container: { command: ["sh", "-c", `sleep ${seconds}; app`], livenessProbe: { tcpSocket: { port: 80 } } },
      }),
    90,
    1,
  ),
  "webhook-blocks-itself": vary(webhook, "Fail", "Ignore"),

  "budget-blocks-drain": vary(beside, budget(0), budget(1)),
  "no-budget": lack(beside, budget(1)),

  "data-not-kept": lack((volumes) => compose(volumes, "postgres"), "volumes: [data:/var/lib/postgresql/data]"),
  "database-replaced": plan('"planned_values"', changing("delete")),
  "no-backups": vary(rds, "backup_retention_period = 0", "backup_retention_period = 7"),
  "unclean-election": add(kafka, "unclean.leader.election.enable=true"),
  "unreplicated-topics": vary(kafka, "default.replication.factor=1", "default.replication.factor=3"),
  "two-copies": vary(ceph, 2, 3),
  "volume-stays-behind": vary(
    (volume) => ({
      "compose.yaml": `${swarm("", 'volumes: ["data:/data"]', "postgres")["compose.yaml"]}volumes: {data: {${volume}}}\n`,
    }),
    "",
    "driver: rexray/ebs",
  ),
};
