import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { stringify } from "yaml";
import { readRepository } from "../../src/cli/repository/readRepository.js";
import { createImportedTextFile } from "../../src/input/configFiles/configFileText.js";
import { filterByEnvironment } from "../../src/review/catalog/environments.js";
import { parseKubernetesManifests } from "../../src/review/formats/kubernetes/manifests.js";
import { kustomizeFormat } from "../../src/review/formats/kustomize/format.js";
import { ImportDiagnostics } from "../../src/review/model/configValueReader.js";
import { findDeployables } from "../../src/review/repository/findDeployables.js";
import { createDeployment, createRepositoryFiles, renderProject, type TestFiles } from "./kustomizeHelpers.js";

/** Returns "name=replicas" for the workloads of each environment, and the files that nothing deploys. */
function survey(contents: TestFiles) {
  const files = createRepositoryFiles(contents);
  const { deployables, unused } = findDeployables({ roots: ["."], files, skipped: [] }, [kustomizeFormat]);
  const deployed = deployables.filter(({ sideFolder }) => !sideFolder);
  const listWorkloads = (environment: string) =>
    filterByEnvironment(deployed, environment)
      .flatMap(({ file, render }) => renderProject({ path: file, render }, files).objects)
      .filter((tree) => tree.get("kind").text === "Deployment")
      .map((tree) => `${tree.get("metadata", "name").text}=${tree.get("spec", "replicas").text}`)
      .sort()
      .join(" ");
  const names = deployed.map(({ environment = "default" }) => environment);
  return {
    environments: Object.fromEntries(names.map((name) => [name, listWorkloads(name)])),
    unused: unused.map(({ file }) => file),
  };
}

const base = (folder: string, name = "web") => ({
  [`${folder}/kustomization.yaml`]: { resources: [`${name}.yaml`] },
  [`${folder}/${name}.yaml`]: createDeployment(name),
});
const overlay = (folder: string, from: string, count: number, name = "web") => ({
  [`${folder}/kustomization.yaml`]: { resources: [from], replicas: [{ name, count }] },
});
const OVERLAYS = { ...base("apps/base"), ...overlay("apps/dev", "../base", 2), ...overlay("apps/prod", "../base", 3) };
const flux = (name: string, path: string, spec: object = {}) => ({
  apiVersion: "kustomize.toolkit.fluxcd.io/v1",
  kind: "Kustomization",
  metadata: { name },
  spec: { path, ...spec },
});
const argo = (name: string, source: object) => ({
  apiVersion: "argoproj.io/v1alpha1",
  kind: "Application",
  metadata: { name },
  spec: { source, destination: { namespace: name } },
});

it.each<[string, TestFiles, Record<string, string>]>([
  ["a base with no overlay", base("k8s/base"), { default: "web=1" }],
  [
    "overlays beside an unrelated base",
    { ...OVERLAYS, ...base("data/base/db", "db") },
    { dev: "db=1 web=2", prod: "db=1 web=3", default: "db=1" },
  ],
  [
    "overlays with unusual names",
    { ...base("base"), ...overlay("eu", "../base", 2), ...overlay("us", "../base", 3) },
    { eu: "web=2", us: "web=3" },
  ],
  [
    "an overlay named test",
    { ...OVERLAYS, ...overlay("apps/test", "../base", 4) },
    { dev: "web=2", prod: "web=3", test: "web=4" },
  ],
  [
    "an overlay that extends another",
    { ...OVERLAYS, ...overlay("apps/prod", "../dev", 5) },
    { dev: "web=2", prod: "web=5" },
  ],
  [
    "a folder of applications for each environment",
    {
      ...base("base/web"),
      ...base("base/api", "api"),
      ...overlay("eu/web", "../../base/web", 2),
      ...overlay("eu/api", "../../base/api", 2, "api"),
      ...overlay("us/web", "../../base/web", 3),
      ...overlay("us/api", "../../base/api", 3, "api"),
    },
    { eu: "api=2 web=2", us: "api=3 web=3" },
  ],
  [
    "applications made from one template",
    {
      ...base("template"),
      "a/kustomization.yaml": { resources: ["../template"], namePrefix: "a-" },
      "b/kustomization.yaml": { resources: ["../template"], namePrefix: "b-" },
    },
    { default: "a-web=1 b-web=1" },
  ],
  [
    "a top-level kustomization that includes everything",
    { ...OVERLAYS, ...base("db", "db"), "kustomization.yaml": { resources: ["apps/dev", "apps/prod", "db"] } },
    { dev: "db=1 web=2", prod: "db=1 web=3" },
  ],
  [
    "a top-level kustomization for the base",
    { ...OVERLAYS, "kustomization.yaml": { resources: ["apps/base"] } },
    { default: "web=1", dev: "web=2", prod: "web=3" },
  ],
  [
    "a test that includes the deployment",
    { ...base("deploy"), ...overlay("tests/big", "../../deploy", 9) },
    { default: "web=1" },
  ],
  [
    "Flux clusters, with variables and a folder of plain manifests",
    {
      ...OVERLAYS,
      "data/db.yaml": stringify(createDeployment("db")).replace("replicas: 1", `replicas: \${COPIES:=4}`),
      "clusters/dev/apps.yaml": flux("apps", "./apps/dev"),
      "clusters/prod/apps.yaml": flux("apps", "./apps/prod"),
      "clusters/prod/data.yaml": flux("data", "./data", { postBuild: { substitute: { COPIES: "5" } } }),
      "clusters/prod/flux-system/kustomization.yaml": { resources: ["sync.yaml"] },
      "clusters/prod/flux-system/sync.yaml": flux("flux-system", "./clusters/prod"),
    },
    { dev: "web=2", prod: "db=5 web=3" },
  ],
  [
    "Argo CD applications in one file",
    {
      ...base("k8s"),
      "argocd/apps.yaml": [2, 3]
        .map((count) =>
          stringify(
            argo(count === 2 ? "web-dev" : "web-prod", {
              path: "k8s",
              kustomize: { replicas: [{ name: "web", count }] },
            }),
          ),
        )
        .join("---\n"),
    },
    { dev: "web=2", prod: "web=3" },
  ],
  [
    "an Argo CD application for each overlay",
    {
      ...OVERLAYS,
      "argocd/a.yaml": argo("a", { path: "apps/dev" }),
      "argocd/b.yaml": argo("b", { path: "apps/prod" }),
    },
    { dev: "web=2", prod: "web=3" },
  ],
])("finds the environments of %s", (_, files, environments) => {
  expect(survey(files)).toEqual({ environments, unused: [] });
});

