// @module-tag deep
import { testSystem } from "../testSystem.js";

testSystem("load");
