// @module-tag deep
import { testSystem } from "../testSystem.js";

testSystem("managed-database");
