import { ZeroAddress } from "ethers";
import type { BridgedItems, ItemLockbox } from "../../typechain-types";
import type { Application } from "../application";
import { typechain, type ContractTable } from "../contractTable";
import { CORE_CONTRACTS } from "../coreContracts";
import { finding } from "../finding";
import type { EnvironmentReader } from "../parameters/environment";

export interface ItemParameters {
  /**
   * The `ItemLockbox` on the home chain, which is the only contract that can mint items on this remote chain. It is
   * absent when deploying to the home chain.
   */
  readonly lockbox?: { readonly chainId: bigint; readonly address: string };
}

const KEY = "ITEM_LOCKBOX";

function readItems(read: EnvironmentReader, isHome: boolean): ItemParameters {
  if (isHome) return {};
  const value = read.required(KEY, "the home chain's ItemLockbox as chainId:address");
  const lockbox = value === "" ? undefined : read.parseChainAddress(KEY, value);
  return lockbox === undefined ? {} : { lockbox };
}

const CONTRACTS = {
  ItemLockbox: {
    source: "contracts/apps/items/ItemLockbox.sol",
    type: typechain<ItemLockbox>(),
    when: ({ lockbox }) => lockbox === undefined,
    args: ({ AccessManager, Gateway, GameAssets }) => [AccessManager, Gateway, GameAssets],
  },
  BridgedItems: {
    source: "contracts/apps/items/BridgedItems.sol",
    type: typechain<BridgedItems>(),
    when: ({ lockbox }) => lockbox !== undefined,
    args: ({ AccessManager, Gateway }, { lockbox }) => [AccessManager, Gateway, lockbox?.chainId, lockbox?.address],
  },
} as const satisfies ContractTable<ItemParameters>;

/** The bridge for game items. */
export const ITEMS_APP = {
  name: "items",
  supportsRemoteChains: true,
  keys: [KEY],
  requiredKey: (isHome) => (isHome ? undefined : KEY),
  read: readItems,
  contracts: CONTRACTS,
  coreRoleFunctions: { LANE_ADMIN: { ItemLockbox: ["link", "raiseLimit"], BridgedItems: ["raiseLimit"] } },
  // `verify:state` checks the linked counterparts, but not the items' rate limits.
  expectedState: {
    ItemLockbox: {
      ItemChainLinked: ({ chainId, counterpart }) => ({ [`ItemLockbox counterpart on chain ${chainId}`]: counterpart }),
    },
  },
  // On the home chain, a lane is expected to have no counterpart until the admin transaction that links one is imported.
  async verify({ addresses, connect }, { lockbox }) {
    const name = lockbox ? "BridgedItems" : "ItemLockbox";
    const bridge = await connect<BridgedItems | ItemLockbox>(CONTRACTS[name]);
    const chainIds = lockbox ? [lockbox.chainId] : [...(await (await connect(CORE_CONTRACTS.Gateway)).laneChainIds())];
    const links = chainIds.map(async (chainId) =>
      finding(
        `${name} counterpart on chain ${chainId}`,
        lockbox?.address ?? ZeroAddress,
        await bridge.counterpartOn(chainId),
      ),
    );
    return [
      ...(await Promise.all(links)),
      finding(`${name} authority`, addresses.AccessManager, await bridge.authority()),
    ];
  },
} as const satisfies Application<ItemParameters>;
