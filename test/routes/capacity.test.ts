// @module-tag deep
import { checkCapacity, loads, testSystems } from "./routes.js";

testSystems("capacity and run", loads, checkCapacity, 2);
