import { YEAR } from "../../input/units/timeConstants.js";
import { mixture } from "../../kernel/distributions/composite/mixture.js";
import { deterministic } from "../../kernel/distributions/deterministic.js";
import type { Distribution } from "../../kernel/distributions/distribution.js";
import { empirical } from "../../kernel/distributions/empirical.js";
import { immediate } from "../../kernel/distributions/immediate.js";
import { readSentShare, readStatedLinkSpeed } from "../linkLoad.js";
import type { DataFields, DataSpec } from "../restoreTime.js";
import { findLinkBacklog, type LinkBacklog } from "../writePattern.js";

/** Returns the lag of a replica whose link is too slow for the peak of the writes. */
export function addBacklog(usualLag: Distribution, { lags }: LinkBacklog): Distribution {
  const behind = lags.filter((lag) => lag > 0).map((lag) => lag + usualLag.mean);
  if (behind.length === 0) return usualLag;
  const parts = [
    { weight: lags.length - behind.length, distribution: usualLag },
    { weight: behind.length, distribution: empirical({ values: behind }) },
  ];
  return mixture({ parts: parts.filter(({ weight }) => weight > 0) });
}

/** Stands for the lag of a replica that never catches up. */
const ENDLESS_LAG = deterministic({ value: YEAR });

/** Returns the lag at a random moment of a replica at another site, if writes queue for the link of `needs.data.link`. */
export function findLagOnStatedLink(
  usualLag: Distribution | undefined,
  document: Pick<DataFields, "needs">,
  getData: () => DataSpec,
): Distribution | undefined {
  const speed = readStatedLinkSpeed(document);
  if (speed === undefined) return undefined;
  const { writeRate, writePattern } = getData();
  const capacity = speed / (8 * writeRate * readSentShare(document));
  if (capacity <= 1) return ENDLESS_LAG;
  const backlog = findLinkBacklog(writePattern, capacity);
  return backlog && addBacklog(usualLag ?? immediate(), backlog);
}
