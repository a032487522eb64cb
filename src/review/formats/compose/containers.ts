import {
  type ImportedTextFile,
  isTemplatePlaceholder,
  type LocatedConfigEntry,
  NoServicesError,
  type SourceLocation,
} from "../../../input/configFiles/configFileText.js";
import { firstExistingConfigNode, type YamlConfigNode } from "../../../input/configFiles/yamlConfigTree.js";
import { type ContainerImageTraits, classifyContainerImage } from "../../catalog/classifyContainerImage.js";
import { hasWord } from "../../catalog/words.js";
import { type ImportDiagnostics, SCALED_TO_ZERO } from "../../model/configValueReader.js";
import {
  assumeOverridableCount,
  createAssumedValue,
  type ImportedValueWithOrigin,
} from "../../model/importedService.js";
import { extractLeadingIdentifier, groupByKey } from "../shared/replicaZonesAndFindings.js";
import type { ComposeApplication } from "./loadApplication.js";

/** A Compose project of a repository, with all the files that it refers to. */
export interface RenderedComposeFile extends ImportedTextFile {
  readonly application: ComposeApplication;
  /** The config files of each service, by its key. */
  readonly mounted: ReadonlyMap<string, readonly ImportedTextFile[]>;
}

/** An entry under `services:` in a Compose file. */
export interface ComposeContainer {
  readonly name: string;
  readonly at: SourceLocation;
  /** Looks up a merged setting, in the form that `normalizeService` gives it. */
  get(...path: string[]): YamlConfigNode;
  readonly software: ContainerImageTraits;
  readonly replicas: ImportedValueWithOrigin<number>;
  /** Its variables from `env_file` and `environment`. One that the files do not set has no text. */
  readonly environment: ReadonlyMap<string, LocatedConfigEntry>;
  /** The entries of its `env_file` that are not among the files. */
  readonly missingEnvFiles: readonly YamlConfigNode[];
  readonly configFiles: readonly ImportedTextFile[];
  /** The mount of a named volume on the host's own disk. */
  readonly localVolume: YamlConfigNode | undefined;
}

/** The containers of one application. */
export interface ComposeDeployment {
  /** The long-running containers. */
  readonly containers: readonly ComposeContainer[];
  readonly jobs: readonly ComposeContainer[];
  /** The containers that are not started. */
  readonly inactive: readonly ComposeContainer[];
  readonly isSwarm: boolean;
}

/** The assumed size of a swarm, which no stack file states. */
export const ASSUMED_SWARM_NODE_COUNT = assumeOverridableCount(
  3,
  "a 3-node swarm, because the file has swarm settings",
);

export const definesContainers = ({ services }: ComposeApplication): boolean =>
  services.some((service) => canStart(service) || service.get("extends").exists);

/**
 * Parses the containers of an application, and detects whether it is for a swarm.
 * @param mounted the config files of each service, if it was found in a repository.
 * @throws NoServicesError
 */
export function parseComposeDeployment(
  application: ComposeApplication,
  mounted: RenderedComposeFile["mounted"] | undefined,
  notes: ImportDiagnostics,
): ComposeDeployment {
  const { sources, services, documents, missing } = application;
  if (!definesContainers(application)) {
    const source = sources[0]!;
    throw missing[0] && !mounted
      ? new NoServicesError(
          source,
          "is a Compose file that only includes others; pass those too",
          `hasim check ${[...sources.map(({ file }) => file), ...missing].join(" ")}`,
        )
      : new NoServicesError(
          source,
          "has no service with an image; if it is an override file, pass the base file before it",
        );
  }
  const isLocal = (volume: YamlConfigNode) =>
    (volume.get("driver").text ?? "local") === "local" &&
    !firstExistingConfigNode(volume.get("driver_opts"), volume.get("external")).exists;
  const volumes = new Map(
    documents.flatMap((file) => file.get("volumes").entries).map((volume) => [volume.key, volume]),
  );
  const containers = services.map((service): ComposeContainer => {
    const name = extractLeadingIdentifier(service.key) ?? "service";
    return {
      name,
      at: service.at,
      get: (...path) => service.get(...path),
      software: classifySoftware(service),
      replicas: notes.countInstances(countReplicas(service, name, mounted !== undefined, notes), service.at),
      environment: listVariables(service, application),
      missingEnvFiles: service.get("env_file").items.filter(({ text = "" }) => !application.envFiles.get(text)),
      configFiles: mounted?.get(service.key) ?? [],
      localVolume: service
        .get("volumes")
        .entries.find(({ text = "" }) => volumes.has(text) && isLocal(volumes.get(text)!)),
    };
  });
  return {
    ...sortByLifetime(containers, listActiveProfiles(application), notes),
    isSwarm: isForSwarm(application, containers),
  };
}

