import { RelayerError } from "../../errors";
import type { Endpoint, EndpointPool } from "../endpoints/endpointPool";
import { toQuantity } from "../endpoints/quantity";
import { endpointHeader } from "./endpointHeader";
import type { VerifiedHeader } from "./verifyHeader";

/** The final headers that are already verified, by number. */
interface KnownHeaders {
  get(number: bigint): VerifiedHeader | undefined;
  set(number: bigint, header: VerifiedHeader): unknown;
}

/** Returns the headers from number `low` to `tip`, each verified as the parent of the next. */
export function chainBelow(
  pool: EndpointPool,
  tip: VerifiedHeader,
  low: bigint,
  signal: AbortSignal,
): Promise<readonly VerifiedHeader[]> {
  return pool.first((endpoint, abort) => chainAt(endpoint, pool, { tip, low }, abort), signal);
}

async function chainAt(
  endpoint: Endpoint,
  pool: EndpointPool,
  { tip, low }: { readonly tip: VerifiedHeader; readonly low: bigint },
  signal: AbortSignal,
): Promise<readonly VerifiedHeader[]> {
  const numbers = Array.from({ length: Number(tip.number - low) }, (_, index) => tip.number - 1n - BigInt(index));
  const responses = await Promise.all(
    numbers.map((number) => endpoint.ask("eth_getBlockByNumber", [toQuantity(number), false], signal)),
  );
  const headers = [tip];
  for (const response of responses) {
    const header = endpointHeader(endpoint, response);
    const child = headers[0] as VerifiedHeader;
    if (header.hash !== child.parentHash) {
      const message = `block ${header.number} does not match the parent hash of the next block`;
      endpoint.failed(message);
      pool.observe({
        kind: "endpoint_disagreed",
        endpoint: endpoint.name,
        said: header.hash,
        agreed: child.parentHash,
      });
      throw new RelayerError("HEADER_HASH_MISMATCH", message, {
        retriable: true,
        context: { number: header.number, hash: header.hash, expected: child.parentHash },
      });
    }
    headers.unshift(header);
  }
  return headers;
}

/**
 * Proves a final header by the parent hashes of a known one at most `reach` blocks above it, which takes one request
 * per block. Returns undefined if no such header is known, or if the endpoints do not serve its ancestors.
 */
export async function asAncestor(
  number: bigint,
  reach: number,
  { known, pool }: { readonly known: KnownHeaders; readonly pool: EndpointPool },
  signal: AbortSignal,
): Promise<VerifiedHeader | undefined> {
  const above = Array.from({ length: reach }, (_, index) => known.get(number + 1n + BigInt(index)));
  const tip = above.find((header) => header !== undefined);
  if (tip === undefined) return undefined;
  const headers = await chainBelow(pool, tip, number, signal).catch(() => []);
  signal.throwIfAborted();
  for (const header of headers) known.set(header.number, header);
  return headers[0];
}
