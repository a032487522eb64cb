// Tasks and recipes are known once their modules are loaded: these load all that have any.
import "../api/answers.js";
import "../planner/capacity/capacity.js";
import "../study/compare/sweep.js";
