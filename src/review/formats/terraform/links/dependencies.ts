import { getOrCompute } from "../../../../kernel/memoize.js";
import type { ImportEvidence } from "../../../model/evidence.js";
import type { RequestPath } from "../../../model/requestPaths.js";
import type { CloudComponent } from "../components.js";

/** A dependency between two components. */
export interface ComponentEdge extends ImportEvidence {
  readonly to: CloudComponent;
  readonly isSoft?: boolean;
  /** Set if a variable of the caller leads to the target. */
  readonly isVariable?: boolean;
  /** Edges with the same pool lead to interchangeable services. */
  readonly pool?: unknown;
  readonly paths?: readonly RequestPath[] | undefined;
}

/** The dependencies of a system. It never has a cycle: of two opposite edges, the one that is added first stays. */
export class Dependencies {
  private readonly outgoing = new Map<CloudComponent, Map<CloudComponent, ComponentEdge>>();
  private readonly incoming = new Map<CloudComponent, CloudComponent[]>();

  listFrom(from: CloudComponent): ComponentEdge[] {
    return [...(this.outgoing.get(from)?.values() ?? [])];
  }

  listCallers(to: CloudComponent): readonly CloudComponent[] {
    return this.incoming.get(to) ?? [];
  }

  has(from: CloudComponent, to: CloudComponent): boolean {
    return this.outgoing.get(from)?.has(to) === true;
  }

  /**
   * Returns these components and all that they depend on, directly or not.
   * @param isFollowed whether to follow the edges of a component. Default: those of all.
   */
  findReachable(
    roots: readonly CloudComponent[],
    isFollowed = (_: CloudComponent): boolean => true,
  ): Set<CloudComponent> {
    const reached = new Set(roots);
    for (const current of reached)
      if (isFollowed(current)) for (const to of this.outgoing.get(current)?.keys() ?? []) reached.add(to);
    return reached;
  }

  add(from: CloudComponent, edge: ComponentEdge): void {
    if (this.has(from, edge.to) || this.findReachable([edge.to]).has(from)) return;
    getOrCompute(this.outgoing, from, () => new Map()).set(edge.to, edge);
    getOrCompute(this.incoming, edge.to, () => []).push(from);
  }
}
