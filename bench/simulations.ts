import "../test/solvers/episodes/longSimulations.js";
import "../test/solvers/randomClusters.js";
