import type { SourceLocation } from "../../../../input/configFiles/configFileText.js";
import { groupBy, maxBy } from "../../../../kernel/collections.js";
import { getOrCompute } from "../../../../kernel/memoize.js";
import type { TerraformInventory, TerraformResource } from "../parseResources.js";
import { findResourceByAddress, listDeclaredReferences } from "../references.js";
import { findRegion } from "../regions.js";
import { isAnonymousValue, listResourceReferences } from "../valueMarkers.js";
import { INCIDENTAL_ATTRIBUTES, isIgnoredPath } from "./linkRules.js";
import { listResourceSettings, locateReference, type ResourceSetting } from "./settings.js";

/** A reference from one resource to another, possibly in another root module. */
export interface ResourceLink {
  readonly from: TerraformResource;
  readonly to: TerraformResource;
  readonly path: readonly string[];
  /** The attribute or variable that holds it. */
  readonly key: string;
  readonly isVariable: boolean;
  readonly at: SourceLocation;
}

/** The attributes by which a state refers to a resource. */
const ID_KEYS = `id arn invoke_arn self_link url uri address endpoint reader_endpoint primary_endpoint_address dns_name
  domain_name bucket_regional_domain_name fqdn hostname default_hostname host private_ip private_ip_address connection_name
  bootstrap_brokers email`.split(/\s+/);

/** The attributes that hold the name that its owner chose, by which data sources and other roots find a resource. */
const NAME_KEYS = `identifier db_instance_identifier cluster_identifier replication_group_id cluster_id bucket
  function_name secret_id name family task_definition`.split(/\s+/);

/** The types that applications find by name, each with what a setting must mention for a name to count. */
const NAMED_TYPES: ReadonlyMap<string, RegExp> = new Map(
  Object.entries({
    aws_dynamodb_table: /table|dynamo/i,
    aws_s3_bucket: /bucket|s3/i,
    google_storage_bucket: /bucket|gcs|gs:/i,
    aws_sqs_queue: /queue|sqs/i,
    aws_lambda_function: /^[A-Z\d_]*(?:LAMBDA|FUNCTION)\w* /,
    google_pubsub_topic: /topic/i,
    google_sql_database_instance: /:[a-z]{2,15}-[a-z]{4,9}\d{1,2}:/,
    azurerm_storage_account: /\.core\.windows\.net|storage_?account/i,
    azurerm_cosmosdb_account: /\.(?:documents|cosmos)\.azure\.com/,
    azurerm_redis_cache: /\.redis\.cache\.windows\.net/,
    azurerm_managed_redis: /\.redis\.azure\.net/,
    azurerm_servicebus_namespace: /\.servicebus\.windows\.net/,
    "azurerm_mssql_server azurerm_sql_server": /\.database\.windows\.net/,
    "azurerm_postgresql_flexible_server azurerm_postgresql_server": /\.postgres\.database\.azure\.com/,
    "azurerm_mysql_flexible_server azurerm_mysql_server": /\.mysql\.database\.azure\.com/,
    "azurerm_linux_web_app azurerm_windows_web_app azurerm_app_service azurerm_linux_function_app azurerm_windows_function_app":
      /\.azurewebsites\.net/,
    aws_ecs_task_definition: /^task_definition /,
    aws_ssm_parameter: /param|ssm|^\S+ \//i,
    aws_secretsmanager_secret: /secret/i,
    azurerm_key_vault_secret: /@Microsoft\.KeyVault/,
    aws_route53_record: /host|url|uri|endpoint|addr|^domain_name /i,
    aws_service_discovery_service: /host|url|uri|endpoint|addr|:\/\//i,
  }).flatMap(([types, context]) => types.split(" ").map((type) => [type, context])),
);

const LOOKED_UP_STORE =
  /_(?:db_instance|rds_cluster|database_instance|flexible_server)$|elasticache_(?:cluster|repl)|_redis_(?:cache|instance)$/;

/** The keys of attributes whose value may be an id that is a mere word, such as the name of a role. */
const ID_ATTRIBUTE = /(?:^|_)(?:ids?|arns?|names?|roles?|profile|groups|instances?|identifier|elb|balancers|bucket)$/;

