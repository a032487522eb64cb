import { packageRootDir } from "./presetCatalog.js";

/** PNG pixels per SVG pixel, so that the image is sharp on high-resolution screens and in print. */
const ZOOM = 2;

/** Loads the optional PNG renderer, resvg. Resolves to undefined if it is not installed. */
export const loadPngRenderer = () => import("@resvg/resvg-js").catch(() => undefined);

/** Matches what the bundled fonts may lack: a letter of another script, such as Chinese, or an emoji. */
const NOT_BUNDLED = /(?![\p{sc=Latin}\p{sc=Greek}\p{sc=Cyrillic}µ])[\p{L}\p{Emoji_Presentation}]/u;

/**
 * Renders an SVG as PNG with the bundled fonts, and with the system's for text that they lack. Resolves to undefined if
 * the renderer is not installed.
 */
export async function renderPng(svg: string): Promise<Uint8Array | undefined> {
  const fontFiles = ["DejaVuSans.ttf", "DejaVuSans-Bold.ttf"].map((name) => `${packageRootDir}fonts/${name}`);
  // Without a font, all text would silently vanish.
  const font = {
    fontFiles,
    loadSystemFonts: NOT_BUNDLED.test(svg),
    defaultFontFamily: "DejaVu Sans",
    sansSerifFamily: "DejaVu Sans",
  };
  const resvg = await loadPngRenderer();
  return resvg && new resvg.Resvg(svg, { font, fitTo: { mode: "zoom", value: ZOOM } }).render().asPng();
}
