import { encodeTransaction } from "../../../../protocol/layer2/transactions/transactions";
import { player, segmentOf } from "../../../support/layer2/ledger";
import { bodyOf } from "../../../support/layer2/rollup";
import {
  ALICE,
  BOB,
  FUNDS,
  GAME,
  SESSION,
  WAGER,
  change,
  expectCaught,
  openScene,
  tampered,
} from "../../../support/layer2/lies";

const TRANSFER = { kind: "Transfer", from: ALICE.balance, to: BOB.balance, amount: 100_000n } as const;

describe("Rollup challenger: invalid state transitions", () => {
  it("proves fraud if the sequencer applies a transfer with a forged signature", async () => {
    const scene = await openScene();
    const { layer2 } = scene;
    const forged = segmentOf(0, [TRANSFER, layer2.sign(player(7).key, TRANSFER, 1n)]);
    const draft = await tampered(scene, [forged], (ledger) => {
      change(ledger, ALICE.balance, "Balance", (leaf) => ({ ...leaf, amount: leaf.amount - TRANSFER.amount }));
      change(ledger, BOB.balance, "Balance", (leaf) => ({ ...leaf, amount: leaf.amount + TRANSFER.amount }));
      change(ledger, ALICE.account, "Account", (leaf) => ({ ...leaf, nonce: leaf.nonce + 1n }));
    });
    await expectCaught(scene, await layer2.post(draft), 0);
  });

  it("proves fraud if the sequencer replays a transfer whose nonce is already used", async () => {
    const scene = await openScene();
    const { layer2, body } = scene;
    const once = body([ALICE.number, TRANSFER, 1n]);
    const draft = await tampered(scene, [once, once], (ledger) => {
      change(ledger, ALICE.balance, "Balance", (leaf) => ({ ...leaf, amount: leaf.amount - TRANSFER.amount }));
      change(ledger, BOB.balance, "Balance", (leaf) => ({ ...leaf, amount: leaf.amount + TRANSFER.amount }));
      change(ledger, ALICE.account, "Account", (leaf) => ({ ...leaf, nonce: leaf.nonce + 1n }));
    });
    await expectCaught(scene, await layer2.post(draft), 1);
  });

  it("proves fraud if the sequencer applies a transfer that exceeds the sender's balance", async () => {
    const scene = await openScene();
    const { layer2, body } = scene;
    const amount = 2n * FUNDS;
    const draft = await tampered(scene, [body([ALICE.number, { ...TRANSFER, amount }, 1n])], (ledger) => {
      change(ledger, ALICE.balance, "Balance", (leaf) => ({ ...leaf, amount: 0n }));
      change(ledger, BOB.balance, "Balance", (leaf) => ({ ...leaf, amount: leaf.amount + amount }));
      change(ledger, ALICE.account, "Account", (leaf) => ({ ...leaf, nonce: leaf.nonce + 1n }));
    });
    await expectCaught(scene, await layer2.post(draft), 0);
  });

  it("proves fraud if the sequencer includes a valid transfer but does not apply it", async () => {
    const scene = await openScene();
    const { layer2, body } = scene;
    const draft = await tampered(scene, [body([ALICE.number, TRANSFER, 1n])], (ledger) => {
      change(ledger, ALICE.balance, "Balance", (leaf) => ({ ...leaf, amount: leaf.amount + TRANSFER.amount }));
      change(ledger, BOB.balance, "Balance", (leaf) => ({ ...leaf, amount: leaf.amount - TRANSFER.amount }));
      change(ledger, ALICE.account, "Account", (leaf) => ({ ...leaf, nonce: leaf.nonce - 1n }));
    });
    await expectCaught(scene, await layer2.post(draft), 0);
  });

  // The challenger adds a margin to its estimate; for instrumented code that exceeds a block's gas.
  describe("game moves and settlements [gas]", () => {
    it("proves fraud if the sequencer applies a move that the game's rules reject", async () => {
      const scene = await openScene();
      const { layer2, body } = scene;
      const move = { kind: "SessionMove", session: SESSION, player: 0, move: Uint8Array.of(9) } as const;
      const draft = await tampered(scene, [body([ALICE.number, move, 0n])], (ledger) =>
        change(ledger, SESSION, "Session", (leaf) => ({ ...leaf, state: Uint8Array.of(0, 0, 7) })),
      );
      await expectCaught(scene, await layer2.post(draft), 0);
    });

    it("proves fraud if the sequencer applies a move out of turn", async () => {
      const scene = await openScene();
      const { layer2, draft, body } = scene;
      const move = { kind: "SessionMove", session: SESSION, player: 1, move: Uint8Array.of(4) } as const;
      // The test's model lets every player move: its result is the false claim.
      await expectCaught(scene, await layer2.post(await draft([body([BOB.number, move, 0n])])), 0);
    });

    it("proves fraud if the sequencer pays out more than a table's pot", async () => {
      const scene = await openScene();
      const { layer2 } = scene;
      const settle = segmentOf(0, [{ kind: "SessionSettle", session: SESSION }]);
      const draft = await tampered(scene, [settle], (ledger) => {
        ledger.put(SESSION, undefined);
        change(ledger, BOB.balance, "Balance", (leaf) => ({ ...leaf, amount: leaf.amount + 20n * WAGER }));
      });
      await expectCaught(scene, await layer2.post(draft), 0);
    });
  });

  it("proves fraud if the sequencer applies a move timeout before the deadline", async () => {
    const scene = await openScene();
    const { layer2 } = scene;
    const timeOut = segmentOf(0, [{ kind: "SessionTimeout", session: SESSION }]);
    const draft = await tampered(scene, [timeOut], (ledger) =>
      change(ledger, SESSION, "Session", (leaf) => ({ ...leaf, state: Uint8Array.of(4, 0, 0) })),
    );
    await expectCaught(scene, await layer2.post(draft), 0);
  });

  it("proves fraud if the sequencer records a larger withdrawal than the user requested", async () => {
    const scene = await openScene();
    const { layer2, body } = scene;
    const withdraw = {
      kind: "Withdraw",
      from: ALICE.balance,
      amount: 1_000n,
      receiver: player(0).address,
      fee: 0n,
      fillDeadline: 0n,
    } as const;
    const draft = await tampered(scene, [body([ALICE.number, withdraw, 1n])], (ledger) =>
      change(ledger, SESSION + 1, "Exit", (leaf) => ({ ...leaf, amount: 1_000_000_000n })),
    );
    await expectCaught(scene, await layer2.post(draft), 0);
  });

  it("proves fraud if the sequencer creates a withdrawal for itself without any transaction", async () => {
    const scene = await openScene();
    const { layer2, body } = scene;
    const draft = await tampered(scene, [body()], (ledger) => {
      const owner = player(9).address;
      ledger.append({
        kind: "Exit",
        owner,
        asset: 0,
        amount: FUNDS,
        receiver: owner,
        fee: 0n,
        fillDeadline: 0n,
        account: 0,
        nonce: 0n,
      });
    });
    await expectCaught(scene, await layer2.post(draft), 0);
  });

  it("proves fraud if the sequencer collects game fees that nobody paid", async () => {
    const scene = await openScene();
    const { layer2 } = scene;
    const collect = segmentOf(0, [{ kind: "CollectFees", leaf: GAME }]);
    const draft = await tampered(scene, [collect], (ledger) => {
      ledger.append({ kind: "FeeExit", gameId: 1n, asset: 0, amount: FUNDS });
    });
    await expectCaught(scene, await layer2.post(draft), 0);
  });

  it("proves fraud if the sequencer credits less than was deposited", async () => {
    const scene = await openScene();
    const { layer2 } = scene;
    await layer2.deposit(ALICE.number, 500n, ALICE.balance);
    const draft = await tampered(scene, [bodyOf(layer2, 1)], (ledger) =>
      change(ledger, ALICE.balance, "Balance", (leaf) => ({ ...leaf, amount: leaf.amount - 500n })),
    );
    await expectCaught(scene, await layer2.post(draft), 0);
  });

  it("proves fraud if the sequencer consumes a forced withdrawal without debiting the balance", async () => {
    const scene = await openScene();
    const { fixture, layer2 } = scene;
    const owner = fixture.stranger;
    const to = Uint8Array.from(Buffer.from((await owner.getAddress()).slice(2), "hex"));
    await layer2.enqueue({ kind: "Deposit", queuedAt: 0n, to, balance: 0, asset: 0, amount: 9_000n });
    const balance = SESSION + 2;
    await layer2.force(
      owner,
      encodeTransaction({ kind: "Withdraw", from: balance, amount: 9_000n, receiver: to, fee: 0n, fillDeadline: 0n }),
    );
    const draft = await tampered(scene, [bodyOf(layer2, 2)], (ledger) =>
      change(ledger, balance, "Balance", (leaf) => ({ ...leaf, amount: 9_000n })),
    );
    await expectCaught(scene, await layer2.post(draft), 0);
  });

  it("proves fraud at the first invalid segment, even if later segments build on it [FOLLOWER-3]", async () => {
    const scene = await openScene();
    const { layer2, body } = scene;
    const spend = { kind: "Transfer", from: BOB.balance, to: ALICE.balance, amount: 3n * FUNDS } as const;
    const draft = await tampered(
      scene,
      [body([ALICE.number, TRANSFER, 1n]), body()],
      (ledger) => change(ledger, BOB.balance, "Balance", (leaf) => ({ ...leaf, amount: 5n * FUNDS })),
      [body([BOB.number, spend, 1n]), body()],
    );
    await expectCaught(scene, await layer2.post(draft), 1);
  });

  it("proves fraud if a segment of undecodable data changes the state", async () => {
    const scene = await openScene();
    const { layer2 } = scene;
    const garbage = Uint8Array.from({ length: 300 }, (_, i) => (i * 89 + 200) & 255);
    garbage[0] = 0;
    const draft = await tampered(scene, [garbage], (ledger) =>
      change(ledger, BOB.balance, "Balance", (leaf) => ({ ...leaf, amount: 9n * FUNDS })),
    );
    await expectCaught(scene, await layer2.post(draft), 0);
  });

  it("proves fraud if the sequencer applies a truncated transaction", async () => {
    const scene = await openScene();
    const { layer2, body } = scene;
    const cut = body([ALICE.number, TRANSFER, 1n]).subarray(0, -1);
    const draft = await tampered(scene, [cut], (ledger) => {
      change(ledger, ALICE.balance, "Balance", (leaf) => ({ ...leaf, amount: leaf.amount - TRANSFER.amount }));
      change(ledger, BOB.balance, "Balance", (leaf) => ({ ...leaf, amount: leaf.amount + TRANSFER.amount }));
    });
    await expectCaught(scene, await layer2.post(draft), 0);
  });

  it("proves fraud if the sequencer applies a 17th transaction in a segment, which is limited to 16", async () => {
    const scene = await openScene();
    const { layer2, body } = scene;
    const small = { ...TRANSFER, amount: 1n };
    const seventeen = Array.from({ length: 17 }, (_, i) => [ALICE.number, small, BigInt(1 + i)] as const);
    const draft = await tampered(scene, [body(...seventeen)], (ledger) => {
      change(ledger, ALICE.balance, "Balance", (leaf) => ({ ...leaf, amount: leaf.amount - 1n }));
      change(ledger, BOB.balance, "Balance", (leaf) => ({ ...leaf, amount: leaf.amount + 1n }));
      change(ledger, ALICE.account, "Account", (leaf) => ({ ...leaf, nonce: leaf.nonce + 1n }));
    });
    await expectCaught(scene, await layer2.post(draft), 0);
  });
});
