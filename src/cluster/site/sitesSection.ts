import { z } from "zod";
import { knownName } from "../../input/diagnostics/knownName.js";
import { type Finding, type PathPart, quote } from "../../input/diagnostics/problem.js";
import { lawOf, lifeOf } from "../../input/distributions/law.js";
import { type LawNotation, law, life } from "../../input/distributions/lawNotation.js";
import { block, crews } from "../../input/document/fields.js";
import { name } from "../../input/document/name.js";
import type { DisruptionSpec } from "../disruption/disruptionSpec.js";
import { type Ground, section } from "../section.js";
import { type Designs, servesEverywhere, spansSites } from "../traits.js";
import { DOMAIN_KINDS, type DomainFailure, type DomainKind, type DomainSpec, type SitesSpec } from "./sitesSpec.js";

/** A failure domain as written in a scenario. It contains either nodes or other domains. */
export interface WrittenDomain {
  readonly name: string;
  readonly kind?: DomainKind | undefined;
  readonly nodes?: number | undefined;
  readonly inside?: readonly WrittenDomain[] | undefined;
  readonly fails?: boolean | undefined;
  readonly life?: LawNotation | undefined;
  readonly repair?: LawNotation | undefined;
  readonly detection?: LawNotation | undefined;
  readonly restart?: LawNotation | undefined;
  readonly redirect?: LawNotation | undefined;
  readonly destroys?: boolean | undefined;
  readonly crews?: number | undefined;
}

const domain: z.ZodType<WrittenDomain> = z
  .lazy(() =>
    block({
      name,
      kind: z.enum(DOMAIN_KINDS).optional().describe("What it is; decides how it fails unless told. site unless told."),
      nodes: z
        .int()
        .min(0)
        .max(10_000)
        .optional()
        .describe("Nodes in it, in order of their numbers; 0 where only a witness or storage is."),
      inside: z.array(domain).min(1).max(200).optional().describe("Domains that lie in it, instead of nodes."),
      fails: z.boolean().optional().describe("false: it never fails as a whole."),
      life: life.optional().describe("Time until it fails."),
      repair: law.optional().describe("Until it is back."),
      detection: law.optional().describe("From its failure to its nodes being declared lost; detection unless told."),
      restart: law.optional().describe("From its return to a node in it working again."),
      redirect: law
        .optional()
        .describe(
          "multi-site: from its loss being known to its clients having found another site, as the names they remember expire.",
        ),
      destroys: z.boolean().optional().describe("true: what is in it is lost with it, and is new when it is back."),
      crews: crews.optional().describe("Repair crews that work here alone."),
    }),
  )
  .meta({ id: "failureDomain" });

const schema = z
  .array(domain)
  .min(1)
  .max(200)
  .describe("Failure domains, within one another: regions, zones, sites, rooms, racks, power, hosts of several nodes.");

type Document = {
  readonly sites?: readonly WrittenDomain[] | undefined;
};

type Whole = { readonly sites?: SitesSpec | undefined; readonly disruptions?: readonly DisruptionSpec[] | undefined };

/** The `sites:` section of a scenario: where the nodes are, and which of them fail together. */
export const sites = section({
  schema,
  reads: ["nodes", "nodeClasses", "architecture"],
  spec({ sites: written }: Document, ground): SitesSpec | undefined {
    const asked = written ?? (spansSites(ground.design) ? twoSites(ground.nodes) : undefined);
    return asked && domainsOf(asked, servesEverywhere(ground.design), ground);
  },
  findings({ sites: written = [] }: Document, about): Finding[] {
    return [
      ...namesTwice(written),
      ...redirectFindings(written, about),
      ...emptyFindings(written, ["sites"]),
      ...sumFindings(written, about.nodes),
    ];
  },
  delays: ({ sites = [] }: Whole) =>
    sites.flatMap(({ fails }) =>
      fails ? [fails.detection, fails.repair, fails.restart, ...(fails.redirect ? [fails.redirect] : [])] : [],
    ),
  lives: ({ sites = [] }: Whole) => sites.flatMap(({ fails }) => (fails ? [fails.life] : [])),
  leavesOut: ({ sites, disruptions }: Whole) =>
    sites || disruptions?.some(({ mending }) => mending === "site") ? [] : ["loss of the site"],
});

/** Returns the names of all domains, in index order. */
export const domainNames = (written: readonly WrittenDomain[] = []): string[] =>
  written.flatMap(({ name, inside }) => [name, ...domainNames(inside)]);

/** Returns the number of nodes in a domain, including those in nested domains. */
export const nodesIn = ({ nodes = 0, inside = [] }: WrittenDomain): number =>
  inside.reduce((sum, inner) => sum + nodesIn(inner), nodes);

/** Returns the names of each domain's nodes ("node-1"…), including those in nested domains, keyed by domain name. */
export function nodesByDomain(written: readonly WrittenDomain[] = []): Record<string, string[]> {
  const found = new Map<string, string[]>();
  let last = 0;
  const add = ({ name, nodes = 0, inside = [] }: WrittenDomain) => {
    const first = last + 1;
    last += nodes;
    inside.forEach(add);
    found.set(
      name,
      Array.from({ length: last + 1 - first }, (_, i) => `node-${first + i}`),
    );
  };
  written.forEach(add);
  return Object.fromEntries(found);
}

