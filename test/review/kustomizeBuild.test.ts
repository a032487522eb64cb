// @module-tag deep
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { stringify } from "yaml";
import { parseYamlConfigDocuments, type YamlConfigNode } from "../../src/input/configFiles/yamlConfigTree.js";
import { kustomizeFormat } from "../../src/review/formats/kustomize/format.js";
import { compileTargetPattern } from "../../src/review/formats/kustomize/targetPattern.js";
import {
  createDeployment,
  createRepositoryFiles,
  renderProject,
  type TestFiles,
  toPlainValue,
  writeTemporaryFolder,
} from "./kustomizeHelpers.js";

function build(files: TestFiles, path = "top") {
  const repository = createRepositoryFiles(files);
  return renderProject(kustomizeFormat.find(repository).projects.find((project) => project.path === path)!, repository);
}

const POD = {
  containers: [
    {
      name: "web",
      image: "registry:5000/web:1",
      args: ["--cache=$(CACHE)"],
      env: [
        { name: "A", value: "db:5432" },
        { name: "B", valueFrom: { configMapKeyRef: { name: "settings", key: "B" } } },
      ],
      ports: [{ containerPort: 80, protocol: "TCP" }],
      resources: { requests: { cpu: "100m", memory: "1Gi" } },
    },
    { name: "proxy", image: "envoy@sha256:abc" },
  ],
  tolerations: [{ key: "a" }],
  volumes: [{ name: "data", persistentVolumeClaim: { claimName: "data" } }],
  topologySpreadConstraints: [
    {
      topologyKey: "zone",
      whenUnsatisfiable: "DoNotSchedule",
      maxSkew: 1,
      labelSelector: { matchLabels: { app: "web" } },
    },
  ],
};
const object = (apiVersion: string, kind: string, name: string, spec: object) => ({
  apiVersion,
  kind,
  metadata: { name },
  spec,
});
const OBJECTS = [
  createDeployment("web", 1, POD),
  { ...createDeployment("db"), kind: "StatefulSet" },
  object("v1", "Service", "web", { selector: { app: "web" }, ports: [{ port: 80 }, { port: 443 }] }),
  object("v1", "PersistentVolumeClaim", "data", { accessModes: ["ReadWriteOnce"] }),
  object("policy/v1", "PodDisruptionBudget", "web", { minAvailable: 1, selector: { matchLabels: { app: "web" } } }),
  object("autoscaling/v2", "HorizontalPodAutoscaler", "web", { scaleTargetRef: { kind: "Deployment", name: "web" } }),
  object("networking.k8s.io/v1", "Ingress", "web", { defaultBackend: { service: { name: "web" } } }),
  object("example.com/v1", "Cluster", "store", { instances: 1, service: "web", env: [{ name: "A" }, { name: "B" }] }),
];
const GENERATOR_OPTIONS = { disableNameSuffixHash: true };
const BASE = {
  "base/objects.yaml": OBJECTS.map((one) => stringify(one)).join("---\n"),
  "base/settings.env": "# comment\nB=1\n  C=a=b \n",
  "base/redis.conf": "port 6379\n",
  "base/kustomization.yaml": {
    resources: ["objects.yaml"],
    generatorOptions: GENERATOR_OPTIONS,
    configMapGenerator: [
      { name: "settings", envs: ["settings.env"], files: ["redis.conf", "copy=redis.conf"], literals: ['D="x y"'] },
    ],
  },
};

const patchWeb = (spec: object) => ({ patch: stringify(object("apps/v1", "Deployment", "web", spec)) });
const patchPod = (spec: object) => patchWeb({ template: { spec } });
const patchJson = (target: object, ...operations: object[]) => ({ target, patch: stringify(operations) });
const WEB = { kind: "Deployment", name: "web" };
const CONTAINERS = "/spec/template/spec/containers";

