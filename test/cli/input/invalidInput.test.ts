import { describe, expect, it } from "vitest";
import { runHasim } from "../runCli.js";

const bomb = [
  "a: &a [1,1,1,1,1,1,1,1,1]",
  ..."bcdefghi".split("").map((c, i) => `${c}: &${c} [${Array(9).fill(`*${"abcdefgh"[i]}`).join(",")}]`),
].join("\n");
const base = "architecture: n+1\nnodes: 6\n";

/** Each case has a description, the arguments, the files, and the location and subject that the message must name. */
const INVALID_CASES: [what: string, words: string[], files: Record<string, string>, says: RegExp][] = [
  ["a missing file", ["run", "missing.yaml"], {}, /^missing\.yaml: there is no such file$/m],
  ["bad YAML", ["run", "s.yaml"], { "s.yaml": `${base}service: [` }, /^s\.yaml:3:\d+/m],
  [
    "a wrong unit",
    ["run", "s.yaml"],
    { "s.yaml": `${base}failover: 2 huors\n` },
    /^s\.yaml:3:11 failover: "2 huors" is not a duration.*try "2 hours"/m,
  ],
  [
    "a negative time",
    ["run", "s.yaml"],
    { "s.yaml": `${base}failover: -30s\n` },
    /^s\.yaml:3:11 failover: "-30s" is negative/m,
  ],
  ["0 nodes", ["run", "--arch", "n+1", "--nodes", "0"], {}, /^--nodes: 0 is too few for n\+1; try "6"$/m],
  ["n+1 with 1 node", ["run", "--arch", "n+1", "--nodes", "1"], {}, /^--nodes: 1 is too few.*try "2"/m],
  [
    "NaN",
    ["run", "s.yaml"],
    { "s.yaml": `${base}coverage: .nan\n` },
    /^s\.yaml:3:11 coverage: \.nan is not a finite number/m,
  ],
  [
    "duplicate keys",
    ["run", "s.yaml"],
    { "s.yaml": `${base}nodes: 7\n` },
    /^s\.yaml:3:1 nodes: "nodes" is a duplicate key/m,
  ],
  [
    "20 kB of [",
    ["run", "s.yaml"],
    { "s.yaml": "[".repeat(20_000) },
    /^s\.yaml:1:65: is nested more than 64 levels deep; .*bracket/m,
  ],
  ["an alias bomb", ["run", "s.yaml"], { "s.yaml": base + bomb }, /^s\.yaml:\d+:\d+: nested YAML aliases/m],
  [
    "an unknown key",
    ["run", "s.yaml"],
    { "s.yaml": `${base}takover: 30s\n` },
    /^s\.yaml:3:1 takover: unknown key.*try "failover"/m,
  ],
  ["an unknown architecture", ["run", "--arch", "n+x"], {}, /^--arch: unknown architecture "n\+x"/m],
  [
    "an unknown flag",
    ["run", "--arch", "n+1", "--foo", "1"],
    {},
    /^--foo: unknown flag for hasim run; try "hasim run --help-all"$/m,
  ],
  [
    "a misspelt flag",
    ["run", "--arch", "n+1", "--precison", "5%"],
    {},
    /^--precison: unknown flag .*; try "--precision"$/m,
  ],
  [
    "a second file where only one is accepted",
    ["plan", "a.yaml", "b.yaml"],
    {},
    /^b\.yaml: unexpected argument; hasim plan takes only one scenario, so run it once for each$/m,
  ],
  [
    "two files to run",
    ["run", "a.yaml", "--seed", "x", "b.yaml"],
    {},
    /^b\.yaml: unexpected argument; .*; try "hasim compare a\.yaml b\.yaml"$/m,
  ],
  [
    "a key that belongs elsewhere",
    ["run", "s.yaml"],
    { "s.yaml": `${base}need: 3\n` },
    /^s\.yaml:3:1 need: unknown key here; it belongs under service .*; try "service\.need"$/m,
  ],
  [
    "a top-level key in a section",
    ["run", "s.yaml"],
    { "s.yaml": `${base}service: {coverage: 90%}\n` },
    /^s\.yaml:3:11 service\.coverage: unknown key here; it belongs at the top level$/m,
  ],
  [
    "a key that resembles no known key",
    ["run", "s.yaml"],
    { "s.yaml": `${base}zebra: 3\n` },
    /^s\.yaml:3:1 zebra: unknown key \(hasim schema lists all keys\)$/m,
  ],
  [
    "a misspelt key with dashes",
    ["run", "s.yaml"],
    { "s.yaml": `${base}manual-recovry: 1h\n` },
    /^s\.yaml:3:1 manual-recovry: unknown key; try "manualRecovery"$/m,
  ],
  ["an unknown command", ["rum"], {}, /^hasim: unknown command "rum"; try "hasim run"$/m],
  ["a flag without its argument", ["run", "--arch"], {}, /^--arch: needs a value \(--arch <name>\)$/m],
  [
    "an unknown platform",
    ["run", "--arch", "n+1", "--platform", "etdc"],
    {},
    /^--platform: unknown platform "etdc" .*; try "etcd"$/m,
  ],
  [
    "settings that contradict one another",
    ["run", "--arch", "n+1", "--platform", "kafka", "--set", "brokerSession=1s"],
    {},
    /^--set: brokerSession \(1s\) must be longer than brokerHeartbeat \(2s\)$/m,
  ],
  [
    "an unknown failure mode",
    ["run", "s.yaml"],
    { "s.yaml": `${base}platform: {name: etcd, faults: {nic: linkDown}}\n` },
    /^s\.yaml:3:33 platform\.faults\.nic: unknown failure mode "nic"/m,
  ],
  [
    "a chart that cannot be written",
    ["run", "--arch", "n+1", "--chart", "no/such/folder.svg"],
    {},
    /^no\/such\/folder\.svg: its folder does not exist/m,
  ],
  [
    "a bare number for a time",
    ["run", "--arch", "n+1", "--rto", "60"],
    {},
    /^--rto: "60" has no unit; write 60ms, 60s,/m,
  ],
  [
    "a chain that is too large",
    ["solve", "--arch", "n+1", "--nodes", "30", "--max-states", "100"],
    {},
    /more than 100 states/,
  ],
];

describe("invalid input gets a one-sentence error with its location, exit code 2 and no other output", () => {
  for (const [what, args, files, pattern] of INVALID_CASES) {
    it.concurrent(what, async () => {
      const { code, stdout, stderr, files: left } = await runHasim(args, files);
      expect(stderr).toMatch(pattern);
      expect(stderr).not.toMatch(/^\s+at /m);
      expect({ code, stdout, left }).toEqual({ code: 2, stdout: "", left: Object.keys(files) });
    });
  }

  it.concurrent("reports all problems of a file at once, in source order", async () => {
    const text = "architecture: n+1\nnodes: 6\nfailover: -30s\ncoverage: 120%\nfoo: 1\n";
    const { stderr } = await runHasim(["check", "s.yaml"], { "s.yaml": text });
    expect(stderr.split("\n").map((line) => line.split(":")[1])).toEqual(["3", "4", "5", undefined]);
  });
});
