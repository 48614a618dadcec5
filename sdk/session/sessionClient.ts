import { ZeroAddress, getAddress, getBytes, type Provider, type Signer, type TransactionReceipt } from "ethers";
import type { FunctionName } from "../../protocol/contractAbi";
import { wordToHex } from "../../protocol/hex";
import { TOKEN_TRANSFER_ERRORS } from "../../protocol/abi/tokenTransferErrors";
import { GAME_REGISTRY } from "../../protocol/abi/gameRegistry";
import { addressOf } from "../chain/addressOf";
import { ContractClient } from "../chain/contractClient";
import { GAME_ENGINE, type GameEngineAbi } from "../../protocol/abi/gameEngine";
import { SdkError } from "../errors";
import type { RuleBook } from "../rules/ruleBook";
import { withContracts } from "../receivers/receiverRule";
import { checkReceiver } from "../receivers/requireReceiver";
import { sleep } from "../sleep";

/** The settings of a game session on layer 1. The creator chooses them, and other players accept them by joining. */
export interface SessionSettings {
  /** Game-specific options, as 0x-prefixed hex. Pass `0x` for the game's defaults. */
  readonly setup: string;
  /** The number of players, including the creator, from 1 to 16. */
  readonly players: number;
  /** The address of the ERC-20 token that wagers are paid in, or the zero address for BNB. */
  readonly token: string;
  /** Each player's wager, in the token's smallest unit. It may be 0. */
  readonly stake: bigint;
  /** The time limit for each move, in seconds. */
  readonly moveSeconds: number;
  /**
   * The maximum duration of the game, in seconds. It must be between the contract's `MIN_MOVES_IN_LIFE` times
   * `moveSeconds` and its `MAX_LIFE_SECONDS`. If the game reaches this limit, all wagers are refunded.
   */
  readonly lifeSeconds: number;
  /** The addresses or names of the invited players, one for each other seat. Leave it empty to let anyone join. */
  readonly invited: readonly string[];
}

/** The token and wager that a player agreed to pay for joining. A `SessionView` can be used as this type. */
export type SessionPrice = Pick<SessionSettings, "token" | "stake">;

/**
 * The stage of a session:
 * - `none`: no session has this ID.
 * - `open`: players can join and leave.
 * - `playing`: all seats are taken, and the game is in progress.
 * - `settled`: the game is over, and the pot was divided according to its outcome.
 * - `voided`: the session ended without an outcome, and all wagers were refunded.
 */
export type SessionPhase = "none" | "open" | "playing" | "settled" | "voided";

const PHASES: readonly SessionPhase[] = ["none", "open", "playing", "settled", "voided"];

/** The number of attempts to read a consistent snapshot of a session that keeps changing, after which `view` fails. */
const READ_ATTEMPTS = 10;
/** An upper bound for the number of blocks that have the same timestamp. */
const MAX_BLOCKS_PER_SECOND = 500;

/** A snapshot of a session in the `GameEngine` contract. */
export interface SessionView {
  /** The session's ID. */
  readonly sessionId: bigint;
  /** The stage that the session is in. */
  readonly phase: SessionPhase;
  /** The game's ID in `GameRegistry`. */
  readonly gameId: bigint;
  /** The address of the rules contract. */
  readonly rules: string;
  /** The gas limit for each call to the rules. */
  readonly callGas: bigint;
  /** The address of the token that wagers are paid in, or the zero address for BNB. */
  readonly token: string;
  /** Each player's wager, in the token's smallest unit. */
  readonly stake: bigint;
  /** The number of players that the game needs. */
  readonly seats: number;
  /** The addresses of the players who have joined, in seat order. */
  readonly accounts: readonly string[];
  /** The last Unix second in which the next move can be made. */
  readonly deadline: bigint;
  /** The last Unix second of the session, which is its start time plus `lifeSeconds`. */
  readonly end: bigint;
  /** The current game state in hex, or the final state once the session has ended. */
  readonly state: string;
}

/**
 * A client for the `GameEngine` contract, which runs games on layer 1 with one transaction per move.
 *
 * Each write is sent and paid for by the signer that you pass, and resolves once it is mined. Methods throw
 * `CHAIN_REVERTED` if the contract reverts, `CHAIN_UNFUNDED` if the sender cannot pay for the transaction, and
 * `CHAIN_FAILED` if the RPC request fails.
 *
 * @example
 * ```ts
 * const sessions = new SessionClient(engineAddress, provider, new RuleBook(provider));
 * const sessionId = await sessions.create(alice, gameId, terms);
 * await sessions.join(bob, sessionId, { token: terms.token, stake: terms.stake });
 * await sessions.play(alice, sessionId, "0x04");
 * ```
 */
