import { FIELDS_OF_VIEWS } from "../../forms/jobFields.js";
import { shownQuestion } from "../../state/question.js";
import { tableJobs } from "../../state/tableJobs.js";
import { ViewSwitch } from "../parts/formFields.js";
import { JobLayout, Loading } from "../parts/jobLayout.js";
import { withSiteHints } from "../parts/siteHints.js";
import { ApplicationsPlan } from "./applicationsPlan.js";
import { ServiceDecision } from "./serviceDecision.js";
import { SiteRecovery } from "./siteRecovery.js";

export function DecideTab() {
  const shown = shownQuestion.value;
  if (!shown) return <Loading />;
  const chooser = (
    <ViewSwitch labels={{ service: "One service", applications: "Applications", site: "A whole site" }} />
  );
  if (shown.view === "site") return <SiteRecovery {...{ shown, chooser }} />;
  if (shown.view === "applications") return <ApplicationsPlan {...{ shown, chooser }} />;
  if (!shown.isStack) return <ServiceDecision {...{ shown, chooser }} />;
  // A stack states what runs today.
  const fields = withSiteHints(FIELDS_OF_VIEWS.service, shown.form).filter(({ name }) => name !== "today");
  return (
    <JobLayout
      name="plan"
      shown={shown}
      job={tableJobs.service}
      fields={fields}
      waiting="Weighing the changes to your stack…"
      inputs={chooser}
    />
  );
}
