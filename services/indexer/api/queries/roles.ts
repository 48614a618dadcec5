import type { Roles } from "../../../../protocol/api/indexerApi";
import { CONTRACTS } from "../../chains/contracts";
import type { IndexerChainConfig } from "../../indexerConfig";
import type { IndexerStore } from "../../indexerStore";

/** Time after which a call scheduled in `AccessManager` expires. */
const EXPIRY_SECONDS = 7 * 86_400;

/** Lists a chain's roles with their members, delays and permitted functions, as well as the scheduled calls. */
export async function rolesOf(store: IndexerStore, { chainId, contracts }: IndexerChainConfig): Promise<Roles> {
  const prefix = `${chainId}:`;
  const [roles, permissions, scheduled, cancelledAll, cursor] = await Promise.all([
    store.entitiesUnder("role", prefix),
    store.entitiesUnder("permission", prefix),
    store.entitiesUnder("scheduled", prefix),
    store.entitiesUnder("cancelledAll", prefix),
    store.entity("cursor", chainId),
  ]);
  const nameOf = (target = "", selector = ""): string => {
    const [contract = target] = Object.entries(contracts).find(([, { address }]) => address === target) ?? [];
    return `${contract}.${functionsOf(contract).get(selector) ?? selector}`;
  };
  return {
    chainId,
    roles: [...roles]
      .sort(([a], [b]) => Number(a) - Number(b))
      .map(([id, { name, members }]) => ({
        name,
        members: [...members],
        functions: [...permissions].flatMap(([key, role]) => (role === id ? [nameOf(...key.split(":"))] : [])).sort(),
      })),
    scheduled: [...scheduled.values()]
      .filter(({ from }) => from + EXPIRY_SECONDS > (cursor?.time ?? 0))
      .filter(({ caller, key }) => key > (cancelledAll.get(caller) ?? ""))
      .map(({ caller, target, data, from }) => ({ caller, call: nameOf(target, data.slice(0, 10)), data, from })),
  };
}

const FUNCTIONS = new Map<string, ReadonlyMap<string, string>>();

/** Names of a contract's functions by selector. */
function functionsOf(contract: string): ReadonlyMap<string, string> {
  const known = FUNCTIONS.get(contract);
  if (known !== undefined) return known;
  const names = new Map<string, string>();
  CONTRACTS[contract]?.abi.dynamic.forEachFunction(({ selector, name }) => names.set(selector, name));
  FUNCTIONS.set(contract, names);
  return names;
}
