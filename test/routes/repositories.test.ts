// @module-tag deep
import { checkRepository, repositories, testSystems } from "./routes.js";

for (const notation of ["compose", "kubernetes", "terraform"])
  testSystems("check, run and import", repositories(notation), checkRepository, 1);
