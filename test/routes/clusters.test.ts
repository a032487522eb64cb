// @module-tag deep
import { checkCluster, clusters, testSystems } from "./routes.js";

testSystems("flags, a scenario, a stack, compare and a stack's plan", clusters, checkCluster, 2);
