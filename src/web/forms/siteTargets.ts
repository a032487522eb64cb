// An RTO or RPO in two fields, for a server and for the site, which share one flag.
import type { Field, Form } from "./field.js";

const nameSiteTarget = (name: string): string => `site-${name}`;
const isOfSite = (path: string): boolean => /\b(?:site|region)$/.test(path);

/** Writes both targets as the flag takes them. The first may already be one per class of failure, in either notation. */
function joinTargets(server: string, site: string): string {
  if (!site || /\bsite\s*=/.test(server)) return server;
  const classes = server.replace(/^\{(.*)\}$/, (_, block: string) => block.replace(/:\s*/g, "="));
  return `${server && `${classes.includes("=") ? classes : `node=${server}`},`}site=${site}`;
}

/** Splits the field of a target in two. While the second is blank, the first covers the site too. */
export function splitTarget(field: Field, siteLabel: string): [server: Field, site: Field] {
  const { name: flagName } = field;
  const name = nameSiteTarget(flagName);
  return [
    {
      ...field,
      part: {
        flagName,
        getValue: (form) => joinTargets(form[flagName]?.trim() ?? "", form[name]?.trim() ?? ""),
        hasPath: (path) => !isOfSite(path),
      },
    },
    {
      name,
      label: siteLabel,
      hint: "as for a server",
      part: { flagName, getValue: () => undefined, hasPath: isOfSite },
    },
  ];
}

/** Splits the field of a target for VMs into one for a failed host, and one for the VMs whose tier has none. */
export function splitHostTarget(
  { name: flagName, path }: Field,
  label: string,
  hint: string,
  siteLabel: string,
): [host: Field, site: Field] {
  const name = `host-${flagName}`;
  const site = nameSiteTarget(flagName);
  const getValue = (form: Form): string => {
    const ofHost = form[name]?.trim() ?? "";
    const ofSite = form[site]?.trim() ?? "";
    return ofHost ? joinTargets(ofHost.includes("=") ? ofHost : `node=${ofHost}`, ofSite) : ofSite;
  };
  // By itself, the second field is written without its class.
  const isOfSecond = (at: string): boolean => isOfSite(at) || at.endsWith(`.${flagName}`);
  return [
    { name, label, hint, path: path!, part: { flagName, getValue, hasPath: (at) => !isOfSecond(at) } },
    {
      name: site,
      label: siteLabel,
      hint: "as in the tiers",
      part: { flagName, getValue: () => undefined, hasPath: isOfSecond },
    },
  ];
}

const TARGET_NAMES: readonly string[] = ["rto", "rpo"];

export const hasSiteTarget = (form: Form): boolean => TARGET_NAMES.some((name) => form[nameSiteTarget(name)]?.trim());

export const clearSiteTargets = (form: Form): Form => ({
  ...form,
  ...Object.fromEntries(TARGET_NAMES.map((name) => [nameSiteTarget(name), ""])),
});

/** Moves the site's part of `node=10m,site=8h` to its own field, so that the slider and the map can show the other. */
export function separateSiteTargets(form: Form): Form {
  const changes = TARGET_NAMES.flatMap((name) => {
    const parts = (form[name] ?? "").split(/,(?=\s*[\w-]+\s*=)/).map((part) => part.trim().replace(/\s*=\s*/, "="));
    const site = parts.find((part) => /^site=./.test(part));
    if (!site) return [];
    const others = parts.filter((part) => part !== site).join();
    return [
      [name, others.replace(/^node=(?=[^=]+$)/, "")],
      [nameSiteTarget(name), site.slice("site=".length)],
    ];
  });
  return changes.length > 0 ? { ...form, ...Object.fromEntries(changes) } : form;
}