/** Changes that can be combined in any order. */
const PATCHES = [
  patchWeb({ replicas: 3, strategy: { type: "Recreate" } }),
  patchPod({ containers: [{ name: "sidecar", image: "envoy:2" }] }),
  patchPod({ containers: [{ name: "proxy", $patch: "delete" }] }),
  patchPod({
    containers: [
      {
        name: "web",
        env: [
          { name: "Z", value: "z" },
          { name: "A", value: "other" },
        ],
      },
    ],
  }),
  patchPod({
    containers: [{ name: "web", env: [{ name: "B", $patch: "delete" }], resources: { requests: { cpu: null } } }],
  }),
  patchPod({ containers: [{ name: "web", resources: { $patch: "replace", limits: { cpu: 2 } } }] }),
  patchPod({ containers: [{ name: "web", ports: [{ containerPort: 90, protocol: "TCP" }] }] }),
  patchPod({ tolerations: [{ key: "b" }], volumes: [{ $patch: "replace" }, { name: "tmp", emptyDir: {} }] }),
  patchPod({ topologySpreadConstraints: [{ topologyKey: "zone", whenUnsatisfiable: "DoNotSchedule", maxSkew: 2 }] }),
  { patch: stringify(object("v1", "Service", "web", { ports: [{ port: 443, name: "tls" }] })) },
  { patch: stringify(object("example.com/v1", "Cluster", "store", { instances: 3, env: [{ name: "C" }] })) },
  {
    ...patchWeb({ minReadySeconds: 5 }),
    target: { kind: "Deployment|StatefulSet", labelSelector: "app in (db, x),!none" },
  },
  { ...patchWeb({ paused: true }), target: { name: "(w|d).b?", group: "apps", labelSelector: "app!=db" } },
  { target: { kind: "Ingress" }, patch: "$patch: delete\napiVersion: v1\nkind: Any\nmetadata: {name: any}\n" },
  patchJson(WEB, { op: "replace", path: "/spec/revisionHistoryLimit", value: 2 }),
  patchJson(WEB, { op: "add", path: `${CONTAINERS}/0/workingDir`, value: "/" }),
  patchJson(
    WEB,
    { op: "add", path: "/metadata/labels/a~1b", value: "c" },
    { op: "move", from: "/metadata/labels/a~1b", path: "/metadata/labels/d" },
  ),
  patchJson(
    { kind: "Cluster" },
    { op: "copy", from: "/spec/env/0", path: "/spec/env/-" },
    { op: "remove", path: "/spec/env/0" },
  ),
];
const layerArbitrary = fc.record(
  {
    patches: fc.shuffledSubarray(PATCHES, { maxLength: 5 }),
    namePrefix: fc.constantFrom("a-", "b-"),
    nameSuffix: fc.constant("-z"),
    commonLabels: fc.constant({ team: "shop" }),
    commonAnnotations: fc.constant({ note: "x" }),
    labels: fc.tuple(
      fc.record({
        pairs: fc.constant({ tier: "one" }),
        includeSelectors: fc.boolean(),
        includeTemplates: fc.boolean(),
      }),
    ),
    replicas: fc.tuple(fc.record({ name: fc.constantFrom("web", "db"), count: fc.nat(5) })),
    images: fc.shuffledSubarray([
      { name: "registry:5000/web", newTag: "2" },
      { name: "envoy", newName: "example/db" },
      { name: "example/db", digest: "sha256:def" },
    ]),
    configMapGenerator: fc.tuple(
      fc.record({
        name: fc.constant("settings"),
        behavior: fc.constantFrom("merge", "replace"),
        literals: fc.constant(["B=2"]),
      }),
    ),
  },
  { requiredKeys: ["patches"] },
);

it("ignores the case of a kustomization's fields, but not of its labels", () => {
  const fields = { Resources: ["web.yaml"], nameprefix: "a-", Replicas: [{ Name: "web", COUNT: 1 }] };
  const { objects } = build({
    "top/web.yaml": createDeployment("web", 3),
    "top/kustomization.yaml": { ...fields, commonlabels: { Team: "x" } },
  });
  expect(objects.map(toPlainValue)).toMatchObject([
    { metadata: { name: "a-web", labels: { Team: "x" } }, spec: { replicas: "1" } },
  ]);
});

