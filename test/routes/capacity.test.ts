// @module-tag deep
// @module-tag rotating
import { checkCapacity, loads, testSystems } from "./routes.js";

testSystems("capacity and run", loads, checkCapacity, 24);
