import { loadFixture, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { ZeroAddress, getBytes } from "ethers";
import type { L1QueueEntry } from "../../../protocol/layer2/transactions/l1QueueEntries";
import { Ledger } from "../../../protocol/layer2/ledger/ledger";
import { RESULT } from "../../../protocol/layer2/transition/result";
import type { RulesResult, RulesCall } from "../../../protocol/layer2/transition/rulesCall";
import type { Transaction } from "../../../protocol/layer2/transactions/transactions";
import { DEED, PHASE, WAGER, deployGames, play, scripted } from "../../support/contracts/gamesFixture";
import { NEVER, OPEN_TABLE, TIME, crypto, player, run, segmentOf, sign } from "../../support/layer2/ledger";
import { scriptedResult } from "../../support/layer2/vault";
import { Bout, deployChannels } from "../../support/contracts/stateChannels";

const TIMES = { moveSeconds: 7_200, lifeSeconds: 720_000 };
const GAME = 2n;
const CALL_GAS = 1_000_000;
const WIN = [10_000, 0];
const UNLAWFUL = [10_000, 1];

/** Engine and channels, each with the scripted rules as a game without rake. */
async function venues() {
  const games = await deployGames();
  const channels = await deployChannels();
  for (const { registry } of [games, channels]) await registry.registerGame(games.rules, 0, CALL_GAS, "", 0);
  return { games, channels };
}

async function inEngine(state: string, seconds: number): Promise<readonly bigint[]> {
  const { games } = await loadFixture(venues);
  const { engine, alice, bob } = games;
  const session = await play(games, TIMES, GAME);
  await engine.connect(alice).playGame(session, state);
  await time.increase(seconds);
  if ((await engine.sessionOf(session)).phase === PHASE.playing) await engine.expireGame(session);
  return [await engine.owed(alice, ZeroAddress), await engine.owed(bob, ZeroAddress)];
}

async function inChannel(gameState: string, seconds: number): Promise<readonly bigint[]> {
  const { channels: fixture } = await loadFixture(venues);
  const { channels, registry } = fixture;
  const bout = await Bout.funded(fixture, { gameId: GAME, rules: (await registry.gameOf(GAME)).rules });
  const state = bout.state({ stake: WAGER, gameState });
  await bout.challenge(state);
  await time.increase(seconds);
  // The contract accepts exactly one of both.
  await bout.conclude(state).catch(() => bout.expire(state));
  const [closed] = await channels.queryFilter(channels.filters.ChannelClosed(bout.id), "latest");
  return [...closed!.args.payouts];
}

/** The scripted rules, with the deeds of the cases below. */
function callRules(call: RulesCall): RulesResult {
  if (call.call === "outcome" && call.state[0] === DEED.revert) return undefined;
  if (call.call !== "expire" || call.state[1] === DEED.nothing) return scriptedResult(call);
  return call.state[1] === DEED.finish ? { state: Uint8Array.of(DEED.finish, ...call.state.slice(1)) } : undefined;
}

function onLayer2(state: string, seconds: number): readonly bigint[] {
  const ledger = new Ledger(crypto);
  const alice = player(0);
  const bob = player(1);
  const entries: L1QueueEntry[] = [alice, bob].map(({ address: to }) => ({
    kind: "Deposit",
    queuedAt: TIME,
    to,
    balance: 0,
    asset: 0,
    amount: WAGER,
  }));
  entries.push({
    kind: "ListGame",
    queuedAt: TIME,
    gameId: GAME,
    rules: new Uint8Array(20),
    asset: 0,
    rakeBps: 0,
    callGas: CALL_GAS,
  });
  run(ledger, segmentOf(3), entries);
  const open: Transaction = {
    kind: "SessionOpen",
    ...OPEN_TABLE,
    balance: 2,
    game: 5,
    stake: WAGER,
    players: 2,
    ...TIMES,
    setup: getBytes(state),
  };
  const join: Transaction = { kind: "SessionJoin", item: 0, session: 6, balance: 4, validUntil: NEVER };
  for (const [{ key }, transaction] of [
    [alice, open],
    [bob, join],
  ] as const) {
    const segment = segmentOf(0, [transaction, sign(key, transaction, 0n, ledger)]);
    expect(run(ledger, segment, [], {}, callRules).transactions).to.deep.equal([RESULT.Applied]);
  }
  const later = TIME + BigInt(seconds);
  const send = (kind: "SessionTimeout" | "SessionSettle", at: bigint) =>
    run(ledger, segmentOf(0, [{ kind, session: 6 }]), [], { time: at, queueTime: at }, callRules);
  // So late a time-out gives an open turn again; the prompt one after that decides.
  send("SessionTimeout", later);
  const session = ledger.committedLeaf(6);
  if (session?.kind === "Session") {
    send("SessionTimeout", session.deadline + 1n);
    send("SessionSettle", session.deadline + 1n);
  }
  return [2, 4].map((index) => ledger.leaf(index)).flatMap((leaf) => (leaf?.kind === "Balance" ? [leaf.amount] : []));
}

describe("Abandoned games settle the same way in GameEngine, in a state channel and on the rollup", () => {
  const returned = [WAGER, WAGER];
  const won = [2n * WAGER, 0n];
  for (const [title, state, payouts] of [
    ["refunds the wagers if the rules' outcome function reverts", scripted("revert", "finish", WIN), returned],
    ["refunds the wagers if the payout shares do not add up to 100%", scripted("finish", "finish", UNLAWFUL), returned],
    ["refunds the wagers if the rules' expire function reverts", scripted("nothing", "revert", WIN), returned],
    [
      "refunds the wagers if the rules' expire function leaves the state unchanged",
      scripted("nothing", "nothing", WIN),
      returned,
    ],
    [
      "refunds the wagers if a move timeout leads to invalid payout shares",
      scripted("nothing", "finish", UNLAWFUL),
      returned,
    ],
    ["pays the winner of a game that ends by a move timeout", scripted("nothing", "finish", WIN), won],
    ["pays the winner of a finished game", scripted("finish", "revert", WIN), won],
  ] as const) {
    it(`${title}, whether or not the game's max duration has passed`, async () => {
      for (const seconds of [2 * TIMES.moveSeconds, 2 * TIMES.lifeSeconds]) {
        const paid = [await inEngine(state, seconds), await inChannel(state, seconds), onLayer2(state, seconds)];
        expect(paid, `after ${seconds} s`).to.deep.equal([payouts, payouts, payouts]);
      }
    });
  }
});
