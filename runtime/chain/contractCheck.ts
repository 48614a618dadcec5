import { describeMismatch, mismatchOf, type NamedContract } from "../../protocol/releases/codeMismatch";
import { RelayerError } from "../errors";
import { Agreement } from "./endpoints/agreement";
import { EndpointPool, type Endpoint, type EndpointPoolOptions, type EndpointScreen } from "./endpoints/endpointPool";
import { bytes } from "./endpoints/quantity";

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
      /** Every pool that reads or sends on this chain needs it, so that nothing acts on unconfirmed contracts. */
      readonly screen: EndpointScreen;
    };

type CodeReader = (params: readonly unknown[]) => Promise<unknown>;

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
  const agreement = new Agreement(chainId, new EndpointPool({ chainId, endpoints, timeoutMs }), chain.quorum);
  const confirming: Endpoint[] = [];
  const objections: { readonly endpoint: Endpoint; readonly error: RelayerError }[] = [];
  const ask = async (endpoint: Endpoint, abort: AbortSignal): Promise<string> => {
    try {
      await requireServed(chain, contracts, (params) => endpoint.ask("eth_getCode", params, abort));
    } catch (error) {
      if (error instanceof RelayerError && error.code === "CONTRACTS_INCOMPATIBLE") {
        objections.push({ endpoint, error });
      }
      throw error;
    }
    confirming.push(endpoint);
    return "that it is this release's";
  };
  try {
    await agreement.collect("the code of the contracts", ask, () => agreement.reached(confirming) || undefined, signal);
    return { isConfirmed: true };
  } catch (cause) {
    signal.throwIfAborted();
    for (const { error } of objections) {
      const alike = objections.filter((other) => other.error.message === error.message);
      if (agreement.reached(alike.map(({ endpoint }) => endpoint))) throw error;
    }
    return { isConfirmed: false, error: cause, screen: screenOf(chain, contracts) };
  }
}

/** Returns a screen that an endpoint passes for good once it has shown the right code. */
function screenOf(chain: CheckedChain, contracts: readonly NamedContract[]): EndpointScreen {
  const passed = new Set<string>();
  return async (endpoint, request) => {
    if (passed.has(endpoint)) return;
    await requireServed(chain, contracts, (params) => request("eth_getCode", params));
    passed.add(endpoint);
  };
}

/** Reads the contracts one by one, because a provider's rate limit may reject a burst of requests. */
async function requireServed(
  { name, chainId }: CheckedChain,
  contracts: readonly NamedContract[],
  read: CodeReader,
): Promise<void> {
  for (const contract of contracts) {
    const code = bytes(await read([contract.address, "latest"]), "eth_getCode");
    if (code === "0x") {
      const message =
        `The RPC endpoint has no ${contract.name} contract at ${contract.address} on ${name}. Check the deployment ` +
        "file, and that the node has synced.";
      throw new RelayerError("ENDPOINT_UNAVAILABLE", message, { retriable: true, context: { chainId, ...contract } });
    }
    const mismatch = mismatchOf(contract, code);
    if (mismatch === undefined) continue;
    const context = { chainId, ...mismatch };
    throw new RelayerError("CONTRACTS_INCOMPATIBLE", describeMismatch(mismatch, name), { alert: true, context });
  }
}
