// @module-tag deep
import { checkRepository, repositories, testSystems } from "./routes.js";

testSystems("check, run and import", repositories, checkRepository, 40);
