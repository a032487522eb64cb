// Tasks and replayable factories register themselves when their modules load. These imports load every module that
// defines any.
import "../api/libraryCommands.js";
import "../planner/sizing/capacity/planCapacity.js";
import "../study/compare/parameterSweep.js";