it("lists what no overlay deploys, and does not read it", () => {
  expect(
    survey({
      ...OVERLAYS,
      ...base("apps/base/retired", "retired"),
      "apps/prod/forgotten.yaml": createDeployment("forgotten"),
      "components/debug/kustomization.yaml": { kind: "Component", resources: ["debug.yaml"] },
      "components/debug/debug.yaml": createDeployment("debug"),
      "loop/kustomization.yaml": { resources: ["../pool"] },
      "pool/kustomization.yaml": { resources: ["../loop"] },
    }),
  ).toEqual({
    environments: { dev: "web=2", prod: "web=3" },
    unused: ["apps/base/retired", "components/debug", "loop", "pool"]
      .map((folder) => `${folder}/kustomization.yaml`)
      .concat("apps/prod/forgotten.yaml"),
  });
});

it("imports the real-world folder kustomize/study-platform, one overlay at a time", { tags: "samples" }, async () => {
  for (const [env, pods] of [
    ["dev", "1 pod"],
    ["prod", "2 pods"],
  ] as const) {
    const { services } = await readRepository([join(process.env.HASIM_SAMPLES!, "kustomize/study-platform")], { env });
    const server = services.find(({ name }) => name === "spezistudyplatform-server")!;
    expect(server.summary).toContain(pods);
    expect(server.dependsOn?.map(({ name }) => name)).toContain("spezistudyplatform-db");
  }
});

describe("named files that define one object several times", () => {
  const patch = (spec: object) => ({ apiVersion: "apps/v1", kind: "Deployment", metadata: { name: "web" }, spec });
  const full = { ...createDeployment("web"), metadata: { name: "web", namespace: "shop" } };

  /** Asserts that the order of the files does not matter. */
  function parse(files: Record<string, object>) {
    const sources = Object.entries(files).map(([file, content]) => createImportedTextFile(file, stringify(content)));
    const [result, reversed] = [sources, sources.toReversed()].map((list) => {
      const notes = new ImportDiagnostics();
      const manifests = parseKubernetesManifests(list, notes);
      expect(manifests).toHaveLength(1);
      const { spec } = manifests[0]!;
      return {
        replicas: `${spec.get("replicas").text} in ${spec.get("replicas").at.file}`,
        image: spec.get("template", "spec", "containers").items[0]?.get("image").text,
        leftOut: notes.omissions.map(({ at }) => at.file),
      };
    });
    expect(reversed).toEqual(result);
    return result;
  }

  it("merges a base and its patches", () => {
    const image = patch({ template: { spec: { containers: [{ name: "web", image: "web:2" }] } } });
    expect(parse({ "web.yaml": full, "scale.yaml": patch({ replicas: 3 }), "image.yaml": image })).toEqual({
      replicas: "3 in scale.yaml",
      image: "web:2",
      leftOut: [],
    });
  });

  it("applies the patch for production, and names the other", () => {
    const staging = patch({ replicas: 2, template: { spec: { containers: [{ name: "web", image: "web:next" }] } } });
    expect(
      parse({ "base/web.yaml": full, "prod/web.yaml": patch({ replicas: 3 }), "staging/web.yaml": staging }),
    ).toEqual({ replicas: "3 in prod/web.yaml", image: "example/web:1", leftOut: ["staging/web.yaml"] });
  });

  it("applies one of two patches that disagree", () => {
    expect(
      parse({ "web.yaml": full, "a.yaml": patch({ replicas: 2 }), "b.yaml": patch({ replicas: 3 }) }),
    ).toMatchObject({ replicas: "3 in b.yaml", leftOut: ["a.yaml"] });
  });

  it("keeps one of two complete versions, and is silent about an equal copy", () => {
    const copies = {
      "prod.yaml": createDeployment("web", 3),
      "staging.yaml": createDeployment("web", 2),
      "copy.yaml": createDeployment("web", 3),
    };
    expect(parse(copies)).toMatchObject({ replicas: "3 in prod.yaml", leftOut: ["staging.yaml"] });
  });
});
