import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { YEAR } from "../../src/input/units/timeConstants.js";
import { runHasim } from "../cli/runCli.js";
import { listScenarioProblems, parseValidScenario } from "./fixtures.js";

const HOURS = YEAR / 3600;
const toText = (fields: object) => JSON.stringify({ architecture: "single", ...fields });
const resolveItems = (fields: object) => parseValidScenario(toText(fields)).prices.items;

/** EC2's price list has m5.xlarge, with 4 vCPUs and 16 GiB, at $0.192 an hour. Its larger sizes are in proportion. */
const priceM5 = (vCpus: number) => (vCpus / 4) * 0.192 * HOURS;

describe("a standby in a cloud", () => {
  test("costs as much as an instance with the threads of the server, whatever states its size", () => {
    fc.assert(
      fc.property(fc.integer({ min: 1, max: 192 }), (cores) => {
        const ways = [
          { host: `cores=${cores}` },
          { host: `memory=${8 * cores}GB` },
          { host: `price=$${375 * cores}` },
          { prices: { like: "own-hardware", server: `$${375 * cores}` } },
          { license: `$1000/core/y,cores=${cores}`, prices: { like: "own-hardware", server: "$60000" } },
        ];
        for (const way of ways) expect(resolveItems(way).cloudInstance.amount / priceM5(2 * cores)).toBeCloseTo(1, 3);
      }),
      { numRuns: 10 },
    );
  });

  test("has the memory of the server: r5.16xlarge, with 64 vCPUs and 512 GiB, lists at $4.032 an hour", () => {
    const { amount, size } = resolveItems({ host: "cores=32,memory=512GB" }).cloudInstance;
    expect(amount / HOURS).toBeCloseTo(4.032, 2);
    expect(size).toBe("64 vCPUs, 512 GB");
  });

  test("has the 64 threads of the default server, also if that is already owned", () => {
    for (const prices of ["own-hardware", { like: "own-hardware", server: "$0" }])
      expect(resolveItems({ prices }).cloudInstance.amount / priceM5(64)).toBeCloseTo(1, 3);
  });

  test("keeps a stated price", () => {
    const prices = { like: "own-hardware", cloudInstance: "$500/y" };
    expect(resolveItems({ host: "cores=64", prices }).cloudInstance.amount).toBeCloseTo(500, 6);
  });
});

describe("a host", () => {
  test("sets the price of a server and its repairs, its power and the cores of its license", () => {
    const license = "$100/core/y";
    const stated = parseValidScenario(toText({ host: "cores=48,price=$24k,power=1000W", license }));
    const prices = { like: "own-hardware", server: "$24k" };
    expect(stated.repairPrices).toEqual(parseValidScenario(toText({ prices })).repairPrices);
    const { server, power, softwareLicence } = stated.prices.items;
    expect([server.amount, softwareLicence.amount]).toEqual([24_000, 4800]);
    expect(power.amount).toBeCloseTo(0.15 * HOURS, 6);
  });

  test("in a cloud has its rent, or that of its size", () => {
    const rent = (host: string) => resolveItems({ prices: "cloud", host }).instance.amount;
    expect(rent("cores=64,price=$2.10/h")).toBeCloseTo(2.1 * HOURS, 3);
    expect(rent("cores=64")).toBeCloseTo(priceM5(64), 3);
  });

  test.each([
    [{ host: "cores=many" }, "number of cores"],
    [{ host: "cpus=4" }, "one of the keys"],
    [{ host: "price=$2/h" }, "prices: cloud"],
    [{ host: "price=$9k", prices: "cloud" }, "give a rent"],
    [{ host: "price=€9k" }, "is in EUR"],
    [{ host: "cores=4", size: "m5.large", prices: "cloud" }, "keep one of them"],
  ])("is rejected in %j", (fields, message) => {
    expect(listScenarioProblems(toText(fields))).toEqual([expect.stringContaining(message)]);
  });

  test("can be a flag, but only once", { tags: "deep" }, async () => {
    const args = ["run", "--arch", "single", "--json", "--host", "cores=64,price=$50k"];
    const { cost } = JSON.parse((await runHasim(args)).stdout);
    expect(cost.lines.find(({ item }) => item === "server").costPerYear).toBeCloseTo(10_000, 6);
    expect((await runHasim([...args, "--host", "cores=8"])).stderr).toContain("only once");
  });
});
