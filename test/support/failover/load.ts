import { setTimeout as delay } from "node:timers/promises";
import { hexlify } from "ethers";
import { LONG_WAIT, until } from "../until";
import type { Acknowledgment } from "./judge";
import type { SeededRollup } from "./seededRollup";

const HONEST_PLAYERS = 12;
const DOUBLE_SPENDERS = 2;
/** The number of players that one load uses. */
export const LOAD_PLAYERS = HONEST_PLAYERS + DOUBLE_SPENDERS;
const TRANSFERS_IN_REQUEST = 4;
/** The mean time that a player waits after a receipt, and the time before a request is sent again. */
const THINK_MS = 200;
const RESPONSE_TIMEOUT_MS = 15_000;

/** One entry of the response to `POST /rollup/transactions`. A receipt has a `batch` and no `error`. */
interface SubmissionResult {
  readonly batch?: string;
  readonly segment: number;
  readonly position: number;
  readonly error?: string;
}

/** Submits transactions once. Returns no results if the request fails or gets no response. */
export async function submit(url: string, transactions: readonly Buffer[]): Promise<readonly SubmissionResult[]> {
  const headers = { "content-type": "application/octet-stream" };
  const body = Buffer.concat(transactions);
  const signal = AbortSignal.timeout(RESPONSE_TIMEOUT_MS);
  try {
    const response = await fetch(`${url}/rollup/transactions`, { method: "POST", headers, body, signal });
    return ((await response.json()) as { readonly results?: readonly SubmissionResult[] }).results ?? [];
  } catch {
    return [];
  }
}

/** Where a load sends its transfers. */
export interface LoadTarget {
  readonly rollup: SeededRollup;
  /** The URL that players use. */
  readonly url: string;
  /** The sequencer processes, which an attacker reaches directly. */
  readonly nodes: readonly { readonly url: string }[];
  describe(): string;
}

/**
 * Players who keep sending transfers, and every receipt that they get.
 *
 * Honest players know only the public URL, and send the same bytes again until they have a receipt. Double spenders sign
 * two different transfers for each nonce, and send them to different sequencer processes at the same time.
 */
export class Load {
  readonly receipts: Acknowledgment[] = [];
  /** For each completed request of an honest player, the milliseconds from its first attempt to its last receipt. */
  readonly waitsMs: number[] = [];
  /** The number of completed requests of each honest player. */
  private readonly completed = new Map<number, number>();
  private readonly requests = new Set<Promise<unknown>>();
  private readonly players: readonly Promise<void>[];
  private isStopped = false;

  /**
   * @param target It can be replaced while the load runs.
   * @param first The first of the `LOAD_PLAYERS` players to use. None of them may have sent a transfer yet.
   */
  constructor(
    public target: LoadTarget,
    first = 0,
  ) {
    this.players = Array.from({ length: LOAD_PLAYERS }, (_, at) =>
      at < HONEST_PLAYERS ? this.pay(first + at) : this.doubleSpend(first + at),
    );
  }

  /** Waits until every honest player has receipts for a request that it began after this call. */
  async untilServed(): Promise<void> {
    const before = [...this.completed];
    const isServed = (): boolean => before.every(([player, count]) => this.completed.get(player)! >= count + 2);
    await until("every player gets new receipts", isServed, { ...LONG_WAIT, details: () => this.target.describe() });
  }

  /** Sends nothing more, and waits for the responses that are outstanding. */
  async stop(): Promise<void> {
    this.isStopped = true;
    await Promise.all(this.players);
    await Promise.all(this.requests);
  }

  private async pay(player: number): Promise<void> {
    for (let count = 0; !this.isStopped; count++) {
      this.completed.set(player, count);
      const began = performance.now();
      let nonces = Array.from({ length: TRANSFERS_IN_REQUEST }, (_, at) => count * TRANSFERS_IN_REQUEST + at);
      for (;;) {
        nonces = await this.send(this.target.url, player, nonces);
        if (nonces.length === 0) break;
        if (this.isStopped) return;
        await delay(THINK_MS);
      }
      this.waitsMs.push(performance.now() - began);
      await delay(2 * THINK_MS * Math.random());
    }
  }

  private async doubleSpend(player: number): Promise<void> {
    // The amounts alternate, so that a new leader is also offered the transfer that its predecessor may have logged.
    for (let next = 0, attempt = 0; !this.isStopped; attempt++) {
      const nonce = next;
      for (const [at, { url }] of this.target.nodes.entries()) {
        // The request is not awaited. At a paused process, it waits in the socket until the process resumes.
        const request = this.send(url, player, [nonce], BigInt(1 + ((at + attempt) % 2))).then((left) => {
          if (left.length === 0) next = Math.max(next, nonce + 1);
          this.requests.delete(request);
        });
        this.requests.add(request);
      }
      await delay(THINK_MS);
    }
  }

  /** Submits transfers and records their receipts. Returns the nonces of those that got none. */
  private async send(url: string, player: number, nonces: readonly number[], amount?: bigint): Promise<number[]> {
    const transfers = nonces.map((nonce) => this.target.rollup.transfer(player, nonce, amount));
    const results = await submit(url, transfers);
    return nonces.filter((nonce, at) => {
      const result = results[at];
      if (result?.batch === undefined || result.error !== undefined) return true;
      const { batch, segment, position } = result;
      this.receipts.push({ player, nonce, bytes: hexlify(transfers[at]!), batch: Number(batch), segment, position });
      return false;
    });
  }
}
