import { said } from "../../input/format/said.js";
import { type Source, Unreadable } from "../../input/source/source.js";
import type { Format } from "../description/format.js";
import type { Notes } from "../description/notes.js";
import { groupsOf, someOf, toldOnce } from "../description/replicas.js";
import type { Finding, Service } from "../description/service.js";
import { AWS, oneGateway } from "./aws.js";
import { AWS_DATABASES } from "./awsDatabases.js";
import { AZURE } from "./azure.js";
import { GOOGLE } from "./google.js";
import { type Estate, estateOf, type Resource, SHOW, textsOf } from "./resources.js";
import { serviceOf, type Tier } from "./tier.js";

/** Terraform files that do not state what will exist, each with the command that produces one that does. */
const WITHOUT_VALUES = [
  [/^PK\p{Cc}{2}[\s\S]*tfplan/u, "is a plan in Terraform's binary form", "terraform show -json PLAN > plan.json"],
  [
    /^((resource|data) +"?[\w-]+"? +"?[\w-]+"?|(module|provider|variable|output) +"[\w-]+"|terraform) *\{/m,
    "is the source of Terraform: counts and zones are known only once it is planned",
    SHOW,
  ],
  [/^\S{0,20}(Terraform|OpenTofu) will perform the following actions/m, "is a plan as it is printed for people", SHOW],
] as const;

const IN_JSON =
  /"(terraform_version|planned_values|resource_changes|lineage)" *:|"@module" *: *"(terraform|tofu)\.ui"|^\{"format_version":"[\d.]+"\}/;

export const terraformConfig: Format = {
  name: "Terraform",
  files: "`terraform show -json` of a plan or a state, `terraform.tfstate`, `terraform plan -json`",
  reads:
    "machines, groups, node pools and databases of AWS, Azure and Google with their zones; health checks of AWS's balancers",
  recognises: ({ text }) =>
    (IN_JSON.test(text) && /^\s*((\/\/|#).*\n\s*)*[{[]/.test(text) && !/^\s*\{\s*"(apiVersion|kind)"/.test(text)) ||
    WITHOUT_VALUES.some(([sign]) => sign.test(text)),
  read: (sources, notes) => sources.flatMap((source) => servicesIn(source, notes)),
};

/** The omission reported for a plan unless its scenario has a cloud environment. */
export const REGION_LOSS = "the loss of a whole region";

const READERS = new Map(Object.entries({ ...AWS, ...AWS_DATABASES, ...AZURE, ...GOOGLE }));
const ROLES: readonly Tier["role"][] = ["database", "kubernetes", "machines"];

type Read = Tier & Resource;

function servicesIn(source: Source, notes: Notes): Service[] {
  for (const [sign, message, instead] of WITHOUT_VALUES)
    if (sign.test(source.text)) throw new Unreadable(source, message, instead);
  const estate = estateOf(source);
  const own = estate.resources.filter(({ isData }) => !isData);
  const tiers = tiersOf(own, estate, notes).sort((a, b) => ROLES.indexOf(a.role) - ROLES.indexOf(b.role));
  if (own.length > 0 && own.every(({ values }) => !values.exists)) {
    if (tiers.length === 0) throw new Unreadable(source, "has the names of resources and no values", SHOW);
    notes.leaveOut(own[0]!.at, `zones, sizes and settings: these lines have only names (all is in: ${SHOW})`);
  }
  if (tiers.length === 0) {
    const has = someOf(own.map(({ type }) => type)) || "no resources";
    throw new Unreadable(
      source,
      `runs no machine, group, node pool or database that hasim knows of AWS, Azure or Google (it has ${has})`,
    );
  }
  leaveOut(own, tiers, notes);
  const named = [...new Set(tiers.flatMap(({ zones }) => (typeof zones === "number" ? [] : zones)))];

  const groups = groupsOf(tiers, ({ partOf, address }) => partOf ?? address);
  const names = shortened(groups.map(([{ partOf, address }]) => partOf ?? address));
  const services = groups.map((same, i) => serviceOf(names[i]!, same, named));
  const spread = services.find(({ domains = [] }) => domains.length > 1);
  return toldOnce(
    services.map((one) =>
      one === spread ? { ...one, findings: said<Finding>(one.findings, oneGateway(estate)) } : one,
    ),
    ["single-replica"],
  );
}

/** Shortens addresses to service names: `module.db.aws_db_instance.this[0]` becomes `db`, unless that is ambiguous. */
function shortened(addresses: readonly string[]): string[] {
  const short = addresses.map((address) =>
    address.replace(/\bmodule\.|\[0\]|\.(aws|azurerm|google)_\w+(\.this(?![\w-]))?/g, ""),
  );
  return short.map((name, i) => (short.indexOf(name) === short.lastIndexOf(name) ? name : addresses[i]!));
}

function tiersOf(own: readonly Resource[], estate: Estate, notes: Notes): Read[] {
  return own.flatMap((resource) =>
    [READERS.get(resource.type)?.(resource, estate, notes) ?? []].flat().flatMap((tier) => {
      const whyNot = typeof tier === "string" ? tier : whyNotOf(tier, resource);
      if (whyNot) notes.leaveOut(resource.at, `${resource.address}: ${whyNot}`);
      if (whyNot || typeof tier === "string") return [];
      return {
        ...resource,
        ...tier,
        findings: said<Finding>(tier.findings, tier.role === "database" && replaced(resource, estate)),
      };
    }),
  );
}

function whyNotOf({ nodes, role }: Tier, { values }: Resource): string | false {
  if (!values.exists && (role !== "machines" || nodes.isAssumed)) return "the file has only its name";
  return nodes.value === 0 && "scaled to 0";
}

/** Reports a plan that destroys a database. Cluster instances are exempt, because they hold no data of their own. */
function replaced({ address, type }: Resource, { changes }: Estate): Finding | false {
  const actions = changes.find((one) => one.get("address").text === address)?.get("change", "actions");
  return (
    actions !== undefined &&
    textsOf(actions).includes("delete") &&
    !type.endsWith("cluster_instance") && {
      code: "database-replaced",
      severity: "error",
      at: actions.at,
      text: `this plan destroys ${address} with its data, and makes it anew`,
      change: "undo what forces the replacement; lifecycle { prevent_destroy = true } stops such plans",
    }
  );
}

/** Matches resource types that serve traffic, unlike networks, rules and roles. */
const SERVING =
  /_([ae]?lb|(nat|application)_gateway|forwarding_rule|cluster|instance(_v\d)?|server|droplet|virtual_machine|database|domain|broker|cache|function|app|service|dynamodb_table|bucket|queue|file_system|distribution|api|(storage|cosmosdb)_account|release|deployment|environment)$/;

function leaveOut(own: readonly Resource[], tiers: readonly Read[], notes: Notes): void {
  const others = own.filter(
    ({ type, address }) => SERVING.test(type) && !READERS.has(type) && !tiers.some(({ partOf }) => partOf === address),
  );
  if (others[0]) notes.leaveOut(others[0].at, `outages of ${[...new Set(others.map(({ type }) => type))].join(", ")}`);
  const spot = tiers.filter(({ isSpot }) => isSpot);
  if (spot[0])
    notes.leaveOut(
      spot[0].at,
      `${someOf(spot.map(({ address }) => address))}: that the provider takes spot or preemptible machines back`,
    );
  notes.leaveOut(tiers[0]!.at, REGION_LOSS);
}
