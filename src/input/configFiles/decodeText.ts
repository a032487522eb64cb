/** The encoding that each byte order mark indicates. Text without one is UTF-8. */
const BYTE_ORDER_MARKS = [
  { mark: [0xff, 0xfe], encoding: "utf-16le" },
  { mark: [0xfe, 0xff], encoding: "utf-16be" },
] as const;

export const detectEncoding = (bytes: Uint8Array): string =>
  BYTE_ORDER_MARKS.find(({ mark }) => mark.every((byte, i) => bytes[i] === byte))?.encoding ?? "utf-8";

/** Decodes as UTF-8, or as UTF-16 after a byte order mark, replacing invalid characters. */
export const decodeLeniently = (bytes: Uint8Array): string => new TextDecoder(detectEncoding(bytes)).decode(bytes);
