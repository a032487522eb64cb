// @module-tag deep

import { describe, expect, it } from "vitest";
import { MINUTE, YEAR } from "../../../src/input/units/timeConstants.js";
import { sampleCases } from "../../sampling.js";
import { checkAsJson, reviewWithoutFigures, runIn, workload, writeRepository } from "./repositoryHelpers.js";

const writeNodes = (count: number): string =>
  JSON.stringify({
    apiVersion: "v1",
    kind: "List",
    items: Array.from({ length: count }, (_, i) => ({
      kind: "Node",
      metadata: { name: `n${i}`, labels: i === 0 ? { disk: "ssd" } : {} },
      status: { allocatable: { cpu: "2", memory: "8Gi" } },
    })),
  });
const requesting = (text: string, cpu: number) =>
  text.replace("          env:", `          resources: {requests: {cpu: ${cpu}}}\n          env:`);
const WEB = workload("web", 2, { API_URL: "http://api" });

describe("pods that cannot be scheduled", () => {
  it.each(
    sampleCases(2, [
      ["api", { "web.yaml": WEB, "api.yaml": requesting(workload("api", 2), 3) }],
      ["web", { "web.yaml": requesting(workload("web", 2), 3) }],
    ]),
  )("are down all year (%s)", async (name, files) => {
    const folder = writeRepository({ ...files, "nodes.json": writeNodes(3) });
    const { endToEnd, services, findings } = (await checkAsJson(folder)).review;
    expect(endToEnd.downtimePerYear).toBeCloseTo(YEAR, 0);
    expect(services.find((service: { name: string }) => service.name === name).downtimePerYear.mean).toBe(YEAR);
    expect(findings[0]).toMatchObject({ code: "unschedulable", service: name });
    expect((await runIn(folder, "check .")).code).toBe(1);
  });

  it("do not hide the figure if users do not need them", async () => {
    const grafana = requesting(workload("grafana", 1, {}, "grafana/grafana"), 3);
    const folder = writeRepository({ "web.yaml": workload("web", 1), "g.yaml": grafana, "nodes.json": writeNodes(3) });
    expect((await checkAsJson(folder)).review.endToEnd.downtimePerYear).toBeGreaterThan(MINUTE);
  });

  it("are no redundancy for the one that can", async () => {
    const web = requesting(workload("web", 2), 2).replace("      containers:", "      nodeSelector: {disk: ssd}\n$&");
    const { endToEnd } = (await checkAsJson(writeRepository({ "web.yaml": web, "nodes.json": writeNodes(3) }))).review;
    expect(endToEnd.downtimePerYear).toBeGreaterThan(MINUTE);
    expect(endToEnd.singlePoints).toEqual(["web"]);
  });
});

describe("an invalid replica count", () => {
  const scaler = `apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: api}
spec: {scaleTargetRef: {kind: Deployment, name: api}, minReplicas: two, maxReplicas: 4}
`;
  const compose = `services:
  web: {image: shop/web, ports: ["80:80"], depends_on: [api], environment: {API_URL: "http://api"}}
  api: {image: shop/api, deploy: {replicas: two}}
`;
  it.each([
    ["a Deployment", { "web.yaml": WEB, "api.yaml": workload("api", 2).replace("replicas: 2", "replicas: two") }],
    ["an autoscaler", { "web.yaml": WEB, "api.yaml": workload("api", 2), "scaler.yaml": scaler }],
    ["a Compose service", { "compose.yaml": compose }],
  ])("of %s makes the service unknown", async (_, files) => {
    const { endToEnd, services } = (await checkAsJson(writeRepository(files))).review;
    expect(endToEnd.unmodeled).toMatchObject([{ name: "api", understood: "api, whose replica count is invalid" }]);
    expect(services).not.toContainEqual(expect.objectContaining({ name: "api" }));
  });

  it("of the only service leaves nothing to estimate", async () => {
    const folder = writeRepository({ "web.yaml": workload("web", 2).replace("replicas: 2", "replicas: -1") });
    const { code, stdout } = await runIn(folder, "check .");
    expect([code, stdout.split("\n")[0]]).toEqual([1, "End-to-end downtime is unknown: no service could be modeled."]);
  });
});

describe("a database that no application is seen to use", () => {
  const listQuestions = async (files: Record<string, string>) =>
    (await reviewWithoutFigures(writeRepository(files))).endToEnd.questions.map(({ service }) => service);
  const postgres = (name: string) => workload(name, 1, {}, "postgres:17");

  it("is asked about, even if Grafana calls it", async () => {
    const questions = await listQuestions({
      "web.yaml": workload("web", 2),
      "db.yaml": postgres("postgres"),
      "broker.yaml": workload("rabbit", 1, {}, "rabbitmq:4"),
      "grafana.yaml": workload("grafana", 1, { GF_DATABASE_HOST: "postgres:5432" }, "grafana/grafana"),
    });
    expect(questions.sort()).toEqual(["postgres", "rabbit"]);
  });

  it("is asked about if it is named after a service that is not in the files", async () => {
    const questions = await listQuestions({
      "web.yaml": workload("web", 2, { BILLING_URL: "http://billing" }),
      "db.yaml": postgres("billing-db"),
    });
    expect(questions.sort()).toEqual(["billing", "billing-db"]);
  });
});

it.each(["minio/minio", "rustfs/rustfs", "chrislusf/seaweedfs"])(
  "takes %s for the object storage that an application calls",
  async (image) => {
    const compose = `services:
  web: {image: shop/web, ports: ["80:80"], environment: ["S3_HOST=\${S3_HOST}"]}
  files: {image: ${image}}
`;
    const { endToEnd } = await reviewWithoutFigures(writeRepository({ "compose.yaml": compose }));
    expect(endToEnd.dependencies).toContainEqual(expect.objectContaining({ from: "web", to: "files" }));
    expect(endToEnd.unmodeled).toEqual([]);
  },
);