/** References that are the same wherever they are used, so that a name with one is still a name. */
const CONSTANT = /\bdata\.aws_(?:caller_identity|region)\.|\brandom_\w+\./;

function findName({ type, values }: TerraformResource): string | undefined {
  // A record in a zone whose name is not in the files is found by its first label.
  const label = type === "aws_route53_record" && /^[\w-]+(?=\.⟦)/.exec(values.get("name").text ?? "")?.[0];
  return (
    label ||
    NAME_KEYS.map((key) => values.get(key).text).find(
      (name) =>
        name && !isAnonymousValue(name) && listResourceReferences(name).every(({ address }) => CONSTANT.test(address)),
    )
  );
}

/** Data sources for a load balancer or a store are the same if they have the same known name in the same region. */
function identifyLookup(resource: TerraformResource): unknown {
  const { type, isData } = resource;
  const name = isData && (/^aws_a?lb$/.test(type) || LOOKED_UP_STORE.test(type)) && findName(resource);
  return name && !name.includes("⟦") ? `${type} ${findRegion(resource)} ${name}` : resource;
}

/** Returns the name that an attribute has in the user's file. Those of a CloudFormation template are in Pascal case. */
function formatKey({ translatedFrom }: TerraformResource, key: string): string {
  if (translatedFrom?.syntax !== "yaml") return key;
  const names = translatedFrom.attributeNames;
  return Object.hasOwn(names, key) ? names[key]! : key.replace(/(?:^|_)([a-z])/g, (_, letter) => letter.toUpperCase());
}

/** Lists the module calls that lead to a resource. */
export const listModules = ({ address }: TerraformResource): string[] =>
  address.match(/module\.[\w-]+(?:\[[^\]]*\])?/g) ?? [];

/**
 * Of the resources of one type that have the same name, returns those that `from` means: the ones in its region, and of
 * these the ones in its own instance of a module. Weighted and failover records of one name belong together.
 */
function pickNearest(namesakes: readonly TerraformResource[], from: TerraformResource): readonly TerraformResource[] {
  if (namesakes.length < 2 || namesakes[0]!.values.get("set_identifier").text) return namesakes;
  const region = findRegion(from);
  const modules = listModules(from);
  const inRegion = namesakes.filter((other) => region !== undefined && findRegion(other) === region);
  const byShared = groupBy(inRegion.length > 0 ? inRegion : namesakes, (other) =>
    [...listModules(other), ""].findIndex((module, i) => module !== modules[i]),
  );
  return maxBy([...byShared], ([shared]) => shared)[1];
}

/** Of several variables that refer to one resource, DB_HOST is better evidence than DB_PORT. */
const holdsAddress = ({ isVariable, key }: ResourceLink): boolean =>
  isVariable && /host|ur[il]|endpoint|addr/i.test(key);

/** Finds the references between the resources of a system: by address, by id, by name and through remote state. */
export class ResourceLinks {
  private readonly inventories = new Map<TerraformResource, TerraformInventory>();
  private readonly byId = new Map<string, TerraformResource[]>();
  private readonly byName: ReadonlyMap<string | undefined, readonly TerraformResource[]>;
  /** The data sources that look up the same thing. The first stands for all. */
  private readonly lookups: ReadonlyMap<unknown, readonly TerraformResource[]>;
  private readonly byOutput = new Map<string, TerraformInventory[]>();
  private readonly settings = new Map<TerraformResource, readonly ResourceSetting[]>();
  private readonly links = new Map<TerraformResource, readonly ResourceLink[]>();

  constructor(inventories: readonly TerraformInventory[]) {
    for (const inventory of inventories) {
      for (const { key } of inventory.outputs?.entries ?? [])
        getOrCompute(this.byOutput, key, () => []).push(inventory);
      for (const resource of inventory.resources) {
        this.inventories.set(resource, inventory);
        // Source code has no ids: there, these keys hold arguments.
        for (const key of resource.values.get("id").text && !resource.isData ? ID_KEYS : []) {
          const id = resource.values.get(key).text;
          if (id) getOrCompute(this.byId, id, () => []).push(resource);
        }
      }
    }
    const managed = this.resources.filter(({ isData }) => !isData);
    this.byName = groupBy(managed, findName);
    this.lookups = groupBy(
      this.resources.filter(({ isData }) => isData),
      identifyLookup,
    );
  }

