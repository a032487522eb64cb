// @module-tag deep
import { expect, it } from "vitest";
import { isGateFailed } from "../../../src/cli/checkGate.js";
import { sampleCases } from "../../sampling.js";
import { commitAll, compareFiles, runIn, workload, writeRepository } from "./repositoryHelpers.js";
import { applyEdit, PATH_EDITS } from "./requestPathEdits.js";

type Files = Record<string, string>;

/** The number of replicas of each service in a chain of calls. Users reach the first. */
type Chain = readonly (readonly [name: string, replicas: number | "deleted" | "invalid"])[];

const NOTATIONS = {
  Kubernetes: (chain: Chain): Files =>
    writeEach(chain, "yaml", (name, count, next) => workload(name, count, next ? { NEXT_URL: `http://${next}` } : {})),
  Compose: (chain: Chain): Files => ({
    "compose.yaml": `services:\n${Object.values(
      writeEach(
        chain,
        "",
        (name, count, next) => `  ${name}:
    image: shop/${name}
    restart: always
    deploy: {replicas: ${count}}
    ${name === "web" ? 'ports: ["80"]' : "expose: [80]"}
    ${next ? `environment: {NEXT_URL: "http://${next}"}` : ""}\n`,
      ),
    ).join("")}`,
  }),
  Terraform: (chain: Chain): Files => ({
    "lb.tf": `resource "aws_lb" "front" {}
resource "aws_lb_target_group" "web" {}
resource "aws_lb_listener" "front" {
  load_balancer_arn = aws_lb.front.arn
  default_action { target_group_arn = aws_lb_target_group.web.arn }
}\n`,
    ...writeEach(
      chain,
      "tf",
      (name, count, next) => `resource "aws_ecs_task_definition" "${name}" {
  container_definitions = jsonencode([{ name = "${name}", image = "shop/${name}", environment = [
    ${next ? `{ name = "NEXT_URL", value = "http://${next}" }` : ""}
  ] }])
}
resource "aws_ecs_service" "${name}" {
  launch_type = "FARGATE"
  desired_count = ${count}
  task_definition = aws_ecs_task_definition.${name}.arn
  service_connect_configuration {
    service { discovery_name = "${name}" }
  }
  ${name === "web" ? "load_balancer { target_group_arn = aws_lb_target_group.web.arn }" : ""}
}\n`,
    ),
  }),
};

const writeEach = (chain: Chain, type: string, write: (name: string, count: number, next?: string) => string): Files =>
  Object.fromEntries(
    chain.flatMap(([name, count], i) => {
      const text = write(name, typeof count === "number" ? count : 1, chain[i + 1]?.[0]);
      return count === "deleted" ? [] : [[`${name}.${type}`, count === "invalid" ? `${text}bad: [\n` : text]];
    }),
  );

/** Edits of hasim.yaml that would let a change pass if only its own file counted. */
const EXCUSES: readonly ((target: string, name: string) => Files)[] = [
  () => ({}),
  () => ({ "hasim.yaml": "availability: 50%" }),
  (target, name) => ({ "hasim.yaml": `${target}services: {${name}: {ignore: true}}` }),
  (target, name) => ({ "hasim.yaml": `${target}ignore: ["${name}.*"]` }),
];

const GENERATED = Object.keys(NOTATIONS).flatMap((notation, i) => [i, i + 4].map((n) => [notation, n] as const));

it.each(sampleCases(6, GENERATED))(
  "generated repositories in %s never show a worse change as better, or pass a harsher one (case %i)",
  async (notation, n) => {
    const write = NOTATIONS[notation];
    const chain = ["web", "api", "tax"].slice(0, 2 + (n % 2)).map((name) => [name, 2 + (n % 3)] as const);
    const [victim] = chain[(n + 1) % chain.length]!;
    // The base meets the first target and misses the last.
    const target = `availability: ${["99%", "99.99%", "99.99999999%"][n % 3]}\n`;
    const base = { ...write(chain), "hasim.yaml": target };
    const failed = new Set<string>();
    for (const [i, edit] of ([1, 0, "invalid", "deleted"] as const).entries()) {
      const files = write(chain.map(([name, count]) => [name, name === victim ? edit : count]));
      const isExcused = (n + i) % 2 === 0;
      const settings = isExcused ? EXCUSES[(n + (i >> 1)) % 4]!(target, victim) : { "hasim.yaml": target };
      const { review, comparison } = await compareFiles(base, { ...files, ...settings });
      const { before, after } = comparison.downtimePerYear;
      const label = `${victim}: ${edit}, ${JSON.stringify(settings)}`;
      expect(after ?? Number.POSITIVE_INFINITY, label).toBeGreaterThanOrEqual(before!);
      expect([comparison.resolvedFindings, comparison.newlyMetTargets], label).toEqual([[], []]);
      expect(Boolean(comparison.settingsChanges?.length), label).toBe(isExcused);
      for (const gate of ["missed-target", "new-finding"] as const) {
        if (isGateFailed([gate], review, comparison)) failed.add(gate);
        else expect([edit, failed.has(gate)], `${gate} passes ${label}`).toEqual([1, false]);
      }
      // Without a base, nothing shows that an entry point ever existed.
      if (edit !== 1 && !isExcused && (edit !== "deleted" || victim !== "web"))
        expect(isGateFailed(["missed-target"], review, undefined), label).toBe(true);
    }
  },
);

const BREAKING_EDITS = Object.entries(PATH_EDITS).flatMap(([system, [files, edits]]) =>
  edits.filter(([, outcome]) => outcome !== "passes").map((edit, n) => ({ system, title: edit[0], files, edit, n })),
);