export class SessionClient {
  private readonly engine: ContractClient<GameEngineAbi>;

  /**
   * Creates a client.
   *
   * @param address The address of the `GameEngine` contract.
   * @param rules Loads each game's rules, so that moves can be checked before they are sent.
   */
  constructor(
    address: string,
    provider: Provider,
    private readonly rules: RuleBook,
  ) {
    this.engine = new ContractClient(address, GAME_ENGINE, provider, [GAME_REGISTRY, TOKEN_TRANSFER_ERRORS]);
  }

  /**
   * Creates a session, takes seat 0, and pays the wager. Approve the engine first if the wager is in a token.
   *
   * @returns The ID of the new session.
   */
  async create(player: Signer, gameId: bigint, settings: SessionSettings): Promise<bigint> {
    const value = settings.token === ZeroAddress ? settings.stake : 0n;
    const invited = await Promise.all(settings.invited.map((account) => addressOf(account, this.engine.provider)));
    const receipt = await this.engine.write(player, "createGame", [gameId, { ...settings, invited }], { value });
    for (const log of receipt.logs) {
      if (log.address.toLowerCase() !== this.engine.address.toLowerCase()) continue;
      const event = GAME_ENGINE.parseLog(log);
      if (event?.name === "SessionCreated") return event.args.sessionId;
    }
    throw new SdkError("CHAIN_FAILED", {
      context: { method: "createGame" satisfies FunctionName<GameEngineAbi>, transaction: receipt.hash },
    });
  }

  /**
   * Takes a seat and pays the wager. The game starts when the last seat is taken. Approve the engine first if the wager
   * is in a token.
   *
   * @param shown The token and wager that the player agreed to. They are checked because a session ID may come from an
   *   untrusted source.
   * @throws `TERMS_CHANGED` if the session has a different token or wager. No transaction is sent in that case.
   */
  async join(player: Signer, sessionId: bigint, shown: SessionPrice): Promise<void> {
    const { token, stake } = await this.view(sessionId);
    if (stake !== shown.stake || getAddress(token) !== getAddress(shown.token)) {
      throw new SdkError("TERMS_CHANGED", { context: { sessionId, token, stake } });
    }
    await this.engine.write(player, "joinGame", [sessionId], { value: token === ZeroAddress ? stake : 0n });
  }

  /** Leaves a session that has not started yet. The player can then collect the wager with `withdraw`. */
  async leave(player: Signer, sessionId: bigint): Promise<void> {
    await this.engine.write(player, "leaveGame", [sessionId]);
  }

  /**
   * Makes a move. The move is checked against the rules off chain first, so an illegal move costs no gas.
   *
   * @param move The move in the game's own encoding, as 0x-prefixed hex.
   * @throws `ILLEGAL_MOVE` if the rules reject the move. Also throws the errors of `RuleBook.rulesAt`.
   */
  async play(player: Signer, sessionId: bigint, move: string): Promise<TransactionReceipt> {
    const session = await this.view(sessionId);
    const account = (await player.getAddress()).toLowerCase();
    const seat = session.accounts.findIndex((each) => each.toLowerCase() === account);
    if (session.phase === "playing" && seat >= 0) {
      const rules = await this.rules.rulesAt(session.rules, session.callGas);
      const next = await rules.play(getBytes(session.state), BigInt(seat), getBytes(move));
      if (next === undefined) throw new SdkError("ILLEGAL_MOVE", { context: { sessionId, seat, move } });
    }
    return this.engine.write(player, "playGame", [sessionId, move]);
  }

  /**
   * Reports that a player has missed the deadline for a move, so that the game's rules decide what happens. If the
   * rules make no decision, or the session has reached its end, all wagers are refunded. Anyone can call this.
   */
  async expire(sender: Signer, sessionId: bigint): Promise<void> {
    await this.engine.write(sender, "expireGame", [sessionId]);
  }

  /**
   * Returns the amount of a token that an address or name can collect with `withdraw`, such as winnings and refunds.
   * Pass the zero address as `token` for BNB.
   */
  async owed(account: string, token: string): Promise<bigint> {
    return await this.engine.read("owed", [await addressOf(account, this.engine.provider), token]);
  }