describe("compared with the real kustomize", { tags: "kustomize" }, () => {
  function expectSameAsKustomize(files: TestFiles): void {
    const text = execFileSync("kustomize", ["build", join(writeTemporaryFolder(files), "top")], {
      encoding: "utf8",
      stdio: "pipe",
    });
    const byId = (objects: readonly YamlConfigNode[]) =>
      Object.fromEntries(
        objects.map((tree) => [
          [tree.get("kind"), tree.get("metadata", "namespace"), tree.get("metadata", "name")]
            .map((node) => node.text)
            .join(),
          toPlainValue(tree),
        ]),
      );
    const { objects, omissions } = build(files);
    expect(omissions).toEqual([]);
    expect(byId(objects)).toEqual(byId(parseYamlConfigDocuments({ file: "output", text })));
  }

  it("builds random pairs of overlays alike", () => {
    // Several cases share a build, each in its own namespace, because starting kustomize is what takes time.
    const cases = fc.sample(fc.tuple(layerArbitrary, layerArbitrary), {
      numRuns: 10,
    });
    for (let first = 0; first < cases.length; first += 5) {
      const batch = cases.slice(first, first + 5);
      const layers = batch.flatMap(([inner, outer], i) => [
        [`inner${i}/kustomization.yaml`, { resources: ["../base"], generatorOptions: GENERATOR_OPTIONS, ...inner }],
        [
          `outer${i}/kustomization.yaml`,
          { resources: [`../inner${i}`], generatorOptions: GENERATOR_OPTIONS, ...outer, namespace: `n${i}` },
        ],
      ]);
      const top = { resources: batch.map((_, i) => `../outer${i}`) };
      expectSameAsKustomize({ ...BASE, ...Object.fromEntries(layers), "top/kustomization.yaml": top });
    }
  });

  it("keeps the references of two copies of a base apart", () => {
    expectSameAsKustomize({
      ...BASE,
      "a/kustomization.yaml": { resources: ["../base"], namePrefix: "a-" },
      "b/kustomization.yaml": { resources: ["../base"], namePrefix: "b-" },
      "top/kustomization.yaml": { resources: ["../a", "../b"], nameSuffix: "-z", configurations: ["names.yaml"] },
      "top/names.yaml": {
        nameReference: [{ kind: "Service", fieldSpecs: [{ kind: "Cluster", path: "spec/service" }] }],
      },
    });
  });

  it("encodes a generated Secret, so that a JSON patch finds its keys", () => {
    expectSameAsKustomize({
      "top/kustomization.yaml": {
        generatorOptions: GENERATOR_OPTIONS,
        secretGenerator: [{ name: "db", literals: ["HOST=db", "USER=zoë", "OLD=1"] }],
        patches: [{ target: { kind: "Secret" }, patch: "- {op: remove, path: /data/OLD}" }],
      },
    });
  });

  it("applies components, replacements, vars, transformers and the older kinds of patches", () => {
    const web = "spec.template.spec.containers.[name=web]";
    expectSameAsKustomize({
      ...BASE,
      "ha/kustomization.yaml": {
        apiVersion: "kustomize.config.k8s.io/v1alpha1",
        kind: "Component",
        replicas: [{ name: "db", count: 3 }],
      },
      "top/merge.yaml": patchWeb({ replicas: 7 }).patch,
      "top/json.json":
        '[{"op": "test", "path": "/spec/replicas", "value": 7}, {"op": "remove", "path": "/spec/replicas"}]',
      "top/labels.yaml": {
        apiVersion: "builtin",
        kind: "LabelTransformer",
        metadata: { name: "l" },
        labels: { a: "b" },
        fieldSpecs: [{ path: "metadata/labels", create: true }],
      },
      "top/kustomization.yaml": {
        bases: ["../base"],
        components: ["../ha"],
        namePrefix: "p-",
        patchesStrategicMerge: ["merge.yaml"],
        patchesJson6902: [{ target: { ...WEB, group: "apps", version: "v1" }, path: "json.json" }],
        transformers: ["labels.yaml"],
        vars: [{ name: "CACHE", objref: { apiVersion: "v1", kind: "Service", name: "web" } }],
        replacements: [
          {
            source: { kind: "StatefulSet", name: "db" },
            targets: [
              { select: WEB, fieldPaths: [`${web}.env.[name=A].value`], options: { delimiter: ":" } },
              {
                select: { group: "apps" },
                reject: [{ name: "db" }],
                fieldPaths: [`${web}.env.[name=NEW].value`, "metadata.labels.[a.b/c]"],
                options: { create: true },
              },
            ],
          },
        ],
      },
    });
  });
});

