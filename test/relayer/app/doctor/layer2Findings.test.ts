import { loadFixture, setCode, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { getAddress } from "ethers";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { stringify } from "yaml";
import { parseConfig } from "../../../../relayer/app/loadConfig";
import { diagnose } from "../../../../relayer/app/doctor/doctor";
import type { Finding } from "../../../../relayer/app/doctor/finding";
import { DAY, Layer2, bodyOf, deployRollup } from "../../../support/layer2/rollup";
import { startInProcessEndpoint, type InProcessEndpoint } from "../../../support/endpoints/inProcessEndpoint";
import { accountOf } from "../../../support/localAccounts";
import { startInProcessNode } from "../../../support/endpoints/inProcessNode";
import { writeDeploymentFile, writeRollupDeployment } from "../../../support/deploymentFile";
import { temporaryFolder } from "../../../support/temporaryFolder";

/** The fixture's account of the sequencer. */
const SEQUENCER = 1;
/** An account that is bonded but not admitted. */
const OTHER = 2;
/** An account that is neither bonded nor admitted. */
const STRANGER = 4;

async function posted() {
  const fixture = await deployRollup();
  const layer2 = new Layer2(fixture);
  await layer2.deposit(0, 1_000n);
  await layer2.run([bodyOf(layer2, 1)]);
  return { ...fixture, layer2 };
}

describe("relayer doctor command: rollup checks", () => {
  let endpoint: InProcessEndpoint;
  let directory: string;
  before(async () => {
    endpoint = await startInProcessEndpoint();
    directory = temporaryFolder("rollup-doctor-");
  });
  after(() => endpoint?.stop());

  interface Told {
    readonly account?: number;
    readonly rollup?: Record<string, unknown>;
    /** Changes the rollup's entry in the record. */
    readonly record?: Record<string, unknown>;
    readonly url?: string | readonly string[];
    readonly roles?: Record<string, boolean>;
  }

  /** The doctor's findings about the rollup, by check. */
  async function findings(
    fixture: Awaited<ReturnType<typeof deployRollup>>,
    { account = SEQUENCER, rollup: change, record, url = endpoint.url, roles = {} }: Told = {},
  ) {
    const config = {
      operator: "sequencer",
      roles: { sequencer: true, ...roles },
      send: true,
      chains: [
        {
          name: "home",
          deployment: await writeRollupDeployment(fixture, record),
          rpcUrls: [url].flat(),
          finality: "latest",
        },
      ],
      rollup: { snapshots: "snapshots", sequencer: { directory: "log" }, ...change },
      sender: { privateKey: accountOf(account).privateKey },
      store: { sqlite: "store.sqlite" },
    };
    const keys = { prompt: undefined, warn: () => undefined };
    const all = await diagnose(parseConfig(stringify(config), directory), keys, new AbortController().signal);
    return (check: string): Finding => {
      const found = all.filter((each) => /rollup|sequencer|snapshots/.test(each.subject) && each.check === check);
      expect(found, check).to.have.length(1);
      return found[0] as Finding;
    };
  }

  it("passes for a sequencer that is admitted and has paid its bond", async () => {
    const fixture = await loadFixture(posted);
    const { rollup, layer2 } = fixture;
    const of = await findings(fixture);
    const { number, blockNumber } = layer2.latest.batch;
    const details = {
      "is a rollup of this chain": getAddress(await rollup.getAddress()),
      "has its latest batch in a block": `batch ${number} in block ${blockNumber}`,
      "admits the sender": accountOf(SEQUENCER).address,
      "has the sender's bond": "1.0 BNB",
      "can write its log": join(directory, "log"),
      "can be written": join(directory, "snapshots"),
    };
    for (const [check, detail] of Object.entries(details)) expect(of(check)).to.include({ ok: true, detail });
    expect(of("was deployed in the configured block").ok).to.equal(true);
  });

  it("does not report a rollup as overdue before its first batch, however much time has passed", async () => {
    const fixture = await loadFixture(deployRollup);
    await time.increase(9n * DAY);
    const { ok, detail } = (await findings(fixture))("is neither overdue nor frozen");
    expect(ok).to.equal(true);
    expect(detail).to.contain("waits for its sequencer");
  });

  it("fails if the rollup's next batch is overdue or the rollup is frozen", async () => {
    const fixture = await loadFixture(posted);
    const served = async () => (await findings(fixture))("is neither overdue nor frozen");
    expect((await served()).ok).to.equal(true);
    await time.increase(DAY);
    expect(await served())
      .to.include({ ok: false })
      .and.property("detail")
      .contains("OVERDUE");
    await time.increase(7n * DAY);
    await fixture.rollup.freeze(fixture.layer2.latest.batch, fixture.beginning);
    expect(await served()).to.include({ ok: false, detail: "FROZEN at batch 2" });
  });

  it("checks the peers instead of the rollup for a relayer that only delivers messages", async () => {
    const fixture = await loadFixture(posted);
    const other = await startInProcessNode({ chainId: 31_338 });
    const chains = [
      { name: "home", deployment: await writeRollupDeployment(fixture), rpcUrls: [endpoint.url], finality: "latest" },
      { name: "other", deployment: writeDeploymentFile(31_338), rpcUrls: [other.url] },
    ];
    const config = { operator: "deliverer", roles: { deliverer: true }, chains, lanes: [["home", "other"]] };
    const keys = { prompt: undefined, warn: () => undefined };
    const { signal } = new AbortController();
    const all = await diagnose(parseConfig(stringify(config), directory), keys, signal).finally(() => other.stop());
    expect(all.filter(({ subject }) => subject.includes("rollup"))).to.deep.equal([]);
    expect(all.find(({ subject }) => subject === "peers")).to.include({ ok: false });
  });

  it("fails if the configured rollup address belongs to another contract", async () => {
    const fixture = await loadFixture(posted);
    const of = await findings(fixture, { record: { address: await fixture.gateway.getAddress() } });
    expect(of("is a rollup of this chain"))
      .to.include({ ok: false })
      .and.property("remedy")
      .contains("chains[home].deployment");
  });

  it("fails if the rollup was not deployed in the configured block", async () => {
    const fixture = await loadFixture(posted);
    const of = await findings(fixture, { record: { block: Number(fixture.beginning.blockNumber) + 1 } });
    expect(of("was deployed in the configured block"))
      .to.include({ ok: false })
      .and.property("remedy")
      .contains("Rollup.block");
    expect(of("is a rollup of this chain").ok).to.equal(true);
  });

  it("fails if the RPC endpoint's blocks lack the transaction that posted the latest batch", async () => {
    const pruned = await startInProcessEndpoint((method, result) =>
      method === "eth_getBlockByNumber" ? { ...(result as object), transactions: [] } : result,
    );
    try {
      const of = await findings(await loadFixture(posted), { url: pruned.url });
      expect(of("has its latest batch in a block")).to.include({
        ok: false,
        remedy: "Use an RPC endpoint that serves full block bodies.",
      });
    } finally {
      await pruned.stop();
    }
  });

  it("finds the latest batch through a second RPC endpoint if the first one's blocks lack it", async () => {
    const pruned = await startInProcessEndpoint((method, result) =>
      method === "eth_getBlockByNumber" ? { ...(result as object), transactions: [] } : result,
    );
    try {
      const of = await findings(await loadFixture(posted), { url: [pruned.url, endpoint.url] });
      expect(of("has its latest batch in a block").ok).to.equal(true);
    } finally {
      await pruned.stop();
    }
  });

  it("reports separately whether the sequencer's account is admitted and whether it has paid its bond", async () => {
    const fixture = await loadFixture(posted);
    const bonded = await findings(fixture, { account: OTHER });
    expect(bonded("admits the sender").ok).to.equal(false);
    expect(bonded("admits the sender").detail).to.contain(accountOf(OTHER).address);
    expect(bonded("has the sender's bond").ok).to.equal(true);
    const neither = await findings(fixture, { account: STRANGER });
    expect(neither("admits the sender").ok).to.equal(false);
    expect(neither("has the sender's bond")).to.include({ ok: false, detail: "0.0 of 1.0 BNB" });
  });

  it("fails if the sequencer's account has an EIP-7702 delegation", async () => {
    const fixture = await loadFixture(posted);
    const { address } = accountOf(SEQUENCER);
    expect((await findings(fixture))("has a sender without code").ok).to.equal(true);
    await setCode(address, `0xef0100${accountOf(OTHER).address.slice(2)}`);
    const of = await findings(fixture).finally(() => setCode(address, "0x"));
    expect(of("has a sender without code")).to.include({ ok: false }).and.property("detail").contains("EIP-7702");
  });

  it("fails the bond check if the sequencer has given up its right to post batches (announceLeaving)", async () => {
    const fixture = await loadFixture(posted);
    await fixture.rollup.connect(fixture.sequencer).announceLeaving();
    const of = await findings(fixture);
    expect(of("has the sender's bond").ok).to.equal(false);
    expect(of("has the sender's bond").detail).to.contain("leave");
  });

  /** An endpoint whose blocks have blobs, or none. */
  async function withBlobs(
    excessBlobGas: string | null,
    mode: string,
    roles = {},
  ): Promise<(check: string) => Finding> {
    const fixture = await loadFixture(posted);
    const chain = await startInProcessEndpoint((method, result) =>
      method === "eth_getBlockByNumber" ? { ...(result as object), excessBlobGas } : result,
    );
    try {
      const sequencer = { directory: "log", mode };
      return await findings(fixture, { url: chain.url, rollup: { sequencer }, roles });
    } finally {
      await chain.stop();
    }
  }

  const BLOBS = "supports the configured posting mode";
  const SERVED = "serves the blobs of batches";
  it('passes the posting modes "blobs" and "cheapest" on a chain that supports blobs', async () => {
    for (const mode of ["blobs", "cheapest"]) {
      expect((await withBlobs("0x0", mode))(BLOBS)).to.include({ ok: true, detail: "the chain supports blobs" });
    }
  });

  it('fails the posting mode "blobs" on a chain without blobs, and notes that "cheapest" falls back to calldata', async () => {
    const remedy = "Set rollup.sequencer.mode to calldata or cheapest.";
    expect((await withBlobs(null, "blobs"))(BLOBS)).to.include({ ok: false, remedy });
    expect((await withBlobs(null, "cheapest"))(BLOBS)).to.include({
      ok: true,
      detail: "the chain does not support blobs, so batches are posted in calldata",
    });
  });

  it("fails if the account that posts blobs also sends transactions for another role", async () => {
    const check = "posts blobs from an account that sends nothing else";
    expect((await withBlobs("0x0", "blobs"))(check).ok).to.equal(true);
    expect((await withBlobs("0x0", "cheapest", { challenger: true }))(check).ok).to.equal(false);
  });

  it("skips the blob checks if the sequencer posts calldata and the relayer verifies no other batches", async () => {
    const of = await findings(await loadFixture(posted));
    for (const check of [BLOBS, SERVED]) expect(() => of(check)).to.throw();
  });

  it("requires an RPC endpoint that serves blobs for the challenger role, unless the chain does not support blobs", async () => {
    const fixture = await loadFixture(posted);
    const roles = { challenger: true };
    // Hardhat's chain has blobs in its blocks, and no method to read them.
    const without = await findings(fixture, { roles });
    expect(without(SERVED).ok).to.equal(false);
    expect(without(SERVED).remedy).to.contain("eth_getBlobSidecarByTxHash");
    const older = await startInProcessEndpoint((method, result) =>
      method === "eth_getBlockByNumber" ? { ...(result as object), excessBlobGas: null } : result,
    );
    try {
      const of = await findings(fixture, { roles, url: older.url });
      expect(of(SERVED)).to.include({ ok: true, detail: "the chain does not support blobs" });
    } finally {
      await older.stop();
    }
  });

  it("fails if the sequencer's log folder or the snapshot folder is not writable", async () => {
    await writeFile(join(directory, "file"), "");
    const folders = { snapshots: "file/snapshots", sequencer: { directory: "file/log" } };
    const of = await findings(await loadFixture(posted), { rollup: folders });
    expect(of("can write its log").ok).to.equal(false);
    expect(of("can be written").ok).to.equal(false);
  });
});
