import { fieldView, type Layout, type withGroup } from "../../kernel/world.js";
import type { Dependencies, Dependency } from "./dependencies.js";
import type { Outlook } from "./outlook.js";

interface Weather {
  readonly gone: Int32Array;
  readonly harms: Int32Array;
}

const GROUP = "storm";

/**
 * Soft dependencies whose outages may take the dependent service down anyway. This is drawn once per outage, when it
 * begins.
 */
export class Storms {
  readonly plan: Parameters<typeof withGroup>[1];
  private readonly all: readonly Dependency[];

  constructor({ services }: Dependencies) {
    this.all = services.flat().filter(({ takesDown }) => takesDown > 0);
    // No two are equivalent, since each concerns a different service.
    const classes = this.all.map((_, storm) => storm);
    this.plan = { name: GROUP, size: this.all.length, classes, fields: { gone: "value", harms: "value" } };
  }

  get count(): number {
    return this.all.length;
  }

  in(layout: Layout, cells: Int32Array): Weather {
    return { gone: fieldView(layout, cells, GROUP, "gone"), harms: fieldView(layout, cells, GROUP, "harms") };
  }

  /**
   * Records which dependencies are down or back. One cascade may take down another service's dependency, so it repeats
   * until nothing changes.
   */
  turn(
    { own, gone, harms }: Weather & { readonly own: Int32Array },
    outlook: Outlook,
    choose: (storm: number, weights: readonly number[]) => number,
  ): void {
    for (;;) {
      outlook.see(own, harms);
      let turned = 0;
      while (turned < gone.length && outlook.isGone(turned) === (gone[turned] === 1)) turned++;
      if (turned === gone.length) return;
      const { takesDown } = this.all[turned]!;
      gone[turned] = 1 - gone[turned]!;
      harms[turned] = gone[turned] === 1 && choose(turned, [takesDown, 1 - takesDown]) === 0 ? 1 : 0;
    }
  }
}
