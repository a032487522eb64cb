import { catchUnparsable, UnparsableFileError } from "../../../../input/configFiles/configFileText.js";
import { groupBy } from "../../../../kernel/collections.js";
import { findSideFolder, inferEnvironment } from "../../../catalog/environments.js";
import type { ImportDiagnostics } from "../../../model/configValueReader.js";
import { findTopFolder, getFileName, getFolder, getRelativePath, listAncestors } from "../../../model/paths.js";
import type { Project, RepositoryFiles } from "../../../model/project.js";
import type { EvaluatedTerraformFile } from "../parseResources.js";
import { isKnownRegistryModule } from "../registryModules/translateModule.js";
import { buildEvaluatedFile, instantiateRootModule } from "./evaluateRootModule.js";
import { EvaluationBudget } from "./limits.js";
import { createOpaqueModule, createRegistryModule } from "./remoteModule.js";
import type { EvaluatedInstance, ProviderReader } from "./resourceInstance.js";
import type { SourceLoader } from "./sourceLoader.js";
import type { Block } from "./syntax/ast.js";
import { TerragruntUnit } from "./terragruntUnit.js";
import { LazyObject } from "./values.js";

export const isTerragruntFile = (path: string): boolean => /^terragrunt(\.stack)?\.hcl$/.test(getFileName(path));

const MIN_UNITS_OF_ENVIRONMENT = 4;

const PLAN_COMMAND = "terragrunt plan -out tfplan && terragrunt show -json tfplan > tfplan.json";
const REMOTE_SOURCE_ADVICE = `a Terragrunt unit whose module is not in this repository; check the result of \`${PLAN_COMMAND}\``;
const STACK_ADVICE = `a Terragrunt stack, which is not expanded; in each of its units, check the result of \`${PLAN_COMMAND}\``;

/** The Terragrunt units of a repository, as one project for each environment, and the folders of their modules. */
interface TerragruntUnits {
  readonly projects: Project[];
  readonly modules: string[];
  readonly skipped: { file: string; reason: string }[];
}

export function findTerragruntUnits(
  loader: SourceLoader,
  createLoader: (files: RepositoryFiles, notes: ImportDiagnostics) => SourceLoader,
): TerragruntUnits {
  const found: TerragruntUnits = { projects: [], modules: [], skipped: [] };
  const files = loader.files.paths.filter(isTerragruntFile);
  const parents = new Set(files.flatMap((file) => listAncestors(getFolder(file)).slice(1)));
  const units = [] as string[];
  const readable = new Set<string>();
  for (const file of files.filter((path) => !parents.has(getFolder(path)))) {
    const unit = new TerragruntUnit(loader, file);
    const isStack = file.endsWith(".stack.hcl");
    const module = !isStack && catchUnparsable(() => unit.findModule() ?? isKnownRegistryModule(unit.readSource()));
    if (!module && (isStack || loader.parseFile(file)))
      found.skipped.push({ file, reason: isStack ? STACK_ADVICE : REMOTE_SOURCE_ADVICE });
    else readable.add(file);
    if (!isStack) units.push(file);
    if (typeof module === "object" && !(module instanceof UnparsableFileError)) found.modules.push(module.folder);
  }
  const top = findTopFolder(loader.files.paths);
  const locate = (folder: string): string => {
    const folders = getRelativePath(top, folder).split("/");
    return `${inferEnvironment(folders)} ${findSideFolder(folders)}`;
  };
  // The others are services without a figure, beside units that can be read or if they make up a whole environment.
  for (const [place, same] of groupBy(units, (file) => locate(getFolder(file))))
    if (
      same.some((file) => readable.has(file)) ||
      (same.length >= MIN_UNITS_OF_ENVIRONMENT && !place.startsWith("undefined"))
    )
      found.projects.push({
        path: locate(findTopFolder(same)) === place ? findTopFolder(same) : getFolder(same[0]),
        render: (source, notes) => [renderUnits(createLoader(source, notes), same)],
      });
  return found;
}

/** Evaluates units as the modules of one root, so that a `dependency` is a reference like any other. */
function renderUnits(loader: SourceLoader, files: readonly string[]): EvaluatedTerraformFile {
  const budget = new EvaluationBudget();
  const top = findTopFolder(files);
  const namesakes = groupBy(files.map(getFolder), getFileName);
  const byFolder = new Map(files.map((file) => [getFolder(file), file]));
  const instances = new Map<string, EvaluatedInstance | undefined>();
  const outputs: LazyObject = new LazyObject(
    () => [],
    (folder) => {
      const file = byFolder.get(folder);
      if (!file) return undefined;
      const name = namesakes.get(getFileName(folder))!.length > 1 ? getRelativePath(top, folder) : getFileName(folder);
      const unit = new TerragruntUnit(loader, file, budget, (other) => outputs.get(other));
      const address = `module.${name === "." ? "root" : name.replace(/[^\w-]/g, "-")}`;
      return instances.set(folder, instantiateUnit(loader, budget, unit, address)).get(folder)?.value;
    },
  );
  for (const folder of byFolder.keys()) outputs.get(folder);
  return buildEvaluatedFile(
    files[0]!,
    [...instances.values()].flatMap((instance) => instance ?? []),
    budget,
  );
}

function instantiateUnit(
  loader: SourceLoader,
  budget: EvaluationBudget,
  unit: TerragruntUnit,
  address: string,
): EvaluatedInstance | undefined {
  const { file } = unit;
  const module = unit.findModule();
  const inputs = unit.readInputs();
  const region = unit.readRegion();
  const readVariable = (name: string) => inputs.get(name);
  const readProvider: ProviderReader = (_, setting) => (setting === "region" ? region : undefined);
  if (module) return instantiateRootModule(loader, budget, { ...module, file, address, readVariable, readProvider });
  const at = { file, line: 1 };
  const attributes = new Map([...inputs.keys()].map((name) => [name, { kind: "variable", name, at } as const]));
  const call: Block = { type: "module", labels: [], at, attributes, blocks: [] };
  const scope = { ...unit.createScope(file), lookup: readVariable };
  const source = unit.readSource();
  const instance = { address, scope, assumptions: [] };
  return createRegistryModule(call, source, instance, readProvider) ?? createOpaqueModule(call, source, instance);
}
