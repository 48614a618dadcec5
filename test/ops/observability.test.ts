import { readFile } from "node:fs/promises";
import { expect } from "chai";
import { parse } from "yaml";
import { PROBLEMS } from "../../relayer/app/checks/stateCheck";
import { anchorOf } from "../../tools/docs/markdown";
import { problemsOf, servedMetrics } from "./promql";

const DOCUMENT = "docs/guides/operate/runbook.md";
const SEVERITIES = ["critical", "warning"];
/** The dead man's switch, which always fires and notifies nobody. */
const WATCHDOG = "Watchdog";

interface Rule {
  readonly alert: string;
  readonly expr: string;
  readonly labels: { readonly severity: string };
  readonly annotations: { readonly summary: string; readonly runbook: string };
}

interface Panel {
  readonly title: string;
  readonly type: string;
  readonly datasource?: { readonly uid: string };
  readonly targets?: readonly { readonly expr: string; readonly datasource: { readonly uid: string } }[];
}

async function rules(): Promise<readonly Rule[]> {
  const { groups } = parse(await readFile("ops/prometheus/alerts.yml", "utf8")) as {
    readonly groups: readonly { readonly rules: readonly Rule[] }[];
  };
  return groups.flatMap((group) => group.rules);
}

async function panels(): Promise<readonly Panel[]> {
  const texts = await Promise.all(
    ["relayer", "site"].map((name) => readFile(`ops/grafana/dashboards/${name}.json`, "utf8")),
  );
  return texts.flatMap((text) => (JSON.parse(text) as { readonly panels: readonly Panel[] }).panels);
}

describe("ops/prometheus/alerts.yml", () => {
  it("uses only metrics and labels that the project's services export", async () => {
    const served = await servedMetrics();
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

  it("gives each alert a unique name, a severity, a summary and a link to its runbook section", async () => {
    const all = await rules();
    for (const { alert, labels, annotations } of all) {
      expect(alert === WATCHDOG ? ["none"] : SEVERITIES, alert).to.include(labels.severity);
      expect(annotations.summary, alert).not.to.equal("");
      expect(annotations.runbook).to.equal(`${DOCUMENT}#${anchorOf(alert)}`);
    }
    expect(new Set(all.map(({ alert }) => alert)).size).to.equal(all.length);
  });

  it("has for each alert a Prometheus rule test in which it fires and, except for the always-on Watchdog, one in which it does not", async () => {
    const { tests } = parse(await readFile("ops/prometheus/alerts.test.yml", "utf8")) as {
      readonly tests: readonly {
        readonly alert_rule_test: readonly { readonly alertname: string; readonly exp_alerts: readonly unknown[] }[];
      }[];
    };
    const cases = tests.flatMap((test) => test.alert_rule_test);
    const named = (fires: boolean): ReadonlySet<string> =>
      new Set(cases.filter(({ exp_alerts }) => exp_alerts.length > 0 === fires).map(({ alertname }) => alertname));
    const names = (await rules()).map(({ alert }) => alert);
    expect([...named(true)]).to.have.members(names);
    expect([...named(false), WATCHDOG]).to.have.members(names);
  });

  it("has exactly the alerts for which the runbook has a section, in the same order", async () => {
    const text = await readFile(DOCUMENT, "utf8");
    const chapter = text.split(/^## /m).find((each) => each.startsWith("Alerts\n")) ?? "";
    const sections = Array.from(chapter.matchAll(/^### `?(\w+)`?$/gm), ([, name = ""]) => name);
    expect(sections).to.deep.equal((await rules()).map(({ alert }) => alert));
  });
});

describe("Grafana dashboards (ops/grafana)", () => {
  it("use only metrics and labels that the project's services export", async () => {
    const served = await servedMetrics();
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
