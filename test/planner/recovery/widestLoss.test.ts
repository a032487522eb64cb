// A total counts the loss of the whole site or region, whichever place the targets cover.

import { describe, expect, it } from "vitest";
import { ask } from "../../study/survival/survivalHelpers.js";

const CLOUD = "--prices cloud --downtime-cost $50000/h";
const priceLoss = async (flags: string) => (await ask(`run ${flags}`)).cost.siteLoss;

describe("the lost site in the total of a run", () => {
  const PAIR = `--arch active-passive --zones 2 --set replication.mode=sync --set backup.every=1d ${CLOUD}`;
  const SERVER = `--arch single --set backup.every=1d ${CLOUD}`;

  it("is the region for a pair in two zones whose targets cover only a zone", async () => {
    const { cost, disasterRecovery } = await ask(`run ${PAIR} --survive zone`);
    expect(disasterRecovery).toMatchObject({ lostPlace: "zone", pricedLoss: { place: "region" } });
    expect(cost.siteLoss).toBe(await priceLoss(PAIR));
  });

  it("takes a standby in another zone with it", { tags: "deep" }, async () => {
    const standby = `${SERVER} --set recovery.strategy=warm-standby`;
    expect(await priceLoss(`${standby} --survive zone`)).toBe(await priceLoss(SERVER));
    expect(await priceLoss(`${standby} --survive zone --set recovery.otherRegion=true`)).toBe(await priceLoss(standby));
  });

  it("is the same with --survive site, and can be left out", { tags: "deep" }, async () => {
    expect(await priceLoss(`${SERVER} --survive site`)).toBe(await priceLoss(SERVER));
    expect(await priceLoss(`${SERVER} --survive site --set needs.countSiteLoss=false`)).toBeUndefined();
  });
});
