// @module-tag deep
import { checkCurrentSetup, checkPlan, clusters, questions, testSystems } from "./routes.js";

testSystems("plan --today and run", clusters, checkCurrentSetup, 2);
testSystems("plan --out and run", questions, checkPlan, 3);
