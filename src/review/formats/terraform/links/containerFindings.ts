import { classifyContainerImage } from "../../../catalog/classifyContainerImage.js";
import type { ConfigFinding } from "../../../model/importedService.js";
import { addCaveat, createFinding, replaceFix } from "../../../rules/findings.js";
import { findSqliteSetting, MOVE_SQLITE } from "../../shared/localData.js";
import type { CloudComponent } from "../components.js";
import { LAUNCH_SETTINGS } from "./linkRules.js";
import type { ServiceGraph } from "./serviceGraph.js";
import type { ResourceSetting } from "./settings.js";

const CONTAINER_SERVICE = /^(?:aws_ecs_service|google_cloud_run_(?:v2_)?service|azurerm_container_app)$/;

/** An image in the user's own registry, whose resource has the name of the product. */
const MIRRORED_IMAGE = /^⟦[^⟦⟧|]*\b(\w+)(?:"\])?\|repository_url⟧/;

/** Whether an ECS service takes port 80 or 443 of the machine that it runs on. */
const listensOnHost = (members: CloudComponent["resources"]): boolean =>
  members.some(({ values }) => /"hostPort": *(?:80|443)\b/.test(values.get("container_definitions").text ?? ""));

/**
 * Lists a component's findings. For a container service, they take into account what its containers run: a second
 * container does not help a database or an application on SQLite.
 * @param isOnMachines whether its tasks run on machines of the system.
 */
export function listContainerFindings(
  component: CloudComponent,
  graph: ServiceGraph,
  isOnMachines: boolean,
): readonly ConfigFinding[] {
  const { name, findings = [] } = component.service;
  const members = CONTAINER_SERVICE.test(component.resources[0]!.type)
    ? graph.listMembersWith(component, LAUNCH_SETTINGS)
    : [];
  const settings = members.flatMap((member) => graph.links.listSettings(member));
  const images = settings.filter(({ key, isVariable }) => key === "image" && !isVariable);
  const classify = (one?: ResourceSetting) => classifyContainerImage(one?.text.replace(MIRRORED_IMAGE, "$1"));
  // A cache beside the application is copied along with it, but a database cannot be.
  const image = images[1] ? images.find((one) => classify(one).hasData && !classify(one).isCache) : images[0];
  const software = classify(image);
  const sqlite = findSqliteSetting(settings.filter(({ isVariable }) => isVariable));
  const advise = (finding: ConfigFinding): ConfigFinding => {
    if (software.hasData)
      return replaceFix(finding, {
        change: `A second container would not share the data of ${software.name}. Use a managed service, or add a standby with data replication and automatic failover.`,
      });
    const hasFixedPort = isOnMachines && listensOnHost(members);
    const advised = hasFixedPort ? addCaveat(finding, { kind: "fixedHostPort" }) : finding;
    return sqlite ? addCaveat(advised, { kind: "moveData", subject: MOVE_SQLITE }) : advised;
  };
  const advised = findings.map((one) => (one.code === "single-replica" ? advise(one) : one));
  const hasVolume = settings.some(({ key, path }) => /volume|mount/i.test(`${key} ${path}`));
  const store = sqlite ?? (software.hasData && !software.isCache ? image : undefined);
  if (!store || hasVolume) return advised;
  return [
    createFinding("data-not-kept", {
      at: store.at,
      text: `${name} uses ${sqlite ? "SQLite" : software.name} and has no volume, so its database is lost when the container is replaced.`,
      change: "Use a managed database, or mount a persistent volume.",
    }),
    ...advised,
  ];
}
