import type { Declaration } from "../../runtime/declaration";
import type { Alert } from "../../runtime/declared/alerts";
import type { DeclaredMetric } from "../../runtime/declared/metrics";
import { DECLARATIONS } from "../../services/supervisor/declarations";
import { instructionsOf } from "../docs/alertText";
import { code, fenced, headed, pageOf, type Pages } from "../docs/blocks";
import { ALERTS } from "../docs/markdown";

const TO_ROOT = "../../../";

const metricsOf = ({ metrics }: Declaration): readonly DeclaredMetric[] => metrics.flatMap((set) => Object.values(set));

/** Returns the metrics of all programs, each once and in alphabetical order. */
export const declaredMetrics = (): readonly DeclaredMetric[] =>
  [...new Set(DECLARATIONS.flatMap(metricsOf))].sort((a, b) => a.name.localeCompare(b.name, "en"));

/** Returns the names of the programs that serve a metric. */
function programsOf(metric: DeclaredMetric): string {
  const programs = DECLARATIONS.filter((declaration) => metricsOf(declaration).includes(metric));
  return programs.map(({ name }) => name).join(", ");
}

function metricItem({ name, kind, labels = [], description }: DeclaredMetric): string {
  const labelList = labels.length === 0 ? "" : ` Labels: ${labels.map(code).join(", ")}.`;
  return `- ${code(name)} (${kind}): ${description}.${labelList}`;
}

function metricsPage(): string {
  const sections = [...Map.groupBy(declaredMetrics(), programsOf)];
  return pageOf([
    "# Metrics",
    "Relayers and sites serve these Prometheus metrics at `/metrics`, together with the standard metrics of Node.js. " +
      "Each heading names the programs that serve the metrics below it.",
    "A site serves the metrics of all its services at one address, and adds a `service` label to each sample. The " +
      "reverse proxy has its own port, on which it also serves the metrics of HAProxy's built-in exporter.",
    ...sections.flatMap(([programs, metrics]) => [`## ${programs}`, metrics.map(metricItem).join("\n")]),
  ]);
}

const pageLink = (text: string, target: string): string =>
  `[${text}](${target.startsWith("#") ? "" : TO_ROOT}${target})`;

function alertSection(alert: Alert): readonly string[] {
  const summary = alert.summary.replace(/\{\{ \$(?:labels\.)?(\w+).*?\}\}/g, "`<$1>`");
  return [
    `### ${alert.name}`,
    `${summary}. Severity: ${alert.severity}.`,
    ...instructionsOf(alert, pageLink),
    alert.for === undefined ? "It fires as soon as this holds:" : `It fires once this has held for ${code(alert.for)}:`,
    fenced("text", alert.expression),
  ];
}

function alertsPage(): string {
  return pageOf([
    "# Alerts",
    `These are the rules in ${pageLink(code(ALERTS.rules), ALERTS.rules)}, by the program that they watch. The ` +
      "relayer's alerts on processes, chains and the rollup also watch the services of a site. The " +
      `${pageLink("runbook", "docs/guides/operate/runbook.md")} has the first steps for any alert.`,
    ...DECLARATIONS.flatMap(({ name, alerts = [] }) => headed(`## ${name}`, alerts.flatMap(alertSection))),
  ]);
}

/** Generates the pages of the Prometheus metrics and alerting rules. */
export const monitoringPages = (): Pages =>
  new Map([
    ["monitoring/metrics.md", metricsPage()],
    ["monitoring/alerts.md", alertsPage()],
  ]);
