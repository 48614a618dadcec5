import { expect } from "chai";
import { limitedTo, placedAt, type Transaction } from "../../../../../protocol/layer2/transactions/transactions";
import { systemClock } from "../../../../../runtime/systemClock";
import { RETENTION_MS, placeAgain } from "../../../../../relayer/layer2/sequencer/batches/freeLeaves";
import { prepare } from "../../../../../relayer/layer2/sequencer/batches/replay";
import { OPEN_TABLE } from "../../../../support/layer2/ledger";
import { MemoryChain, crypto, fund, newDirectory, now, signed, start } from "../../../../support/layer2/sequencer";
import { until } from "../../../../support/until";

const GAME = 3;
const SESSION = 4;
const TERMS = { stake: 1n, players: 2, moveSeconds: 3_600, lifeSeconds: 360_000, setup: new Uint8Array() };
const OPEN: Transaction = {
  kind: "SessionOpen",
  balance: 2,
  game: GAME,
  ...TERMS,
  ...OPEN_TABLE,
  startBy: now() + 86_400n,
};

describe("Sequencer: storing a new table in a state leaf that an ended table has freed", () => {
  it("rejects a transaction that picks the leaf itself, and assigns the same leaf again after a restart unless it is occupied", async () => {
    const chain = new MemoryChain();
    const directory = newDirectory();
    fund(chain, 1);
    chain.enqueue({ kind: "ListGame", gameId: 1n, rules: new Uint8Array(20), asset: 0, rakeBps: 0, callGas: 10_000 });
    let skipped = 0;
    const clock = { ...systemClock, monotonic: () => systemClock.monotonic() + skipped };
    let running = await start(chain, directory, { clock, send: false });
    try {
      const seen = { committedLeaf: (index: number) => running.sequencer.state?.leaf(index) };
      const submit = async (bytes: Uint8Array) => (await running.sequencer.intake.submit("client", [bytes]))[0];
      await until("the game is listed", () => seen.committedLeaf(GAME) !== undefined);
      await submit(signed(OPEN, 0, 0n, seen));
      await submit(signed({ kind: "SessionLeave", session: SESSION, balance: 2 }, 0, 0n, seen));
      skipped = RETENTION_MS;
      const again = signed(OPEN, 0, 1n, seen);
      expect(await submit(placedAt(SESSION, again))).to.nested.include({ "rejected.code": "MALFORMED" });
      await submit(again);
      // First as it was logged, then with a new clock.
      for (const ahead of [0n, 1_000n]) {
        await running.stop();
        chain.ahead = ahead;
        running = await start(chain, directory, { send: false });
        expect(running.sequencer.receipts.get(crypto.keccak256(again))?.leaves).to.deep.equal([SESSION]);
      }
      const logged = prepare(limitedTo(16, placedAt(SESSION, again)), { crypto });
      const { transaction, signature } = prepare(again, { crypto }).signed;
      expect(placeAgain(running.sequencer.state!.engine, logged)).to.deep.equal({
        signed: { transaction, signature },
        bytes: again,
        hash: crypto.keccak256(again),
      });
    } finally {
      await running.stop();
    }
  });
});
