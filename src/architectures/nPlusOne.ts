import type { Architecture } from "./architecture.js";
import { atLeastNodes, needWithin, oneNodeCarriesLoad } from "./demands.js";
import { nPlusM } from "./nPlusM.js";

/** N nodes each run one service, and one spare can replace any of them. */
export const nPlusOne: Architecture = {
  name: "n+1",
  summary: "N active nodes, a service each, and one spare for any of them",
  strategy: "ha",
  defaultNodes: 6,
  failsOver: true,
  complaints: (spec) => [
    ...atLeastNodes(spec, 2, "n+1 is at least 1 active and 1 spare"),
    ...onlyOneSpare(spec.spares),
    ...needWithin(spec, spec.nodes - 1),
    ...oneNodeCarriesLoad(spec),
  ],
  design: (spec) => nPlusM.design({ ...spec, spares: 1 }),
};

function onlyOneSpare(spares: number | undefined) {
  if (spares === undefined || spares === 1) return [];
  return [{ path: "service.spares", message: `n+1 has 1 spare, not ${spares}; n+m has more`, suggestion: "1" }];
}
