// @module-tag deep
// @module-tag release
import { checkCurrentSetup, checkPlan, clusters, questions, testSystems } from "./routes.js";

testSystems("plan --today and run", clusters, checkCurrentSetup, 24);
testSystems("plan --out and run", questions, checkPlan, 12);
