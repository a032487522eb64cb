// The one place where the bytes of a file become text. It uses the decoder of a library, because that of some Node versions reads
// Windows-1252 as Latin-1, and so loses "€" and "–".
import { getBOMEncoding, TextDecoder } from "@exodus/bytes/encoding-lite.js";
import { undefinedIfThrows } from "../../kernel/undefinedIfThrows.js";

function createDecoder(bytes: Uint8Array, stream: boolean): InstanceType<typeof TextDecoder> {
  const isUtf8 =
    undefinedIfThrows(() => new TextDecoder("utf-8", { fatal: true }).decode(bytes, { stream })) !== undefined;
  return new TextDecoder(getBOMEncoding(bytes) ?? (isUtf8 ? "utf-8" : "windows-1252"));
}

/** Decodes UTF-8, UTF-16 with a byte order mark as PowerShell writes it, or else Windows-1252 as Excel writes it. */
export const decodeText = (bytes: Uint8Array): string => createDecoder(bytes, false).decode(bytes);

/** Creates a function that decodes a file chunk by chunk, like `decodeText`. The first chunk decides the encoding. */
export function createChunkDecoder(): (chunk: Uint8Array) => string {
  let decoder: InstanceType<typeof TextDecoder> | undefined;
  return (chunk) => {
    decoder ??= createDecoder(chunk, true);
    return decoder.decode(chunk, { stream: true });
  };
}
