// @module-tag deep

import { expect, it } from "vitest";
import { createTempFolder, runHasim } from "../../cli/runCli.js";
import { sampleCases } from "../../sampling.js";

it.each(sampleCases(2, ["active-passive", "n+1"]))(
  "the export of a sharded load on %s gives the size that wrote it",
  async (arch) => {
    const folder = createTempFolder();
    const ask = async (command: string) =>
      JSON.parse((await runHasim(`${command} --json`.split(" "), {}, folder)).stdout).answer;
    const load = "--demand 2500/s --capacity-per-node 1000/s --availability 99.9%";
    const { servers, priceNow, verdict } = await ask(`capacity ${load} --arch ${arch} --out size.yaml`);
    expect(await ask("capacity size.yaml")).toMatchObject({ servers, priceNow, verdict });
    expect(await ask("run size.yaml")).toMatchObject({ verdict });
  },
);
