// @module-tag deep
import { testSystem } from "../testSystem.js";

testSystem("pilot-light");
