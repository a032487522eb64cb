// Tasks and replayable factories register themselves when their modules load. These imports load every module that
// defines any.
import "../api/libraryCommands.js";
import "../jobs/compare/sweep.js";
import "../jobs/size.js";
