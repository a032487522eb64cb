import { describe, expect, it } from "vitest";
import { loadPresetCatalog } from "../../../src/api/presetCatalog.js";
import { unwrapOrThrowInputError } from "../../../src/input/diagnostics/inputError.js";
import { createRequestForDesigns } from "../../../src/jobs/compare.js";
import { resolveClusterOrStackOrThrow } from "../../../src/jobs/requests/resolveScenarioDesigns.js";
import { parseScenario } from "../../../src/scenario/parseScenario.js";

const PAIR = "architecture: active-passive";
const POOL = "architecture: n+1";

function listTitles(texts: readonly string[], files = texts.map(() => "design.yaml")): string[] {
  const designs = texts.map((text, i) =>
    resolveClusterOrStackOrThrow(unwrapOrThrowInputError(parseScenario(`{${text}}`, files[i]!, loadPresetCatalog()))),
  );
  return createRequestForDesigns(designs, files).contenders.map(({ scenario }) => scenario.title);
}

describe("designs with one architecture and one file name", () => {
  it.each([
    [[`${POOL}, nodes: 6`, `${POOL}, nodes: 8, mttr: 2h`], "n+1, 6 nodes | n+1, 8 nodes"],
    [[`${PAIR}, failover: 5s`, `${PAIR}, failover: 30s`], "active-passive, failover 5s | active-passive, failover 30s"],
    [[`${POOL}, title: Why?`, `${POOL}, title: Why?, mttr: 2h`], "n+1 | n+1, mttr 2h"],
    [
      [`${POOL}, mtbf: 2y`, `${POOL}, mtbf: 3y`, PAIR],
      "n+1, hardware mtbf 2y | n+1, hardware mtbf 3y | active-passive",
    ],
    [[PAIR, `${PAIR}, fencing: true`], "active-passive | active-passive, fencing"],
    [
      [`${PAIR}, platform: patroni`, `${PAIR}, platform: repmgr`],
      "active-passive, platform patroni | active-passive, platform repmgr",
    ],
    [
      [`${POOL}, nodes: 6, mttr: 2h`, `${POOL}, nodes: 6, mttr: 8h`, `${POOL}, nodes: 8, mttr: 8h`],
      "n+1, 6 nodes, mttr 2h | n+1, 6 nodes, mttr 8h | n+1, 8 nodes",
    ],
    [[POOL, POOL, `${POOL}, title: Mine`], "n+1 | n+1, copy | Mine"],
    [[`${POOL}, title: Old`, `${POOL}, title: New`], "Old | New"],
  ])("are named by what differs in %j", (texts, names) => {
    expect(listTitles(texts).join(" | ")).toBe(names);
  });

  it("go by their files if those differ", () => {
    const texts = [`${PAIR}, title: T, failover: 5s`, `${PAIR}, title: T, failover: 30s`];
    expect(listTitles(texts, ["a.yaml", "b.yaml"])).toEqual(["a.yaml", "b.yaml"]);
  });
});
