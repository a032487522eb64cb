import { expect, it } from "vitest";
import { runHasim } from "../runCli.js";

it.each(["plan e.csv --survive none", "plan e.csv --rto 1h", "run e.csv --arch single"])(
  "takes no empty table for a scenario: %s",
  async (line) => {
    const { code, stderr } = await runHasim(line.split(" "), { "e.csv": "\n" });
    expect([code, stderr.split(";")[0]]).toEqual([2, "e.csv: is empty"]);
  },
);

it.each([
  ["plan t.csv", "Aplication,RTO,RPO\nERP,4h,1h\n", "system"],
  ["plan t.csv", "Aplication,Cost per hour,Data size\nERP,$500/h,1TB\n", "system"],
  ["plan --tiers t.csv", "Aplication,RTO,RPO\nERP,4h,1h\n", "system"],
  ["plan vms.csv t.csv", "Aplication,Match,RTO\nERP,*,4h\n", "tier"],
])("names the unknown header of the names in %s: %j", async (line, table, role) => {
  const files = { "t.csv": table, "vms.csv": "name,vcpus,memory GiB\na,2,8\n" };
  const { code, stderr } = await runHasim(line.split(" "), files);
  expect([code, stderr]).toEqual([2, expect.stringContaining(`--columns ${role}='Aplication'`)]);
});
