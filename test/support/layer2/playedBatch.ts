import { concat, getBytes } from "ethers";
import { encodeSigned, limitedTo } from "../../../protocol/layer2/transactions/transactions";
import type { RulesResult } from "../../../protocol/layer2/transition/rulesCall";
import { deployPureRules } from "../games/pureRules";
import { NEVER, OPEN_TABLE, player } from "./ledger";
import { bodyOf, type Layer2, type PostedBatch } from "./rollup";

/**
 * Posts two batches after the empty first one. The first has deposits of 100 for players 1 and 2, and lists a game. The
 * second has a forced transfer that is rejected, a session (leaf 6) with one move that has a gas limit, and an exit of
 * 30 (leaf 7).
 */
export async function postPlayedBatches(layer2: Layer2): Promise<readonly [PostedBatch, PostedBatch]> {
  const game = await deployPureRules("TicTacToe", layer2.fixture.admin);
  for (const number of [1, 2]) await layer2.deposit(number, 100n);
  await layer2.enqueue({
    kind: "ListGame",
    queuedAt: 0n,
    gameId: 1n,
    rules: getBytes(await game.getAddress()),
    asset: 0,
    rakeBps: 0,
    callGas: 100_000,
  });
  const funded = await layer2.run([bodyOf(layer2, 2), bodyOf(layer2, 1)]);
  const one = player(1).key;
  const two = player(2).key;
  const started = await game.start("0x", 2);
  const results: RulesResult[] = [started, await game.play(started, 0, "0x04")].map((state) => ({
    state: getBytes(state),
  }));
  const terms = {
    stake: 10n,
    players: 2,
    moveSeconds: 7_200,
    lifeSeconds: 720_000,
    setup: new Uint8Array(),
    ...OPEN_TABLE,
  };
  const overdraft = { kind: "Transfer", from: 2, to: 4, amount: 1_000n } as const;
  const signature = layer2.sign(one, overdraft, 0n);
  await layer2.force(layer2.fixture.admin, encodeSigned({ transaction: overdraft, signature }));
  const seating: Parameters<typeof bodyOf> = [
    layer2,
    1,
    [one, { kind: "SessionOpen", balance: 2, game: 5, ...terms }, 0n],
    [two, { kind: "SessionJoin", session: 6, balance: 4, item: 0, validUntil: NEVER }, 0n],
  ];
  const seated = bodyOf(...seating);
  const moved = bodyOf(...seating, [one, { kind: "SessionMove", session: 6, player: 0, move: Uint8Array.of(4) }, 0n]);
  const bodies = [
    getBytes(concat([seated, limitedTo(48_000, moved.subarray(seated.length))])),
    bodyOf(layer2, 0, [
      two,
      { kind: "Withdraw", from: 4, amount: 30n, receiver: player(2).address, fee: 0n, fillDeadline: 0n },
      1n,
    ]),
  ];
  return [funded, await layer2.run(bodies, { callRules: () => results.shift() })];
}
