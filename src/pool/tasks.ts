// Tasks and recipes are known once their modules are loaded: these load all that have any.
import "../library/answers.js";
import "../planner/capacity/capacity.js";
import "../study/compare/sweep.js";