  get resources(): TerraformResource[] {
    return [...this.inventories.keys()];
  }

  listSettings(resource: TerraformResource): readonly ResourceSetting[] {
    return getOrCompute(this.settings, resource, () =>
      listResourceSettings(resource.values)
        .filter(({ path }) => !isIgnoredPath(path))
        .map((setting) => ({ ...setting, at: resource.variableLines?.get(setting.key) ?? setting.at })),
    );
  }

  /** Lists the references of a resource. Those that name their variable come first. */
  listLinks(from: TerraformResource): readonly ResourceLink[] {
    return getOrCompute(this.links, from, () => {
      const inventory = this.inventories.get(from)!;
      const inValues = this.listSettings(from).flatMap((setting) =>
        this.findTargets(setting, from).map((to) => ({ ...setting, to, at: locateReference(setting, to.address) })),
      );
      const byPath = groupBy(this.listSettings(from), ({ path }) => path.join());
      const declared = listDeclaredReferences(inventory, from)
        .filter(({ path, attribute = "" }) => !isIgnoredPath(path) && !INCIDENTAL_ATTRIBUTES.test(attribute))
        .map(({ path, to, at }) => {
          const keys = path.filter((key) => /^[A-Za-z_][\w.-]{0,79}$/.test(key));
          // A script has several settings at one path.
          const [setting, another] = byPath.get(path.join()) ?? [];
          const variable = setting?.isVariable && !another ? setting.key : undefined;
          return {
            path,
            to,
            at,
            key: variable ?? keys.findLast((key) => key !== "value") ?? "",
            isVariable: variable !== undefined,
          };
        });
      const seen = new Set(inValues.map(({ path, to }) => `${path[0]} ${to.address}`));
      // A name is located where it is defined, but its reference where it is used.
      const uses = new Map(declared.map(({ path, to, at }) => [`${path.join()} ${to.address}`, at]));
      const located = inValues.map((link) => {
        const use =
          listResourceReferences(link.text)[0] || from.variableLines?.has(link.key)
            ? undefined
            : uses.get(`${link.path.join()} ${link.to.address}`);
        return { ...link, at: use ?? link.at };
      });
      const links = [...located, ...declared.filter(({ path, to }) => !seen.has(`${path[0]} ${to.address}`))]
        .map(({ path, key, isVariable, at, to }) => ({
          from,
          to: this.resolveDataSource(to),
          path,
          key: isVariable ? key : formatKey(from, key),
          isVariable,
          at,
        }))
        // The registry of an image is needed to start a container, not to keep it running.
        .filter(({ to, key, isVariable }) => to !== from && (isVariable || !/^image$/i.test(key)))
        .sort((a, b) => Number(b.isVariable) - Number(a.isVariable));
      return [...groupBy(links, ({ to }) => to).values()].flatMap((same) =>
        same.sort((a, b) => Number(holdsAddress(b)) - Number(holdsAddress(a))),
      );
    });
  }

  /** Finds the resources that a setting refers to. */
  findTargets(setting: ResourceSetting, from: TerraformResource): TerraformResource[] {
    const inventory = this.inventories.get(from)!;
    const marked = listResourceReferences(setting.text).flatMap(({ address, attribute }) => {
      if (address.includes("terraform_remote_state.")) return this.findOutputTargets(setting, attribute, from);
      return INCIDENTAL_ATTRIBUTES.test(attribute) ? [] : (findResourceByAddress(inventory, address) ?? []);
    });
    // A record in a private link zone has the name of the resource that it resolves to.
    const isRecord = from.type === "azurerm_private_dns_a_record" && setting.key === "zone_name";
    const namesakes = isRecord ? (this.byName.get(from.values.get("name").text ?? "") ?? []) : [];
    const resolved = namesakes.filter(({ type }) => NAMED_TYPES.get(type)?.test(setting.text));
    return [...marked, ...resolved, ...this.findMentioned(setting, from)];
  }