/** Whether a service is defined here, and not only changed. */
export const canStart = (service: YamlConfigNode): boolean =>
  firstExistingConfigNode(service.get("image"), service.get("build")).exists;

/** A custom image of a service named `kafka1` or `redis` runs that product. */
function classifySoftware(service: YamlConfigNode): ContainerImageTraits {
  const [byImage, byName] = [service.get("image").text, service.key.replace(/[-_]?\d{1,4}$/, "")].map((text) =>
    classifyContainerImage(text),
  );
  return !byImage!.product && byName!.hasData ? byName! : byImage!;
}

function countReplicas(
  service: YamlConfigNode,
  name: string,
  isInRepository: boolean,
  notes: ImportDiagnostics,
): ImportedValueWithOrigin<number> {
  if (service.get("deploy", "mode").text === "global") return ASSUMED_SWARM_NODE_COUNT;
  const stated = firstExistingConfigNode(service.get("deploy", "replicas"), service.get("scale"));
  if (isInRepository && isTemplatePlaceholder(stated.text ?? "")) {
    const origin = `${name} has 1 replica, because no file sets the variable for its replicas`;
    return { ...createAssumedValue(1, origin), at: stated.at };
  }
  return notes.parseReplicas(stated) ?? { value: 1, origin: "default for replicas" };
}

/** Lists the variables of a service from `env_file` and `environment`. */
function listVariables(
  service: YamlConfigNode,
  { envFiles, variables }: ComposeApplication,
): Map<string, LocatedConfigEntry> {
  const fromFiles = service.get("env_file").items.flatMap(({ text = "" }) => envFiles.get(text) ?? []);
  const own = service
    .get("environment")
    .entries.map(({ key, at, text }) => ({ key, at, text: text ?? variables.get(key)?.text }));
  return new Map([...fromFiles, ...own].map((entry) => [entry.key, entry]));
}

function isForSwarm({ sources, documents }: ComposeApplication, containers: readonly ComposeContainer[]): boolean {
  // External secrets need a swarm too, but often one of a single host.
  const hasOverlay = documents.some((file) =>
    file.get("networks").entries.some((tree) => tree.get("driver").text === "overlay"),
  );
  const hasSwarmFileName = sources.some(({ file }) => hasWord(file.split(/[/\\]/).at(-1)!, "swarm"));
  const hasSwarmSettings = ({ get }: ComposeContainer) =>
    (hasSwarmFileName && get("deploy").exists) ||
    get("deploy", "mode").text === "global" ||
    ["placement", "update_config"].some((key) => get("deploy", key).exists);
  const named = containers.filter(({ get }) => get("container_name").exists);
  return hasOverlay || containers.filter(hasSwarmSettings).length > named.length;
}

/** Lists the profiles that COMPOSE_PROFILES selects, or else those named for production. */
const listActiveProfiles = ({ variables }: ComposeApplication): string[] =>
  (variables.get("COMPOSE_PROFILES")?.text || "prod,production").split(",").map((profile) => profile.trim());

const JOB_NAME =
  /(^|[-_])(init|setup|migrat(e|or|ions?)|seed(er)?|prestart|flyway|liquibase|create-?(buckets?|topics?)|chown|(fix|volumes?)[-_]?perm(ission)?s?)($|[-_])/;

/** The name of a Dockerfile or of a lone script that runs once. */
const JOB_PROGRAM = /^[\w./-]{0,200}\b(?:upgrade|migrate|migrations?|generate|seed)\b[\w-]{0,40}\.(?:sh|dockerfile)$/i;

