import type { UnmodeledConfigItem } from "../model/configValueReader.js";
import type { ImportedService } from "../model/importedService.js";

/** The parts of an imported system that say what is modeled. */
interface ModeledParts {
  readonly services: readonly ImportedService[];
  readonly unmodeled: readonly ImportedService[];
  readonly omissions: readonly UnmodeledConfigItem[];
}

/** Rewrites the omissions that are about some stubs. */
const rewriteOmissions = (
  { omissions }: ModeledParts,
  stubs: readonly ImportedService[],
  describe: (stub: ImportedService) => string,
): UnmodeledConfigItem[] =>
  omissions.map((item) => {
    const stub = item.kind === "stub" && stubs.find(({ name }) => name === item.service);
    return stub ? { ...item, text: describe(stub) } : item;
  });

/**
 * Keeps a cluster's file a single cluster, although it lists the members of a secondary service. Programs read the
 * results of such a file by the keys of a cluster.
 */
export function setAsideSecondaryServices<System extends ModeledParts>(system: System): System {
  const secondary = system.services.filter(({ stub }) => stub?.isSecondary);
  const services = system.services.filter(({ stub }) => !stub?.isSecondary);
  if (services.length !== 1) return system;
  const omissions = rewriteOmissions(
    system,
    secondary,
    ({ name }) =>
      `Outages of ${name}, which \`hasim check\` estimates. To include them here, pass its config file too.`,
  );
  return { ...system, services, unmodeled: [...system.unmodeled, ...secondary], omissions };
}

/** Reverses `setAsideSecondaryServices`, for a review, whose result has the same keys for any number of services. */
export function restoreSecondaryServices<System extends ModeledParts>(system: System): System {
  const secondary = system.unmodeled.filter(({ stub }) => stub?.isSecondary && !stub.isUnmodeled);
  if (secondary.length === 0) return system;
  const omissions = rewriteOmissions(system, secondary, ({ stub }) => stub!.omission!);
  const unmodeled = system.unmodeled.filter((service) => !secondary.includes(service));
  return { ...system, services: [...system.services, ...secondary], unmodeled, omissions };
}
