import { expect } from "chai";
import { setImmediate } from "node:timers/promises";
import { hexlify } from "ethers";
import { Ledger } from "../../../../../protocol/layer2/ledger/ledger";
import { firstBatch } from "../../../../../relayer/layer2/contract/rollupCalls";
import { ChainStates } from "../../../../../relayer/layer2/sequencer/recovery/chainStates";
import { Mutex } from "../../../../../sdk/mutex";
import { crypto } from "../../../../support/layer2/ledger";

describe("ChainStates: copying the follower's L2 state for the sequencer", () => {
  it("returns a consistent copy of one batch's state and the accounts that posted batches, even while the follower executes more", async () => {
    const ledger = new Ledger(crypto);
    const balance = { kind: "Balance", account: 1, asset: 0, amount: 0n } as const;
    const index = ledger.append(balance);
    ledger.commit(0n);
    const at = { batch: { ...firstBatch({ number: 1n, timestamp: 1n }), state: ledger.state() } };
    const earlier = { batch: { ...at.batch, poster: new Uint8Array(20).fill(7) } };
    function* batches() {
      yield* [earlier, at];
    }
    const node = { isCurrent: true, replica: { ledger, at, batches: batches() } };
    const steps = new Mutex();
    const runner = {
      node,
      between: (read: (follower: unknown) => Promise<unknown>) => steps.runExclusive(() => read(node)),
    };
    let isCopying = true;
    const copied = new ChainStates(runner as never, crypto).latest().finally(() => {
      isCopying = false;
    });
    for (let amount = 1n; isCopying; amount++) {
      await steps.runExclusive(async () => {
        ledger.put(index, { ...balance, amount });
        ledger.commit(0n);
      });
      await setImmediate();
    }
    expect((await copied).ledger.state()).to.deep.equal(at.batch.state);
    expect([...(await copied).posters]).to.have.members([earlier, at].map(({ batch }) => hexlify(batch.poster)));
  });
});
