// @module-tag deep
import { testSystem } from "../testSystem.js";

testSystem("ceph-on-the-nodes");