it("locates each value where the user would change it", () => {
  const { find } = build({
    ...BASE,
    "top/kustomization.yaml": `resources: [../base]
replicas:
  - name: db
    count: 3
patches:
  - path: web.yaml
  - target: {kind: Cluster}
    patch: |-
      - op: replace
        path: /spec/instances
        value: 2
`,
    "top/web.yaml": patchWeb({ replicas: 2 }).patch,
  });
  expect(find("StatefulSet db").get("spec", "replicas").at).toEqual({ file: "top/kustomization.yaml", line: 4 });
  expect(find("Cluster store").get("spec", "instances").at).toEqual({ file: "top/kustomization.yaml", line: 11 });
  expect(find("Deployment web").get("spec", "replicas").at).toEqual({ file: "top/web.yaml", line: 6 });
  expect(find("Deployment web").get("spec", "selector").at.file).toBe("base/objects.yaml");
  expect(find("ConfigMap settings").get("data", "C").at).toEqual({ file: "base/settings.env", line: 3 });
});

it("names what it does not fetch or run, without credentials, and builds the rest", () => {
  const { names, omissions, problems } = build({
    "top/web.yaml": createDeployment("web"),
    "top/broken.yaml": "a: [",
    "top/kustomization.yaml": `resources:
  - web.yaml
  - broken.yaml
  - https://me:hunter2@example.com/org/repo//base?token=hunter2
  - ../../outside
generators: [plugin.yaml]
helmCharts: [{name: redis, releaseName: cache}]
patches: [{patch: "{kind: Deployment, metadata: {name: remote}}"}]
`,
  });
  expect(names).toEqual(["Deployment web", "HelmRelease cache"]);
  expect(problems.map(({ file }) => file)).toEqual(["top/broken.yaml"]);
  expect(omissions).toEqual([
    "top/kustomization.yaml:4 The remote resource example.com/org/repo//base, because hasim fetches nothing.",
    expect.stringMatching(/:5 \.\.\/\.\.\/outside, which is missing/),
    expect.stringMatching(/:6 This generator/),
    expect.stringMatching(/:8 This patch, because the object/),
  ]);
});

describe("limits", () => {
  const chain = (length: number, includes: (next: string) => string[]) =>
    Object.fromEntries(
      Array.from({ length }, (_, i) => [
        `${i ? `k${i}` : "top"}/kustomization.yaml`,
        `resources: [${includes(`../k${i + 1}`)}]`,
      ]),
    );

  it("reports a cycle and goes on", () => {
    const { names, omissions } = build({
      ...chain(2, (next) => [next]),
      "k2/kustomization.yaml": { resources: ["../k1", "web.yaml"] },
      "k2/web.yaml": createDeployment("web"),
    });
    expect([names, omissions]).toEqual([["Deployment web"], [expect.stringContaining("includes itself")]]);
  });

  it("stops at 50 levels", () => {
    expect(build(chain(60, (next) => [next])).omissions).toEqual([expect.stringContaining("more than 50 levels")]);
  });

  it("refuses bases that double their objects", () => {
    expect(() => build(chain(25, (next) => [next, next]))).toThrow("exceeds the limit");
  });

  it("refuses aliases that expand to too many values", () => {
    const levels = Array.from({ length: 30 }, (_, i) => `a${i + 1}: &a${i + 1} [*a${i}, *a${i}]`);
    const { problems } = build({
      "top/kustomization.yaml": "resources: [a.yaml]",
      "top/a.yaml": ["a0: &a0 x", ...levels].join("\n"),
    });
    expect(problems[0]?.message).toContain("aliases");
  });
});

it("matches a target's pattern as a regular expression would, without backtracking", () => {
  const parts = fc.constantFrom(
    "a",
    "b",
    ".",
    ".*",
    "a+",
    "b?",
    "[^a]*",
    "(a|b-)",
    "(ab|)?",
    "|",
    "-",
    "^",
    "$",
    "\\w",
  );
  fc.assert(
    fc.property(fc.array(parts, { minLength: 1, maxLength: 6 }), fc.stringMatching(/^[ab-]{0,5}$/), (pieces, name) => {
      expect(compileTargetPattern(pieces.join(""))!(name)).toBe(new RegExp(`^(?:${pieces.join("")})$`).test(name));
    }),
    { numRuns: 300 },
  );
  expect(compileTargetPattern(`${".*".repeat(100)}b`)!("a".repeat(250))).toBe(false);
  expect(compileTargetPattern("(a+)+")).toBeUndefined();
});
