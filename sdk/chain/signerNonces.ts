import type { Signer } from "ethers";
import { sleep } from "../sleep";

/** How long a call waits for the previous broadcast. A request that hangs must not hold up one with a deadline. */
const TURN_MS = 5_000;
/** How long a node behind a load balancer may take to see a transaction that another one has mined. */
const LAG_MS = 60_000;

const bySigner = new WeakMap<Signer, SignerNonces>();

/** Keeps the calls that share a signer from choosing the same nonce, where two equal payments would become one. */
export class SignerNonces {
  private readonly taken = new Set<number>();
  private mined = { next: 0, until: 0 };
  private lastTurn = AbortSignal.abort();

  static of(signer: Signer): SignerNonces {
    const nonces = bySigner.get(signer) ?? new SignerNonces();
    bySigner.set(signer, nonces);
    return nonces;
  }

  /** Runs a broadcast after the previous one, so that a nonce which that one did not use leaves no gap. */
  async inTurn<Result>(broadcast: () => Promise<Result>): Promise<Result> {
    const turn = new AbortController();
    const previous = this.lastTurn;
    this.lastTurn = turn.signal;
    try {
      await sleep(TURN_MS, previous);
      return await broadcast();
    } finally {
      turn.abort();
    }
  }

  /** Returns the first free nonce from the one that the node reports, and holds it until {@link release}. */
  take(reported: number): number {
    let nonce = performance.now() < this.mined.until ? Math.max(reported, this.mined.next) : reported;
    while (this.taken.has(nonce)) nonce += 1;
    this.taken.add(nonce);
    return nonce;
  }

  release(nonce: number): void {
    this.taken.delete(nonce);
  }

  /** Notes a mined nonce. Do not call it for a local chain, which has no lagging nodes, and can be reset. */
  noteMined(nonce: number): void {
    this.mined = { next: Math.max(nonce + 1, this.mined.next), until: performance.now() + LAG_MS };
  }
}
