import { getBytes, type Signer } from "ethers";
import type { StateChannelsAbi } from "../../../protocol/abi/stateChannels";
import type { ErrorName } from "../../../protocol/contractAbi";
import type { ChannelState, SignedClose, SignedState } from "../../../protocol/game/channel";
import { bytesToHex } from "../../../protocol/hex";
import { inTime } from "../../chain/inTime";
import { SdkError } from "../../errors";
import { ANYONE, type Rules } from "../../rules/rules";
import { sleep } from "../../sleep";
import type { ChannelContract } from "./channelContract";
import type { ChannelPhase, ChannelStatus } from "../channelStatus";

/**
 * Each attempt of the guard times out after the challenge period divided by this number, or after `MAX_STEP_MS` if that
 * is shorter.
 */
const STEPS_PER_CHALLENGE = 10;
const MAX_STEP_MS = 60_000;

/** The part of a `ChannelClient` that a dispute uses. */
export interface DisputedClient {
  readonly me: number;
  readonly agreed: SignedState;
  readonly known: readonly ChannelState[];
  readonly signedClose: SignedClose | undefined;
  observe(endpoint: object, phase: ChannelPhase): void;
  stop(): Promise<void>;
}

/** The action that a participant should take next on chain. All times are Unix seconds. */
export type DisputeStep =
  /** The channel is not in dispute. */
  | { readonly kind: "none" }
  /** This participant has a newer state than the disputed one, and must submit it by `deadline`. */
  | { readonly kind: "respond"; readonly deadline: bigint }
  /** All participants have signed to close and no newer state is in dispute, so the close can be submitted. */
  | { readonly kind: "close"; readonly close: SignedClose }
  /** The challenge period is still running, or it is another player's turn. That period or turn ends at `until`. */
  | { readonly kind: "wait"; readonly until: bigint }
  /** This participant may move, and has until `deadline` to do so with `Dispute.play`. */
  | { readonly kind: "move"; readonly state: ChannelState; readonly deadline: bigint }
  /** A player missed the deadline for a move, and the timeout can be submitted. */
  | { readonly kind: "expire"; readonly state: ChannelState }
  /** The dispute can be concluded, which pays out the channel. */
  | { readonly kind: "conclude"; readonly state: ChannelState }
  /** The channel has been paid out, and nothing is left to do. */
  | { readonly kind: "closed" };

/** The on-chain and local data from which a participant's next `DisputeStep` is determined. */
export interface DisputeView {
  /** The channel's status in the contract. */
  readonly status: ChannelStatus;
  /** The timestamp of the latest block, in Unix seconds. */
  readonly time: bigint;
  /** The disputed state, including any moves that were played on chain. */
  readonly state: ChannelState;
  /** The latest state that all participants have signed. */
  readonly agreed: SignedState;
  /** This participant's player number. */
  readonly me: number;
  /** The time limit for each on-chain move, in seconds. */
  readonly challengeSeconds: bigint;
}

/**
 * Determines a participant's next step in a dispute. The result depends only on the arguments, and the chain is not
 * read.
 */
export async function disputeStep(rules: Rules, view: DisputeView): Promise<DisputeStep> {
  const { status, time, state, agreed, me } = view;
  if (status.phase === "closed") return { kind: "closed" };
  if (status.phase !== "disputed" && status.phase !== "playing") return { kind: "none" };
  const isWindowOpen = status.phase === "disputed" && time <= status.deadline;
  if (isWindowOpen && agreed.state.version > status.version) return { kind: "respond", deadline: status.deadline };
  // `deadline` is the last second of the challenge period, so wait until the second after it.
  if (isWindowOpen) return { kind: "wait", until: status.deadline + 1n };
  if (time > status.end || state.gameState === "0x") return { kind: "conclude", state };
  const game = getBytes(state.gameState);
  const outcome = await rules.outcome(game, BigInt(state.balances.length));
  // A signed state with no valid outcome ends the round. Had an on-chain move led to one, the contract would have paid
  // out.
  const isOver = outcome === undefined ? status.phase === "disputed" : outcome.over;
  if (isOver) return { kind: "conclude", state };
  // The first move has the same time limit as later moves, counted from the end of the challenge period.
  const deadline = status.phase === "disputed" ? status.deadline + view.challengeSeconds : status.deadline;
  if (time > deadline) return { kind: "expire", state };
  const turn = await rules.turn(game);
  if (turn === BigInt(me) || turn === ANYONE) return { kind: "move", state, deadline };
  return { kind: "wait", until: deadline + 1n };
}

/**
 * Handles a channel dispute for one participant, through one RPC endpoint.
 *
 * A dispute ends a channel without the other participants' cooperation. One participant submits a signed state, and
 * anyone can replace it with a newer one during the challenge period. An unfinished round then continues on chain, and
 * the contract pays out the channel. Methods throw the errors of `ChannelContract`.
 *
 * @example
 * ```ts
 * const dispute = new Dispute(client, contract, rules, wallet);
 * await dispute.challenge();
 * // Later, after the challenge period:
 * const step = await dispute.step();
 * if (step.kind === "move") await dispute.play(step.state, "0x04");
 * ```
 */
export class Dispute {
  /** The states that resulted from on-chain moves, cached so that they do not have to be recovered from logs. */
  private seen: readonly ChannelState[] = [];
  /** True once a response has reverted because the challenge period is over. */
  private isTooLate = false;