/** A command that prepares a volume, a bucket or a schema, and then exits. */
const JOB_COMMAND = /^(?:\S{0,20}sh -\w+ ["']?)?(?:chown|chmod|mkdir|mc) |(?:[ :]migrate|alembic upgrade)(?: |["']?$)/;

/** Returns a container's command as one text. */
export const getCommandText = ({ get }: ComposeContainer): string =>
  [get("entrypoint"), get("command")]
    .flatMap((node) => [node, ...node.items])
    .flatMap(({ text }) => text ?? [])
    .join(" ");

/** Whether the last thing that a container's command does is such a preparation. */
function endsWithJobCommand(container: ComposeContainer): boolean {
  const steps = getCommandText(container)
    .split(/[&;\n]/)
    .map((step) => step.trim());
  return JOB_COMMAND.test(steps.findLast((step) => !/^(?:["']?$|(?:echo|exit|else|fi|done)\b)/.test(step)) ?? "");
}

const SKIP_REASONS = {
  idle: SCALED_TO_ZERO,
  profile: "started only with a profile",
  periodicJob: "periodic job",
  job: "one-off job",
  jobByCommand: "one-off job, judging by the command",
  jobByName: "one-off job, judging by the name",
};

function sortByLifetime(
  containers: readonly ComposeContainer[],
  profiles: readonly string[],
  notes: ImportDiagnostics,
): Omit<ComposeDeployment, "isSwarm"> {
  const awaited = new Set(
    containers
      .flatMap(({ get }) => get("depends_on").entries)
      .flatMap((entry) => (entry.get("condition").text === "service_completed_successfully" ? entry.key : [])),
  );
  const lacksProfile = ({ get }: ComposeContainer) =>
    get("profiles").items.length > 0 &&
    !get("profiles").items.some(({ text = "" }) => profiles.includes(text) || profiles[0] === "*");
  const hasDefault = !containers.every(lacksProfile);
  const isDisabled = ({ get }: ComposeContainer): boolean =>
    get("profiles").items.some(({ text = "" }) => /never|disabled|donotstart/i.test(text));
  const hasEnabled = !containers.every(isDisabled);
  const findSkipReason = (container: ComposeContainer): keyof typeof SKIP_REASONS | undefined => {
    const { name, get, replicas, software } = container;
    if (replicas.value === 0) return "idle";
    if ((hasDefault || (hasEnabled && isDisabled(container))) && lacksProfile(container)) return "profile";
    if (get("deploy", "restart_policy", "delay").text?.includes("h")) return "periodicJob";
    if (awaited.has(name) || get("deploy", "mode").text?.endsWith("-job")) return "job";
    const keepsRunning =
      /always|unless-stopped/.test(get("restart").text ?? "") ||
      (software.product === "cassandra" && /(?<![a-z])seeds?(?![a-z])/.test(name));
    // What a container runs can show a job too, unless it answers on a port.
    const programs = get("ports").exists ? [] : [get("build", "dockerfile").text, get("command").text];
    const isJob = JOB_NAME.test(name) || programs.some((text = "") => JOB_PROGRAM.test(text));
    if (!keepsRunning && !get("ports").exists && !get("expose").exists && !isJob && endsWithJobCommand(container))
      return "jobByCommand";
    return isJob && !keepsRunning ? "jobByName" : undefined;
  };
  const skipped = containers.filter(findSkipReason);
  const isIdle = ({ replicas }: ComposeContainer): boolean => replicas.value === 0;
  for (const { name, at } of skipped.filter(isIdle)) notes.omit(at, `${name} (${SCALED_TO_ZERO}).`, "scaledToZero");
  for (const group of groupByKey(
    skipped.filter((one) => !isIdle(one)),
    findSkipReason,
  ))
    notes.omit(
      group[0].at,
      (listNames) => `${listNames(group.map(({ name }) => name))} (${SKIP_REASONS[findSkipReason(group[0])!]}).`,
    );
  const isJob = (container: ComposeContainer) => !isIdle(container) && findSkipReason(container) !== "profile";
  return {
    containers: containers.filter((container) => !findSkipReason(container)),
    jobs: skipped.filter(isJob),
    inactive: skipped.filter((container) => !isJob(container)),
  };
}
