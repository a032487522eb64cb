import { getOrCompute } from "../../../../kernel/memoize.js";

/** Finds objects by namespace and key. An object without a namespace may be applied to any, so it is in all of them. */
export class NamespacedIndex<Item> {
  private readonly items = new Map<string, Item[]>();

  add(namespace: string | undefined, key: string, item: Item): void {
    for (const scope of [namespace ?? "", "*"]) getOrCompute(this.items, `${scope}/${key}`, () => []).push(item);
  }

  /** Returns the items of that namespace or, if there are none, those that may end up in it. */
  get(namespace: string | undefined, key: string): readonly Item[] {
    return this.items.get(`${namespace ?? ""}/${key}`) ?? this.items.get(`${namespace ? "" : "*"}/${key}`) ?? [];
  }
}
