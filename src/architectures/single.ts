import type { Architecture } from "./architecture.js";
import { needWithin, nobodyToAgreeWith, oneNode, oneNodeCarriesLoad } from "./demands.js";
import { hostedSlots } from "./hostedSlots.js";

/** One server without a standby, which is repaired in place. */
export const single: Architecture = {
  name: "single",
  otherNames: ["standalone", "single node", "single server"],
  summary: "one server, repaired when it fails",
  strategy: "none",
  defaultNodes: 1,
  complaints: (spec) => [
    ...oneNode(spec, "single"),
    ...needWithin(spec, 1),
    ...oneNodeCarriesLoad(spec),
    ...nobodyToAgreeWith(spec, "single"),
  ],
  design: (spec) => ({
    model: hostedSlots(spec, 1),
    understood: "1 server without a standby",
    recoveryPoint: spec.storage ? "shared" : "none",
    buys: { clusteredNodes: 0, loadBalancers: 0, dataCopies: 1, backup: false, staffHours: 10 },
  }),
};
