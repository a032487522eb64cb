export { buildPlannerQuestionnaire } from "./plannerForm.js";
export { computePlannerRecommendation } from "./plannerRecommendation.js";
