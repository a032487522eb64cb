// A second replica helps only if the application can run twice. These steps qualify that advice.

import { memoize } from "../../kernel/memoize.js";
import {
  getStoreKind,
  runsContainers,
  runsOnContainerService,
  type ServiceWithConfigFormat,
} from "../catalog/serviceTraits.js";
import type { ConfigFinding, ImportedService } from "../model/importedService.js";
import { addCaveat, replaceFix } from "./findings.js";

const FORBIDS_REPLICAS =
  /\b(?:not? (?:be )?(?:horizontally )?scal(?:e|able|ed)|(?:can|do|does)(?:n't|not| not) (?:be )?(?:scale|increase|raise|support (?:more|multiple|ha))|must (?:always )?(?:be|stay|remain)(?: at)? (?:1|one)|(?:only (?:run|supports?)|(?:can|may|must) only (?:be|have)|exactly) (?:1|one|once|a single)|singleton|multiple (?:replicas|instances|pods) (?:would |will )?(?:cause|break|corrupt))\b/i;

const CHANGE =
  "A comment there says that it can run only once. Remove that limit in the application first, or accept this downtime and keep its restart short.";

/** Replaces the advice to add a replica where a comment on the replica count, or just above it, forbids that. */
export function heedReplicaComments<Service extends ImportedService>(
  services: readonly Service[],
  readText: (file: string) => string | undefined,
): Service[] {
  const getLines = memoize((file: string) => (readText(file) ?? "").split("\n"));
  const isForbidden = ({ code, at: { file, line } }: ConfigFinding): boolean => {
    if (code !== "single-replica") return false;
    const lines = getLines(file).slice(Math.max(0, line - 4), line);
    const above = lines.slice(lines.findLastIndex((text, i) => i < lines.length - 1 && !/^\s*#/.test(text)) + 1);
    return FORBIDS_REPLICAS.test(above.map((text) => /#(.{0,300})/.exec(text)?.[1] ?? "").join(" "));
  };
  return services.map((service) =>
    service.findings?.some(isForbidden)
      ? {
          ...service,
          findings: service.findings.map((one) => (isForbidden(one) ? replaceFix(one, CHANGE) : one)),
        }
      : service,
  );
}

/** Warns, in the fix for a single container, that replicas do not share local state. No deployment file shows such state. */
export function cautionAboutLocalState(service: ServiceWithConfigFormat): ServiceWithConfigFormat {
  const isContainer = runsContainers(service.format) || runsOnContainerService(service);
  // An operator's proxy has no image in the files, and is made to be replicated.
  if (!isContainer || getStoreKind(service) || service.program?.image === "") return service;
  // Any other advice already begins with a condition or a first step.
  const isPlain = ({ settings, caveats = [] }: ConfigFinding): boolean =>
    settings !== undefined && !caveats.some(({ kind }) => kind === "moveData" || kind === "maybeSingleton");
  const findings = service.findings?.map((finding) =>
    finding.code === "single-replica" && isPlain(finding) ? addCaveat(finding, { kind: "localState" }) : finding,
  );
  return { ...service, findings };
}
