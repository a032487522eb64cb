import type { ConfigImportSummary } from "../../results/configImportAndReviewSchemas.js";
import type { ImportedRepository } from "../repository/importRepository.js";
import type { ImportedSystem } from "../repository/importSystem.js";

/** Gives an account of a repository's files as plain data. Returns no key for a system of named files. */
export function summarizeRepository(
  system: ImportedSystem | ImportedRepository,
): Pick<ConfigImportSummary, "repository"> {
  if (!("repository" in system)) return {};
  const { roots, environment = null, developmentCompose, skipped, unsupported, unreadable } = system.repository;
  return {
    repository: {
      ...(developmentCompose && { developmentCompose }),
      roots,
      environment,
      skipped,
      unsupported,
      unreadable: unreadable.map(({ file, line = 1, path, message, suggestion, kind }) => ({
        file,
        line,
        ...(kind && { kind }),
        reason: `${path ? `${path}:` : "This file"} ${message}${suggestion ? `; try \`${suggestion}\`` : ""}`,
      })),
    },
  };
}
