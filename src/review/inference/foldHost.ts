import { isApplication, type ServiceWithConfigFormat } from "../catalog/serviceTraits.js";
import { DOCKER_HOST } from "../formats/compose/importer.js";
import type { ImportedService } from "../model/importedService.js";
import { replaceFix } from "../rules/findings.js";
import { findEntryPoints } from "./entryPoints.js";

/** Finds the virtual machine of infrastructure code that creates nothing else to run an application on. */
export function findSoleMachine<Service extends ImportedService>(services: readonly Service[]): Service | undefined {
  const [only, other] = services.filter(
    (service) => !service.isGuest && isApplication({ format: "Terraform", ...service }),
  );
  return only?.isVirtualMachine && only.fields.nodes?.value === 1 && !other ? only : undefined;
}

/**
 * Makes the only virtual machine the Docker host, so that it is not counted twice. What sends requests to the machine
 * then sends them to the exposed containers.
 */
export function foldDockerHost(services: ServiceWithConfigFormat[]): ServiceWithConfigFormat[] {
  const host = services.find(({ name }) => name === DOCKER_HOST);
  const machine = host && findSoleMachine(services);
  if (!machine) return services;
  const front = findEntryPoints(services.filter(({ format }) => format === "Compose"));
  const redirect = ({ dependsOn = [] }: ImportedService) =>
    dependsOn.flatMap((edge) => (edge.name === machine.name ? front.map(({ name }) => ({ ...edge, name })) : edge));
  const merged: ServiceWithConfigFormat = {
    ...machine,
    name: DOCKER_HOST,
    summary: `${machine.name}, ${machine.summary}`,
    exposedBy: undefined,
    // The containers account for the crashes of the application.
    fields: { ...machine.fields, ...host.fields, nodes: machine.fields.nodes },
    findings: machine.findings?.map((finding) =>
      finding.code === "single-replica"
        ? replaceFix(finding, {
            change: "Add a second host in another zone, and replicate the containers' data to it.",
          })
        : finding,
    ),
    assumptions: [`the containers run on ${machine.name}, the only virtual machine`],
  };
  return services
    .filter((service) => service !== machine)
    .map((service) => (service === host ? merged : { ...service, dependsOn: redirect(service) }));
}
