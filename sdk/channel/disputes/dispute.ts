import { getBytes, type Signer } from "ethers";
import type { StateChannelsAbi } from "../../../protocol/abi/stateChannels";
import type { ErrorName } from "../../../protocol/contractAbi";
import type { ChannelState, SignedClose, SignedState } from "../../../protocol/game/channel";
import { bytesToHex } from "../../../protocol/hex";
import { inTime } from "../../chain/inTime";
import { pause } from "../../chain/pause";
import { SdkError } from "../../errors";
import { ANYONE, type Rules } from "../../rules/rules";
import type { ChannelContract } from "./channelContract";
import type { ChannelPhase, ChannelStatus } from "../channelStatus";

/** Longest time for a step of the guard, as a part of the challenge time and in total. */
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

/** The next step in a dispute. */
export type DisputeStep =
  /** The channel is not in dispute. */
  | { readonly kind: "none" }
  /** This participant has a newer state than the disputed one, and must submit it before the deadline. */
  | { readonly kind: "answer"; readonly deadline: bigint }
  /** All have signed to close, and no newer state is in dispute. */
  | { readonly kind: "close"; readonly close: SignedClose }
  /** Nothing can be done before this second, or another player has the turn. */
  | { readonly kind: "wait"; readonly until: bigint }
  /** It is this participant's turn, until the deadline. */
  | { readonly kind: "move"; readonly state: ChannelState; readonly deadline: bigint }
  /** The move was not played in time. */
  | { readonly kind: "expire"; readonly state: ChannelState }
  /** The channel can be paid out. */
  | { readonly kind: "conclude"; readonly state: ChannelState }
  | { readonly kind: "closed" };

export interface DisputeView {
  readonly status: ChannelStatus;
  /** Timestamp of the latest block, in unix seconds. */
  readonly time: bigint;
  /** The disputed state after the moves played on chain. */
  readonly state: ChannelState;
  /** The newest state signed by all. */
  readonly agreed: SignedState;
  readonly me: number;
  /** Time limit of each move on chain. */
  readonly challengeSeconds: bigint;
}

/** Decides a participant's next step in a dispute, from its arguments alone. */
export async function disputeStep(rules: Rules, view: DisputeView): Promise<DisputeStep> {
  const { status, time, state, agreed, me } = view;
  if (status.phase === "closed") return { kind: "closed" };
  if (status.phase !== "disputed" && status.phase !== "playing") return { kind: "none" };
  const isWindowOpen = status.phase === "disputed" && time <= status.deadline;
  if (isWindowOpen && agreed.state.version > status.version) return { kind: "answer", deadline: status.deadline };
  // `deadline` is the last second of the window.
  if (isWindowOpen) return { kind: "wait", until: status.deadline + 1n };
  if (time > status.end || state.gameState === "0x") return { kind: "conclude", state };
  const game = getBytes(state.gameState);
  const outcome = await rules.outcome(game, BigInt(state.balances.length));
  // A signed state that cannot be decided ends the round. After a move on chain, the contract has paid already.
  const isOver = outcome === undefined ? status.phase === "disputed" : outcome.over;
  if (isOver) return { kind: "conclude", state };
  // The first move has as much time as every other, counted from the end of the window.
  const deadline = status.phase === "disputed" ? status.deadline + view.challengeSeconds : status.deadline;
  if (time > deadline) return { kind: "expire", state };
  const turn = await rules.turn(game);
  if (turn === BigInt(me) || turn === ANYONE) return { kind: "move", state, deadline };
  return { kind: "wait", until: deadline + 1n };
}

/** Takes a participant through a dispute of its channel, over one endpoint of the chain. */
export class Dispute {
  /** States after moves on chain, as far as they are known without logs. */
  private seen: readonly ChannelState[] = [];
  /** True once the contract has refused an answer because the window is over. */
  private isTooLate = false;

  constructor(
    private readonly client: DisputedClient,
    private readonly contract: ChannelContract,
    private readonly rules: Rules,
    /** Sends and pays for the transactions: the participant's account or key. */
    private readonly sender: Signer,
  ) {}

  /** Opens a dispute with the newest state signed by all; the client signs nothing afterwards. */
  async challenge(): Promise<void> {
    await Promise.all([this.client.stop(), this.contract.challenge(this.sender, this.client.agreed)]);
  }

  /** Reads the chain and returns the next step. */
  async step(): Promise<DisputeStep> {
    const status = await this.contract.status();
    this.client.observe(this.contract, status.phase);
    if (status.phase !== "open" && status.phase !== "disputed" && status.phase !== "playing") {
      return { kind: status.phase === "closed" ? "closed" : "none" };
    }
    const { agreed, known, me, signedClose: close } = this.client;
    // An answer needs the versions alone: nothing that an endpoint may withhold can delay it.
    const isStale = status.phase === "disputed" && agreed.state.version > status.version;
    if (isStale && !this.isTooLate) return { kind: "answer", deadline: status.deadline };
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
   * Takes the next step unless it is a move, which is the player's choice: answers a stale challenge, submits a
   * closing, expires a missed move, or concludes. The client signs nothing once it has seen a dispute. Returns the step.
   */
  async act(): Promise<DisputeStep> {
    const step = await this.step();
    if (step.kind === "answer" && !(await this.answer())) return this.act();
    if (step.kind === "close") await this.close(step.close);
    if (step.kind === "expire") await this.expire(step.state);
    if (step.kind === "conclude") await this.contract.conclude(this.sender, step.state);
    return step;
  }

  /** Plays a move on chain. */
  async play(state: ChannelState, move: string): Promise<void> {
    const { me } = this.client;
    await this.contract.play(this.sender, state, me, move);
    this.follow(state, await this.rules.play(getBytes(state.gameState), BigInt(me), getBytes(move)));
  }

  /**
   * Polls the channel and calls `act`, until the channel is closed or the signal is aborted. Errors are reported to
   * `onError` and the step is tried again at the next poll, also if an endpoint does not answer at all.
   */
  async guard(options: {
    readonly everyMs: number;
    readonly signal: AbortSignal;
    readonly onStep?: (step: DisputeStep) => void;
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
      await pause(everyMs, signal);
    }
  }

  /** Submits the newest state; false if the window is over. */
  private async answer(): Promise<boolean> {
    try {
      await this.contract.answer(this.sender, this.client.agreed);
    } catch (error) {
      this.isTooLate =
        error instanceof SdkError && error.context.error === ("WindowOver" satisfies ErrorName<StateChannelsAbi>);
      if (!this.isTooLate) throw error;
    }
    return !this.isTooLate;
  }

  /** Submits a closing. Each participant's guard does, so it is no failure if another one was faster. */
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

  /** Remembers the state after a move on chain. */
  private follow(state: ChannelState, next: Uint8Array | undefined): void {
    if (next !== undefined) this.seen = [{ ...state, gameState: bytesToHex(next) }, ...this.seen];
  }
}
