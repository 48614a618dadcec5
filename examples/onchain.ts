import { Wallet, formatEther, getBytes, toBeHex } from "ethers";
import { SdkError } from "../sdk/errors";
import { RuleBook } from "../sdk/rules/ruleBook";
import { SessionClient, type SessionSettings, type SessionView } from "../sdk/session/sessionClient";
import { BNB, RAKE_BPS, secretOf, startLocalChain, type LocalChain } from "./localChain";

/**
 * Two players who share only a chain: a game of tic-tac-toe with a transaction per move, and then one whose second
 * player leaves and loses. Exit code 0 only if both games were paid as played.
 */
const ETHER = 10n ** 18n;
const WAGER = ETHER;
const POT = 2n * WAGER;
const WON = POT - (POT * RAKE_BPS) / 10_000n;
const MOVE_SECONDS = 60;
const EVERY_MS = 25;

/** Cells by player, in the order of the moves. */
const ALICE_WINS = { alice: [0, 1, 2], bob: [0, 3, 4] } as const;
const BOB_WALKS_AWAY = { alice: [4, 0], bob: [8] } as const;

/** Ends both players if one fails: the other would wait for a move for ever. */
const ended = new AbortController();

async function main(): Promise<boolean> {
  const chain = await startLocalChain();
  try {
    const alice = new Player("Alice", new Wallet(secretOf(1), chain.provider), chain);
    const bob = new Player("Bob", new Wallet(secretOf(2), chain.provider), chain);
    console.log(`Tic-tac-toe is game ${chain.gameId}; sessions are at ${chain.engine}.`);

    const played = await open(alice, bob, chain);
    await Promise.all([alice.play(played, ALICE_WINS.alice), bob.play(played, ALICE_WINS.bob)]);
    const isWon = await report(alice, played, [WON, 0n]);

    const left = await open(alice, bob, chain);
    const waiting = alice.play(left, BOB_WALKS_AWAY.alice);
    await bob.play(left, BOB_WALKS_AWAY.bob);
    // Advances the local chain's clock past the deadline.
    await chain.passTime(BigInt(MOVE_SECONDS) + 1n);
    await alice.expire(left);
    await waiting;
    const isExpired = await report(alice, left, [WON, 0n]);

    const received = await alice.withdraw();
    console.log(`Alice takes ${formatEther(received)} BNB home.`);
    return isWon && isExpired && received === 2n * WON;
  } finally {
    await chain.stop();
  }
}

/** One player's program, with its own account and client. */
class Player {
  readonly sessions: SessionClient;
  private readonly book: RuleBook;

  constructor(
    readonly name: string,
    readonly account: Wallet,
    chain: LocalChain,
  ) {
    this.book = new RuleBook(chain.provider);
    this.sessions = new SessionClient(chain.engine, chain.provider, this.book);
  }

  say(text: string): void {
    console.log(`${this.name}: ${text}`);
  }

  /** Marks these cells in turn; resolves when the game is over, or at the player's next turn after the last cell. */
  async play(sessionId: bigint, cells: readonly number[]): Promise<void> {
    const left = [...cells];
    const stopped = new AbortController();
    const signal = AbortSignal.any([stopped.signal, ended.signal]);
    const moving: Promise<void>[] = [];
    const errors: unknown[] = [];
    const onChange = (session: SessionView): void => {
      moving.push(
        this.move(session, left, stopped).catch((error: unknown) => {
          errors.push(error);
          ended.abort();
        }),
      );
    };
    await this.sessions.follow(sessionId, { everyMs: EVERY_MS, signal, onChange });
    await Promise.all(moving);
    if (errors.length > 0) throw errors[0];
  }

  private async move(session: SessionView, left: number[], stopped: AbortController): Promise<void> {
    if (session.phase !== "playing") return;
    const rules = await this.book.rulesAt(session.rules, session.callGas);
    const turn = await rules.turn(getBytes(session.state));
    if (turn !== BigInt(session.accounts.indexOf(this.account.address))) return;
    for (let cell = left.shift(); cell !== undefined; cell = left.shift()) {
      if (await this.take(session.sessionId, cell)) return;
    }
    this.say("walks away");
    stopped.abort();
  }

  /** Marks a cell; false if the rules refuse it, which is checked off chain and costs no gas. */
  private async take(sessionId: bigint, cell: number): Promise<boolean> {
    try {
      const { gasUsed } = await this.sessions.play(this.account, sessionId, toBeHex(cell, 1));
      this.say(`takes cell ${cell} for ${gasUsed} gas`);
      return true;
    } catch (error) {
      if (!(error instanceof SdkError) || error.code !== "ILLEGAL_MOVE") throw error;
      this.say(`cannot take cell ${cell}; the refused move costs nothing`);
      return false;
    }
  }

  async expire(sessionId: bigint): Promise<void> {
    await this.sessions.expire(this.account, sessionId);
    this.say("reports the missed move, and the rules decide");
  }

  /** Withdraws and returns the amount owed to the player. */
  async withdraw(): Promise<bigint> {
    const { address } = this.account;
    const owed = await this.sessions.owed(address, BNB);
    await this.sessions.withdraw(this.account, BNB, address);
    return (await this.sessions.owed(address, BNB)) === 0n ? owed : 0n;
  }
}

/** Alice creates a session, and Bob reads its terms before he joins. */
async function open(alice: Player, bob: Player, chain: LocalChain): Promise<bigint> {
  const settings: SessionSettings = {
    setup: "0x",
    players: 2,
    token: BNB,
    stake: WAGER,
    moveSeconds: MOVE_SECONDS,
    lifeSeconds: 1_000 * MOVE_SECONDS,
    invited: [bob.account.address],
  };
  const sessionId = await alice.sessions.create(alice.account, chain.gameId, settings);
  alice.say(`opens session ${sessionId} for ${formatEther(WAGER)} BNB each`);
  const { gameId } = await bob.sessions.view(sessionId);
  if (gameId !== chain.gameId) throw new Error("Bob wants another game");
  await bob.sessions.join(bob.account, sessionId, { stake: WAGER, token: BNB });
  bob.say("joins it");
  return sessionId;
}

/** Prints the payouts by seat; true if they are as expected. */
async function report({ sessions }: Player, sessionId: bigint, expected: readonly bigint[]): Promise<boolean> {
  const payouts = (await sessions.payouts(sessionId, 0)) ?? [];
  const [alice = 0n, bob = 0n] = payouts;
  console.log(`Session ${sessionId} owes Alice ${formatEther(alice)}, Bob ${formatEther(bob)} BNB.`);
  const isRight = payouts.length === expected.length && expected.every((amount, seat) => amount === payouts[seat]);
  if (!isRight) console.log("The chain did not pay as it was played.");
  return isRight;
}

main()
  .then((isRight) => {
    process.exitCode = isRight ? 0 : 1;
  })
  .catch((error: unknown) => {
    console.error(error);
    process.exitCode = 1;
  });
