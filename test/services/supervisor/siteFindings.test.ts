import { expect } from "chai";
import { id } from "ethers";
import { freePort } from "../../../devnet/nodes/nodes";
import { chainFindings } from "../../../services/supervisor/doctor/siteFindings";
import { writeDeploymentFile } from "../../support/deploymentFile";
import { hardhatChain, siteOf } from "../../support/scenes/siteFile";

const CONTRACT = `0x${"aa".repeat(20)}`;

describe("site doctor command", () => {
  /** Returns the databases whose connection is reported as unencrypted. Every server refuses connections. */
  async function unencrypted(names: Readonly<Record<string, string>>): Promise<readonly (string | undefined)[]> {
    const port = await freePort();
    const urlOf = (name: string) => `postgres://ada:hunter2@0.0.0.0:${port}/${name}?sslmode=disable`;
    const env = Object.fromEntries(Object.entries(names).map(([variable, name]) => [variable, urlOf(name)]));
    const deployment = writeDeploymentFile(31_337, { Rollup: CONTRACT, RollupVault: CONTRACT });
    const file = {
      chains: [hardhatChain(deployment, `http://127.0.0.1:${port}`)],
      sequencer: { sender: { privateKey: id("sequencer") } },
      peers: { fromRegistry: false },
      sponsor: { sender: { privateKey: id("sponsor") } },
    };
    const keys = { prompt: undefined, warn: () => undefined };
    const findings = await chainFindings(siteOf(file, undefined, env), keys, new AbortController().signal);
    expect(JSON.stringify(findings)).not.to.contain("hunter2");
    return findings.filter(({ detail }) => detail.includes("unencrypted")).map(({ check }) => check.split("/").at(-1));
  }

  it("reports each of the site's three databases if it is on another host without TLS", async () => {
    const names = { DATABASE_URL: "site", SPONSOR_DATABASE_URL: "sponsor", SEQUENCER_DATABASE_URL: "log" };
    expect(await unencrypted(names)).to.have.members(["site", "sponsor", "log"]);
  });

  it("reports a database once if the sponsor shares it with the other services", async () => {
    expect(await unencrypted({ DATABASE_URL: "site" })).to.deep.equal(["site"]);
  });
});
