// @module-tag deep
// @module-tag release
import { checkCapacity, loads, testSystems } from "./routes.js";

testSystems("capacity and run", loads, checkCapacity, 24);
