import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import { unique } from "../../kernel/collections.js";
import type { EndToEndReview } from "../../results/systemReviewSchemas.js";
import { getManagedName } from "../catalog/serviceTraits.js";
import { listNeededUnmodeledServices } from "../inference/modeledSystem.js";
import { isRouteVia, isSetInSettings } from "../model/evidence.js";
import type { ImportedService } from "../model/importedService.js";
import { getFolder } from "../model/paths.js";
import type { ImportedRepository } from "../repository/importRepository.js";
import type { ImportedSystem } from "../repository/importSystem.js";
import { isCarrier, isStore } from "../repository/unknownApplications.js";

type Gap = EndToEndReview["gaps"][number];

/**
 * Lists the signs that the diagram shows only a part of the system.
 * @param needed the names of the services that users need.
 */
export function listReadingGaps(system: ImportedSystem | ImportedRepository, needed: ReadonlySet<string>): Gap[] {
  const { services, entryPoints, omissions, files } = system;
  const skipped = "repository" in system ? system.repository.skipped : [];
  const drawn = services.filter(({ name }) => needed.has(name));
  const describe = (text: string, names: readonly string[]): Gap | false =>
    names.length > 0 && { text, names: unique(names) };
  const getNames = (group: readonly ImportedService[]): string[] => group.map(({ name }) => name);
  const folders = new Set(files.map(({ file }) => getFolder(file)));
  const hasIngress = entryPoints.some((entry) => isRouteVia(entry, "ingress"));
  return flattenAndDropFalsy<Gap>(
    drawn.length > 0 &&
      listNeededUnmodeledServices(system).length === 0 &&
      drawn.every((one) => getManagedName(one) !== "" && (isStore(one) || isCarrier(one))) && {
        text: "it has no service that runs application code",
        names: [],
      },
    describe(
      "a backend could not be identified behind",
      getNames(
        drawn.filter(
          ({ otherUses = [], dependsOn = [] }) =>
            otherUses.some(({ kind }) => kind === "unknownBackend") && !dependsOn.some(isSetInSettings),
        ),
      ),
    ),
    describe(
      "hasim could not read modules that are called in",
      omissions.flatMap(({ at, kind }) => (kind === "missingModule" ? at.file : [])),
    ),
    describe(
      "no service in the files matches the recorded names",
      omissions.flatMap(({ kind, service }) => (kind === "unmatchedName" ? service! : [])),
    ),
    describe(
      "no kustomization lists the Ingress in",
      skipped.flatMap(({ file, kind }) =>
        !hasIngress && kind === "unlistedIngress" && folders.has(getFolder(file)) ? file : [],
      ),
    ),
  );
}
