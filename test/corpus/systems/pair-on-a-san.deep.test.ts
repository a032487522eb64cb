// @module-tag deep
import { testSystem } from "../testSystem.js";

testSystem("pair-on-a-san");
