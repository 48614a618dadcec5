import { expect } from "chai";
import { hexlify } from "ethers";
import { encodeTransaction } from "../../../../protocol/layer2/transactions/transactions";
import { encodeSegments } from "../../../../protocol/layer2/batch";
import { player } from "../../../support/layer2/ledger";
import { HOUR, PARAMS, bodyOf } from "../../../support/layer2/rollup";
import { withdraw } from "../../../support/layer2/vault";
import { LONG_WAIT, until } from "../../../support/until";
import { Layer1Process, NEVER_MS, TIMEOUT_MS, leafOf, onLayer1, rejectionOf } from "./support";

const ALICE = 0;
const BOB = 1;
const FUNDS = 1_000n;
const FORCED = 300n;
const PAID = 5n;
/** The first leaf after those of both players. */
const EXIT = 5;
const MINUTE = 60n;

describe("Rollup: a sequencer that censors a forced transaction", function () {
  this.timeout(4 * TIMEOUT_MS);
  let layer1: Layer1Process;

  before(async () => {
    layer1 = await Layer1Process.start(2, FUNDS);
  });
  after(() => layer1?.stop());

  it("lets any bonded account post the forced transaction after a day, and makes the sequencer continue from that batch", async () => {
    const { fixture, layer2, keys } = layer1;
    const { rollup } = fixture;
    const nodes = await layer1.observer();

    // It has acknowledged a payment of Bob that it has not posted, and stops.
    const starving = await layer1.sequencer({ name: "starving", key: keys.sequencer, ageMs: NEVER_MS });
    await layer1.taking(starving);
    const receipt = await (
      await starving.player(BOB)
    ).transfer(leafOf.balance(BOB), leafOf.balance(ALICE), PAID, {
      receiver: hexlify(player(ALICE).address),
      asset: 0,
    });
    expect(receipt.status).to.equal("pending");
    await starving.kill();

    // Alice uses layer 1.
    const leave = encodeTransaction(withdraw(leafOf.balance(ALICE), FORCED, player(ALICE).address));
    const entry = await layer2.force(await onLayer1(layer1, ALICE), leave);
    const { queuedAt } = await rollup.l1QueueEntryOf(entry);

    // Its key posts once more without her entry, as long as the contract allows it, and keeps the head young.
    await layer1.pass(HOUR - 10n * MINUTE);
    await layer2.post(await layer2.draft([bodyOf(layer2, 0)]));
    await layer1.pass(11n * MINUTE);
    const next = await layer2.draft([bodyOf(layer2, 0)], { queueTime: queuedAt - 1n });
    const without = rollup.connect(fixture.sequencer).postBatch;
    const segments = encodeSegments(next.segments);
    const stale = layer2.claimOf(next);
    expect(await rejectionOf(fixture, without.staticCall(stale, segments))).to.deep.equal([
      "QueueSkipped",
      entry,
      queuedAt,
    ]);

    // Another account has a bond, but is not a sequencer: it cannot post yet.
    const anybody = await layer1.sequencer({ name: "anybody", key: keys.other, ageMs: 50 });
    await until(
      "the outsider's batch is rejected with PostingNotOpen",
      () => anybody.said().includes("PostingNotOpen"),
      { ...LONG_WAIT, details: anybody.said },
    );
    expect((await rollup.head()).queue).to.equal(entry);

    await layer1.pass(queuedAt + PARAMS.openSeconds - (await layer2.now()));
    const { postedAt } = await rollup.head();
    expect(postedAt + PARAMS.openSeconds > (await layer2.now())).to.equal(true);
    await until("a batch consumes the queue entry", async () => (await rollup.head()).queue > entry, {
      ...LONG_WAIT,
      details: anybody.said,
    });
    await nodes.sees(EXIT, "Exit", ({ amount, owner }) => {
      expect(Buffer.from(owner)).to.deep.equal(Buffer.from(player(ALICE).address));
      return amount === FORCED;
    });
    await nodes.sees(leafOf.balance(ALICE), "Balance", ({ amount }) => amount === FUNDS - FORCED);
    // The logs are read last, because anvil shows the state of a new block before it has its logs.
    const posters = [keys.sequencer, keys.sequencer, keys.sequencer, keys.other].map(({ address }) => address);
    expect((await layer1.posters()).slice(0, 4)).to.deep.equal(posters);

    // Transactions that the starving key still held have no value now.
    await anybody.stop();
    const latest = await rollup.batchHashOf((await rollup.head()).number);
    expect(await rejectionOf(fixture, without.staticCall(stale, segments))).to.deep.equal([
      "NotOnTheLatest",
      stale.parent,
      latest,
    ]);

    // It follows the other account's batch by itself, and continues with its acknowledged transactions.
    const { number } = await rollup.head();
    const again = await layer1.sequencer({ name: "starving", key: keys.sequencer, ageMs: 50 });
    await nodes.sees(leafOf.balance(ALICE), "Balance", ({ amount }) => amount === FUNDS - FORCED + PAID);
    await nodes.sees(leafOf.balance(BOB), "Balance", ({ amount }) => amount === FUNDS - PAID);
    const moved = await again.api.receipt(receipt.hash);
    expect(moved).to.include({ batch: number + 1n });
    expect((await layer1.posters())[Number(number)]).to.equal(keys.sequencer.address);
    expect(again.said()).not.to.include("FOREIGN_BATCH");
  });
});
