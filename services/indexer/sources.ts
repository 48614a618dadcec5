import { RelayerError } from "../../runtime/errors";
import { documentLink, programCommand } from "../../runtime/hints";
import type { Sources } from "./entities";
import type { IndexerChainConfig } from "./indexerConfig";

/** The part of a chain's configuration that says which contracts are indexed. */
export type ChainContracts = Pick<
  IndexerChainConfig,
  "chainId" | "contracts" | "external" | "lockboxes" | "lockboxBlocks"
>;

/** A configured contract whose logs the indexer reads. */
export interface Source {
  /** The contract's name in the deployment file. A lockbox has none, so its address identifies it. */
  readonly id: string;
  readonly address: string;
  /** The first block that can hold logs of the contract that concern this network. */
  readonly block: number;
}

/** Returns the block at which the indexing of a chain starts. */
export const firstBlockOf = ({ contracts }: ChainContracts): number =>
  Math.min(...Object.values(contracts).map(({ block }) => block));

export function configuredSources(chain: ChainContracts): readonly Source[] {
  const first = firstBlockOf(chain);
  return [
    ...Object.entries(chain.contracts).map(([id, { address, block }]) => ({ id, address, block })),
    // The deployment file has only the block at which an external contract was chosen, and it may have been used before.
    ...Object.entries(chain.external).map(([id, { address }]) => ({ id, address, block: first })),
    ...chain.lockboxes.map((address) => ({ id: address, address, block: chain.lockboxBlocks[address] ?? first })),
  ];
}

/** Returns the addresses of a chain's configured contracts, in the form in which the database records them. */
export const addressesOf = (chain: ChainContracts): Sources["addresses"] =>
  Object.fromEntries(configuredSources(chain).map(({ id, address }) => [id, address]));

/** Returns the configured contracts whose older blocks are still being read, each with the next block to read. */
export function backfillsOf(chain: ChainContracts, sources: Sources | undefined): readonly Source[] {
  return configuredSources(chain).flatMap((source) => {
    const block = sources?.behind[source.address];
    return block === undefined ? [] : [{ ...source, block }];
  });
}

/** Returns the gateways of the indexed chains, by chain ID. */
export function gatewaysOf(all: ReadonlyMap<string, Sources>): ReadonlyMap<number, string> {
  return new Map([...all].map(([chainId, { addresses }]) => [Number(chainId), addresses.Gateway as string]));
}

/** Returns the sentence that tells an operator how to rebuild the indexer's database. */
export const rebuildRemedy = (options = ""): string =>
  `Stop the site and run \`${programCommand("site", `rebuild-indexer${options}`)}\`, which keeps the signed orders ` +
  `(${documentLink("docs/guides/operate/host-site.md#rebuild-the-indexer")}).`;

/** Throws STORE_INCOMPATIBLE if a configured contract has been indexed at another address. */
export function requireSameAddresses(chain: ChainContracts, { addresses }: Sources): void {
  const changed = configuredSources(chain).find(({ id, address }) => (addresses[id] ?? address) !== address);
  if (changed === undefined) return;
  const { id, address } = changed;
  throw new RelayerError(
    "STORE_INCOMPATIBLE",
    `The indexer's database has ${id} of chain ${chain.chainId} at ${addresses[id]}, but the configuration has it at ` +
      `${address}. Restore the deployment file, unless the contract was replaced. ${rebuildRemedy()}`,
    { context: { chainId: chain.chainId, contract: id } },
  );
}
