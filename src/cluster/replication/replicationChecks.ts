import type { Finding } from "../../input/diagnostics/problem.js";
import type { LawNotation } from "../../input/distributions/lawNotation.js";
import type { About } from "../section.js";
import { nodesIn, type WrittenDomain } from "../site/sitesSection.js";
import { keepsCopies, servesEverywhere, spansSites } from "../traits.js";
import { lineFindings, throughput } from "./line.js";
import { lags, type WrittenReplication } from "./replicationSchema.js";

/** The scenario fields that the replication checks read. */
export interface ReplicationDocument {
  readonly replication?: WrittenReplication | undefined;
  readonly storage?: unknown;
  readonly sites?: readonly WrittenDomain[] | undefined;
  readonly recovery?: { readonly lag?: LawNotation | undefined } | undefined;
}

/**
 * Returns errors in `replication:`: a design that it does not fit, fields that do not apply to its mode, or a link with
 * too little capacity.
 */
export function replicationFindings(document: ReplicationDocument, about: About): Finding[] {
  const { replication: written } = document;
  if (written === undefined) return [];
  const found = [...placeFindings(document, written, about), ...modeFindings(written), ...queueFindings(written)];
  return found.length > 0 ? found : lineFindings(written.line, written, about.defaults);
}

const stray = (key: string, message: string): Finding => ({ path: ["replication", key], message, at: "key" });

function placeFindings(
  { storage, sites = [], recovery }: ReplicationDocument,
  { maxLag, line }: WrittenReplication,
  { design, designsThat }: About,
): Finding[] {
  const found: Finding[] = [];
  const whole = (message: string, example?: string) =>
    found.push({ path: ["replication"], message, example, at: "key" });
  if (!keepsCopies(design))
    whole(
      "is of a standby that follows one server, or of several sites",
      `architecture: ${designsThat(keepsCopies).join(", ")}`,
    );
  if (storage !== undefined) whole("stands beside storage:, which all nodes share; keep one");
  if (maxLag !== undefined && spansSites(design)) found.push(stray("maxLag", "means nothing where nobody is promoted"));
  if (recovery?.lag !== undefined && design.secondSite)
    found.push({
      path: ["recovery", "lag"],
      message: "stands beside replication:, which says it; keep one",
      at: "key",
    });
  const places = sites.filter((site) => nodesIn(site) > 0).length;
  if (line !== undefined && servesEverywhere(design) && places > 2)
    found.push(stray("line", `is between two sites: each of ${places} reaches the others over another one still`));
  return found;
}

function modeFindings(written: WrittenReplication): Finding[] {
  const { mode, lag, writes, link, burst, loss, maxLag, stall, writeWithin } = written;
  const [idle, why] = lags(mode)
    ? [{ stall, writeWithin }, "which waits for nobody"]
    : [{ lag, writes, link, burst, loss, maxLag }, "whose copy has every write"];
  return Object.entries(idle).flatMap(([key, value]) =>
    value === undefined ? [] : [stray(key, `means nothing with ${mode}, ${why}`)],
  );
}

function queueFindings(written: WrittenReplication): Finding[] {
  const { mode, lag, writes, link, burst, loss, distance } = written;
  const queue = { writes, link, burst };
  const missing = Object.entries(queue).flatMap(([key, value]) => (value === undefined ? [key] : []));
  if (!lags(mode)) return [];
  if (loss !== undefined && missing.length === 3)
    return [stray("loss", "bounds what the line carries: say writes, link and burst beside it")];
  if (missing.length === 3) return [];
  const found = lag === undefined ? [] : [stray("lag", "stands beside writes, link and burst, which say it; keep one")];
  const at = (key: string[], message: string, example?: string): Finding[] => [
    ...found,
    { path: ["replication", ...key], message, example },
  ];
  if (missing.length > 0) return at([], `needs ${missing.join(" and ")} too`);
  if (burst === 0) return at(["burst"], "must be more than nothing", "1MB");
  if (loss !== undefined && !distance)
    return at(["loss"], "slows a connection by the way there and back: say the distance beside it", "distance: 600km");
  if (writes! >= link!) return at(["link"], "the line carries less than is written: the copy falls behind for ever");
  const carried = throughput(written);
  if (writes! < carried) return found;
  const message = `so far away, with such a loss, one connection carries ${(carried / 1e6).toPrecision(2)} MB/s, less than is written: the copy falls behind for ever`;
  return at(["loss"], message);
}
