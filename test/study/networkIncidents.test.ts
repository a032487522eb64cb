// Which row of a run the outages around a partition count in.

import fc from "fast-check";
import { expect, it } from "vitest";
import { listContradictions } from "../corpus/laws/faultTable.js";
import { ask } from "./survival/survivalHelpers.js";

const HOUR = 3600;
const YEAR = 365.25 * 24 * HOUR;

const run = (flags: string, ...values: string[]) => ask(`run ${flags}`, ...values.flatMap((one) => ["--set", one]));
const listRows = ({ failureTable }, cause: string) => failureTable.filter((row) => row.cause === cause);

it.each(["episodes", "monte-carlo"])(
  "counts one cleanup for each partition of a pair in which both nodes write, by %s",
  async (method) => {
    const flags = `--arch active-active --safeguards false --nodes 2 --partitions 2/y,10m --rto 30s --method ${method}`;
    const result = await run(flags, "network.resync=1h");
    const { low, high } = result.perService.unavailability;
    // The failures of the servers add 13s a year.
    expect(low * YEAR).toBeLessThan(2 * HOUR + 13);
    expect(high * YEAR).toBeGreaterThan(0.99 * 2 * HOUR);
    expect(listRows(result, "network")[0].rto.verdict).toBe("missed");
  },
);

it.each([
  ["has no data", "--state stateless"],
  ["stops one side", "--nodes 3 --quorum majority"],
])("needs no cleanup if an active-active cluster %s", { tags: "deep" }, async (_, flags) => {
  expect(
    (await run(`--arch active-active --safeguards false --partitions 2/y,10m --rto 2m --method episodes ${flags}`))
      .code,
  ).toBe(0);
});

it.each([
  ["--arch active-active --safeguards false --nodes 2", "9m", "missed"],
  ["--arch active-passive --safeguards false --set replication.mode=sync", "0s", "missed"],
  ["--arch active-passive --safeguards false", "9m", "missed"],
  ["--arch active-passive --safeguards false", "11m", "met"],
  ["--arch active-active --safeguards false --nodes 3 --quorum majority", "5m", "met"],
])("counts the writes that %s loses in partitions of 10m against an RPO of %s", async (flags, rpo, verdict) => {
  const result = await run(
    `${flags} --rpo ${rpo} --method episodes`,
    "network.partitions=[{kind: one, mtbf: 1y, mttr: {fixed: 10m}}]",
  );
  expect(listRows(result, "network")[0].rpo.verdict).toBe(verdict);
});

it.each([
  ["10m", "1h", "met"],
  ["10m", "9m", "missed"],
  ["2h", "1h", "missed"],
])(
  "counts the writes that a pair loses while a network card fails for %s against an RPO of %s",
  async (mttr, rpo, verdict) => {
    const result = await run(
      `--arch active-active --safeguards false --nodes 2 --rpo ${rpo} --method episodes`,
      `network.nic={mtbf: 1y, mttr: {fixed: ${mttr}}}`,
    );
    expect(result.rpo.verdict).toBe(verdict);
    expect(result.objectives[0].got).not.toContain("no data loss");
    // Each of the two cards fails once a year.
    expect(result.rpo.violationsPerYear.mean).toBeCloseTo(verdict === "met" ? 0 : 2, 1);
  },
);

it("does not let short partitions hide the writes that a long failure of a network card loses", async () => {
  const result = await run(
    "--arch active-active --safeguards false --nodes 2 --rpo 1h --method episodes",
    "network.partitions=[{kind: one, mtbf: 1y, mttr: {fixed: 10m}}]",
    "network.nic={mtbf: 4y, mttr: {fixed: 2h}}",
  );
  expect(result.rpo.violationsPerYear.mean).toBeCloseTo(2 / 4, 1);
});

it("does not take a network card's whole repair as the split brain of a pair with two rings", async () => {
  const result = await run(
    "--arch active-active --safeguards false --nodes 2 --scope cluster --rpo 95h --method episodes",
    "network.rings=2",
    "network.nic={mtbf: 30d, mttr: {fixed: 100h}}",
  );
  // Two failures of 100h overlap for more than 95h in 5% of the cases.
  expect(result.rpo.verdict).not.toBe("missed");
});

const FLAPS = "{kind: one, mtbf: 14d, mttr: {constant: 20s}}";
const LONG = "{kind: one, mtbf: 1y, mttr: {constant: 8h}}";

