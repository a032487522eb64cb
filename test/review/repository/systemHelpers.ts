import { loadHclParser } from "../../../src/api/hclParser.js";
import { loadPresetCatalog } from "../../../src/api/presetCatalog.js";
import { type ImportedRepository, importRepository } from "../../../src/review/repository/importRepository.js";
import { listProjectFormats } from "../../../src/review/repository/projectFormats.js";
import { describeGraph } from "../graphHelpers.js";
import { createRepositoryFiles, type TestFiles } from "../kustomizeHelpers.js";
import { toHcl } from "../terraformSystemHelpers.js";

const formats = listProjectFormats({ hclParser: await loadHclParser() });

/** Imports a repository and describes its graph. Terraform has the short form of `toHcl`, and names lose their types. */
export function importTexts(given: string | TestFiles, environment?: string) {
  const texts = Object.entries(typeof given === "string" ? { "main.tf": given } : given).map(([path, text]) => [
    path,
    path.endsWith(".tf") ? toHcl(text as string) : text,
  ]);
  const system = importRepository(
    { roots: ["."], files: createRepositoryFiles(Object.fromEntries(texts)), skipped: [] },
    loadPresetCatalog(),
    { formats, environment: environment ? { name: environment, by: "--env" } : undefined },
  ) as ImportedRepository;
  const shorten = (names: readonly string[]) => names.map((name) => name.replace(/\b[a-z]+_\w+\./g, "")).sort();
  const graph = describeGraph(system);
  const all = [...system.services, ...system.unmodeled];
  return {
    system,
    entries: shorten(graph.entries),
    needed: shorten(graph.needed),
    unknown: shorten(graph.unknown),
    edges: shorten(graph.edges.filter((edge) => !edge.endsWith("Docker host"))),
    background: shorten(system.backgroundWork.map(({ name }) => name)),
    codes: all.flatMap(({ findings = [] }) => findings.map(({ code }) => code)),
    skipped: system.repository.skipped.map(({ file }) => file),
    find: (name: string) => all.find((service) => shorten([service.name])[0] === name)!,
  };
}

/** Writes an ECS service on Fargate with these variables, behind a load balancer of the same name with the suffix `_lb`. */
export const writeEcsService = (name: string, variables: Record<string, string> = {}, internal = false): string => `
aws_lb.${name}_lb { internal = ${internal} }
aws_lb_target_group.${name} { port = 80 }
aws_lb_listener.${name} { load_balancer_arn = aws_lb.${name}_lb.arn; default_action { target_group_arn = aws_lb_target_group.${name}.arn; } }
${writeEcsTask(name, variables, `load_balancer { target_group_arn = aws_lb_target_group.${name}.arn; }`)}`;

/** Writes an ECS service on Fargate. The values of its variables are expressions. */
export const writeEcsTask = (name: string, variables: Record<string, string> = {}, more = ""): string => `
aws_ecs_service.${name} { desired_count = 2; launch_type = "FARGATE"; task_definition = aws_ecs_task_definition.${name}.arn; ${more} }
aws_ecs_task_definition.${name} { container_definitions = jsonencode([{image = "shop", environment = [${Object.entries(
  variables,
).map(([key, value]) => `{name = "${key}", value = ${value}}`)}]}]) }
`;
