import { setTimeout as delay } from "node:timers/promises";
import type { Contract } from "ethers";
import { interoperableAddress } from "../../../protocol/crosschain/message";
import { within } from "../../../runtime/async/abort";
import { ATTRIBUTES } from "../../../protocol/abi/attributes";
import type { Fault } from "../../../test/support/endpoints/faultyEndpoint";
import { LOCAL_LANE_LIMITS } from "../../../deploy/parameters/lanes";
import type { LocalChain, LocalNetwork } from "../../../devnet/network";
import type { Actor, Call } from "./actor";
import type { Endpoints } from "../endpoints";
import { deployMock } from "../mocks";
import type { ChainName } from "../schedule";
import type { Stranger } from "./stranger";

/** Time limit for filling the lanes. Deliveries are unblocked afterwards, whether or not the lanes were filled. */
const TIMEOUT_MS = 240_000;
const POLL_MS = 500;
/** Messages per transaction. `BURST_GAS` is that transaction's gas limit. */
const BURST = 128;
const BURST_GAS = 8_000_000n;
/** Number of pending acknowledgments to create, each for a single message. */
const RESULTS = 256;
/**
 * Messages per block that are then delivered one at a time. Each such delivery must include the leaves of all later
 * messages.
 */
const SINGLES = 64;
const CHEAP_GAS = 20_000n;

/** The numbers of undelivered messages and of pending acknowledgments, summed over both lanes. */
export interface Waiting {
  readonly messages: number;
  readonly results: number;
}

interface LaneEnd {
  readonly chain: LocalChain;
  readonly actor: Actor;
  /** Contract that sends many messages in one transaction. */
  readonly burst: Contract;
  /** Recipient that accepts every message. */
  readonly recipient: string;
}

/** Fills the lanes in both directions while the RPC endpoints reject the relayers' delivery transactions. */
export class LaneFiller {
  /** The backlog at the moment when the most messages were waiting. */
  peak: Waiting = { messages: 0, results: 0 };

  private constructor(
    private readonly home: LaneEnd,
    private readonly remote: LaneEnd,
    private readonly endpoints: Endpoints,
    private readonly stranger: Stranger,
  ) {}

  static async prepare(
    { home, remote }: LocalNetwork,
    actors: { readonly home: Actor; readonly remote: Actor },
    endpoints: Endpoints,
    stranger: Stranger,
  ): Promise<LaneFiller> {
    const sideOf = async (chain: LocalChain, actor: Actor): Promise<LaneEnd> => {
      const burst = await deployMock(chain, "BurstSenderMock");
      const recipient = await deployMock(chain, "RecipientMock");
      return { chain, actor, burst, recipient: await recipient.getAddress() };
    };
    const sides = await Promise.all([sideOf(home, actors.home), sideOf(remote, actors.remote)]);
    return new LaneFiller(...sides, endpoints, stranger);
  }

  /**
   * Blocks deliveries and sends messages until both lanes are full at the same time, with acknowledgments also pending.
   */
  async fill(signal: AbortSignal): Promise<void> {
    const { home, remote } = this;
    const held = await Promise.all([home, remote].map(({ chain }) => this.hold(chain)));
    try {
      await within(TIMEOUT_MS, signal, async (limited) => {
        // If single deliveries are slow, settle for fewer acknowledgments, because filling both lanes matters more.
        const results = within(TIMEOUT_MS / 2, limited, (half) => this.leaveResults(half)).catch(() => undefined);
        await Promise.all([this.pack(home, remote, limited), results]);
        while (!(await this.isFull())) {
          await Promise.all([this.pack(home, remote, limited), this.pack(remote, home, limited)]);
        }
      });
    } finally {
      for (const release of held) release();
    }
  }

  private async hold({ name, deployment }: LocalChain): Promise<() => void> {
    const to = await deployment.gateway.getAddress();
    const rejection: Fault = {
      kind: "error",
      method: "eth_sendRawTransaction",
      to,
      code: -32_005,
      message: "limit exceeded",
    };
    return this.endpoints.disturbAll(name as ChainName, rejection);
  }

  /**
   * Sends messages and delivers them one at a time on the home chain, so that hundreds of acknowledgments are pending
   * there.
   */
  private async leaveResults(signal: AbortSignal): Promise<void> {
    const { home, remote } = this;
    for (let sent = 0; sent < RESULTS; sent += SINGLES) {
      await this.orPause(this.send(remote, home, SINGLES, signal), signal);
    }
    const { outSeq } = await remote.chain.deployment.gateway.laneState(home.chain.node.chainId);
    await this.stranger.deliver(remote.chain, home.chain, outSeq, signal);
  }

  /**
   * Sends messages until the outbox is full. The first has the maximum payload size, and its delivery must also include
   * the leaves of all later messages.
   */
  private async pack(from: LaneEnd, to: LaneEnd, signal: AbortSignal): Promise<void> {
    const payload = `0x${"ff".repeat(Number(LOCAL_LANE_LIMITS.maxBytes))}`;
    if ((await this.freePlaces(from, to)) > BURST) await this.send(from, to, 1, signal, payload);
    for (;;) {
      const free = await this.freePlaces(from, to);
      if (free === 0) return;
      // Other senders also use the lane, and a transaction reverts entirely if its messages do not all fit.
      await this.orPause(this.send(from, to, free, signal), signal);
    }
  }

  /** Waits for a send, and pauses briefly if it fails, so that the caller can read the lane's state and retry. */
  private async orPause(sending: Promise<void>, signal: AbortSignal): Promise<void> {
    await sending.catch(() => delay(POLL_MS, undefined, { signal }));
    signal.throwIfAborted();
  }

  private async send(from: LaneEnd, to: LaneEnd, count: number, signal: AbortSignal, payload = "0x"): Promise<void> {
    const recipient = interoperableAddress(BigInt(to.chain.node.chainId), to.recipient);
    const attributes = [ATTRIBUTES.encodeFunctionData("gasLimit", [CHEAP_GAS])];
    const gateway = await from.chain.deployment.gateway.getAddress();
    const address = await from.burst.getAddress();
    const calls: Call[] = [];
    for (let left = count; left > 0; left -= BURST) {
      const values = [gateway, recipient, payload, attributes, Math.min(left, BURST)];
      calls.push({ to: address, data: from.burst.interface.encodeFunctionData("send", values), gasLimit: BURST_GAS });
    }
    await from.actor.sendAll(calls, signal);
  }

  /** Returns the number of messages that the lane still accepts. */
  private async freePlaces(from: LaneEnd, to: LaneEnd): Promise<number> {
    const { gateway } = from.chain.deployment;
    const { outSeq, ackSeq } = await gateway.laneState(to.chain.node.chainId);
    return Number((await gateway.MAX_IN_FLIGHT()) - (outSeq - ackSeq));
  }

  private async isFull(): Promise<boolean> {
    const { home, remote } = this;
    let messages = 0n;
    let results = 0n;
    for (const [from, to] of [
      [home.chain, remote.chain],
      [remote.chain, home.chain],
    ] as const) {
      const { outSeq, ackSeq } = await from.deployment.gateway.laneState(to.node.chainId);
      const { inSeq } = await to.deployment.gateway.laneState(from.node.chainId);
      messages += outSeq - inSeq;
      results += inSeq - ackSeq;
    }
    if (messages > this.peak.messages) this.peak = { messages: Number(messages), results: Number(results) };
    return (await this.freePlaces(home, remote)) === 0 && (await this.freePlaces(remote, home)) === 0;
  }
}