it("does not let short partitions hide a long one", { tags: "deep" }, async () => {
  const result = await run(
    "--platform vsphere --arch active-passive --safeguards false --rto 15m",
    `network.partitions=[${FLAPS}, ${LONG}]`,
  );
  expect(listRows(result, "network")).toMatchObject([
    { partition: { index: 0, meanDuration: 20 }, verdict: "met" },
    { partition: { index: 1, meanDuration: 8 * HOUR }, verdict: "missed" },
  ]);
  expect(result.rto.decidedBy).toMatchObject({ cause: "network", partition: { index: 1 } });
});

/** The witness is down when a partition of 10h begins, or fails during it, in about 11h/mtbf of the partitions. */
it.each([
  ["1000h", "met"],
  ["40h", "missed"],
])("judges a witness that fails every %s among all partitions", { tags: "deep" }, async (mtbf, verdict) => {
  const result = await run(
    "--arch active-passive --safeguards false --witness cloud --partitions 12/y,10h --rto 2m --failover-success 100%",
    `quorum.witness.mtbf=${mtbf}`,
    "quorum.witness.mttr={fixed: 1h}",
  );
  expect(listRows(result, "network")[0].verdict).toBe(verdict);
});

const design = fc.constantFrom(
  "--arch active-passive --safeguards false",
  "--arch active-passive --safeguards false --witness cloud",
  "--arch active-passive --safeguards false --witness node --fencing yes",
  "--arch active-passive --safeguards",
  "--arch active-active --safeguards false --nodes 2",
  "--arch n+1 --safeguards false --nodes 3 --quorum majority --fencing yes",
  "--arch quorum --safeguards false",
  "--platform patroni",
  "--platform sentinel",
  "--platform vsphere",
);
const partition = (mtbfs: string[], lengths: string[]) =>
  fc
    .record({
      mtbf: fc.constantFrom(...mtbfs),
      mttr: fc.constantFrom(...lengths),
      clients: fc.constantFrom("both", "majority"),
    })
    .map((fields) => JSON.stringify({ kind: "one", ...fields }));
const long = partition(["30d", "1y", "10y"], ["10m", "3h"]);
const short = partition(["3d", "14d"], ["2s", "20s"]);
const targets = fc.record({ rto: fc.constantFrom(120, 900, 6 * HOUR), rpo: fc.constantFrom(0, 60, HOUR) });
const toFlags = ({ rto, rpo }) => `--rto ${rto}s --rpo ${rpo}s`;

const check = (property) => fc.assert(property, { numRuns: 1, endOnFailure: true });

it("gives a kind of partition the same verdict beside another as by itself", { tags: "deep" }, () =>
  check(
    fc.asyncProperty(design, long, short, targets, async (flags, rare, frequent, limits) => {
      const question = `${flags} ${toFlags(limits)} --method episodes`;
      const [alone] = listRows(await run(question, `network.partitions=[${rare}]`), "network");
      const [, beside] = listRows(await run(question, `network.partitions=[${frequent}, ${rare}]`), "network");
      expect([beside.rto, beside.rpo]).toEqual([alone.rto, alone.rpo]);
    }),
  ),
);

it("times a failed server alike with and without partitions", { tags: "deep" }, () =>
  check(
    fc.asyncProperty(design, long, async (flags, rare) => {
      const findTime = async (...values: string[]) =>
        listRows(await run(`${flags} --rto 1d --method episodes`, ...values), "node")[0].recoveryTime;
      const never = 'network.partitions=[{"kind": "one", "mtbf": "1000y", "mttr": "1s"}]';
      expect((await findTime(`network.partitions=[${rare}]`)) / (await findTime(never))).toBeCloseTo(1, 1);
    }),
  ),
);

it("agrees with the table of faults once those have a rate", { tags: "deep" }, () =>
  check(
    fc.asyncProperty(design, targets, async (flags, limits) => {
      const question = `${flags} ${toFlags(limits)}`;
      const table = await ask(`drill --fault all ${question}`);
      expect(listContradictions(table, limits)).toEqual([]);
      const rates = [
        "network.partitions=[{kind: one, mtbf: 1y, mttr: {fixed: 10m}, clients: both}]",
        "network.nic={mtbf: 1y, mttr: {fixed: 10m}}",
      ];
      expect((await run(question, ...rates)).code).toBe(table.code);
    }),
  ),
);
