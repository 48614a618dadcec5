import { ZeroAddress, getAddress, getBytes, type Provider, type Signer, type TransactionReceipt } from "ethers";
import type { FunctionName } from "../../protocol/contractAbi";
import { wordToHex } from "../../protocol/hex";
import { TOKEN_TRANSFER_ERRORS } from "../../protocol/abi/tokenTransferErrors";
import { GAME_REGISTRY } from "../../protocol/abi/gameRegistry";
import { addressOf } from "../chain/addressOf";
import { ContractClient } from "../chain/contractClient";
import { GAME_ENGINE, type GameEngineAbi } from "../../protocol/abi/gameEngine";
import { pause } from "../chain/pause";
import { SdkError } from "../errors";
import type { RuleBook } from "../rules/ruleBook";

/** Terms of a session, which each player accepts by joining. */
export interface SessionTerms {
  /** Options of the game, 0x hex. */
  readonly setup: string;
  readonly players: number;
  /** Token of the stake; the zero address for BNB. */
  readonly token: string;
  /** Stake of each player, in units of the token. */
  readonly stake: bigint;
  readonly moveSeconds: number;
  readonly lifeSeconds: number;
  /** Accounts that may join; empty for anyone. */
  readonly invited: readonly string[];
}

/** The price of joining, as shown to the player. A `SessionView` contains it. */
export type SessionPrice = Pick<SessionTerms, "token" | "stake">;

export type SessionPhase = "none" | "open" | "playing" | "settled" | "voided";

const PHASES: readonly SessionPhase[] = ["none", "open", "playing", "settled", "voided"];

/** Reads of a session that keeps changing, after which a view fails. */
const READ_ATTEMPTS = 10;

/** A session's state in the `GameEngine`. */
export interface SessionView {
  readonly sessionId: bigint;
  readonly phase: SessionPhase;
  readonly gameId: bigint;
  readonly rules: string;
  readonly callGas: bigint;
  readonly token: string;
  readonly stake: bigint;
  readonly seats: number;
  /** Accounts by seat. */
  readonly accounts: readonly string[];
  /** Unix seconds: last second for the next move. */
  readonly deadline: bigint;
  readonly end: bigint;
  /** The game's current state; after the end, its last one. */
  readonly state: string;
}

/** Client of a `GameEngine`. */
export class SessionClient {
  private readonly engine: ContractClient<GameEngineAbi>;

  constructor(
    address: string,
    provider: Provider,
    private readonly rules: RuleBook,
  ) {
    this.engine = new ContractClient(address, GAME_ENGINE, provider, [GAME_REGISTRY, TOKEN_TRANSFER_ERRORS]);
  }

  /** Opens a session and takes its first seat; a stake in a token must be approved first. */
  async create(player: Signer, gameId: bigint, terms: SessionTerms): Promise<bigint> {
    const value = terms.token === ZeroAddress ? terms.stake : 0n;
    const invited = await Promise.all(terms.invited.map((account) => addressOf(account, this.engine.provider)));
    const receipt = await this.engine.write(player, "createGame", [gameId, { ...terms, invited }], value);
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
   * Takes a seat at the price shown to the player; a stake in a token must be approved first. Throws OTHER_TERMS if the
   * session's price differs, since a session number may come from an untrusted source.
   */
  async join(player: Signer, sessionId: bigint, shown: SessionPrice): Promise<void> {
    const { token, stake } = await this.view(sessionId);
    if (stake !== shown.stake || getAddress(token) !== getAddress(shown.token)) {
      throw new SdkError("OTHER_TERMS", { context: { sessionId, token, stake } });
    }
    await this.engine.write(player, "joinGame", [sessionId], token === ZeroAddress ? stake : 0n);
  }

  async leave(player: Signer, sessionId: bigint): Promise<void> {
    await this.engine.write(player, "leaveGame", [sessionId]);
  }

  /**
   * Makes a move. It is checked by the rules off chain first, so an illegal move costs nothing. Throws ILLEGAL_MOVE.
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

  /** Lets the rules decide after a player has missed the deadline for a move. Callable by anyone. */
  async expire(sender: Signer, sessionId: bigint): Promise<void> {
    await this.engine.write(sender, "expireGame", [sessionId]);
  }

  async owed(account: string, token: string): Promise<bigint> {
    return await this.engine.read("owed", [await addressOf(account, this.engine.provider), token]);
  }

  /** Pays out everything that the player is owed in a token. */
  async withdraw(player: Signer, token: string, to: string): Promise<void> {
    await this.engine.write(player, "withdraw", [token, await addressOf(to, this.engine.provider)]);
  }

  /** Reads a session; its parts are never from before and after a move. */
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

  /** Reads again if the session changed meanwhile. Naming a block would fail at endpoints with several nodes. */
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

  /** Payouts by seat; undefined before the end, or if the session was voided. */
  async payouts(sessionId: bigint, fromBlock: number): Promise<readonly bigint[] | undefined> {
    const topics = [GAME_ENGINE.getEvent("SessionSettled").topicHash, wordToHex(sessionId)];
    const [log] = await this.engine.logsBackwards(topics, fromBlock, (logs) => logs.length > 0);
    return log === undefined ? undefined : [...GAME_ENGINE.decodeEventLog("SessionSettled", log).payouts];
  }

  /**
   * Polls a session and reports each change, until it is over or the signal is aborted. It reads the session and not
   * its events, so a dropped connection loses nothing, and a reorg appears as one more change.
   */
  async follow(
    sessionId: bigint,
    options: {
      readonly everyMs: number;
      readonly signal: AbortSignal;
      readonly onChange: (session: SessionView) => void;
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
      await pause(everyMs, signal);
    }
  }
}
