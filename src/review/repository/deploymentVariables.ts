// The `variables` of hasim.yaml, which stand for what a pipeline passes to Terraform, CloudFormation, Helm, Compose or envsubst.

import { UnparsableFileError } from "../../input/configFiles/configFileText.js";
import type { YamlConfigNode } from "../../input/configFiles/yamlConfigTree.js";
import type { Problem } from "../../input/diagnostics/inputProblem.js";
import { memoize } from "../../kernel/memoize.js";
import { interpolate } from "../formats/compose/variables.js";
import { ignoreUnparsable } from "../model/ignoreUnparsable.js";
import type { RepositoryFiles } from "../model/project.js";
import type { Repository } from "../model/walkTree.js";
import type { RepositorySettings } from "../settings/parseSettings.js";

/** Manifests, their templates, Compose files and env files. */
const TEMPLATED_FILE = /\.(?:ya?ml|tmpl|tpl|envsubst|env)$|(?:^|\/)\.env\.[\w.-]+$/;
const CODE_FILE = /\.(?:tf|tofu|hcl|json|template)$/;
/** `${NAME}`, also with a default or an alternative, `$NAME`, `{{ NAME }}` and `__NAME__`. In Compose, `$$` is a dollar sign. */
const PLACEHOLDER =
  /\$\$|\$\{(\w{1,100})(?::?[-+=?][^{}\n]{0,500})?\}|\$([A-Z][A-Z\d_]{0,99})\b|\{\{ ?([A-Z][A-Z\d_]{0,99}) ?\}\}|\b__([A-Z][A-Z\d_]{0,99}?)__\b/g;

const MAX_INSERTED_CHARACTERS = 100_000;

/** @throws UnparsableFileError if the file would grow too much. */
function fillInPlaceholders(file: string, text: string, variables: YamlConfigNode): string {
  let inserted = 0;
  return text.replace(PLACEHOLDER, (whole, ...groups: (string | undefined)[]) => {
    const { key, at, text: given } = variables.get(groups.slice(0, 4).find(Boolean) ?? "");
    if (given === undefined) return whole;
    const value = /^\$\{\w+:?[-+]/.test(whole) ? interpolate(whole, new Map([[key, { key, at, text: given }]])) : given;
    inserted += value.length;
    if (inserted > MAX_INSERTED_CHARACTERS)
      throw new UnparsableFileError({ file }, "gets more than 100,000 characters from the variables in hasim.yaml");
    return value;
  });
}

/** Gives the variables to the formats that take them as arguments, and fills in their placeholders for the others. */
export function applyVariables(repository: Repository, { variables }: RepositorySettings): Repository {
  if (variables.entries.length === 0) return repository;
  const readFilledIn = memoize((path: string) => {
    const text = repository.files.read(path);
    return text !== undefined && TEMPLATED_FILE.test(path) ? fillInPlaceholders(path, text, variables) : text;
  });
  const read: RepositoryFiles["read"] = (path, mode) => (mode ? repository.files.read(path) : readFilledIn(path));
  return { ...repository, files: { ...repository.files, variables, read } };
}

/** Reports the variables that no file mentions, which are most likely misspelled. */
export function checkVariablesAreUsed({ files }: Repository, settings: RepositorySettings): Problem[] {
  const paths = files.paths.filter(
    (path) => path !== settings.file && (TEMPLATED_FILE.test(path) || CODE_FILE.test(path)),
  );
  return settings.variables.entries.flatMap(({ key }) => {
    // Of a chart's value, only the section must be there. The rest may be a subchart's.
    const word = new RegExp(`(?<![A-Za-z\\d])${key.split(".")[0]}(?![A-Za-z\\d])`);
    if (paths.some((path) => word.test(ignoreUnparsable(() => files.read(path)) ?? ""))) return [];
    const message = "is not used in any file of the repository; check its spelling and case, or remove it";
    return settings.toProblem({ path: ["variables", key], message, at: "key" });
  });
}
