import { expect, it, vi } from "vitest";
import { loadPresetCatalog } from "../../../src/api/presetCatalog.js";
import { unwrapOrThrowInputError } from "../../../src/input/diagnostics/inputError.js";
import { sizeJob } from "../../../src/jobs/size.js";
import { parseScenario } from "../../../src/scenario/parseScenario.js";
import { buildValidatedDesign } from "../../../src/study/design/buildDesignFromScenario.js";
import { withoutPlatformMeans } from "../../../src/study/platform/platformFaultTiming.js";

const catalog = loadPresetCatalog();

it("builds the same cluster without the means in a platform's notes", () => {
  const text = "architecture: quorum\nplatform: etcd\n";
  const { scenario } = unwrapOrThrowInputError(parseScenario(text, "", catalog));
  const [whole, spared] = [scenario, withoutPlatformMeans(scenario)].map((one) => buildValidatedDesign(one).scenario);
  expect(JSON.stringify(spared.spec)).toBe(JSON.stringify(whole.spec));
  expect(spared.platform.notes).not.toEqual(whole.platform.notes);
});

it("sizes a light load once, and not again to see whether the load matters", () => {
  const overrides = { "service.demand": "900/s", "service.capacityPerNode": "2500/s" };
  const progress = vi.fn();
  sizeJob({
    kind: "capacity",
    scenario: { text: "needs: {}", fileName: "", catalog, overrides },
    purchase: {},
    progress,
  });
  const firstSizes = progress.mock.calls.filter(([evaluated]) => evaluated === 0);
  expect(firstSizes).toHaveLength(1);
});
