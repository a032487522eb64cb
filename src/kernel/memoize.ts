interface Cache<Key, Value> {
  has(key: Key): boolean;
  get(key: Key): Value | undefined;
  set(key: Key, value: Value): unknown;
}

/** Returns the cached value for `key`, computing and storing it on the first request. */
export function getOrCompute<Key, Value>(cache: Cache<Key, Value>, key: Key, compute: (key: Key) => Value): Value {
  const cached = cache.get(key);
  if (cached !== undefined || cache.has(key)) return cached as Value;
  const value = compute(key);
  cache.set(key, value);
  return value;
}

/**
 * Wraps a function so that it computes the result for each key once. Pass a WeakMap as `cache` if the function outlives
 * its keys.
 */
export function memoize<Key, Value>(
  compute: (key: Key) => Value,
  cache: NoInfer<Cache<Key, Value>> = new Map(),
): (key: Key) => Value {
  return (key) => getOrCompute(cache, key, compute);
}

/** A cache for the life of the process: beyond `capacity` entries, it drops the oldest. */
export class BoundedCache<Value, Key = string> extends Map<Key, Value> {
  constructor(private readonly capacity = 256) {
    super();
  }

  override set(key: Key, value: Value): this {
    super.set(key, value);
    if (this.size > this.capacity) this.delete(this.keys().next().value!);
    return this;
  }
}

/** Returns a function that computes a value when it is first called, and then keeps it. */
export function lazily<Value extends object>(compute: () => Value): () => Value {
  let value: Value | undefined;
  return () => {
    value ??= compute();
    return value;
  };
}
