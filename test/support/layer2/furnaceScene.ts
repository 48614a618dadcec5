import { getBytes } from "ethers";
import { ethers } from "hardhat";
import type { RulesResult, RulesCall } from "../../../protocol/layer2/transition/rulesCall";
import type { SessionLeaf } from "../../../protocol/layer2/ledger/leaves";
import { encodeTransaction } from "../../../protocol/layer2/transactions/transactions";
import { NEVER, OPEN_TABLE, player, segmentOf } from "./ledger";
import { Layer2, PARAMS, bodyOf, deployRollupFrom } from "./rollup";

/** Rates that the numbers in the tests of the clocks follow from. */
export const RATES = {
  batchMicros: 100_000n,
  blobMicros: 10_000n,
  segmentMicros: 1_750n,
  gasPerMicro: 20n,
  leafMillis: 490n,
};
export const SESSION = 6;

/** Answers of `deployFurnace`'s rules, which a poster knows without running them. */
export const callRules = ({ call }: RulesCall): RulesResult =>
  call === "outcome" ? { over: false, shareBps: [0n, 0n] } : { state: Uint8Array.of(0) };

export const MOVE = { kind: "SessionMove", session: SESSION, player: 0, move: new Uint8Array() } as const;

/** Returns one segment for each count, with that many moves of the first player. Each move calls the rules once. */
export function moving(layer2: Layer2, ...counts: readonly number[]): readonly Uint8Array[] {
  const { seats } = layer2.ledger.committedLeaf(SESSION) as SessionLeaf;
  let { nonce } = seats[0]!;
  const nextMove = () => [player(0).key, MOVE, nonce++] as const;
  return counts.map((length) => bodyOf(layer2, 0, ...Array.from({ length }, nextMove)));
}

/** Forces a settlement of the session, which calls the rules once. Returns the segment that consumes it. */
export async function forceSettlement(layer2: Layer2): Promise<Uint8Array> {
  await layer2.force(layer2.fixture.stranger, encodeTransaction({ kind: "SessionSettle", session: SESSION }));
  return segmentOf(1);
}

/** Deploys a rollup with a running session of `deployFurnace`'s rules. */
export async function furnaceScene(
  rules: string,
  callGas: number,
  challengeSeconds = PARAMS.challengeSeconds,
): Promise<Layer2> {
  const layer2 = new Layer2(
    await deployRollupFrom(await ethers.getSigners(), { ...PARAMS, rates: RATES, challengeSeconds }),
  );
  await layer2.deposit(0, 1_000n);
  await layer2.deposit(1, 1_000n);
  await layer2.enqueue({
    kind: "ListGame",
    queuedAt: 0n,
    gameId: 1n,
    rules: getBytes(rules),
    asset: 0,
    rakeBps: 0,
    callGas,
  });
  await layer2.run([bodyOf(layer2, 3)]);
  const terms = { stake: 0n, players: 2, moveSeconds: 7_200, lifeSeconds: 720_000, setup: new Uint8Array() };
  const open = { kind: "SessionOpen", ...OPEN_TABLE, balance: 2, game: 5, ...terms } as const;
  const join = { kind: "SessionJoin", item: 0, session: SESSION, balance: 4, validUntil: NEVER } as const;
  await layer2.run([bodyOf(layer2, 0, [player(0).key, open, 0n], [player(1).key, join, 0n])], { callRules });
  return layer2;
}
