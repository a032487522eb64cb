/**
 * `entry.ts` and its imports compiled to a WebAssembly module, in base64. The build fills it in, except for the web
 * page.
 */
export const ENGINE_WASM_BASE64: string = "";
