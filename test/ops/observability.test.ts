import { readFile } from "node:fs/promises";
import { expect } from "chai";
import { parse } from "yaml";
import { PROBLEMS } from "../../relayer/app/checks/stateCheck";
import { ALERTS, anchorOf } from "../../tools/docs/markdown";
import { alertRules } from "../../tools/snapshots/alertRules";
import { problemsOf, servedMetrics } from "./promql";

const SEVERITIES = ["critical", "warning"];
/** The dead man's switch, which always fires and notifies nobody. */
const WATCHDOG = "Watchdog";

interface Rule {
  readonly alert: string;
  readonly expr: string;
  readonly labels: { readonly severity: string };
  readonly annotations: { readonly summary: string; readonly description: string; readonly runbook: string };
}

interface RuleTest {
  readonly alert_rule_test?: readonly { readonly alertname: string; readonly exp_alerts: readonly unknown[] }[];
  readonly promql_expr_test?: readonly {
    readonly expr: string;
    readonly exp_samples: readonly { readonly labels: string }[];
  }[];
}

interface Panel {
  readonly title: string;
  readonly type: string;
  readonly datasource?: { readonly uid: string };
  readonly targets?: readonly { readonly expr: string; readonly datasource: { readonly uid: string } }[];
}

async function rules(): Promise<readonly Rule[]> {
  const { groups } = parse(await readFile(ALERTS.rules, "utf8")) as {
    readonly groups: readonly { readonly rules: readonly Rule[] }[];
  };
  return groups.flatMap((group) => group.rules);
}

async function ruleTests(): Promise<readonly RuleTest[]> {
  const { tests } = parse(await readFile("ops/prometheus/alerts.test.yml", "utf8")) as {
    readonly tests: readonly RuleTest[];
  };
  return tests;
}

/** Returns the labels of each series that the rule tests expect a query to return. */
function expectedSeries(tests: readonly RuleTest[], query: string): readonly string[] {
  const cases = tests.flatMap(({ promql_expr_test = [] }) => promql_expr_test);
  return cases
    .filter(({ expr }) => expr === query)
    .flatMap(({ exp_samples }) => exp_samples.map(({ labels }) => labels));
}

/** The query with which a rule test reads the labels of a firing alert. */
const firing = (alert: string): string =>
  `sum without (alertname, alertstate) (ALERTS{alertname="${alert}", alertstate="firing"})`;

async function panels(): Promise<readonly Panel[]> {
  const texts = await Promise.all(
    ["relayer", "site"].map((name) => readFile(`ops/grafana/dashboards/${name}.json`, "utf8")),
  );
  return texts.flatMap((text) => (JSON.parse(text) as { readonly panels: readonly Panel[] }).panels);
}

describe("ops/prometheus/alerts.yml", () => {
  it("is up to date with the declarations", async () => {
    expect(await readFile(ALERTS.rules, "utf8"), "Run `npm run snapshot -- alerts`").to.equal(alertRules());
  });

  it("uses only metrics and labels that the project's services export", async () => {
    const served = servedMetrics();
    for (const { alert, expr } of await rules()) expect(problemsOf(expr, served), alert).to.deep.equal([]);
  });

  it("has one alert for each problem code that the status report defines, and none for unknown codes", async () => {
    const selected = (await rules()).flatMap(({ alert, expr }) =>
      Array.from(expr.matchAll(/problem="(\w+)"/g), ([, problem]) => `${alert}: ${problem}`),
    );
    expect(selected).to.have.members(PROBLEMS.map((name) => `${name}: ${name}`));
  });

  it("joins per-chain metrics on the service label too, because several services of a site share one instance label", async () => {
    const comparisons = (await rules()).flatMap(({ expr }) => expr.match(/[<>-] on \([^)]*chain[^)]*\)/g) ?? []);
    expect(comparisons).not.to.be.empty;
    for (const comparison of comparisons) expect(comparison).to.contain("service");
  });

  it("gives each alert a unique name, a severity, a summary and a link to its instructions", async () => {
    const all = await rules();
    for (const { alert, labels, annotations } of all) {
      expect(alert === WATCHDOG ? ["none"] : SEVERITIES, alert).to.include(labels.severity);
      expect(annotations.summary, alert).not.to.equal("");
      expect(annotations.runbook).to.equal(`${ALERTS.rules}#${anchorOf(alert)}`);
    }
    expect(new Set(all.map(({ alert }) => alert)).size).to.equal(all.length);
  });

  it("has for each alert a Prometheus rule test in which it fires and, except for the always-on Watchdog, one in which it does not", async () => {
    const tests = await ruleTests();
    const names = (await rules()).map(({ alert }) => alert);
    expect(names.filter((name) => expectedSeries(tests, firing(name)).length === 0)).to.deep.equal([]);
    const cases = tests.flatMap(({ alert_rule_test = [] }) => alert_rule_test);
    const silent = cases.filter(({ exp_alerts }) => exp_alerts.length === 0).map(({ alertname }) => alertname);
    expect([...new Set(silent), WATCHDOG]).to.have.members(names);
  });

  it("fills each summary only with labels and values that the rule tests expect of the firing alert", async () => {
    const tests = await ruleTests();
    for (const { alert, expr, annotations } of await rules()) {
      for (const [, label] of annotations.summary.matchAll(/\$labels\.(\w+)/g)) {
        for (const series of expectedSeries(tests, firing(alert))) {
          expect(series, alert).to.match(RegExp(`\\b${label}=`));
        }
      }
      if (annotations.summary.includes("$value")) expect(expectedSeries(tests, expr), alert).not.to.be.empty;
    }
  });

  it("has no description with a template or a link to an unknown alert", async () => {
    for (const { alert, annotations } of await rules()) expect(annotations.description, alert).not.to.match(/\{\{|\(#/);
  });
});

describe("Grafana dashboards (ops/grafana)", () => {
  it("use only metrics and labels that the project's services export", async () => {
    const served = servedMetrics();
    const all = (await panels()).filter(({ type }) => type !== "row");
    expect(all).not.to.be.empty;
    for (const { title, targets = [] } of all) {
      expect(targets, title).not.to.be.empty;
      for (const { expr } of targets) expect(problemsOf(expr, served), title).to.deep.equal([]);
    }
  });

  it("query only the provisioned Prometheus data source", async () => {
    const text = await readFile("ops/grafana/provisioning/datasources/prometheus.yml", "utf8");
    const { datasources } = parse(text) as { readonly datasources: readonly { readonly uid: string }[] };
    const asked = (await panels()).flatMap(({ datasource, targets = [] }) => [
      ...(datasource === undefined ? [] : [datasource.uid]),
      ...targets.map((target) => target.datasource.uid),
    ]);
    expect([...new Set(asked)]).to.deep.equal(datasources.map(({ uid }) => uid));
  });
});
