import { Document, Scalar } from "yaml";
import type { Alert } from "../../runtime/declared/alerts";
import { DECLARATIONS } from "../../services/supervisor/declarations";
import { instructionsOf } from "../docs/alertText";
import { snapshotPage } from "../docs/generatedParts";
import { ALERTS, anchorOf } from "../docs/markdown";

const HEADER = [
  " The alerts of relayers and sites. Each description says how to respond, and names documents by their paths in the",
  " installation. For the first steps and the recovery procedures, see docs/guides/operate/runbook.md.",
  " `npm run snapshot -- alerts` generates this file from the declarations of the relayer and the services.",
].join("\n");

const ALERT_NAMES = DECLARATIONS.flatMap(({ alerts = [] }) => alerts.map(({ name }) => name));

/** Formats a link for a notification, which is plain text. */
function plainLink(text: string, target: string): string {
  const name = ALERT_NAMES.find((each) => `#${anchorOf(each)}` === target) ?? target;
  return name === text ? text : `${text} (${name})`;
}

/** Marks a text as a folded block, which the formatter leaves as it is. */
const folded = (text: string): Scalar => Object.assign(new Scalar(text), { type: Scalar.BLOCK_FOLDED });

function ruleOf(alert: Alert): object {
  const description = instructionsOf(alert, plainLink).join("\n").replaceAll("**", "");
  return {
    alert: alert.name,
    expr: folded(alert.expression),
    for: alert.for,
    labels: { severity: alert.severity },
    annotations: {
      summary: folded(alert.summary),
      description: folded(description),
      runbook: `${ALERTS.rules}#${anchorOf(alert.name)}`,
    },
  };
}

/** Generates Prometheus's rule file, with one group for each program that has alerts. */
export function alertRules(): string {
  const groups = DECLARATIONS.flatMap(({ name, alerts }) => (alerts ? [{ name, rules: alerts.map(ruleOf) }] : []));
  const document = new Document({ groups });
  document.commentBefore = HEADER;
  return document.toString({ lineWidth: 120 });
}

/** Updates or checks the rule file. Returns true if it was up to date. */
export const snapshotAlerts = (check: boolean): boolean => snapshotPage(ALERTS.rules, alertRules(), check);
