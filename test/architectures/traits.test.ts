import { expect, it } from "vitest";
import { parseScenarioWithDesign } from "../../src/api/argumentValidation.js";
import { ARCHITECTURES } from "../../src/architectures/registry.js";
import { isMultiSiteArchitecture, runsSingleJob } from "../../src/cluster/architectureTraits.js";
import type { ClusterModel } from "../../src/cluster/clusterModel.js";

/** Other code relies on a design's declared traits, and would be silently wrong if its model behaved differently. */
it.each(ARCHITECTURES)("$name declares the traits that its model has", (architecture) => {
  const { scenario, design } = parseScenarioWithDesign({ architecture: architecture.name }, {});
  const { config } = (design.model as ClusterModel).cluster;
  const { slots, hosting, membership, room, restart, recovery, rebuild } = config;
  const isMajority = membership?.quorum.commits ?? false;
  const declared = {
    failsOver: architecture.failsOver ?? false,
    majorityDecides: architecture.majorityDecides ?? false,
    placesPods: architecture.placesPods ?? false,
    runsSingleJob: runsSingleJob(architecture),
    spansSites: isMultiSiteArchitecture(architecture),
    secondSite: architecture.secondSite !== undefined,
  };
  expect(declared, "must match the cluster configuration").toEqual({
    failsOver: hosting === "each" && slots < scenario.spec.nodes && !isMajority && !rebuild,
    majorityDecides: isMajority,
    placesPods: room !== undefined,
    runsSingleJob: restart !== undefined,
    spansSites: scenario.spec.sites !== undefined,
    secondSite: recovery !== undefined,
  });
  if (architecture.sharesLoad) expect(hosting).toBe("shared");
});
