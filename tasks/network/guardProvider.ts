import type { EIP1193Provider, HardhatConfig } from "hardhat/types";
import { FixedChainIdProvider } from "./fixedChainId";
import { RedactedErrorsProvider } from "./redactedErrors";
import { DryRunProvider } from "../dryRun/readOnlyRequests";

/** Protects the user from a network's RPC endpoint. The in-process chain has none, and is left as it is. */
export function guardProvider(provider: EIP1193Provider, { networks }: HardhatConfig, name: string): EIP1193Provider {
  const network = networks[name];
  if (network === undefined || !("url" in network)) return provider;
  return new RedactedErrorsProvider(new FixedChainIdProvider(new DryRunProvider(provider)), network.url);
}