  /**
   * Sends everything that the engine owes to `player` in a token to the address or name `to`.
   *
   * @throws `NOT_A_RECEIVER` if `to` would lose the payment.
   */
  async withdraw(player: Signer, token: string, to: string): Promise<void> {
    const { address, provider: chain } = this.engine;
    const receiver = await addressOf(to, chain);
    await checkReceiver(receiver, { chain, contracts: withContracts({ GameEngine: address, token }) });
    await this.engine.write(player, "withdraw", [token, receiver]);
  }

  /**
   * Reads a consistent snapshot of a session. If the session changes between the underlying calls, it is read again.
   *
   * @throws `CHAIN_FAILED` if the session changes during each of ten attempts.
   */
  async view(sessionId: bigint): Promise<SessionView> {
    const { session, accounts, state } = await this.readParts(sessionId);
    const phase = PHASES[Number(session.phase)];
    if (phase === undefined) throw new SdkError("CHAIN_FAILED", { context: { phase: session.phase } });
    const { gameId, rules, callGas, token, stake, deadline, end } = session;
    const seats = Number(session.players);
    return {
      sessionId,
      phase,
      gameId,
      rules,
      callGas,
      token,
      stake,
      seats,
      accounts: [...accounts],
      deadline,
      end,
      state,
    };
  }

  /**
   * Reads a session with its players and state, and retries if the session changed between the calls. Pinning the calls
   * to one block is not an option, because that can fail on RPC endpoints that are backed by several nodes.
   */
  private async readParts(sessionId: bigint) {
    const read = <Name extends "sessionOf" | "accountsOf" | "stateOf">(method: Name) =>
      this.engine.read(method, [sessionId]);
    let session = await read("sessionOf");
    for (let attempt = 0; attempt < READ_ATTEMPTS; attempt++) {
      const [accounts, state] = await Promise.all([read("accountsOf"), read("stateOf")]);
      const before = session;
      session = await read("sessionOf");
      if (String(session) === String(before)) return { session, accounts, state };
    }
    throw new SdkError("CHAIN_FAILED", {
      context: { method: "sessionOf" satisfies FunctionName<GameEngineAbi>, sessionId },
    });
  }

  /**
   * Reads a session's payouts from its `SessionSettled` event.
   *
   * @param fromBlock The earliest block to search.
   * @returns The payouts in seat order, or `undefined` if no event is found, as for a running or voided session.
   */
  async payouts(sessionId: bigint, fromBlock: number): Promise<readonly bigint[] | undefined> {
    const { phase, endedAt } = await this.engine.read("sessionOf", [sessionId]);
    if (PHASES[Number(phase)] !== "settled") return undefined;
    const topics = [GAME_ENGINE.getEvent("SessionSettled").topicHash, wordToHex(sessionId)];
    const toBlock = await this.engine.blockAt(endedAt);
    const oldest = Math.max(fromBlock, toBlock - MAX_BLOCKS_PER_SECOND);
    const [log] = await this.engine.logs({ topics, fromBlock: oldest, toBlock, until: (page) => page.length > 0 });
    return log === undefined ? undefined : [...GAME_ENGINE.decodeEventLog("SessionSettled", log).payouts];
  }

  /**
   * Polls a session until it is settled or voided, or until the signal is aborted.
   *
   * This reads the contract's state instead of its events. A dropped connection therefore cannot leave you with a stale
   * state, and a reorg appears as one more change. States that occur between two polls are skipped.
   */
  async follow(
    sessionId: bigint,
    options: {
      /** The polling interval, in milliseconds. */
      readonly everyMs: number;
      /** Stops the polling. */
      readonly signal: AbortSignal;
      /** Called with the first snapshot, and then whenever the snapshot changes. */
      readonly onChange: (session: SessionView) => void;
      /** Called when a poll fails or `onChange` throws. Polling continues. */
      readonly onError?: (error: unknown) => void;
    },
  ): Promise<void> {
    const { everyMs, signal } = options;
    let last = "";
    while (!signal.aborted) {
      try {
        const session = await this.view(sessionId);
        const seen = JSON.stringify(session, (_, value: unknown) => (typeof value === "bigint" ? `${value}` : value));
        if (seen !== last) options.onChange(session);
        last = seen;
        if (session.phase === "settled" || session.phase === "voided") return;
      } catch (error) {
        options.onError?.(error);
      }
      await sleep(everyMs, signal);
    }
  }
}
