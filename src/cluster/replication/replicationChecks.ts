import type { ValidationFinding } from "../../input/diagnostics/inputProblem.js";
import type { DistributionNotation } from "../../input/distributions/notationSchema.js";
import { isMultiSiteArchitecture, servesFromAllSites, supportsDataReplicas } from "../architectureTraits.js";
import { countNodesInDomain, type RawFailureDomain } from "../failureDomains/sitesSection.js";
import type { SectionValidationContext } from "../scenarioSection.js";
import { checkReplicationLink, tcpThroughput } from "./replicationLink.js";
import { isAsyncReplication, type RawDataReplication } from "./replicationSchema.js";

/** The scenario fields that the replication checks read. */
export interface DataReplicationValidationInput {
  readonly replication?: RawDataReplication | undefined;
  readonly storage?: unknown;
  readonly sites?: readonly RawFailureDomain[] | undefined;
  readonly recovery?: { readonly lag?: DistributionNotation | undefined } | undefined;
}

/**
 * Returns errors in `replication:`: a design that it does not fit, fields that do not apply to its mode, or a link with
 * too little capacity.
 */
export function validateDataReplicationSection(
  document: DataReplicationValidationInput,
  context: SectionValidationContext,
): ValidationFinding[] {
  const { replication: raw } = document;
  if (raw === undefined) return [];
  const findings = [...checkFitsDesign(document, raw, context), ...checkModeFields(raw), ...checkQueueFields(raw)];
  return findings.length > 0 ? findings : checkReplicationLink(raw.line, raw, context.defaults);
}

const rejectKey = (key: string, message: string): ValidationFinding => ({
  path: ["replication", key],
  message,
  at: "key",
});

function checkFitsDesign(
  { storage, sites = [], recovery }: DataReplicationValidationInput,
  { maxLag, line }: RawDataReplication,
  { design, listDesigns }: SectionValidationContext,
): ValidationFinding[] {
  const findings: ValidationFinding[] = [];
  const rejectSection = (message: string, example?: string) =>
    findings.push({ path: ["replication"], message, example, at: "key" });
  if (!supportsDataReplicas(design))
    rejectSection(
      "is of a standby that follows one server, or of several sites",
      `architecture: ${listDesigns(supportsDataReplicas).join(", ")}`,
    );
  if (storage !== undefined) rejectSection("stands beside storage:, which all nodes share; keep one");
  if (maxLag !== undefined && isMultiSiteArchitecture(design))
    findings.push(rejectKey("maxLag", "means nothing where nobody is promoted"));
  if (recovery?.lag !== undefined && design.secondSite)
    findings.push({
      path: ["recovery", "lag"],
      message: "stands beside replication:, which says it; keep one",
      at: "key",
    });
  const siteCount = sites.filter((site) => countNodesInDomain(site) > 0).length;
  if (line !== undefined && servesFromAllSites(design) && siteCount > 2)
    findings.push(
      rejectKey("line", `is between two sites: each of ${siteCount} reaches the others over another one still`),
    );
  return findings;
}

function checkModeFields(raw: RawDataReplication): ValidationFinding[] {
  const { mode, lag, writes, link, burst, loss, maxLag, stall, writeWithin } = raw;
  const [unused, reason] = isAsyncReplication(mode)
    ? [{ stall, writeWithin }, "which waits for nobody"]
    : [{ lag, writes, link, burst, loss, maxLag }, "whose copy has every write"];
  return Object.entries(unused).flatMap(([key, value]) =>
    value === undefined ? [] : [rejectKey(key, `means nothing with ${mode}, ${reason}`)],
  );
}

function checkQueueFields(raw: RawDataReplication): ValidationFinding[] {
  const { mode, lag, writes, link, burst, loss, distance } = raw;
  const queue = { writes, link, burst };
  const missing = Object.entries(queue).flatMap(([key, value]) => (value === undefined ? [key] : []));
  if (!isAsyncReplication(mode)) return [];
  if (loss !== undefined && missing.length === 3)
    return [rejectKey("loss", "bounds what the line carries: say writes, link and burst beside it")];
  if (missing.length === 3) return [];
  const findings =
    lag === undefined ? [] : [rejectKey("lag", "stands beside writes, link and burst, which say it; keep one")];
  const reject = (key: string[], message: string, example?: string): ValidationFinding[] => [
    ...findings,
    { path: ["replication", ...key], message, example },
  ];
  if (missing.length > 0) return reject([], `needs ${missing.join(" and ")} too`);
  if (burst === 0) return reject(["burst"], "must be more than nothing", "1MB");
  if (loss !== undefined && !distance)
    return reject(
      ["loss"],
      "slows a connection by the way there and back: say the distance beside it",
      "distance: 600km",
    );
  if (writes! >= link!)
    return reject(["link"], "the line carries less than is written: the copy falls behind for ever");
  const throughput = tcpThroughput(raw);
  if (writes! < throughput) return findings;
  const message = `so far away, with such a loss, one connection carries ${(throughput / 1e6).toPrecision(2)} MB/s, less than is written: the copy falls behind for ever`;
  return reject(["loss"], message);
}
