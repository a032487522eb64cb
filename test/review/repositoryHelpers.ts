import { loadHclParser } from "../../src/api/hclParser.js";
import { loadPresetCatalog } from "../../src/api/presetCatalog.js";
import { type ImportedRepository, importRepository } from "../../src/review/repository/importRepository.js";
import { listProjectFormats } from "../../src/review/repository/projectFormats.js";
import { createRepositoryFiles, type TestFiles } from "./kustomizeHelpers.js";

const formats = listProjectFormats({ hclParser: await loadHclParser() });

/** Imports files as a repository, for the environment with this name or else the default one. */
export const readRepository = (files: TestFiles, name?: string) =>
  importRepository({ roots: ["."], files: createRepositoryFiles(files), skipped: [] }, loadPresetCatalog(), {
    formats,
    environment: name === undefined ? undefined : { name, by: "--env" },
  }) as ImportedRepository;

export const listFindings = ({ services, unmodeled }: ImportedRepository, code: string) =>
  [...services, ...unmodeled].flatMap(({ name, findings = [] }) =>
    findings.filter((one) => one.code === code).map((one) => ({ name, ...one })),
  );
