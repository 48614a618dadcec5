import { loadFixture, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { ethers } from "hardhat";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { stringify } from "yaml";
import { parseConfig } from "../../../../relayer/app/loadConfig";
import { isoTime } from "../../../../runtime/isoTime";
import { KeySigner } from "../../../../runtime/config/keystore";
import { payBondCommand } from "../../../../relayer/app/checks/rollupChecks";
import { readStatus, statusLines } from "../../../../relayer/app/status/relayerStatus";
import { Store } from "../../../../relayer/store/store";
import { DAY, Layer2, bodyOf, deployRollup } from "../../../support/layer2/rollup";
import { startInProcessEndpoint, type InProcessEndpoint } from "../../../support/endpoints/inProcessEndpoint";
import { accountOf } from "../../../support/localAccounts";
import { writeDeploymentFile, writeRollupDeployment } from "../../../support/deploymentFile";

/** The fixture's account of the sequencer. */
const SEQUENCER = 1;
/** An account that is neither bonded nor admitted. */
const STRANGER = 4;
const CERTIFIED = 5n;

async function posted() {
  const fixture = await deployRollup();
  const layer2 = new Layer2(fixture);
  await layer2.deposit(0, 1_000n);
  await layer2.run([bodyOf(layer2, 1)]);
  await layer2.deposit(0, 2_000n);
  return { ...fixture, layer2 };
}

describe("relayer status command: rollup", () => {
  let endpoint: InProcessEndpoint;
  let store: Store;
  let own: Server;
  let responses: Record<string, unknown>;

  before(async () => {
    endpoint = await startInProcessEndpoint();
    store = await Store.open({ sqlite: ":memory:" });
    own = createServer((request, response) => {
      const reply = responses[request.url ?? ""];
      response.statusCode = reply === undefined ? 404 : 200;
      response.end(JSON.stringify(reply ?? {}));
    });
    await new Promise<void>((resolve) => own.listen(0, "127.0.0.1", resolve));
  });
  after(async () => {
    own?.close();
    await store?.close();
    await endpoint?.stop();
  });
  beforeEach(() => {
    responses = { "/ready": { ready: true, reasons: [] } };
  });

  async function lines(
    fixture: Awaited<ReturnType<typeof posted>>,
    { sender = SEQUENCER, roles = {} as Record<string, boolean>, follows = true, hasLane = false } = {},
  ): Promise<readonly string[]> {
    const { port } = own.address() as AddressInfo;
    const deployment = follows ? await writeRollupDeployment(fixture) : writeDeploymentFile(31_337);
    const remotes = hasLane
      ? [{ name: "other", deployment: writeDeploymentFile(31_338), rpcUrls: [endpoint.url] }]
      : [];
    const config = {
      operator: "one",
      roles,
      send: true,
      api: { port },
      chains: [{ name: "home", deployment, rpcUrls: [endpoint.url], finality: "latest" }, ...remotes],
      lanes: remotes.map(({ name }) => ["home", name]),
      signer: { privateKey: accountOf(STRANGER).privateKey },
      sender: { privateKey: accountOf(sender).privateKey },
      store: { sqlite: "unused.sqlite" },
    };
    const accounts = { signer: accountOf(STRANGER).address, sender: accountOf(sender).address };
    return readStatus(parseConfig(stringify(config), "/"), store, accounts, new AbortController().signal).then(
      statusLines,
    );
  }

  const needs = (all: readonly string[]): readonly string[] => all.filter((line) => line.startsWith("! "));

  it("shows the latest batch, the L1 queue, the local re-execution progress and the sequencer bond", async () => {
    const fixture = await loadFixture(posted);
    const { batch } = fixture.layer2.latest;
    responses["/rollup/progress"] = { latest: "1", executed: "1", final: "0" };
    const all = await lines(fixture, { roles: { sequencer: true } });
    const window = await fixture.rollup.CHALLENGE_SECONDS();
    const stand =
      `home rollup: batch ${batch.number} posted ${isoTime(batch.postedAt)} in block ${batch.blockNumber}, ` +
      `none of the last ${batch.number} is certified, challengeable until ${isoTime(batch.postedAt + window)}`;
    expect(all).to.include(stand);
    expect(all.some((line) => /^ {2}queue \d+, waiting [1-9]\d*$/.test(line))).to.equal(true);
    expect(all.some((line) => line.startsWith("home: without another batch"))).to.equal(true);
    expect(all).to.include("  re-executed here up to 1, final up to 0");
    expect(all).to.include(`home: sequencer ${accountOf(SEQUENCER).address}: admitted, bond 1.0 of 1.0 BNB`);
  });

  it("shows the last batch that this validator certified and the challenger rewards that it can withdraw", async () => {
    const fixture = await loadFixture(posted);
    const target = { chainId: 31_337n, rollup: (await fixture.rollup.getAddress()).toLowerCase() };
    const signer = new KeySigner(accountOf(STRANGER).privateKey);
    const roles = { certifier: true, challenger: true };
    expect(await lines(fixture, { roles })).to.include(`  certifier ${signer.address}: certified nothing yet`);
    for (const number of [CERTIFIED, CERTIFIED - 1n]) {
      await store.rollup.sign(target, { batchHash: `0x${"0".repeat(63)}${number}`, number, epoch: 1n }, signer);
    }
    const all = await lines(fixture, { roles });
    expect(all).to.include(`  certifier ${signer.address}: certified up to ${CERTIFIED}`);
    expect(all).to.include(`  challenger ${accountOf(SEQUENCER).address}: 0.0 BNB of rewards to withdraw`);
  });

  it("flags an invalid batch, and a sequencer that is neither admitted nor bonded", async () => {
    const fixture = await loadFixture(posted);
    responses["/rollup/progress"] = { latest: "1", executed: "0", final: "0", invalidBatch: "1" };
    const all = await lines(fixture, { sender: STRANGER, roles: { sequencer: true } });
    expect(all).to.include(`home: sequencer ${accountOf(STRANGER).address}: not admitted, bond 0.0 of 1.0 BNB`);
    expect(needs(all)).to.include.members([
      "! batch 1 of layer 2 is invalid. See InvalidBatch in ops/prometheus/alerts.yml.",
      "! the sequencer is not admitted. Ask ROLLUP_ADMIN to call setSequencer.",
    ]);
    expect(needs(all).filter((line) => line.endsWith(payBondCommand()))).to.have.length(1);
  });

  it("flags a sequencer that has given up its right to post batches (announceLeaving)", async () => {
    const fixture = await loadFixture(posted);
    const ofSequencer = async () =>
      needs(await lines(fixture, { roles: { sequencer: true } })).filter((line) => line.includes("sequencer"));
    expect(await ofSequencer()).to.deep.equal([]);
    await fixture.rollup.connect(await ethers.getSigner(accountOf(SEQUENCER).address)).announceLeaving();
    expect(await ofSequencer()).to.have.length(1);
  });

  it("flags a frozen rollup with RollupFrozen", async () => {
    const fixture = await loadFixture(posted);
    await time.increase(30n * DAY);
    await fixture.rollup.freeze(fixture.layer2.latest.batch, fixture.beginning);
    expect(needs(await lines(fixture)).filter((line) => line.includes("RollupFrozen"))).to.have.length(1);
  });

  it("prints nothing about a frozen rollup for a relayer that only delivers messages", async () => {
    const fixture = await loadFixture(posted);
    await time.increase(30n * DAY);
    await fixture.rollup.freeze(fixture.layer2.latest.batch, fixture.beginning);
    const roles = { deliverer: true };
    const aboutRollup = (all: readonly string[]) => all.filter((line) => /rollup|layer 2/i.test(line));
    expect(aboutRollup(await lines(fixture, { roles, hasLane: true }))).to.deep.equal([]);
  });

  it("shows why the running relayer is not ready", async () => {
    const fixture = await loadFixture(posted);
    responses["/ready"] = { ready: false, reasons: ["store: no disk"] };
    expect(needs(await lines(fixture))).to.include("! the relayer is not ready: store: no disk");
  });

  it("prints nothing about the rollup if the deployment has none", async () => {
    const all = await lines(await loadFixture(posted), { follows: false });
    expect(all.join("\n")).not.to.match(/rollup|sequencer|certif/);
  });
});
