// `src/kernel/portable.ts` for WebAssembly. A typed array is raw memory, preceded by its length.

export type int = i32;

export function truncated(x: f64): i32 {
  return i32(i64(x));
}

export function unsigned(bits: i32): f64 {
  return f64(u32(bits));
}

export function imul(a: i32, b: i32): i32 {
  return a * b;
}

export function highWord(x: f64): i32 {
  return i32(reinterpret<i64>(x) >> 32);
}

export function withHighWord(x: f64, word: i32): f64 {
  return reinterpret<f64>((i64(word) << 32) | i64(u32(reinterpret<i64>(x))));
}

export function upperHalf(x: f64): f64 {
  return withHighWord(0, highWord(x));
}

/** Nothing is ever freed, so new memory holds zeros. */
function allocate(length: i32, size: i32): usize {
  const at = heap.alloc(16 + usize(length) * size) + 16;
  store<i32>(at - 4, length);
  return at;
}

@final
@unmanaged
export class Numbers<T> {
  [key: number]: T;

  constructor(length: i32) {
    // biome-ignore lint/correctness/noConstructorReturn: its address is that of its first element.
    return changetype<this>(allocate(length, sizeof<T>()));
  }

  get length(): i32 {
    return load<i32>(changetype<usize>(this) - 4);
  }

  @operator("[]")
  @inline
  at(index: i32): T {
    return load<T>(changetype<usize>(this) + (usize(index) << alignof<T>()));
  }

  @operator("[]=")
  @inline
  put(index: i32, value: T): void {
    store<T>(changetype<usize>(this) + (usize(index) << alignof<T>()), value);
  }

  @inline
  fill(value: T): void {
    const length = this.length;
    if (value === 0 && length > 32) memory.fill(changetype<usize>(this), 0, usize(length) << alignof<T>());
    else for (let i = 0; i < length; i++) this.put(i, value);
  }
}

export type Int32Array = Numbers<i32>;
export type Float64Array = Numbers<f64>;

export function withRoom<T>(array: Numbers<T>, size: i32): Numbers<T> {
  if (size <= array.length) return array;
  const larger = new Numbers<T>(max(size, 2 * array.length));
  memory.copy(changetype<usize>(larger), changetype<usize>(array), usize(array.length) << alignof<T>());
  return larger;
}

/** Returns the number of bytes allocated so far. */
export function used(): usize {
  return heap.alloc(0);
}
