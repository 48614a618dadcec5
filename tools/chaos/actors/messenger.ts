import { setTimeout as delay } from "node:timers/promises";
import { hexlify, parseEther, type Contract } from "ethers";
import { interoperableAddress } from "../../../protocol/crosschain/message";
import { Random } from "../../../test/support/random";
import type { LocalChain, LocalNetwork } from "../../../devnet/network";
import type { LinkedToken } from "../../../devnet/tokens";
import type { Tokens } from "../network";
import type { Actor, Call } from "./actor";
import { deployMock } from "../mocks";

/** Mean time between two messages from one chain. */
const PACE_MS = 900;
const MAX_CONCURRENT = 5;
const RECLAIM_LOOK_MS = 4_000;
/** The first byte of a payload that the receiver accepts. */
const ACCEPT = 0;
/** The first byte of a payload that makes the receiver revert. */
const REVERT = 1;
const PAYLOAD_BYTES = 24;

/** One contract per chain that receives plain messages and counts the executions of each. */
export interface Receivers {
  readonly home: Contract;
  readonly remote: Contract;
}

export async function deployReceivers({ home, remote }: LocalNetwork): Promise<Receivers> {
  const [atHome, atRemote] = await Promise.all([home, remote].map((chain) => deployMock(chain, "ReceiverMock")));
  return { home: atHome as Contract, remote: atRemote as Contract };
}

/** Sends messages in both directions, and counts failures to send. */
export class Messenger {
  rejected = 0;
  reclaimed = 0;

  constructor(
    private readonly network: LocalNetwork,
    private readonly tokens: Tokens,
    private readonly receivers: Receivers,
    private readonly actors: { readonly home: Actor; readonly remote: Actor; readonly reclaimer: Actor },
    private readonly seed: number,
  ) {}

  async run(signal: AbortSignal): Promise<void> {
    const { home, remote } = this.network;
    await Promise.all([
      this.talk(home, remote, new Random(this.seed), signal),
      this.talk(remote, home, new Random(this.seed + 1), signal),
      this.takeBack(signal),
    ]);
  }

  private async talk(from: LocalChain, to: LocalChain, random: Random, signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      try {
        const actor = from === this.network.home ? this.actors.home : this.actors.remote;
        const calls: Call[] = [];
        for (let left = 1 + random.below(MAX_CONCURRENT); left > 0; left--) {
          calls.push(await this.message(from, to, random));
        }
        await actor.sendAll(calls, signal);
      } catch {
        this.rejected += 1;
      }
      await delay(random.below(2 * PACE_MS), undefined, { signal }).catch(() => undefined);
    }
  }

  /**
   * Returns a random call: a bridge transfer of `gold`, a bridge transfer of `frost` that will fail, or a plain message
   * that its receiver either accepts or reverts.
   */
  private async message(from: LocalChain, to: LocalChain, random: Random): Promise<Call> {
    const atHome = from === this.network.home;
    const kind = random.below(10);
    const plain = random.bytes(PAYLOAD_BYTES);
    if (kind < 6 || (!atHome && kind === 6)) return this.bridgeToken(this.tokens.gold, from, to);
    if (kind === 6) return this.bridgeToken(this.tokens.frost, from, to);
    plain[0] = (kind === 9 ? REVERT : ACCEPT) as number;
    const { gateway } = from.deployment;
    const target = atHome ? this.receivers.remote : this.receivers.home;
    const recipient = interoperableAddress(BigInt(to.node.chainId), await target.getAddress());
    const data = gateway.interface.encodeFunctionData("sendMessage", [recipient, hexlify(plain), []]);
    return { to: await gateway.getAddress(), data };
  }

  private async bridgeToken(token: LinkedToken, from: LocalChain, to: LocalChain): Promise<Call> {
    const atHome = from === this.network.home;
    const qsc = atHome ? token.home : token.remote;
    const receiver = atHome ? this.actors.remote.address : this.actors.home.address;
    const recipient = interoperableAddress(BigInt(to.node.chainId), receiver);
    const data = qsc.interface.encodeFunctionData("qcpExchange", [recipient, parseEther("1")]);
    return { to: await qsc.getAddress(), data };
  }

  private async takeBack(signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      await this.reclaimAll(signal).catch(() => undefined);
      await delay(RECLAIM_LOOK_MS, undefined, { signal }).catch(() => undefined);
    }
  }

  /**
   * Reclaims the bridge transfers that have failed permanently. Returns how many transfers were still unreclaimed when
   * the call started.
   */
  async reclaimAll(signal: AbortSignal): Promise<number> {
    const { frost } = this.tokens;
    const [exchanged, reclaimed] = await Promise.all([
      frost.home.queryFilter(frost.home.filters.Exchanged()),
      frost.home.queryFilter(frost.home.filters.Reclaimed()),
    ]);
    const done = new Set(reclaimed.map(({ args }) => args.sendId));
    let left = 0;
    for (const { args } of exchanged) {
      if (done.has(args.sendId)) continue;
      left += 1;
      if ((await this.network.home.deployment.gateway.statusOf(args.sendId)) !== FAILED_FINAL) continue;
      const data = frost.home.interface.encodeFunctionData("qcpReclaim", [args.sendId]);
      await this.actors.reclaimer.send({ to: await frost.home.getAddress(), data }, signal);
      this.reclaimed += 1;
    }
    return left;
  }
}

/** The value that `IOutbox.statusOf` returns for a message that has failed permanently. */
const FAILED_FINAL = 4n;
