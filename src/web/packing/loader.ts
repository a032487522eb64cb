// The page's only plain script. It unpacks the view and the engine, and runs the view.
import { createScriptUnpacker } from "./unpackScripts.js";

/** The core is the engine without the planner and the importers, which the first results do not need. */
export type EngineEdition = "core" | "full";

declare global {
  /** Returns the URL of a worker script. The full engine is unpacked on first use. */
  function getEngineUrl(edition: EngineEdition): string;
}

const unpack = createScriptUnpacker();
const unpackElement = (id: string) => unpack(document.getElementById(id)!.textContent);

const [view, core] = unpackElement("core");
const urls: Partial<Record<EngineEdition, string>> = {};
window.getEngineUrl = (edition) => {
  urls[edition] ??= URL.createObjectURL(
    new Blob(['"use strict";(function(){', core!, ...(edition === "full" ? unpackElement("extension") : []), "})()"], {
      type: "text/javascript;charset=utf-8",
    }),
  );
  return urls[edition];
};

// The page's policy lists the hash of the view. The element is removed so that a saved page does not contain it.
document.body
  .appendChild(Object.assign(document.createElement("script"), { textContent: new TextDecoder().decode(view) }))
  .remove();
