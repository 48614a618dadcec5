import { setTimeout as delay } from "node:timers/promises";
import type { LocalChain, LocalChains } from "../../../devnet/network";
import { usageOf, type Usage } from "../processTree";
import type { Contestant } from "./contestant";
import { delaysOf, messagesOf, sumOf, type Observation, type RelayTransaction, type SentMessage } from "./figures";
import type { RequestMeter } from "./requestMeter";

const POLL_MS = 250;
const TIMEOUT_MS = 240_000;

/** Sends a contestant's messages, and observes what its relayers do with them. */
export class Route {
  readonly sent: SentMessage[] = [];
  readonly transactions: RelayTransaction[] = [];
  /** The last block that was read, by chain. */
  private readonly readTo = new Map<LocalChain, number>();

  private constructor(
    readonly contestant: Contestant,
    private readonly chains: LocalChains,
    private readonly meter: RequestMeter,
  ) {}

  static async open(contestant: Contestant, chains: LocalChains, meter: RequestMeter): Promise<Route> {
    const route = new Route(contestant, chains, meter);
    for (const chain of [chains.home, chains.remote]) route.readTo.set(chain, await chain.provider.getBlockNumber());
    return route;
  }

  get delivered(): number {
    return messagesOf(this.transactions, "delivery");
  }

  /** The number of messages for which nothing is left to do. */
  get completed(): number {
    return this.contestant.hasAcknowledgments ? messagesOf(this.transactions, "acknowledgment") : this.delivered;
  }

  async send(count: number, { isUrgent = false } = {}): Promise<void> {
    const receipts = await this.contestant.send(count, isUrgent);
    const remoteBlock = await this.chains.remote.provider.getBlockNumber();
    const gas = sumOf(receipts.map(({ gasUsed }) => Number(gasUsed))) / count;
    this.sent.push(...Array.from({ length: count }, () => ({ gas, remoteBlock })));
  }

  /** Follows both chains until a condition holds. */
  async until(what: string, isDone: () => boolean, timeoutMs = TIMEOUT_MS): Promise<void> {
    const deadline = performance.now() + timeoutMs;
    for (await this.follow(); !isDone(); await this.follow()) {
      if (performance.now() > deadline) throw new Error(`timed out after ${timeoutMs / 1_000} s waiting for ${what}`);
      await delay(POLL_MS);
    }
  }

  /** Follows both chains for some time. */
  pause(milliseconds: number): Promise<void> {
    const end = performance.now() + milliseconds;
    return this.until("a pause", () => performance.now() >= end, Infinity);
  }

  /** Runs a phase, and returns what happened meanwhile. */
  async observe(phase: () => Promise<void>): Promise<Observation> {
    await this.follow();
    const { processes } = this.contestant;
    const firstRequest = this.meter.requests.length;
    const firstMessage = this.sent.length;
    const firstTransaction = this.transactions.length;
    const began = performance.now();
    const before = processes.map(({ pid }) => usageOf(pid));
    await phase();
    await this.follow();
    const after = processes.map(({ pid }) => usageOf(pid));
    const total = (usages: readonly Usage[], field: keyof Usage): number => sumOf(usages.map((each) => each[field]));
    const names = new Set(processes.map(({ name }) => name));
    return {
      seconds: (performance.now() - began) / 1_000,
      processes: processes.length,
      requests: this.meter.requests.slice(firstRequest).filter(({ process }) => names.has(process)),
      cpuSeconds: total(after, "cpuSeconds") - total(before, "cpuSeconds"),
      writtenBytes: total(after, "writtenBytes") - total(before, "writtenBytes"),
      memoryMegabytes: total(after, "memoryMegabytes"),
      sent: this.sent.slice(firstMessage),
      transactions: this.transactions.slice(firstTransaction),
      delays: delaysOf(this.sent, this.transactions).slice(firstMessage),
    };
  }

  /** Records the relayers' transactions in the blocks that are new. */
  private async follow(): Promise<void> {
    for (const process of this.contestant.processes) process.requireRunning();
    for (const [chain, readTo] of this.readTo) {
      const latest = await chain.provider.getBlockNumber();
      for (let number = readTo + 1; number <= latest; number++) await this.readBlock(chain, number);
      this.readTo.set(chain, latest);
    }
  }

  private async readBlock({ provider }: LocalChain, number: number): Promise<void> {
    const block = await provider.getBlock(number, true);
    if (block === null) throw new Error(`block ${number} is missing`);
    for (const { from, hash } of block.prefetchedTransactions) {
      if (!this.contestant.senders.includes(from.toLowerCase())) continue;
      const receipt = await provider.getTransactionReceipt(hash);
      if (receipt === null) throw new Error(`the receipt of ${hash} is missing`);
      const purpose = this.contestant.purposeOf(receipt);
      this.transactions.push({
        ...purpose,
        block: number,
        gas: Number(receipt.gasUsed),
        isReverted: receipt.status !== 1,
      });
    }
  }
}
