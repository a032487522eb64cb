// @module-tag deep
// @module-tag release
import { checkRepository, repositories, testSystems } from "./routes.js";

testSystems("check, run and import", repositories, checkRepository, 40);
