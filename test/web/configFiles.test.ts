import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { applyFixes } from "../../src/api/fixableScenario.js";
import { resolveClusterOrStackOrThrow } from "../../src/jobs/requests/resolveScenarioDesigns.js";
import { findConfigText, importConfigFiles, reviewConfigFiles } from "../../src/web/engine/configFiles.js";
import { parseScenarioOrThrow } from "../../src/web/engine/parseScenarioText.js";

const FOLDER = join(import.meta.dirname, "../../scenarios/files");
const readExample = (name: string) => readFileSync(join(FOLDER, name), "utf8");
const open = (name: string, text = readExample(name)) => ({ name, bytes: new TextEncoder().encode(text) });

describe("the page's import of config files", () => {
  const names = readdirSync(FOLDER).filter((name) => !["outages.csv", "sloth.yml"].includes(name));

  it.each(names)("derives a scenario without secrets from the text of %s", (name) => {
    const { problems, scenario } = importConfigFiles([open("pasted-1", readExample(name))]);
    expect(problems).toEqual([]);
    expect(scenario).not.toContain("hunter2");
    expect(parseScenarioOrThrow(scenario).scenario.title).toBeTruthy();
    expect(findConfigText([readExample(name)])).toBeDefined();
  });

  it("says why each bad file is left out, without quoting it, and reads the others", () => {
    const { read, problems } = importConfigFiles([
      open("notes.txt", "the password is hunter2"),
      open("cib.xml", readExample("cib.xml").slice(0, 900)),
      open("pasted-1", 'resource "aws_db_instance" "db" {\n  password = "hunter2"\n}'),
      open("pair.yaml", "architecture: active-passive"),
      open("zoo.cfg"),
    ]);
    expect(read).toEqual(["zoo.cfg"]);
    expect(problems).toEqual([
      expect.stringMatching(/^pasted-1: is Terraform source.*`hasim explore DIR`/),
      expect.stringMatching(/^pair\.yaml: is a scenario/),
      expect.stringMatching(/^notes\.txt: is neither a scenario nor a supported config file/),
      expect.stringMatching(/^cib\.xml.*cannot be read as XML/),
    ]);
    expect(problems.join()).not.toContain("hunter2");
  });

  it("takes a scenario for a scenario, even if it is invalid", () => {
    expect(importConfigFiles([open("a.yaml", "nodes: 3\n")])).toMatchObject({ scenario: "nodes: 3\n", read: [] });
    expect(
      findConfigText(["architecture: pair\nttl: 30\nloop_wait: 10", "nodes: many", "# nothing", ""]),
    ).toBeUndefined();
  });

  it("applies fixes to the system, and to a service that its scenario leaves out", { tags: "deep" }, () => {
    const files = [open("patroni.yml")];
    const { findings, fixable } = reviewConfigFiles(files, "30s");
    const [fix, voters] = ["failover-exceeds-rto", "even-voters"].map(
      (code) => findings.find((finding) => finding.code === code).fix.index,
    );
    const { before, after } = applyFixes(fixable, [fix]);
    expect(before).toBe(importConfigFiles(files).scenario);
    const [was, now] = [before, after].map((text) => Number(/^ +ttl: (\d+)s/m.exec(text)[1]));
    expect(now).toBeLessThan(was);
    const both = applyFixes(fixable, [fix, voters]);
    expect(both.system).toBe(after);
    expect([both.before, both.after].map((text) => /^nodes: (\d)/m.exec(text)[1])).toEqual(["2", "3"]);
    resolveClusterOrStackOrThrow(parseScenarioOrThrow(both.after));
    expect(() => reviewConfigFiles(files, "soon")).toThrow(
      expect.objectContaining({ problems: [expect.objectContaining({ file: "RTO" })] }),
    );
  });

  it("keeps the scenario of manifests valid with all their fixes together", { tags: "deep" }, () => {
    const files = [open("kubernetes.yml")];
    const { findings, fixable } = reviewConfigFiles(files, "");
    const fixes = findings.flatMap(({ fix }) => fix?.index ?? []);
    const { before, after } = applyFixes(fixable, fixes);
    const dropComments = (text: string) => text.replace(/ *#.*\n?/g, "");
    expect(dropComments(after)).not.toBe(dropComments(before));
    resolveClusterOrStackOrThrow(parseScenarioOrThrow(after));
  });
});