/** Reports an error unless `name` is the name of a failure domain. */
export const domainNamed = (
  path: readonly PathPart[],
  name: string | undefined,
  written: readonly WrittenDomain[] | undefined,
): Finding[] => knownName("domain", path, name, domainNames(written), "there are no sites:");

/** Returns the default sites of a multi-site design: half of the nodes at each, with the larger half at the first. */
export function twoSites(nodes: number): WrittenDomain[] {
  const first = Math.ceil(nodes / 2);
  return [
    { name: "main", nodes: first },
    { name: "recovery", nodes: nodes - first },
  ].filter((site) => site.nodes > 0);
}

function domainsOf(written: readonly WrittenDomain[], allServe: boolean, ground: Ground): DomainSpec[] {
  const found: DomainSpec[] = [];
  let node = 0;
  const add = (domain: WrittenDomain, within: number): void => {
    const { name, kind = "site", nodes = 0, inside = [], crews } = domain;
    const number = found.length;
    const first = node;
    found.push({
      name,
      kind,
      first,
      end: first,
      within,
      fails: failureOf(domain, kind, allServe && within < 0, ground),
      crews,
    });
    node += nodes;
    for (const inner of inside) add(inner, number);
    found[number] = { ...found[number]!, end: node };
  };
  for (const domain of written) add(domain, -1);
  return found;
}

function failureOf(
  domain: WrittenDomain,
  kind: DomainKind,
  redirects: boolean,
  { defaults, detection, repair }: Ground,
): DomainFailure | undefined {
  if (domain.fails === false) return undefined;
  const preset = (field: string) => `site.${kind}.${field}`;
  const timed = (field: "repair" | "restart") => lawOf(domain[field] ?? defaults.law(preset(field)));
  const hasOwnRepair = defaults.has(preset("repair"));
  return {
    life: lifeOf(domain.life ?? defaults.life(preset("life"))),
    repair: hasOwnRepair ? timed("repair") : repair(domain.repair).repair,
    detection: detection(domain.detection),
    restart: timed("restart"),
    redirect: redirects
      ? lawOf(domain.redirect ?? defaults.law("site.redirect", "recovery.steps.redirect.takes"))
      : undefined,
    destroys: domain.destroys ?? defaults.flag("site.destroys", "operations.siteDestroys"),
  };
}

function namesTwice(written: readonly WrittenDomain[]): Finding[] {
  const seen = new Set<string>();
  return everyDomain(written).flatMap(({ domain: { name }, path }): Finding[] => {
    if (!seen.has(name)) {
      seen.add(name);
      return [];
    }
    return [{ path: [...path, "name"], message: `${quote(name)} names two domains` }];
  });
}

/** Checks that `redirect` is used only where all sites serve, since only then can clients turn to another at once. */
function redirectFindings(written: readonly WrittenDomain[], { design, designsThat }: Designs): Finding[] {
  const [other] = designsThat(servesEverywhere);
  return everyDomain(written).flatMap(({ domain, path }): Finding[] => {
    if (domain.redirect === undefined || (servesEverywhere(design) && path.length === 2)) return [];
    const message = servesEverywhere(design)
      ? "is of a whole site: whoever balances the load within one knows its nodes"
      : "is of sites that all serve; where one takes over from another it is a step of recovery:";
    return [{ path: [...path, "redirect"], message, at: "key", suggestion: `architecture: ${other}` }];
  });
}

/** Returns every domain with its document path, with enclosing domains first. */
export function everyDomain(written: readonly WrittenDomain[], path: readonly PathPart[] = ["sites"]): Placed[] {
  return written.flatMap((domain, i) => [
    { domain, path: [...path, i] },
    ...everyDomain(domain.inside ?? [], [...path, i, "inside"]),
  ]);
}

export interface Placed {
  readonly domain: WrittenDomain;
  readonly path: readonly PathPart[];
}

function emptyFindings(written: readonly WrittenDomain[], path: readonly PathPart[]): Finding[] {
  return everyDomain(written, path).flatMap(
    ({ domain: { nodes, inside, fails, life, repair }, path: at }): Finding[] => {
      if (nodes !== undefined && inside !== undefined)
        return [{ path: [...at, "nodes"], message: "stands beside inside; say where in it they are", at: "key" }];
      if (fails === false && (life ?? repair) !== undefined) {
        const key = life === undefined ? "repair" : "life";
        return [{ path: [...at, key], message: "means nothing where it never fails (fails: false)", at: "key" }];
      }
      if (nodes !== undefined || inside !== undefined) return [];
      return [{ path: [...at, "nodes"], message: "is missing: say how many nodes are in it", example: "nodes: 2" }];
    },
  );
}

function sumFindings(written: readonly WrittenDomain[], nodes: number | undefined): Finding[] {
  const isSaid = everyDomain(written).every(({ domain }) => (domain.nodes ?? domain.inside) !== undefined);
  if (written.length === 0 || nodes === undefined || !isSaid) return [];
  const sum = written.reduce((total, domain) => total + nodesIn(domain), 0);
  if (sum === nodes) return [];
  return [{ path: ["sites"], message: `hold ${sum} nodes, but there are ${nodes}`, suggestion: `nodes: ${sum}` }];
}

/** Returns the number of zones at any depth. */
export const zonesIn = (sites: readonly WrittenDomain[]): number =>
  sites.reduce((sum, { kind, inside = [] }) => sum + (kind === "zone" ? 1 : 0) + zonesIn(inside), 0);
