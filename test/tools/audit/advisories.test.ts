import { expect } from "chai";
import { seriousAdvisories } from "../../../tools/audit/advisories";

const advisory = (severity: string) => ({ title: "Flaw", url: "https://advisories.example/1", severity });
const FILES = ["relayer/cli.ts", "node_modules/ws/index.js", "node_modules/@fastify/static/node_modules/glob/a.js"];

const found = (name: string, folder: string, ...via: readonly unknown[]): readonly string[] =>
  seriousAdvisories({ vulnerabilities: { [name]: { nodes: [folder], via } } }, FILES);

describe("seriousAdvisories", () => {
  it("reports the high and critical advisories of a bundled package, also if it is nested", () => {
    expect(found("ws", "node_modules/ws", advisory("high"), advisory("moderate"))).to.deep.equal([
      "ws: Flaw (high, https://advisories.example/1)",
    ]);
    expect(found("glob", "node_modules/@fastify/static/node_modules/glob", advisory("critical"))).to.have.lengthOf(1);
  });

  it("ignores another copy of the package, and a package that only depends on a flawed one", () => {
    expect(found("ws", "node_modules/hardhat/node_modules/ws", advisory("high"))).to.deep.equal([]);
    expect(found("ws", "node_modules/ws", "bufferutil")).to.deep.equal([]);
  });

  it("throws if npm did not return a report", () => {
    expect(() => seriousAdvisories({ error: {} }, FILES)).to.throw("vulnerabilities");
  });
});
