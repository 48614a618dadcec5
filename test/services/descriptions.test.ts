import { expect } from "chai";
import type { Declaration } from "../../runtime/declaration";
import { DECLARATIONS } from "../../services/supervisor/declarations";

type Described = readonly [entry: string, description: string];

/** Returns a declaration's descriptions. Those of the settings are tested with the example files. */
function descriptionsOf(declaration: Declaration): readonly Described[] {
  const { name, description, store, routes, duties = {}, metrics, alerts = [] } = declaration;
  const described: Described[] = [[name, description], ...Object.entries(routes)];
  if (store !== undefined) described.push(["store", store.description]);
  for (const [duty, each] of Object.entries(duties)) described.push([duty, each.description]);
  for (const metric of metrics.flatMap((set) => Object.values(set))) described.push([metric.name, metric.description]);
  for (const alert of alerts) {
    const parts = [alert.summary, alert.meaning, alert.impact, alert.diagnosis, alert.fix];
    for (const part of parts) described.push([alert.name, [part].flat().join("")]);
  }
  return described;
}

describe("Declarations", () => {
  it("describe every program, store, route, duty, metric and alert", () => {
    for (const declaration of DECLARATIONS) {
      const missing = descriptionsOf(declaration).filter(([, description]) => description.trim() === "");
      expect(missing, declaration.name).to.deep.equal([]);
    }
  });
});
