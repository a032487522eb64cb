// Tasks and recipes register themselves when their modules load. These imports load every module that defines any.
import "../api/answers.js";
import "../planner/capacity/capacity.js";
import "../study/compare/sweep.js";
