import type { NamedContract } from "../../protocol/releases/codeMismatch";
import { within } from "../async/abort";
import type { RelayerError } from "../errors";
import type { Log } from "../log/log";
import { Agreement } from "./endpoints/agreement";
import { CodeReading, isOtherCode } from "./endpoints/codeReading";
import { EndpointPool, type Endpoint, type EndpointPoolOptions, type EndpointScreen } from "./endpoints/endpointPool";

/** Maximum time for which slow endpoints can delay a start. */
const CHECK_MS = 20_000;

/** A chain and its RPC endpoints. */
export interface CheckedChain extends Pick<EndpointPoolOptions, "chainId" | "endpoints"> {
  readonly name: string;
  /** Number of distinct RPC providers that must agree. */
  readonly quorum: number;
  readonly requestTimeoutMs: number;
}

/** The outcome of a check that found no mismatch. */
export type ContractCheck =
  | { readonly isConfirmed: true; readonly screen?: undefined }
  | {
      readonly isConfirmed: false;
      /** Why no quorum has confirmed the code. */
      readonly error: unknown;
      /** Every pool of these endpoints that reads or sends needs it, so that nothing acts on unconfirmed contracts. */
      readonly screen: EndpointScreen;
    };

/**
 * Checks that a chain's contracts have the runtime code that this release serves. If too few RPC providers respond or
 * agree, the check is left to each endpoint's first use, so that neither an outage nor one provider can stop a start.
 * @throws CONTRACTS_INCOMPATIBLE if a quorum of RPC providers reports other code.
 */
export async function checkContracts(
  chain: CheckedChain,
  contracts: readonly NamedContract[],
  signal: AbortSignal,
): Promise<ContractCheck> {
  if (contracts.length === 0) return { isConfirmed: true };
  const { chainId, endpoints, requestTimeoutMs: timeoutMs } = chain;
  const pool = new EndpointPool({ chainId, endpoints, timeoutMs });
  const agreement = new Agreement(chainId, pool, chain.quorum);
  const ended = new AbortController();
  const readings = pool.endpoints.map((endpoint) => new CodeReading(endpoint, chain.name, contracts, ended.signal));
  const confirming: Endpoint[] = [];
  const objections = new Map<Endpoint, RelayerError>();
  const ask = async (endpoint: Endpoint, abort: AbortSignal): Promise<string> => {
    const reading = readings[pool.endpoints.indexOf(endpoint)] as CodeReading;
    await reading.confirm(abort).catch((error: unknown) => {
      if (isOtherCode(error)) objections.set(endpoint, error);
      throw error;
    });
    confirming.push(endpoint);
    return "that it is this release's";
  };
  const isConfirmed = (): true | undefined => agreement.reached(confirming) || undefined;
  try {
    await within(CHECK_MS, signal, (until) => agreement.collect("the contracts' code", ask, isConfirmed, until));
    ended.abort();
    return { isConfirmed: true };
  } catch (error) {
    if (signal.aborted || agreement.reached(objections.keys())) {
      ended.abort();
      throw signal.aborted ? signal.reason : [...objections.values()][0];
    }
    const screen: EndpointScreen = (index, until) => (readings[index] as CodeReading).confirm(until);
    return { isConfirmed: false, error, screen };
  }
}

/**
 * Checks the code of a chain's contracts at the start of a process, and logs if the check is left open.
 * @returns The screen for the chain's RPC endpoints, or undefined if they need none.
 * @throws The errors of {@link checkContracts}.
 */
export async function screenFor(
  chain: CheckedChain,
  contracts: readonly NamedContract[],
  log: Log,
): Promise<EndpointScreen | undefined> {
  const check = await checkContracts(chain, contracts, new AbortController().signal);
  if (check.isConfirmed) return undefined;
  log.warn({ chain: chain.name, error: check.error }, "contract code not confirmed, checking each endpoint before use");
  return check.screen;
}