it.each(sampleCases(36, BREAKING_EDITS))(
  "a broken path never passes or looks better, whatever the target and excuse: $system, $title",
  async ({ files, edit, n }) => {
    const target = `availability: ${["99.99999999%", "99%", "99.99%"][n % 3]}\n`;
    const base = { ...files, "hasim.yaml": target };
    const excuses = [target, "availability: 50%", `${target}services: {web: {optional: true}, api: {optional: true}}`];
    for (const settings of excuses) {
      const { review, comparison } = await compareFiles(base, { ...applyEdit(base, edit), "hasim.yaml": settings });
      const { before, after } = comparison.downtimePerYear;
      expect(after ?? Number.POSITIVE_INFINITY, settings).toBeGreaterThanOrEqual(before!);
      expect([comparison.resolvedFindings, comparison.newlyMetTargets], settings).toEqual([[], []]);
      for (const gate of ["missed-target", "new-finding"] as const)
        expect(isGateFailed([gate], review, comparison), `${gate} with ${settings}`).toBe(true);
    }
  },
);

const writeShop = (api: Chain[number][1]): Files => ({
  ...NOTATIONS.Kubernetes([
    ["web", 3],
    ["api", api],
  ]),
  "hasim.yaml": "availability: 99.9%\n",
});

it.each(
  sampleCases(3, [
    [0, "missed"],
    ["invalid", "inconclusive"],
    ["deleted", "inconclusive"],
  ] as const),
)("check and run agree on a needed service that is %s: %s", async (api, verdict) => {
  const folder = writeRepository(writeShop(api));
  for (const command of ["check . --fail-on missed-target", "run . --runs 20"]) {
    const { code, stdout } = await runIn(folder, `${command} --json`);
    expect([code, JSON.parse(stdout).assessment.targets[0].verdict], command).toEqual([1, verdict]);
  }
  expect((await runIn(folder, "check .")).stdout).not.toContain("none found");
});

it.each([
  ["matches no pod", (text: string) => text.replace("{selector: {app: api}", "{selector: {app: apo}")],
  ["is deleted", (text: string) => text.split("---")[0]!],
])("misses the target if a needed Service %s", async (_, edit) => {
  const base = writeShop(3);
  const { comparison } = await compareFiles(base, { ...base, "api.yaml": edit(base["api.yaml"]!) });
  expect(comparison).toMatchObject({ lostServices: ["api"], newlyMissedTargets: [{ verdict: "missed" }] });
});

it("does not let a change make a service optional while it weakens it", async () => {
  const settings = "scope: cluster\navailability: 99.999%\n";
  const { review, comparison } = await compareFiles(
    { ...writeShop(3), "hasim.yaml": settings },
    { ...writeShop(1), "hasim.yaml": `${settings}services: {api: {optional: true}}` },
  );
  expect(comparison).toMatchObject({ usesBaseSettings: true, newlyMissedTargets: [{ verdict: "missed" }] });
  expect(isGateFailed(["new-finding"], review, comparison)).toBe(true);
});

it("misses the target if a needed service fits on no node", async () => {
  const writeNode = (name: string): string =>
    `apiVersion: v1\nkind: Node\nmetadata: {name: ${name}}\nstatus: {allocatable: {cpu: "4", memory: 16Gi}}\n`;
  const base: Files = { ...writeShop(3), "nodes.yaml": ["a", "b", "c"].map(writeNode).join("---\n") };
  const api = base["api.yaml"]!.replace("          env:", "          resources: {requests: {cpu: 500}}\n$&");
  const { comparison } = await compareFiles(base, { ...base, "api.yaml": api });
  expect(comparison).toMatchObject({ lostServices: ["api"], newlyMissedTargets: [{ verdict: "missed" }] });
});

it("does not pass a Compose file whose depends_on names a deleted service", async () => {
  const files = {
    "compose.yaml": 'services:\n  web: {image: shop/web, ports: ["80:80"], depends_on: [api]}\n',
    "hasim.yaml": "availability: 90%",
  };
  expect((await compareFiles(files, files)).review.endToEnd!.targets).toMatchObject([{ verdict: "inconclusive" }]);
});

it("keeps the findings of a workload that nothing names, unless it is ignored", async () => {
  const write = (replicas: number, settings = ""): Files => ({
    ...writeShop(3),
    "web.yaml": workload("web", 3, { API_URL: "http://api", USERS_URL: "http://users" }),
    "users.yaml": workload("users", 3),
    "basket.yaml": workload("basket", replicas),
    "hasim.yaml": settings,
  });
  const ignore = "services: {basket: {ignore: true}}";
  for (const replicas of [1, 0]) {
    const { comparison } = await compareFiles(write(3), write(replicas));
    expect(comparison.newFindings).toMatchObject([{ service: "basket", severity: "warning" }]);
    expect((await compareFiles(write(3, ignore), write(replicas, ignore))).comparison.newFindings).toEqual([]);
  }
});

it("leads with a change to hasim.yaml, and names one that is not read", async () => {
  const { "hasim.yaml": settings, ...manifests } = writeShop(3);
  const folder = commitAll(writeRepository({ ...manifests, "hasim.yaml": settings! }));
  writeRepository({ "hasim.yaml": null, "k8s/hasim.yaml": settings! }, folder);
  const { stdout, stderr } = await runIn(folder, "check . --base main --format markdown --fail-on missed-target");
  expect(stdout).toMatch(/^### hasim: hasim.yaml changed.*`availability`: `99.9%` → not set.*Not read: k8s.hasim/s);
  expect(stderr).toMatch(/has no target to check; k8s.hasim.yaml was not read/);
});
