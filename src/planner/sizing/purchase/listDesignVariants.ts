// The designs that a purchase tries for one model of host, each with the context in which it is sized and judged.

import { flattenAndDropFalsy } from "../../../input/format/wordingHelpers.js";
import type { HostDesign } from "../../../results/hostDesignSchema.js";
import type { HostModel } from "./purchaseRequest.js";
import { hasArrayRival, listDesignKinds, type SizingContext } from "./sizeDesigns.js";
import type { VmDowntime } from "./vmDowntime.js";

interface DesignVariant {
  readonly kind: HostDesign["kind"];
  readonly context: SizingContext;
}

/**
 * Lists the kinds of design, and on Proxmox its second product too.
 * Erasure coding is tried only if the user names it, because hasim has no model of what it costs in performance.
 * @param countArray returns the downtime with the outages of an array, or undefined if that would be no different.
 */
export function listDesignVariants(
  context: SizingContext,
  model: HostModel | undefined,
  countArray: () => VmDowntime | undefined,
): DesignVariant[] {
  const { request, platform, failureTerms } = context;
  const kinds = listDesignKinds(context, model);
  // An array that is bought, or that competes with storage on the hosts, is known to exist.
  const isArrayKnown = (model?.arrayPrice ?? request.arrayPrice) !== undefined || hasArrayRival(request);
  // ZFS loses the writes since its last run, so only a stated RPO can accept it.
  const mayReplicate =
    platform === "proxmox" && kinds.includes("hosts") && !request.storage && failureTerms.objectives.rpo !== undefined;
  return flattenAndDropFalsy<DesignVariant>(
    kinds.map((kind) => {
      const downtime = kind === "array" && isArrayKnown ? countArray() : undefined;
      return { kind, context: downtime ? { ...context, downtime } : context };
    }),
    mayReplicate && { kind: "hosts", context: { ...context, request: { ...request, storage: { product: "zfs" } } } },
  );
}
