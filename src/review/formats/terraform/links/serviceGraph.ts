import { getOrCompute } from "../../../../kernel/memoize.js";
import type { CloudComponent } from "../components.js";
import type { TerraformResource } from "../parseResources.js";
import { TABLE_REPLICA } from "../tableReplicas.js";
import { PART_OF, REVERSED, type ReferencePattern } from "./linkRules.js";
import type { ResourceLink, ResourceLinks } from "./resourceLinks.js";

/** A chain of references that ends at another service. */
export interface Route {
  readonly to: CloudComponent;
  readonly links: readonly ResourceLink[];
}

/** A longer chain of references between two services is not followed. */
const MAX_ROUTE_LENGTH = 8;

const matches = (patterns: readonly ReferencePattern[], { from, to, path }: ResourceLink): boolean =>
  patterns.some((rule) => rule.from.test(from.type) && rule.attribute.test(path[0] ?? "") && rule.to.test(to.type));

/** Whether a function's permission is for another service than API Gateway, such as the logs of one. */
const isForOtherCaller = ({ type, values }: TerraformResource): boolean =>
  type === "aws_lambda_permission" && /^(?!apigateway)\w+\./.test(values.get("principal").text ?? "");

/** Whether a remote module is given a load balancer but does not register with it. */
const hasNoListener = ({ type, values }: TerraformResource, { path }: ResourceLink): boolean =>
  type === "module" &&
  !/discovery|registries/.test(path[0]!) &&
  values.entries.some(
    ({ key, text }) =>
      text === "false" && /^(?:create|enable|attach)_(?:listener|a?lb|load_balancer|target_group)$/.test(key),
  );

/** The resources of a system as a graph whose links point from a caller to what it calls. */
export class ServiceGraph {
  private readonly owners = new Map<TerraformResource, CloudComponent>();
  private readonly members = new Map<CloudComponent, TerraformResource[]>();
  private readonly reversed = new Map<TerraformResource, ResourceLink[]>();
  private readonly forward = new Map<TerraformResource, readonly ResourceLink[]>();
  /** For a global table and each of its replicas: all of them. */
  private readonly copies = new Map<TerraformResource, TerraformResource[]>();

  constructor(
    components: readonly CloudComponent[],
    readonly links: ResourceLinks,
  ) {
    const parts = new Map<TerraformResource, TerraformResource[]>();
    const rules = [...PART_OF, ...REVERSED];
    for (const resource of links.resources) {
      for (const { to, path } of resource.type === TABLE_REPLICA ? links.listLinks(resource) : []) {
        if (path[0] !== "global_table_arn") continue;
        const copies = getOrCompute(this.copies, to, () => [to]);
        copies.push(resource);
        this.copies.set(resource, copies);
      }
      if (!rules.some(({ from }) => from.test(resource.type))) continue;
      for (const link of links.listLinks(resource)) {
        if (matches(PART_OF, link)) getOrCompute(parts, link.to, () => []).push(resource);
        else if (matches(REVERSED, link) && !isForOtherCaller(resource) && !hasNoListener(resource, link))
          getOrCompute(this.reversed, link.to, () => []).push({ ...link, from: link.to, to: resource });
      }
    }
    for (const component of components)
      for (const resource of component.resources) this.owners.set(resource, component);
    for (const component of components) {
      const members = [...component.resources];
      for (const member of members)
        for (const part of parts.get(member) ?? []) {
          if (this.owners.has(part)) continue;
          this.owners.set(part, component);
          members.push(part);
        }
      this.members.set(component, members);
    }
  }

  findOwner(resource: TerraformResource): CloudComponent | undefined {
    return this.owners.get(resource);
  }

  /** Lists the resources of a service, with its parts, such as listeners. */
  listMembers(component: CloudComponent): readonly TerraformResource[] {
    return this.members.get(component) ?? component.resources;
  }

  listOutgoing(resource: TerraformResource): readonly ResourceLink[] {
    return getOrCompute(this.forward, resource, () => [
      ...this.links.listLinks(resource).filter((link) => !matches(PART_OF, link) && !matches(REVERSED, link)),
      ...(this.reversed.get(resource) ?? []),
    ]);
  }

  /** Lists a service's resources together with those of the given types that they refer to, directly or through each other. */
  listMembersWith(component: CloudComponent, type: RegExp): TerraformResource[] {
    const members = new Set(this.listMembers(component));
    for (const member of members)
      for (const { to } of this.listOutgoing(member)) if (type.test(to.type)) members.add(to);
    return [...members];
  }

  /** Like `findAllRoutes`, but without provider APIs, which are neither backends nor stores. */
  findRoutes(start: readonly TerraformResource[], through: readonly RegExp[]): Route[] {
    return this.findAllRoutes(start, through).filter(({ to }) => to.kind !== "provider API");
  }

  /** Finds the shortest route to each service that these resources reach through resources of the given types. */
  findAllRoutes(start: readonly TerraformResource[], through: readonly RegExp[]): Route[] {
    const chains = new Map<TerraformResource, readonly ResourceLink[]>(start.map((resource) => [resource, []]));
    const routes = new Map<CloudComponent, Route>();
    const own = this.owners.get(start[0]!);
    for (const [resource, chain] of chains)
      for (const link of chain.length < MAX_ROUTE_LENGTH ? this.listOutgoing(resource) : []) {
        // A global table has one name, which in each region means the replica there.
        const local = this.copies.get(link.to)?.find((copy) => this.owners.get(copy)?.region === own?.region);
        const to = this.owners.get(local ?? link.to);
        if (to && to !== own && !routes.has(to)) routes.set(to, { to, links: [...chain, link] });
        if (!to && !chains.has(link.to) && through.some((type) => type.test(link.to.type)))
          chains.set(link.to, [...chain, link]);
      }
    // The address of an Azure SQL server means all its databases only if none of them is named.
    const getServer = ({ links }: Route) =>
      links.find(({ from }) => /^azurerm_(?:ms)?sql_server$/.test(from.type))?.from;
    const all = [...routes.values()];
    const named = new Set(all.flatMap((route) => (getServer(route) ? [] : route.to.resources)));
    return all.filter((route) => {
      const server = getServer(route);
      return !server || !this.listOutgoing(server).some(({ to }) => named.has(to));
    });
  }
}
