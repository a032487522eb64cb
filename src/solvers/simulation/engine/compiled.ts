/** `entry.ts` and all that it uses as a module of WebAssembly, in base64. The build writes it here, but not for the page. */
export const COMPILED: string = "";
