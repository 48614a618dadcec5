import { ZeroAddress } from "ethers";
import { GATEWAY, type GatewayAbi } from "../../protocol/abi/gateway";
import type { AbiTypes, ContractAbi, Views } from "../../protocol/contractAbi";
import { decodeCallResult } from "../chain/callResult";
import type { Ask } from "../chain/endpoints/rpc";
import type { LogHistory } from "../chain/logs/logHistory";

/** A chain with a gateway, as a diagnosis reads it. Nothing that is read is verified. */
export interface GatewayChain {
  readonly chainId: bigint;
  readonly gateway: string;
  /** The tag of the newest block that validators sign. */
  readonly finality: "finalized" | "safe" | "latest";
  readonly ask: Ask;
  readonly history: LogHistory;
}

/** Returns a function that calls the view functions of a contract. */
export function viewsOf<Abi extends AbiTypes>({ ask }: GatewayChain, abi: ContractAbi<Abi>, to: string): Views<Abi> {
  return async (name, ...args) => {
    const result = await ask("eth_call", [{ to, data: abi.encodeFunctionData(name, args) }, "latest"]);
    return decodeCallResult(abi, name, String(result));
  };
}

export const gatewayOf = (chain: GatewayChain): Views<GatewayAbi> => viewsOf(chain, GATEWAY, chain.gateway);

/** Returns the home chain and the address of its validator registry, if it is one of the chains. */
export async function findHome(
  chains: readonly (GatewayChain | undefined)[],
): Promise<{ readonly chain: GatewayChain; readonly registry: string } | undefined> {
  for (const chain of chains.filter((each) => each !== undefined)) {
    const registry = await gatewayOf(chain)("registry");
    if (registry !== ZeroAddress) return { chain, registry };
  }
  return undefined;
}
