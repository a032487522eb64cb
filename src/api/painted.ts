import { packageFolder } from "./catalogue.js";

/** Pixels of a PNG for one of the drawing, so that it is sharp on a good screen and in print. */
const ZOOM = 2;

/** The optional package that paints; undefined where it is not installed. */
export const painter = () => import("@resvg/resvg-js").catch(() => undefined);

/** An SVG as PNG, with the fonts of this package; undefined where nothing is installed that paints. */
export async function painted(svg: string): Promise<Uint8Array | undefined> {
  const fontFiles = ["DejaVuSans.ttf", "DejaVuSans-Bold.ttf"].map((name) => `${packageFolder}fonts/${name}`);
  // With no font at hand all text would vanish, and nobody would say so.
  const font = { fontFiles, loadSystemFonts: false, defaultFontFamily: "DejaVu Sans", sansSerifFamily: "DejaVu Sans" };
  const found = await painter();
  return found && new found.Resvg(svg, { font, fitTo: { mode: "zoom", value: ZOOM } }).render().asPng();
}