  /**
   * Creates a handler. This does not start a dispute.
   *
   * @param client The participant's `ChannelClient`.
   */
  constructor(
    private readonly client: DisputedClient,
    private readonly contract: ChannelContract,
    private readonly rules: Rules,
    /** Sends and pays for the transactions. It must be the participant's account or signing key. */
    private readonly sender: Signer,
  ) {}

  /** Starts a dispute with the latest state that all participants have signed. The client stops signing permanently. */
  async challenge(): Promise<void> {
    await Promise.all([this.client.stop(), this.contract.challenge(this.sender, this.client.agreed)]);
  }

  /**
   * Reads the chain and returns the next step, without sending a transaction.
   *
   * @throws `STATE_UNKNOWN` if the disputed state is needed and cannot be found.
   */
  async step(): Promise<DisputeStep> {
    const status = await this.contract.status();
    this.client.observe(this.contract, status.phase);
    if (status.phase !== "open" && status.phase !== "disputed" && status.phase !== "playing") {
      return { kind: status.phase === "closed" ? "closed" : "none" };
    }
    const { agreed, known, me, signedClose: close } = this.client;
    // Responding needs only the version numbers, so an RPC endpoint cannot delay it by withholding other data.
    const isStale = status.phase === "disputed" && agreed.state.version > status.version;
    if (isStale && !this.isTooLate) return { kind: "respond", deadline: status.deadline };
    if (close !== undefined && close.version >= status.version) return { kind: "close", close };
    if (status.phase === "open") return { kind: "none" };
    const [time, state] = await Promise.all([
      this.contract.time(),
      this.contract.disputedState(status, [...this.seen, ...known]),
    ]);
    this.seen = [state];
    const { challengeSeconds } = this.contract.channel;
    return disputeStep(this.rules, { status, time, state, agreed, me, challengeSeconds });
  }

  /**
   * Determines the next step and sends its transaction, if the step is `respond`, `close`, `expire` or `conclude`. A
   * `move` is left to the player. The client signs no states while the channel is reported as disputed.
   *
   * @returns The step that was determined.
   */
  async act(): Promise<DisputeStep> {
    const step = await this.step();
    if (step.kind === "respond" && !(await this.respond())) return this.act();
    if (step.kind === "close") await this.close(step.close);
    if (step.kind === "expire") await this.expire(step.state);
    if (step.kind === "conclude") await this.contract.conclude(this.sender, step.state);
    return step;
  }

  /**
   * Makes this participant's move on chain.
   *
   * @param state The state from the `move` step.
   * @param move The move in the game's own encoding, as 0x-prefixed hex.
   */
  async play(state: ChannelState, move: string): Promise<void> {
    const { me } = this.client;
    await this.contract.play(this.sender, state, me, move);
    this.follow(state, await this.rules.play(getBytes(state.gameState), BigInt(me), getBytes(move)));
  }

  /**
   * Calls `act` repeatedly until the channel is closed or the signal is aborted. A `ChannelClient` with the `guard`
   * option already does this.
   *
   * Each attempt times out after a tenth of the challenge period or one minute, whichever is shorter, so an
   * unresponsive endpoint cannot block the loop.
   */
  async guard(options: {
    /** The polling interval, in milliseconds. */
    readonly everyMs: number;
    /** Stops the polling. */
    readonly signal: AbortSignal;
    /** Called with the step after each successful poll. */
    readonly onStep?: (step: DisputeStep) => void;
    /** Called when an attempt fails or times out. The next poll tries again. */
    readonly onError?: (error: unknown) => void;
  }): Promise<void> {
    const { everyMs, signal } = options;
    const stepMs = Math.min(
      MAX_STEP_MS,
      Number(this.contract.channel.challengeSeconds) * (1_000 / STEPS_PER_CHALLENGE),
    );
    while (!signal.aborted) {
      try {
        const step = await inTime(this.act(), stepMs);
        options.onStep?.(step);
        if (step.kind === "closed") return;
      } catch (error) {
        options.onError?.(error);
      }
      await sleep(everyMs, signal);
    }
  }

  /** Submits the latest fully signed state. Returns false if the challenge period is already over. */
  private async respond(): Promise<boolean> {
    try {
      await this.contract.respond(this.sender, this.client.agreed);
    } catch (error) {
      this.isTooLate =
        error instanceof SdkError && error.context.error === ("WindowOver" satisfies ErrorName<StateChannelsAbi>);
      if (!this.isTooLate) throw error;
    }
    return !this.isTooLate;
  }

  /**
   * Submits the cooperative close. Every participant's guard does this, so a failure is ignored if the channel has been
   * closed in the meantime.
   */
  private async close(close: SignedClose): Promise<void> {
    try {
      await this.contract.close(this.sender, close);
    } catch (error) {
      if ((await this.contract.status()).phase !== "closed") throw error;
    }
  }

  private async expire(state: ChannelState): Promise<void> {
    await this.contract.expire(this.sender, state);
    this.follow(state, await this.rules.expire(getBytes(state.gameState)));
  }

  /** Caches the state that results from an on-chain move or timeout. */
  private follow(state: ChannelState, next: Uint8Array | undefined): void {
    if (next !== undefined) this.seen = [{ ...state, gameState: bytesToHex(next) }, ...this.seen];
  }
}
