import { describe, expect, it } from "vitest";
import { runHasim } from "../../cli/runCli.js";

const describeRing = (totem = ""): Record<string, string> => ({
  "corosync.conf": `totem {\n version: 2\n transport: knet\n ${totem}\n}\nquorum {\n provider: corosync_votequorum\n}\nnodelist {\n${[1, 2, 3, 4, 5].map((id) => ` node {\n name: n${id}\n nodeid: ${id}\n ring0_addr: 192.0.2.${id}\n }\n`).join("")}}\n`,
});

async function drill(args: string, files = describeRing()) {
  const { code, stdout } = await runHasim(["drill", ...args.split(" "), "--json"], files);
  const result = JSON.parse(stdout);
  return { ...result, code, codes: result.warnings.map((warning: { code: string }) => warning.code) };
}

describe("an RTO on a platform that only tracks members", () => {
  it.each(["corosync.conf --rto 1m", "--platform serf --rto 1m", "--platform corosync --threshold ttr<1m"])(
    "passes with a warning in drill %s",
    async (args) => {
      expect(await drill(args)).toMatchObject({ code: 0, codes: expect.arrayContaining(["membership-only"]) });
    },
  );

  it.each(["corosync.conf", "corosync.conf --rto 1m --platform pacemaker"])("has none in drill %s", async (args) => {
    expect((await drill(args)).codes).not.toContain("membership-only");
  });

  it("passes with a warning in a run", async () => {
    const { code, stdout } = await runHasim("run corosync.conf --rto 1m --json".split(" "), describeRing());
    expect([code, stdout]).toEqual([0, expect.stringContaining('"membership-only"')]);
  });
});

describe("a corosync.conf on another platform", () => {
  it("gives Pacemaker its nodes and timers", async () => {
    const { settings, timeToRecover } = await drill("corosync.conf --platform pacemaker", describeRing("token: 20000"));
    expect(settings.ring).toMatchObject({ nodes: 5, token: 20 });
    // The consensus timeout alone is 1.2 × (20s + 3 × 650ms), and most of the token timeout precedes it.
    expect(timeToRecover.p50.mean).toBeGreaterThan(26.34 + 17);
  });

  it.each([
    ["token: 20000", 2.2 * 21.95, "met"],
    ["token: 21000", 2.2 * 22.95, "inconclusive"],
    ["token: 10000\nconsensus: 45000", 11.95 + 45, "inconclusive"],
  ])("checks %j against the watchdog of Proxmox VE", async (totem, membership, verdict) => {
    const result = await drill("corosync.conf --platform pve --rto 10m", describeRing(totem));
    expect(result.settings).toMatchObject({ nodes: 5, membership: expect.closeTo(membership, 3) });
    expect(result.verdict).toBe(verdict);
  });

  it.each(["corosync", "pacemaker"])("keeps a scenario's token in drill --platform %s", async (platform) => {
    const files = { "ring.yaml": "platform: {name: corosync, settings: {token: 10s}}" };
    const { settings } = await drill(`ring.yaml --platform ${platform}`, files);
    expect((settings.ring ?? settings).token).toBe(10);
  });
});