  /** Follows an output of remote state to the other root, if only one has an output of that name. */
  private findOutputTargets(setting: ResourceSetting, attribute: string, from: TerraformResource): TerraformResource[] {
    const [, name = ""] = /^outputs\W{1,2}([^.["\]]+)/.exec(attribute) ?? [];
    const [inventory, another] = (this.byOutput.get(name) ?? []).filter(
      (other) => other !== this.inventories.get(from),
    );
    if (!inventory || another) return [];
    const outputs = listResourceSettings(inventory.outputs!.get(name));
    const keys = attribute.split(/[.["\]]+/).slice(2);
    const selected = outputs.filter(({ path }) => path.every((key, i) => key === (keys[i] || key)));
    return selected.flatMap(({ text }) => [
      ...listResourceReferences(text).flatMap(({ address }) => findResourceByAddress(inventory, address) ?? []),
      ...this.findMentioned({ ...setting, key: `${setting.key} ${name} ${setting.text.slice(0, 20)}`, text }, from),
    ]);
  }

  /** Finds the resources whose id or name a setting contains. */
  private findMentioned(
    { text, key, path, isVariable }: ResourceSetting,
    from: TerraformResource,
  ): TerraformResource[] {
    if (path.length === 1 && (key === "name" || ID_KEYS.includes(key)) && key !== "uri") return [];
    // Most settings are one word that names nothing.
    const isPlain = /^[\w.-]*$/.test(text);
    if (
      isPlain &&
      ![text, text.split(".")[0]!].some((word) => this.byId.has(word) || this.byName.has(word)) &&
      !text.includes(".s3")
    )
      return [];
    // An unknown part, such as the account in an ARN, must not split a word. The user in a URL is not its host.
    const words = text
      .replace(/⟦\|[^⟦⟧]*⟧/g, "⟦⟧")
      .replace(/:\/\/[^\s"'/@]{1,300}@/g, "://")
      .split(/[\s"',;=@?&()]+/)
      .flatMap((word) => {
        const host = word.replace(/^\w{1,20}:\/\/|^tcp:/, "");
        return [word, word.replace(/\/\*$|:\d+$/, ""), host.split(/[:/]/)[0]!, word.split(":").slice(0, 7).join(":")];
      });
    const isIdAttribute = !isVariable && ID_ATTRIBUTE.test(key);
    const ids = new Set([...(isIdAttribute ? [text] : []), ...words.filter((word) => /[.:/]/.test(word))]);
    // The last part of an ARN is a name, after a word such as table/ or parameter.
    const inArn = (word: string) => word.slice(word.lastIndexOf(":") + 1).replace(/^table\/|^parameter(?=\/)/, "");
    // A service in a namespace, or a bucket, is the first label of its host name.
    const labels = words.flatMap((word) => /^(?:[\w-]|⟦[^⟦⟧]+⟧)+(?=\.)/.exec(word)?.[0] ?? []);
    // An ARN ends in a name, and so does the connection name of Cloud SQL, PROJECT:REGION:NAME.
    const names = new Set([
      text,
      ...words,
      ...labels,
      /secrets\/([\w-]+)/.exec(text)?.[1] ?? text,
      // The name of a bucket may have dots in it.
      text.split(/\.s3[.-]/)[0]!,
      ...words.filter((word) => word.split(":")[2] !== undefined).map(inArn),
    ]);
    const context = `${key} ${text.slice(0, 200)}`;
    return [
      ...[...ids].flatMap((id) => this.byId.get(id) ?? []),
      ...[...(text.includes("\n") ? [] : names)].flatMap((name) =>
        [...groupBy(this.byName.get(name) ?? [], ({ type }) => type)].flatMap(([type, namesakes]) =>
          NAMED_TYPES.get(type)?.test(context) ? pickNearest(namesakes, from) : [],
        ),
      ),
    ];
  }

  /** Returns the resource that a data source looks up by name, if exactly one near it has that type and name. */
  private resolveDataSource(resource: TerraformResource): TerraformResource {
    const name = resource.isData ? findName(resource) : undefined;
    const type = resource.type.replace(/(?<=secret)_version$/, "");
    const namesakes = name ? (this.byName.get(name) ?? []).filter((other) => other.type === type) : [];
    const [found, another] = pickNearest(namesakes, resource);
    return found && !another ? found : (this.lookups.get(identifyLookup(resource))?.[0] ?? resource);
  }
}
