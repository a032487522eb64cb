import { firstExistingConfigNode, type YamlConfigNode } from "../../../../input/configFiles/yamlConfigTree.js";
import { unique } from "../../../../kernel/collections.js";
import { getOrCompute } from "../../../../kernel/memoize.js";
import { hasWord } from "../../../catalog/words.js";
import { getVariableName } from "../../../model/evidence.js";
import type { CalledAddress } from "../../../model/importedService.js";
import { formatPort, type ListeningPorts, type RequestPath } from "../../../model/requestPaths.js";
import { listMentionedPorts } from "../../shared/mentionedPorts.js";
import type { KubernetesManifest } from "../manifests.js";
import type { ResolvedWorkload } from "../stateful/dataStore.js";
import type { ExternalRoute } from "./routes.js";
import type { ServiceDirectory } from "./serviceDirectory.js";

type PathEnd = Partial<Pick<RequestPath, "at" | "fault" | "port" | "listening">>;

/** The ports of some pods, and the numbers of those that have a name. */
interface PodPorts extends ListeningPorts {
  readonly byName: ReadonlyMap<string | undefined, string>;
}

const isNumber = (text = ""): boolean => /^\d+$/.test(text);

/** Whether a port is given by a name, and not by a number or a placeholder. */
const isName = (text = ""): boolean => !isNumber(text) && /^[a-z\d-]+$/.test(text);

const isHeadless = ({ spec }: KubernetesManifest): boolean => spec.get("clusterIP").text === "None";

/** Follows requests through a Service's port and target port to its pods. */
export class PathTracer {
  private readonly podPorts = new Map<string, PodPorts>();

  constructor(
    private readonly directory: ServiceDirectory,
    private readonly workloads: ReadonlyMap<string, ResolvedWorkload>,
  ) {}

  /** Follows the requests for an address. Returns no path if the address does not show its port. */
  traceCall(call: CalledAddress, namespace: string | undefined): RequestPath[] {
    const { host = "", at, origin, port = call.impliedPort } = call;
    const { names, service } = this.directory.resolve(host, namespace);
    const path = { start: getVariableName(call), at, origin };
    if (!service) return this.needsService(names) ? [{ ...path, fault: "noService" }] : [];
    if (port === undefined) return [];
    // The name of a headless Service resolves to the pods themselves.
    const end = isHeadless(service) ? this.reachPods(service, String(port)) : this.enter(service, String(port));
    return [{ ...path, ...end }];
  }

  /** Follows the requests of an Ingress or another route from outside. */
  traceRoute({ host, namespace, port, domains, at, origin, gateway }: ExternalRoute): RequestPath[] {
    const { names, service } = this.directory.resolve(host, namespace);
    const path = { start: `hosts ${domains.toSorted()}`, at, origin, hasGateway: gateway && gateway !== "elsewhere" };
    if (gateway === "noListener") return [{ ...path, fault: gateway }];
    if (!service) return [{ ...path, fault: !names[0] || this.needsService(names) ? "noService" : undefined }];
    const first = service.spec.get("ports").items[0];
    return [{ ...path, ...(port ? this.enter(service, port) : first && this.forward(service, first)) }];
  }

  /** Follows the requests to each port of a Service, other than those for metrics. */
  tracePorts(service: KubernetesManifest): RequestPath[] {
    const ports = service.spec.get("ports").items.filter((one) => !hasWord(one.get("name").text ?? "", "metrics"));
    return ports.map((one, i) => ({
      start: `port ${one.get("port").text}`,
      publishedPort: one.get("port").text,
      at: one.get("port").at,
      origin: `Service ${service.name}`,
      isSecondary: i > 0 && !/^(?:80|443)$/.test(one.get("port").text ?? ""),
      ...this.forward(service, one),
    }));
  }

  /** Whether only a Service in the files leads to a workload. Operators, charts and Knative create their own. */
  private needsService([name = ""]: readonly string[]): boolean {
    const workload = this.workloads.get(name);
    return workload !== undefined && workload.manifest.kind !== "Service" && workload.store?.members.length !== 0;
  }

  /** @param wanted the number or the name of one of the Service's ports. */
  private enter(service: KubernetesManifest, wanted: string): PathEnd {
    const { items } = service.spec.get("ports");
    const found = items.filter((one) => [one.get("port").text, one.get("name").text].includes(wanted));
    const port = found.find((one) => (one.get("protocol").text ?? "TCP") === "TCP") ?? found[0];
    if (port) return this.forward(service, port);
    const isKnown = isName(wanted) || (isNumber(wanted) && items.every((one) => isNumber(one.get("port").text)));
    if (!isKnown) return { port: wanted };
    return items.length > 0 ? { fault: "noServicePort" } : {};
  }

  private forward(service: KubernetesManifest, port: YamlConfigNode): PathEnd {
    const { text = "", at } = firstExistingConfigNode(port.get("targetPort"), port.get("port"));
    return { at, ...this.reachPods(service, text, port.get("protocol").text) };
  }

  private reachPods(service: KubernetesManifest, target: string, protocol?: string): PathEnd {
    const names = this.directory.match(service);
    if (names.length === 0) return { fault: "noPod", at: service.spec.get("selector").at };
    const { byName, ...listening } = getOrCompute(this.podPorts, names.join(), () =>
      readPodPorts(names.flatMap((name) => this.workloads.get(name) ?? [])),
    );
    const number = isName(target) ? byName.get(target) : target;
    if (number === undefined) return { fault: "noNamedPort" };
    return { port: formatPort(number, protocol), listening: isNumber(number) ? listening : undefined };
  }
}

function readPodPorts(workloads: readonly ResolvedWorkload[]): PodPorts {
  const containers = workloads
    .flatMap((workload) => unique([workload, ...(workload.store?.members ?? [])]))
    .flatMap(({ pod }) => [...pod.get("containers").items, ...pod.get("initContainers").items]);
  const ports = containers.flatMap((container) => container.get("ports").items);
  const getNumber = (port: YamlConfigNode): string => port.get("containerPort").text ?? "";
  const commands = containers.flatMap((container) => [
    ...["command", "args"].flatMap((key) => container.get(key).items),
    ...["readinessProbe", "livenessProbe"].flatMap((key) => container.get(key).entries.map((one) => one.get("port"))),
  ]);
  const variables = containers.flatMap((container) => container.get("env").items);
  return {
    declared: ports.map((port) => formatPort(getNumber(port), port.get("protocol").text)),
    mentioned: listMentionedPorts(
      commands.map(({ text }) => text),
      variables.map((one) => ({ key: one.get("name").text ?? "", text: one.get("value").text })),
    ),
    byName: new Map(ports.toReversed().map((port) => [port.get("name").text, getNumber(port)])),
  };
}
