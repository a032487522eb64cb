import { describe, expect, it } from "vitest";
import { splitCommand } from "../../corpus/questions.js";
import { TABLES } from "../question/questions.js";
import { runHasim } from "../runCli.js";

const FILES = {
  ...TABLES,
  "a.yaml": "architecture: active-passive\n",
  "b.yaml": "architecture: quorum\n",
  "applications.csv": "Application,Cost per hour,Data size\nERP,$4000,600 GB\n",
};

async function refuse(command: string): Promise<string> {
  const { code, stderr } = await runHasim(splitCommand(command), FILES);
  expect(code).toBe(2);
  return stderr.trimEnd();
}

const listFlags = (text: string): string[] => text.match(/--[a-z-]+/g) ?? [];

describe("a refusal names only what was typed", () => {
  it.each([
    ["drill --arch n+1 --host cores=8 --fault all", "--host"],
    ["drill --arch n+1 --quotes quotes.csv --fault all", "--quotes"],
    ["drill --demand 900/s --capacity-per-node 500/s --host cores=8 --fault all", "--host"],
  ])("%s lacks an inventory", async (command, flag) => {
    const message = await refuse(command);
    expect(listFlags(message)).toEqual([flag]);
    expect(message).toContain("inventory");
  });

  it.each(["--zones 1,3", "--sites 1,2", "--regions 1,2", "--nodes 3,5", "--spares 1,2", "--platform patroni,etcd"])(
    "%s lists variants, which several files cannot have",
    async (list) => {
      const message = await refuse(`compare a.yaml b.yaml ${list}`);
      expect(listFlags(message)).toEqual(listFlags(list));
      expect(message).toContain("several scenarios");
    },
  );

  it.each(["--arch quorum", "--nodes 6"])(
    "%s does not fit the inventory, which is no stack to the user",
    async (flag) => {
      expect(await refuse(`plan vms.csv --quotes quotes.csv ${flag}`)).toContain(
        `${listFlags(flag)}: does not apply to an inventory`,
      );
    },
  );

  it("does not mention --tiers if the table is an argument", async () => {
    expect(await refuse("plan applications.csv --nodes 6")).not.toContain("--tiers");
  });
});

it("suggests a load for --peak that each compared design can carry", async () => {
  const command = "compare --arch single,active-passive --peak 3";
  const [, hint] = /try "(.+)"/.exec(await refuse(command))!;
  expect((await runHasim(splitCommand(`${command} ${hint}`))).code).toBe(0);
});
