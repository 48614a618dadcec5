import type { OnchainConfig, TokenContract } from "../../protocol/api/onchainConfig";
import type { KnownContract } from "./receiverRule";

/** What a site reports about its chains, with one entry in `tokens` for each token on each chain. */
interface SiteAddresses extends Pick<OnchainConfig, "contracts" | "chains"> {
  readonly tokens: readonly Pick<TokenContract, "address" | "exchange">[];
}

/** Lists the contracts and tokens that a site reports, on all of its chains. */
export function siteContracts({ contracts, chains, tokens }: SiteAddresses, rollup: string): readonly KnownContract[] {
  return [
    ...Object.entries(contracts),
    ["Rollup", rollup],
    ...chains.flatMap(({ gateway, optional }) => Object.entries({ Gateway: gateway, ...optional })),
    // The token comes first, because a bridgeable token is its own `exchange`.
    ...tokens.flatMap(({ address, exchange }) => Object.entries({ token: address, Lockbox: exchange })),
  ];
}
