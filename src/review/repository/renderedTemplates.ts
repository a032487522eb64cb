import { groupBy } from "../../kernel/collections.js";
import { getFolder } from "../model/paths.js";
import type { RepositoryFiles } from "../model/project.js";

const TEMPLATE_FILE = /[._-](?:template|tmpl|tpl|envsubst)(?:\.ya?ml)?$/;
const WORKLOAD_KIND = /^kind: *["']?(Deployment|StatefulSet)\b/m;
const OBJECT_NAME = /^(?: {1,4}|metadata: *\{ *)name: *["']?((?:\$\{\w+\}|[\w$.-]){1,200})/m;
const VARIABLE = /\$\{\w+\}|\$\w+/;

/**
 * Finds the manifest templates whose rendered copy is committed too, each with that copy. A template of the workload
 * `$APP-redis` is rendered as the manifest of `shop-redis`, if all workloads in its folder have such a copy.
 */
export function findRenderedTemplates(manifests: readonly string[], { read }: RepositoryFiles): Map<string, string> {
  const templates = manifests.filter((file) => TEMPLATE_FILE.test(file));
  if (templates.length === 0) return new Map();
  const listWorkloads = (file: string) =>
    read(file)!
      .split(/^---/m)
      .flatMap((text) => {
        const [kind, name] = [WORKLOAD_KIND, OBJECT_NAME].map((pattern) => pattern.exec(text)?.[1]);
        return kind && name ? [{ file, kind, parts: name.split(VARIABLE) }] : [];
      });
  const rendered = manifests.filter((file) => !TEMPLATE_FILE.test(file)).flatMap(listWorkloads);
  const findCopy = ({ kind, parts }: (typeof rendered)[number]): string | undefined =>
    rendered.find(
      ({ kind: other, parts: [name = "", rest] }) =>
        other === kind &&
        rest === undefined &&
        (parts.length === 1
          ? name === parts[0]
          : parts[0]! + parts.at(-1) !== "" && name.startsWith(parts[0]!) && name.endsWith(parts.at(-1)!)),
    )?.file;
  return new Map(
    [...groupBy(templates, getFolder).values()].flatMap((group) => {
      const copies = group.flatMap(listWorkloads).map(findCopy);
      return copies[0] && copies.every(Boolean) ? group.map((file) => [file, copies[0]!] as const) : [];
    }),
  );
}
