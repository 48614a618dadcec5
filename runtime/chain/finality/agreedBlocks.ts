import { LRUCache } from "lru-cache";
import { RelayerError } from "../../errors";
import type { Agreement } from "../endpoints/agreement";
import { asAncestor } from "./ancestors";
import type { VerifiedHeader } from "./verifyHeader";
import { endpointHeader } from "./endpointHeader";
import type { Endpoint } from "../endpoints/endpointPool";
import { notFinalYet, type FinalBlocks, CACHED_BLOCKS } from "./finalBlocks";
import { toQuantity } from "../endpoints/quantity";

/** The block tag that identifies the newest block considered final. */
export type Finality = "finalized" | "safe" | "latest";

/** Provides final blocks as agreed by a quorum of RPC providers, for chains whose finality cannot be verified. */
export class AgreedBlocks implements FinalBlocks {
  private readonly blocks = new LRUCache<bigint, VerifiedHeader>({ max: CACHED_BLOCKS });
  private readonly heads = new Map<Endpoint, VerifiedHeader>();
  private readonly asked = new Map<Endpoint, Promise<VerifiedHeader>>();
  private last: VerifiedHeader | undefined;

  constructor(
    private readonly agreement: Agreement,
    private readonly finality: Finality,
  ) {}

  async newest(signal: AbortSignal): Promise<VerifiedHeader> {
    const { quorum } = this.agreement;
    const responded = new Set<Endpoint>();
    await this.agreement.collect(
      "finalized block",
      async (endpoint, abort) => {
        abort.throwIfAborted();
        const { number } = await this.head(endpoint);
        responded.add(endpoint);
        return `block ${number}`;
      },
      () => (this.agreement.reached(responded) ? true : undefined),
      signal,
    );

    // Late responses to earlier calls count too, so that a slow endpoint does not delay the result.
    const highest = new Map<string, bigint>();
    for (const [{ operator }, { number }] of this.heads) {
      if (number >= (highest.get(operator) ?? 0n)) highest.set(operator, number);
    }
    const reached = [...highest.values()].sort((a, b) => (a > b ? -1 : 1));
    const number = reached[quorum - 1] as bigint;
    const last = this.last;
    if (last !== undefined && number < last.number) return last;

    const header = this.agreedHead(number) ?? (await this.agree(number, signal));
    if (last !== undefined) await this.rejectRewrite(last, header, signal);
    // A concurrent call may have advanced further.
    if (this.last === undefined || header.number > this.last.number) this.last = header;
    this.blocks.set(header.number, header);
    return this.last;
  }

  async at(number: bigint, signal: AbortSignal): Promise<VerifiedHeader> {
    const cached = this.blocks.get(number);
    if (cached !== undefined) return cached;
    const last = this.last !== undefined && this.last.number >= number ? this.last : await this.newest(signal);
    if (last.number < number) throw notFinalYet(number, last.number);
    if (last.number === number) return last;
    const { pool, quorum } = this.agreement;
    const linked = await asAncestor(number, quorum - 1, { known: this.blocks, pool }, signal);
    const header = linked ?? (await this.agree(number, signal));
    this.blocks.set(number, header);
    return header;
  }

  /**
   * Fetches an endpoint's newest final block. Only one request per endpoint is in flight at a time. It continues even
   * if its caller aborts, and its response is recorded whenever it arrives.
   */
  private head(endpoint: Endpoint): Promise<VerifiedHeader> {
    const asked = this.asked.get(endpoint);
    if (asked !== undefined) return asked;
    const asking = this.askHead(endpoint)
      .then((head) => {
        this.heads.set(endpoint, head);
        return head;
      })
      .finally(() => this.asked.delete(endpoint));
    this.asked.set(endpoint, asking);
    return asking;
  }

  private async askHead(endpoint: Endpoint): Promise<VerifiedHeader> {
    const { signal } = new AbortController();
    return endpointHeader(endpoint, await endpoint.ask("eth_getBlockByNumber", [this.finality, false], signal));
  }

  /**
   * Returns the header with this number if a quorum of endpoints has already reported it as their newest final block.
   */
  private agreedHead(number: bigint): VerifiedHeader | undefined {
    const found = [...this.heads].filter(([, header]) => header.number === number);
    const saying = (hash: string): readonly Endpoint[] =>
      found.flatMap(([endpoint, header]) => (header.hash === hash ? [endpoint] : []));
    return found.find(([, header]) => this.agreement.reached(saying(header.hash)))?.[1];
  }

  /**
   * Throws if a previously final block has changed. After that, nothing can be trusted until an operator has
   * investigated.
   */
  private async rejectRewrite(last: VerifiedHeader, next: VerifiedHeader, signal: AbortSignal): Promise<void> {
    if (next.hash === last.hash || (next.number === last.number + 1n && next.parentHash === last.hash)) return;
    const now = next.number === last.number ? next : await this.agree(last.number, signal);
    if (now.hash !== last.hash) throw changedBlock(last, now);
  }

  /**
   * Returns the header that a quorum of endpoints reports for this block number. The block is not necessarily final,
   * and the result is not cached.
   */
  async agree(number: bigint, signal: AbortSignal): Promise<VerifiedHeader> {
    const { pool } = this.agreement;
    const byHash = new Map<string, { readonly header: VerifiedHeader; readonly endpoints: Endpoint[] }>();
    const agreed = await this.agreement.collect(
      `block ${number}`,
      async (endpoint, abort) => {
        const header = endpointHeader(
          endpoint,
          await endpoint.ask("eth_getBlockByNumber", [toQuantity(number), false], abort),
        );
        if (header.number !== number) {
          throw new Error(`the endpoint returned the wrong block: ${header.number} instead of ${number}`);
        }
        const same = byHash.get(header.hash);
        if (same === undefined) byHash.set(header.hash, { header, endpoints: [endpoint] });
        else same.endpoints.push(endpoint);
        return header.hash;
      },
      () => [...byHash.values()].find(({ endpoints }) => this.agreement.reached(endpoints))?.header,
      signal,
      () => byHash.size > 1,
    );
    for (const { header, endpoints } of byHash.values()) {
      if (header.hash === agreed.hash) continue;
      for (const endpoint of endpoints) {
        const event = { endpoint: endpoint.name, said: header.hash, agreed: agreed.hash };
        pool.observe({ kind: "endpoint_disagreed", ...event });
      }
    }
    return agreed;
  }
}

export function changedBlock(before: VerifiedHeader, after: VerifiedHeader): RelayerError {
  return new RelayerError(
    "ENDPOINT_DISAGREEMENT",
    `final block ${before.number} changed from ${before.hash} to ${after.hash}`,
    {
      retriable: true,
      alert: true,
      context: { number: before.number, before: before.hash, after: after.hash },
    },
  );
}
