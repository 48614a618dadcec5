import { loadFixture } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { stringify } from "yaml";
import { ChainAccess } from "../../../relayer/app/chainAccess";
import { diagnose } from "../../../relayer/app/doctor/doctor";
import { parseConfig } from "../../../relayer/app/loadConfig";
import { readStatus, statusLines } from "../../../relayer/app/status/relayerStatus";
import { Store } from "../../../relayer/store/store";
import { startInProcessEndpoint, type InProcessEndpoint } from "../../support/endpoints/inProcessEndpoint";
import { attesters, deployRunningHome, parts, announceBytes } from "../../support/scenes/deployment";
import { temporaryFolder } from "../../support/temporaryFolder";
import { listen, type Listening } from "../../support/endpoints/loopback";

describe("relayer doctor and status commands: spare validators beyond the quorum", () => {
  const { signal } = new AbortController();
  let endpoint: InProcessEndpoint;
  let store: Store;
  /** A relayer that is ready, and one that lives but is not; both below a path. */
  let peers: Listening;

  before(async () => {
    endpoint = await startInProcessEndpoint();
    store = await Store.open({ sqlite: ":memory:" });
    peers = await listen(({ url }, response) => response.writeHead(url === "/0/ready" ? 200 : 503).end());
  });
  after(async () => {
    await peers.stop();
    await store.close();
    await endpoint.stop();
  });

  const urlOf = (index: number): string => `${peers.url}/${index}`;

  /** Returns what the first of four operators is told, if the last one announces `last`. */
  async function told(last: string, others = [urlOf(0), urlOf(0), urlOf(0)]) {
    const deployment = await loadFixture(deployRunningHome);
    for (const [index, operator] of (await parts()).operators.entries()) {
      await announceBytes(deployment, operator, Buffer.from(others[index] ?? last, "latin1"));
    }
    const folder = temporaryFolder("reserve-");
    writeFileSync(join(folder, "home.json"), JSON.stringify(deployment.deploymentFile));
    const { privateKey, address } = attesters()[0]!;
    const chains = [{ name: "home", deployment: "home.json", rpcUrls: [endpoint.url], finality: "latest" }];
    const file = { operator: "one", roles: { attestor: true }, chains, signer: { privateKey }, api: { port: 0 } };
    const config = parseConfig(stringify(file), folder);
    const findings = await diagnose(config, { prompt: undefined, warn: () => undefined }, signal);
    const status = await readStatus(config, store, { signer: address, sender: undefined }, signal);
    return {
      peers: await new ChainAccess(config.chains[0]!).announcedUrls(signal),
      finding: findings.find(({ subject }) => subject === "quorum"),
      needs: statusLines(status).filter((line) => line.startsWith("! the quorum")),
      quorum: status.quorum,
    };
  }

  it("reports no problem while all four validators are ready", async () => {
    const { finding, needs } = await told(urlOf(0));
    expect([finding?.ok, needs]).to.deep.equal([true, []]);
  });

  it("still finds the other peers, and reports the validator, if one validator's registered URL is not valid UTF-8", async () => {
    const { finding, peers } = await told("\xff");
    expect(peers).to.deep.equal([urlOf(0), urlOf(0), urlOf(0)]);
    expect(finding?.detail).to.contain(await (await parts()).operators[3]!.getAddress());
  });

  it("reports no spare validator, and identifies the cause, if one of four is not ready or has no valid URL", async () => {
    for (const last of [urlOf(1), "nowhere"]) {
      const { finding, needs } = await told(last);
      expect([finding?.ok, needs.length]).to.deep.equal([false, 1]);
      expect(finding?.detail).to.contain(await (await parts()).operators[3]!.getAddress());
    }
  });

  it("reports a lost quorum with the missing signers if two of four are not ready", async () => {
    const { finding, needs, quorum } = await told(urlOf(1), [urlOf(0), urlOf(0), urlOf(1)]);
    const missing = attesters()
      .slice(2, 4)
      .map(({ address }) => address);
    expect(quorum).to.deep.include({ isLost: true, reserve: -1 });
    expect(quorum?.missing.map(({ signer }) => signer)).to.have.members(missing);
    for (const text of [needs[0], finding?.detail]) {
      expect(text).to.contain("is lost").and.contain(missing[0]).and.contain(missing[1]);
    }
  });

  it("counts its own signer as missing if neither its process nor its public URL responds", async () => {
    const { quorum } = await told(urlOf(1), [urlOf(1), urlOf(0), urlOf(0)]);
    expect(quorum?.isLost).to.equal(true);
    expect(quorum?.missing.map(({ signer }) => signer)).to.include(attesters()[0]!.address);
  });
});
