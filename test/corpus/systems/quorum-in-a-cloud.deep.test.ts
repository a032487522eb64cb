// @module-tag deep
import { testSystem } from "../testSystem.js";

testSystem("quorum-in-a-cloud");
