import { expect } from "vitest";
import { terraformImporter } from "../../src/review/formats/terraform/importer.js";
import { ImportDiagnostics } from "../../src/review/model/configValueReader.js";
import { serviceToScenarioValues } from "../../src/review/scenario/toScenario.js";
import { findProjects } from "./terraformSource/sourceHelpers.js";

type Texts = Readonly<Record<string, string>>;

/** Expands `TYPE.NAME { a = 1; b = 2 }` on one line into a resource block. */
export const toHcl = (text: string): string =>
  text
    .replace(/^ *(\w+)\.(\w+) \{(.*)\}$/gm, 'resource "$1" "$2" {\n$3\n}')
    .replace(/(\w) \{ /g, "$1 {\n")
    .replaceAll(";", "\n");

export function render(given: string | Texts) {
  const texts = Object.fromEntries(
    Object.entries(typeof given === "string" ? { "main.tf": given } : given).map(([path, text]) => [path, toHcl(text)]),
  );
  const files = {
    paths: Object.keys(texts),
    has: (path: string) => path in texts,
    read: (path: string) => texts[path],
    readBytes: () => undefined,
  };
  const notes = new ImportDiagnostics();
  const rendered = findProjects(texts).projects.flatMap((project) => project.render(files, notes));
  expect(notes.problems).toEqual([]);
  return rendered;
}

/** Imports source code, and describes its graph with the last word of each name. */
export function read(texts: string | Texts) {
  const notes = new ImportDiagnostics();
  const services = terraformImporter.parse(render(texts), notes);
  const short = (name: string) => name.split(".").at(-1)!;
  return {
    services,
    omissions: notes.omissions.map(({ text }) => text),
    names: services.map(({ name }) => short(name)),
    values: services[0] && serviceToScenarioValues(services[0]),
    findings: services.flatMap(({ findings = [] }) => findings),
    codes: services.flatMap(({ findings = [] }) => findings.map(({ code }) => code)),
    exposed: services.filter(({ exposedBy }) => exposedBy).map(({ name }) => short(name)),
    edges: services.flatMap(({ name, dependsOn = [] }) =>
      dependsOn.map(
        (edge) =>
          `${short(name)} ${edge.isSoft ? "~" : "-"}> ${[edge.name, ...(edge.fallbacks ?? [])].map(short).join("|")}: ${edge.origin}`,
      ),
    ),
  };
}
