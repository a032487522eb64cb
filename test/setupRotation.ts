import { beforeAll } from "vitest";
import { ROTATION, skipOtherParts } from "./rotation.js";

// biome-ignore lint/correctness/noEmptyPattern: Vitest reads the fixtures that a hook needs from this pattern.
if (import.meta.env.MODE === "part") beforeAll(({}, { file }) => skipOtherParts(file, ROTATION));
