import { compilePresets } from "./inputFiles.js";

// Compiles the presets, as the last step of `npm run build`.
compilePresets();
