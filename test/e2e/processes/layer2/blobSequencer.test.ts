import { expect } from "chai";
import { hexlify } from "ethers";
import { FaultyEndpoint } from "../../../support/endpoints/faultyEndpoint";
import { LONG_WAIT, until } from "../../../support/until";
import { Layer1Process, TIMEOUT_MS, leafOf } from "./support";
import { player } from "../../../support/layer2/ledger";

const FUNDS = 1_000_000n;
const PAYMENT = 300n;
const AGE_MS = 300;
const EXPECTED = { receiver: hexlify(player(1).address), asset: 0 };

describe("Sequencer process: posting batches as blobs", function () {
  this.timeout(4 * TIMEOUT_MS);
  let layer1: Layer1Process;
  let endpoint: FaultyEndpoint;

  before(async () => {
    layer1 = await Layer1Process.start(2, FUNDS);
    endpoint = await FaultyEndpoint.before(layer1.node.url);
  });

  after(async () => {
    await layer1?.stop();
    await endpoint?.stop();
  });

  it("posts a batch that a follower can re-execute, even if the sequencer is killed before the blob transaction reaches the pool", async () => {
    const { fixture, keys, provider } = layer1;
    const { rollup } = fixture;
    const choice = {
      name: "blobs",
      key: keys.sequencer,
      ageMs: AGE_MS,
      mode: "blobs",
      endpoint: endpoint.url,
    } as const;
    const sequencer = await layer1.sequencer(choice);
    await layer1.taking(sequencer);
    // The sequencer assumes that its transaction was sent, but no pool has it.
    endpoint.set({ kind: "swallowTransactions" });
    const account = await sequencer.player(0);
    const receipt = await account.transfer(leafOf.balance(0), leafOf.balance(1), PAYMENT, EXPECTED);
    expect(receipt.nonce).to.equal(0n);
    await until("the sequencer sends a transaction", () => endpoint.count("eth_sendRawTransaction") > 0, {
      ...LONG_WAIT,
      details: sequencer.said,
    });
    await sequencer.kill();
    expect((await rollup.head()).number).to.equal(2n);
    endpoint.set();
    await sequencer.start();

    const nodes = await layer1.observer();
    await nodes.sees(leafOf.balance(0), "Balance", ({ amount }) => amount === FUNDS - PAYMENT);
    await nodes.sees(leafOf.balance(1), "Balance", ({ amount }) => amount === FUNDS + PAYMENT);
    const posted = await rollup.queryFilter(rollup.filters.BatchPosted(), Number(fixture.beginning.blockNumber));
    expect(posted.map(({ args }) => args.number)).to.deep.equal([0n, 1n, 2n, 3n]);
    const transaction = (await provider.getTransaction(posted[3]!.transactionHash))!;
    expect([transaction.type, transaction.from, transaction.blobVersionedHashes?.length]).to.deep.equal([
      3,
      keys.sequencer.address,
      1,
    ]);
    await until("batch 3 is posted", async () => (await sequencer.api.info()).posted === 3n, {
      ...LONG_WAIT,
      details: sequencer.said,
    });
    expect((await account.transfer(leafOf.balance(0), leafOf.balance(1), 1n, EXPECTED)).nonce).to.equal(1n);
  });
});
