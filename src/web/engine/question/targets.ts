// An RTO or an RPO is one key, but has a field for a failed server and one for the lost site.
import { parseYaml } from "../../../input/yaml/parseYaml.js";
import { isObject, listEntries } from "../../../kernel/collections.js";
import type { Form } from "../../forms/field.js";
import type { View } from "../../forms/views.js";

/** In these views, the server that fails is a host, and its field means nothing else. */
const isOfHosts = (view: View): boolean => view === "site" || view === "inventory" || view === "load";

/** Names the two fields of a target. */
const nameTargetFields = (target: string, view: View): { server: string; site: string } => ({
  server: isOfHosts(view) ? `host-${target}` : target,
  site: `site-${target}`,
});

/**
 * Divides a target between its fields.
 * @param coversSite whether a plain value is also the target for the site. Buy keeps that in a field that it does not show.
 */
export function readTarget(target: string, yaml: string, view: View, coversSite: boolean): Form {
  const { server, site } = nameTargetFields(target, view);
  const { data } = parseYaml(yaml, "");
  const text = isObject(data)
    ? listEntries(data)
        .map((entry) => entry.join("="))
        .join()
    : yaml;
  if (!text.includes("=")) {
    if (view === "site") return { [site]: text };
    return { [server]: text, ...(isOfHosts(view) && coversSite && { [site]: text }) };
  }
  const parts = text.split(/,(?=\s*[\w-]+\s*=)/).map((part) => part.trim());
  const ofSite = parts.find((part) => part.startsWith("site="));
  const others = parts.filter((part) => part !== ofSite).join();
  return {
    [server]: ofSite || isOfHosts(view) ? others.replace(/^node=(?=[^=]+$)/, "") : others,
    ...(ofSite && { [site]: ofSite.slice("site=".length) }),
  };
}

/** Joins the fields of a target, as its flag takes them. The first may already have a value for each class of failure. */
export function joinTarget(target: string, form: Form, view: View): string {
  const names = nameTargetFields(target, view);
  const server = (form[names.server] ?? "").trim().replace(/^\{(.*)\}$/, (_, block) => block.replace(/:\s*/g, "="));
  const site = (form[names.site] ?? "").trim();
  if (!server) return site && (view === "site" ? site : `site=${site}`);
  if (/\bsite\s*=/.test(server) || (!site && !isOfHosts(view))) return server;
  return [server.includes("=") ? server : `node=${server}`, site && `site=${site}`].filter(Boolean).join();
}
