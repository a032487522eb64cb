import { listNeededServices } from "../../src/review/inference/entryPoints.js";
import type { ImportedSystem } from "../../src/review/repository/importSystem.js";

/** Writes a Deployment and a Service of the same name. `container` and `pod` are further keys in flow style. */
export const writeApp = (
  name: string,
  { image = "acme/app", container = "", pod = "", namespace = "", labels = `app: ${name}` } = {},
): string => {
  const metadata = `metadata: {name: ${name}${namespace && `, namespace: ${namespace}`}}`;
  return `---
apiVersion: apps/v1
kind: Deployment
${metadata}
spec:
  template:
    metadata: {labels: {${labels}}}
    spec: {${pod && `${pod}, `}containers: [{name: main, image: "${image}", ${container}}]}
---
apiVersion: v1
kind: Service
${metadata}
spec: {selector: {app: ${name}}}
`;
};

export const writeEnv = (variables: Record<string, string>): string =>
  `env: ${JSON.stringify(Object.entries(variables).map(([name, value]) => ({ name, value })))}`;

export const writeObject = (kind: string, name: string, body: string): string =>
  `---\napiVersion: v1\nkind: ${kind}\nmetadata: {name: ${name}}\n${body}\n`;

export const writeIngress = (service: string): string =>
  writeObject("Ingress", service, `spec: {rules: [{http: {paths: [{backend: {service: {name: ${service}}}}]}}]}`);

/** Describes a system's graph with sorted lists. A soft edge is written "a ~> b", and alternatives "b|c". */
export function describeGraph({ services, unmodeled, entryPoints }: ImportedSystem) {
  const all = [...services, ...unmodeled];
  const entries = entryPoints.map(({ name }) => name);
  return {
    entries,
    needed: [...listNeededServices(all, entries)].sort(),
    unknown: unmodeled.map(({ name }) => name).sort(),
    edges: all
      .flatMap(({ name, dependsOn = [] }) =>
        dependsOn.map(
          (edge) => `${name} ${edge.isSoft ? "~>" : "->"} ${[edge.name, ...(edge.fallbacks ?? [])].join("|")}`,
        ),
      )
      .sort(),
  };
}
