import { describe, expect, it } from "vitest";
import { judgeService } from "../../src/web/engine/jobs/decide.js";
import { convertOlderLink } from "../../src/web/engine/question/olderLinks.js";
import { decodeShareLink, encodeShareLink } from "../../src/web/shareLink.js";

const scenario = "title: Zürich\narchitecture: quorum\nseed: 7\n";
const STATE = {
  setting: { scenario, faults: [{ at: "2s", kind: "freeze", target: "node-1", for: "5s" }] },
  before: { scenario },
  moment: 3.5,
  compare: { form: {}, scenarios: [scenario] },
  decide: { service: { rto: "2min" } },
};

/** One link as written by each version. Never change these. */
const LINKS = [
  "#v1.eJylzkFOwzAUhOGrRLN2I1FUIb2j0HThOpPWtHmG5xeQGvlm7LgYyhEQ69E_-lZUume9QFbURI2WCwSe_U7pXn--LafroNHSNTuTL0bpPpZiyzxoJUfpXgZFwBSXu1fIcUV0CPYVAbesIwSTkQ8iwKNduK1aRu6etqwYBIeKdmoBZ07F-E9LC5jLTHXIc38IuPHdIcc__5wCotYvWt1ASo61L-c3Js-frL35htvPWdHaLzf6c-Y",
  "#v2.eJyljkEOAiEMRa9iuh5NHDMx4Sg6LhCqNgpoKS6czM3ceTGLEw9gXNH_gdc3QEYRikcwA2SH0TIlMCAkFzSzzevJ5E691u5Egk4Ka30riUvoY0b0ZrbuIzRwsOUiGcx2ACtKaLOWZ4pe5wMjPlCzWD5ivY3J43xZvyXW2GUYd2MDe9SMf7ooJ6SAUfesFl0DLoWrnahKD3rqiy-_Gv-8oap6dOQnVeQ7uc_IUoXbQGoxjm_izXrV",
  "#v3.eJyljkEOAiEMRa9iuh5NHDMx4Sg6LhCqNgpoKS6czM3ceTGLEw9gXNH_gdc3QEYRikcwA2SH0TIlMCAkFzSzzevJ5E691u5Egk4Ka30riUvoY0b0ZrbuIzRwsOUiGcx2ACtKaLOWZ4pe5wMjPlCzWD5ivY3J43xZvyXW2GUYd2MDe9SMf7ooJ6SAUfesFl0DLoWrnahKD3rqiy-_Gv-8oap6dOQnVeQ7uc_IUoXbQGoxjm_izXrV",
  "#v4.eJyljkEOAiEMRa9iuh5NHDMx4Sg6LhCqNgpoKS6czM3ceTGLEw9gXNH_gdc3QEYRikcwA2SH0TIlMCAkFzSzzevJ5E691u5Egk4Ka30riUvoY0b0ZrbuIzRwsOUiGcx2ACtKaLOWZ4pe5wMjPlCzWD5ivY3J43xZvyXW2GUYd2MDe9SMf7ooJ6SAUfesFl0DLoWrnahKD3rqiy-_Gv-8oap6dOQnVeQ7uc_IUoXbQGoxjm_izXrV",
  "#v5.eJyljkEOAiEMRa9iuh5NHDMx4Sg6LhCqNgpoKS6czM3ceTGLEw9gXNH_gdc3QEYRikcwA2SH0TIlMCAkFzSzzevJ5E691u5Egk4Ka30riUvoY0b0ZrbuIzRwsOUiGcx2ACtKaLOWZ4pe5wMjPlCzWD5ivY3J43xZvyXW2GUYd2MDe9SMf7ooJ6SAUfesFl0DLoWrnahKD3rqiy-_Gv-8oap6dOQnVeQ7uc_IUoXbQGoxjm_izXrV",
];

describe("a share link", () => {
  it("opens in every version, and every version has a sample here", async () => {
    const today = await encodeShareLink(STATE);
    expect(today.split(".")[0]).toBe(LINKS.at(-1).split(".")[0]);
    for (const link of [...LINKS, today]) expect(await decodeShareLink(link)).toEqual(STATE);
  });

  it("keeps, as a scenario, the answers of the first version that have no field", { tags: "deep" }, async () => {
    const answers = {
      ...{ environment: "none", "needs.services.0.demand": "900", "needs.services.0.capacityPerNode": "1500/s" },
      ...{ "needs.constraints.cloud": "false", "needs.sites.max": " ", "needs.budget": "$90k/y" },
    };
    const link = (await encodeShareLink({ setting: { scenario }, answers })).replace(/^#v\d+/, "#v1");
    const { service, needs } = (await decodeShareLink(link)).decide;
    expect(service).toEqual({ budget: "$90k/y" });
    expect(JSON.parse(needs)).toEqual({
      ...{ environment: "none", scope: "cluster" },
      needs: { services: [{ demand: "900/s", capacityPerNode: "1500/s" }], constraints: { cloud: false } },
    });
    expect(judgeService(convertOlderLink({ decide: { service, needs } }).question).chosen).not.toBeNull();
  });

  it("opens with trailing punctuation, as in an email", async () => {
    expect(await decodeShareLink(LINKS[0].concat(")."))).toEqual(STATE);
  });

  it("is reported if it is damaged or from a later release", async () => {
    for (const link of [
      LINKS[0].slice(0, -20),
      "#top",
      await encodeShareLink(null),
      await encodeShareLink({ ...STATE, compare: { form: {}, scenarios: [1] } }),
      await encodeShareLink({ ...STATE, tab: "other" }),
      await encodeShareLink({ tab: "decide", decide: { site: {}, tiers: [{ tier: "a" }] } }),
      await encodeShareLink({ tab: "buy", buy: { load: null } }),
    ])
      await expect(decodeShareLink(link)).rejects.toThrow("truncated or damaged");
    await expect(decodeShareLink("#v99.abc")).rejects.toThrow("a newer version of hasim");
  });
});
