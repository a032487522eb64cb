import type { SourceLocation } from "../../../../input/configFiles/configFileText.js";
import type { YamlConfigNode } from "../../../../input/configFiles/yamlConfigTree.js";
import { unique } from "../../../../kernel/collections.js";
import { getOrCompute } from "../../../../kernel/memoize.js";
import type { CloudComponent } from "../components.js";
import { listStringValues, type TerraformResource } from "../parseResources.js";
import { LAUNCH_SETTINGS } from "./linkRules.js";
import type { ResourceLink } from "./resourceLinks.js";
import type { ServiceGraph } from "./serviceGraph.js";

/** A rule of an AWS security group that admits traffic. */
export interface IngressRule {
  readonly group: TerraformResource;
  readonly at: SourceLocation;
  /** Whether it admits only remote logins, a VPN or ping. */
  readonly isForAdmins: boolean;
  readonly isOpenToInternet: boolean;
  /** The services that it admits, by the security group that they are in. */
  readonly sources: readonly (readonly CloudComponent[])[];
  /** The services that it protects. */
  readonly members: readonly CloudComponent[];
}

const GROUP = /^aws_(?:default_)?security_group$/;
const RULE = /^aws_(?:security_group_rule|vpc_security_group_ingress_rule)$/;
/** SSH, Mosh, RDP, WinRM, OpenVPN and WireGuard. */
const ADMIN_PORTS = ["22", "60000", "3389", "5985", "5986", "1194", "51820"];
/** The ports on which Prometheus scrapes exporters. */
const METRICS_PORT = /^9(?:1\d\d|090)$/;

/** Lists the ingress rules that apply to each service. */
export function readIngressRules(
  components: readonly CloudComponent[],
  graph: ServiceGraph,
): Map<CloudComponent, IngressRule[]> {
  const members = new Map<TerraformResource, CloudComponent[]>();
  for (const component of components) {
    const linked = graph.listMembersWith(component, LAUNCH_SETTINGS).flatMap((member) => graph.listOutgoing(member));
    for (const group of unique(linked.map(({ to }) => to).filter(({ type }) => GROUP.test(type))))
      getOrCompute(members, group, () => []).push(component);
  }
  // EKS creates a group of its own, which rules name by an attribute of the cluster.
  const listMembers = (group: TerraformResource): CloudComponent[] =>
    members.get(group) ?? [graph.findOwner(group) ?? []].flat();
  const createRule = (group: TerraformResource, block: YamlConfigNode, sources: ResourceLink[]): IngressRule => {
    const port = block.get("from_port").text ?? "";
    const protocol = block.get("protocol").text;
    const ranges = [block.get("cidr_blocks"), block.get("cidr_ipv4")].flatMap(listStringValues);
    return {
      group,
      // A rule in a shared module is decided where that is given its source.
      at: sources.find(({ at }) => at.file !== block.at.file)?.at ?? block.at,
      isForAdmins:
        ADMIN_PORTS.includes(port) || METRICS_PORT.test(port) || (protocol ?? block.get("ip_protocol").text) === "icmp",
      isOpenToInternet: ranges.includes("0.0.0.0/0"),
      sources: sources.filter(({ to }) => to !== group).map(({ to }) => listMembers(to)),
      members: listMembers(group),
    };
  };
  const rules = graph.links.resources.flatMap((resource): IngressRule[] => {
    const { type, values } = resource;
    if (!GROUP.test(type) && !(RULE.test(type) && values.get("type").text !== "egress")) return [];
    const links = graph.links.listLinks(resource);
    const find = (test: (path: readonly string[]) => boolean) => links.filter(({ path }) => test(path));
    if (RULE.test(type)) {
      const sources = find(([key = ""]) => /^(?:source|referenced)_security_group_id$/.test(key));
      return find(([key]) => key === "security_group_id").map(({ to }) => createRule(to, values, sources));
    }
    // A plan does not say which of a group's rules holds a reference.
    const ingress = values.get("ingress");
    return (ingress.items.length > 0 ? ingress.items : [ingress]).map((block, i) =>
      createRule(
        resource,
        block,
        find(([key, index = ""]) => key === "ingress" && (index === String(i) || !/^\d+$/.test(index))),
      ),
    );
  });
  const byMember = new Map<CloudComponent, IngressRule[]>();
  for (const rule of rules) for (const member of rule.members) getOrCompute(byMember, member, () => []).push(rule);
  return byMember;
}
