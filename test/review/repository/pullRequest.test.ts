// @module-tag deep
import { existsSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { YEAR } from "../../../src/input/units/timeConstants.js";
import { sampleCases } from "../../sampling.js";
import { checkAsJson, commitAll, git, runIn, workload, writeRepository } from "./repositoryHelpers.js";

const SHOP = {
  "k8s/web.yaml": workload("web", 2, { API_URL: "http://api" }),
  "k8s/api.yaml": workload("api", 2),
  "k8s/grafana.yaml": workload("grafana", 1, {}, "grafana/grafana"),
};

const change = (files: Record<string, string | null>, base: Record<string, string> = SHOP): string =>
  writeRepository(files, commitAll(writeRepository(base)));

const comment = (folder: string, flags = "") => runIn(folder, `check . --base main --format markdown ${flags}`.trim());

describe("check --base", () => {
  it.each([
    [
      "a comment, an image tag and a moved file",
      { "k8s/api.yaml": null, "zz/api.yaml": `# The API\n\n${workload("api", 2, {}, "shop/api:2")}` },
    ],
    [
      "the name of a service that has findings",
      { "k8s/api.yaml": workload("core", 2), "k8s/web.yaml": workload("web", 2, { API_URL: "http://core" }) },
    ],
  ])("says in one line that changing %s moves nothing", async (_, files) => {
    const folder = change(files);
    const { code, stdout } = await comment(folder, "--fail-on note,missed-target");
    expect([code, stdout]).toEqual([
      0,
      "hasim: no change in downtime, cost or findings compared with main (infrastructure scope).\n",
    ]);
    const { before, after } = (await checkAsJson(folder, "--base main")).comparison.downtimePerYear;
    expect(after).toBe(before);
  });

  it("keeps an address in a name from becoming a link", async () => {
    const machine = 'resource "aws_instance" "a" {\n for_each = toset(["www.example.org http://example.org"])\n}\n';
    const { stdout } = await comment(change({ "main.tf": machine }));
    expect(stdout).toContain("www\\.example.org http\\://example.org");
    expect(stdout).not.toMatch(/www\.|http:/);
  });

  it("blames the line that removes a replica, and gates on the new finding", async () => {
    const folder = change({ "k8s/api.yaml": workload("api", 1) });
    const { code, stdout } = await comment(folder);
    expect(code).toBe(0);
    expect(stdout).toMatch(/^### hasim: \+\S.*\/year of downtime.*1 new finding/);
    expect(stdout).toMatch(/api, 2 pods → 1 pod \(`k8s\/api\.yaml:5`\)/);
    expect((await comment(folder, "--fail-on new-finding")).code).toBe(1);
    expect((await comment(folder, "--fail-on error,missed-target")).code).toBe(0);
    const alone = (await checkAsJson(folder)).review.endToEnd.downtimePerYear;
    expect((await checkAsJson(folder, "--base main")).comparison.downtimePerYear.after).toBe(alone);
  });

  it("splits the difference among its causes, and gates on a newly missed target", async () => {
    const settings = (api: string, more = "") =>
      `scope: cluster\nobjectives: {availability: 99.7%}\nservices:\n  web: {availability: 99.9%}\n  api: {availability: ${api}, price: $1200/y}\n${more}`;
    const folder = change(
      {
        "hasim.yaml": settings("99.8%", "  tax: {availability: 99.5%, price: $2400/y}\n"),
        "k8s/tax.yaml": workload("tax", 2),
        "k8s/web.yaml": workload("web", 2, { API_URL: "http://api", TAX_URL: "http://tax" }),
      },
      { ...SHOP, "hasim.yaml": settings("99.9%") },
    );
    const { comparison } = await checkAsJson(folder, "--base main");
    const { before, after } = comparison.downtimePerYear;
    expect(before / YEAR).toBeCloseTo(1 - 0.999 * 0.999, 9);
    expect(after / YEAR).toBeCloseTo(1 - 0.999 * 0.998 * 0.995, 9);
    expect(comparison.changes.reduce((sum, one) => sum + one.downtimePerYear, 0)).toBeCloseTo(after - before, 3);
    expect(comparison.changes).toContainEqual(
      expect.objectContaining({ subject: "web", text: "now depends on tax", file: "k8s/web.yaml", line: 15 }),
    );
    const { code, stdout } = await comment(folder, "--fail-on missed-target");
    expect([code, stdout]).toEqual([1, expect.stringMatching(/\+\\\$200\/month, 1 target missed/)]);
  });

  it("lists resolved findings, and does not gate on old ones", async () => {
    const base = { ...SHOP, "k8s/api.yaml": workload("api", 1), "k8s/mail.yaml": workload("mail", 1) };
    const { code, stdout } = await comment(
      change({ "k8s/api.yaml": null, "k8s/web.yaml": workload("web", 2) }, base),
      "--fail-on warning",
    );
    expect([code, stdout]).toEqual([
      0,
      expect.stringMatching(/hasim: −[\s\S]*Resolved findings[\s\S]*no redundancy: api/),
    ]);
  });

  it("blames a deleted line in the base", async () => {
    const api = workload("api", 2).replace("          env:", "          resources: {requests: {cpu: 1}}\n$&");
    const { comparison } = await checkAsJson(change(SHOP, { ...SHOP, "k8s/api.yaml": api }), "--base main");
    expect(comparison.changes).toMatchObject([{ subject: "api", line: 13, isRemoval: true }]);
  });

  it("blames the replicas if the requests change too", async () => {
    const api = workload("api", 1).replace("          env:", "          resources: {requests: {cpu: 1}}\n$&");
    const { comparison } = await checkAsJson(change({ "k8s/api.yaml": api }), "--base main");
    expect(comparison.changes).toMatchObject([{ text: "2 pods → 1 pod", line: 5 }]);
  });

  it("follows a service that is renamed and changed at once", async () => {
    const files = {
      "k8s/api.yaml": workload("core", 1),
      "k8s/web.yaml": workload("web", 2, { API_URL: "http://core" }),
    };
    const { comparison } = await checkAsJson(change(files), "--base main");
    expect(comparison.changes).toMatchObject([{ subject: "core", text: "formerly api; 2 pods → 1 pod", line: 5 }]);
    expect(comparison.resolvedFindings).toEqual([]);
  });

  it("does not take a service that users need for the new name of an unrelated one", async () => {
    const files = {
      "k8s/grafana.yaml": null,
      "k8s/tax.yaml": workload("tax", 1),
      "k8s/api.yaml": workload("api", 2, { TAX_URL: "http://tax" }),
    };
    const { comparison } = await checkAsJson(change(files), "--base main");
    expect(comparison.newFindings).toMatchObject([{ service: "tax", code: "single-replica" }]);
  });

  it("does not report a broken file as an improvement", async () => {
    const good = workload("api", 1);
    const broken = `${workload("api", 1)}x: [`;
    const folder = change({ "k8s/api.yaml": broken }, { ...SHOP, "k8s/api.yaml": good });
    const { code, stdout } = await comment(folder, "--fail-on new-finding");
    expect([code, stdout]).toEqual([1, expect.stringMatching(/^### hasim: no comparison with main, because k8s.api/)]);
    expect(stdout).not.toMatch(/year|Resolved/);
    const repaired = change({ "k8s/api.yaml": good }, { ...SHOP, "k8s/api.yaml": broken });
    expect((await comment(repaired)).stdout).toContain("The figures for main leave out k8s/api.yaml");
  });

  it.each([
    [
      "scales an entry point to 0",
      { "k8s/web.yaml": workload("web", 0, { API_URL: "http://api" }) },
      "web, which users need",
    ],
    ["scales a called service to 0", { "k8s/api.yaml": workload("api", 0) }, "api, which users may need"],
  ])("warns first about a change that %s", async (_, files, loss) => {
    const { code, stdout } = await comment(change(files), "--fail-on new-finding");
    expect([code, stdout]).toEqual([1, expect.stringContaining(`### hasim: this change takes away ${loss};`)]);
    expect(stdout).not.toContain("Resolved");
  });

  it.each([
    [
      "compose.yaml",
      "web",
      (n: number) =>
        `services:\n  web: {image: shop/web, ports: ["80:80"], deploy: {replicas: ${n}}}\n  api: {image: shop/api, ports: ["81:80"]}\n`,
    ],
    [
      "all.yaml",
      "shop/web",
      (n: number) =>
        [
          ["shop", n],
          ["blog", 2],
        ]
          .map(([namespace, pods]) =>
            workload("web", Number(pods)).replaceAll(
              "metadata: {name: web}",
              `metadata: {name: web, namespace: ${namespace}}`,
            ),
          )
          .join("\n---\n"),
    ],
  ])("warns if %s scales %s to 0", async (file, name, write) => {
    const { stdout } = await comment(change({ [file]: write(0) }, { [file]: write(2) }));
    expect(stdout).toContain(`this change takes away ${name}, which users need;`);
  });

  it("does not warn if a service that users do not need is scaled to 0", async () => {
    const folder = change({ "k8s/grafana.yaml": workload("grafana", 0, {}, "grafana/grafana") });
    expect((await comment(folder, "--fail-on new-finding")).code).toBe(0);
  });

  it.each(
    sampleCases(2, [
      ["deleted", "", /^### hasim: .*downtime unknown, 2 new findings/],
      ["marked down", "server b down;", /^### hasim: \+.*app has only one server/s],
    ]),
  )("does not take an upstream's second server that is %s for an improvement", async (_, line, expected) => {
    const write = (second: string) => ({
      "nginx.conf": `upstream app {\nserver a;\n${second}\n}\nserver {\nlocation / {\nproxy_pass http://app;\n}\n}\n`,
    });
    const { code, stdout } = await comment(change(write(line), write("server b;")), "--fail-on new-finding");
    expect([code, stdout]).toEqual([1, expect.stringMatching(expected)]);
  });

  it("names the files that it did not read, even if nothing moved", async () => {
    const { stdout } = await comment(change({ "main.bicep": "resource a 'Microsoft.Web/sites@2022-09-01' = {}\n" }));
    expect(stdout).toMatch(/^hasim: no change .* Not read: main.bicep.\n$/);
  });

  describe("with Terraform", () => {
    const database = (size: string) =>
      `resource "aws_db_instance" "db" {\n  engine = "postgres"\n  instance_class = "${size}"\n}\n`;
    const cluster = (nodes: number, size: string) => `module "eks" {
  source = "terraform-aws-modules/eks/aws"
  eks_managed_node_groups = { main = { instance_types = ["${size}"], min_size = ${nodes}, desired_size = ${nodes} } }
}\n`;

    it("does not reprice the other services when the first cloud resource is added", async () => {
      const { comparison } = await checkAsJson(change({ "main.tf": database("db.m6i.large") }), "--base main");
      expect(comparison.costPerYear.after).toBeGreaterThan(comparison.costPerYear.before);
    });

    it("blames a change of the nodes on their line alone", async () => {
      const folder = change({ "main.tf": cluster(1, "m6i.xlarge") }, { ...SHOP, "main.tf": cluster(3, "m6i.large") });
      expect((await checkAsJson(folder, "--base main")).comparison.changes).toMatchObject([
        { file: "main.tf", line: 3, text: expect.stringMatching(/→ 1 Kubernetes node.*, m6i.large → m6i.xlarge$/) },
      ]);
    });
  });

  it("does not count what happened on the base branch meanwhile", async () => {
    const folder = change({ "k8s/api.yaml": workload("api", 1) });
    git(folder, "branch", "feature");
    git(folder, "commit", "-qam", "Scale down");
    git(folder, "checkout", "-q", "feature");
    expect((await comment(folder)).stdout).toContain("no change");
  });

  it("compares a folder that the base lacks, from within a subfolder", async () => {
    const folder = change(SHOP, { "README.md": "# Shop\n" });
    expect((await comment(`${folder}/k8s`)).stdout).toMatch(/^### hasim: .*of downtime \(new\)/);
  });

  it("keeps the names of files as text", async () => {
    const { stdout } = await comment(change({ "k8s/api.yaml": null, "k8s/`@all <b>|x.yaml": workload("api", 1) }));
    expect(stdout).toContain("`` k8s/`@all <b>|x.yaml:5 ``");
    expect(stdout.replace(/`` .*? ``/g, "")).not.toMatch(/@all|<b>/);
  });

  it.each([
    ["--base mian", 'is not a branch, tag or commit in this clone; try "main"'],
    ["--base=--output=x", "is not a branch"],
    ["--fail-on new-finding", "needs a revision to compare with"],
    ["--base main --fail-on warnign", 'try "warning"'],
    ["--base main --service api", "cannot be used with --base"],
  ])("rejects %s", async (flags, message) => {
    const { code, stderr } = await runIn(change({}), `check . ${flags}`);
    expect([code, stderr]).toEqual([2, expect.stringContaining(message)]);
  });

  it("reads a committed file on both sides, even if .gitignore matches it", async () => {
    const folder = commitAll(writeRepository(SHOP));
    writeRepository({ ".gitignore": "k8s/\n" }, folder);
    git(commitAll(folder), "config", "core.fsmonitor", "touch ran");
    writeRepository({ "k8s/api.yaml": workload("api", 1), "k8s/untracked.yaml": workload("other", 1) }, folder);
    const { comparison } = await checkAsJson(folder, "--base main");
    expect(comparison.changes).toMatchObject([{ subject: "api", text: "2 pods → 1 pod" }]);
    expect(existsSync(join(folder, "ran"))).toBe(false);
  });

  it("says how to fetch a base that a shallow clone lacks, and that works", async () => {
    const origin = change({ "k8s/api.yaml": workload("api", 1) });
    git(origin, "checkout", "-qb", "feature");
    git(origin, "commit", "-qam", "Scale down");
    const clone = writeRepository({});
    git(clone, "clone", "-q", "--depth=1", `file://${origin}`, ".");
    const { code, stderr } = await comment(clone);
    expect([code, stderr]).toEqual([2, expect.stringContaining("is not in this shallow clone")]);
    const [, fetch] = /try "git (.*)"/.exec(stderr)!;
    git(clone, ...fetch!.replaceAll("'", "").split(" "));
    expect((await comment(clone)).stdout).toContain("2 pods → 1 pod");
  });

  it("needs a git repository", async () => {
    const { code, stderr } = await comment(writeRepository(SHOP));
    expect([code, stderr]).toEqual([2, expect.stringContaining("needs a git repository")]);
  });
});
