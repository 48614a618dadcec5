import type { AbiTypes, AnyAbi, EventFields, EventName } from "../../../protocol/contractAbi";
import { CONSUMPTION_MINING } from "../../../protocol/abi/consumptionMining";
import { BRIDGED_ITEMS, type BridgedItemsAbi } from "../../../protocol/abi/bridgedItems";
import { COS_STAKING } from "../../../protocol/abi/cosStaking";
import { COS_TOKEN } from "../../../protocol/abi/cosToken";
import { DELEGATION } from "../../../protocol/abi/delegation";
import { DISTRIBUTIONS } from "../../../protocol/abi/distributions";
import { FILES } from "../../../protocol/abi/files";
import { GAME_ASSETS, type GameAssetsAbi } from "../../../protocol/abi/gameAssets";
import { GAME_ENGINE, type GameEngineAbi } from "../../../protocol/abi/gameEngine";
import { GAME_QUESTS } from "../../../protocol/abi/gameQuests";
import { GAME_REGISTRY, type GameRegistryAbi } from "../../../protocol/abi/gameRegistry";
import { GAME_REVENUE } from "../../../protocol/abi/gameRevenue";
import { GATEWAY } from "../../../protocol/abi/gateway";
import { ITEM_LOCKBOX, type ItemLockboxAbi } from "../../../protocol/abi/itemLockbox";
import { LIVENESS } from "../../../protocol/abi/liveness";
import { LOCKBOX } from "../../../protocol/abi/lockbox";
import { MARKETPLACE, type MarketplaceAbi } from "../../../protocol/abi/marketplace";
import { MERKLE_AIRDROP } from "../../../protocol/abi/merkleAirdrop";
import { MUTUAL, type MutualAbi } from "../../../protocol/abi/mutual";
import { NAMES } from "../../../protocol/abi/names";
import { NODE_STAKING } from "../../../protocol/abi/nodeStaking";
import { POLLS } from "../../../protocol/abi/polls";
import { QSC } from "../../../protocol/abi/qsc";
import { QSC_FACTORY } from "../../../protocol/abi/qscFactory";
import { RELEASE_SCHEDULE } from "../../../protocol/abi/releaseSchedule";
import { REVENUE_SPLITTER } from "../../../protocol/abi/revenueSplitter";
import { ROLLUP, type RollupAbi } from "../../../protocol/abi/rollup";
import { ROLLUP_VAULT, type RollupVaultAbi } from "../../../protocol/abi/rollupVault";
import { SAVINGS_MODULE } from "../../../protocol/abi/savingsModule";
import { STAKE_GOVERNOR, type StakeGovernorAbi } from "../../../protocol/abi/stakeGovernor";
import { STATE_CHANNELS } from "../../../protocol/abi/stateChannels";
import { VALIDATOR_REGISTRY } from "../../../protocol/abi/validatorRegistry";
import { VAULT } from "../../../protocol/abi/vault";
import { VESTING } from "../../../protocol/abi/vesting";
import { WORLD, type WorldAbi } from "../../../protocol/abi/world";
import { EAS } from "../../../protocol/abi/eas";
import type { DecodedLog } from "./decodeLog";
import { SWAPPED } from "../../../protocol/abi/swapped";
import { CREATION_HANDLERS, DISTRIBUTION_HANDLERS } from "../apps/distribution/distributionHandlers";
import { COVER_HANDLERS } from "../apps/cover/coverHandlers";
import { governorHandlers } from "../apps/governance/governorHandlers";
import type { AnyHandlers } from "../handlers/handler";
import { ITEM_BRIDGE_HANDLERS } from "../apps/items/itemBridgeHandlers";
import { LANE_HANDLERS } from "../handlers/laneHandlers";
import { MARKET_HANDLERS } from "../handlers/marketHandlers";
import { NAME_HANDLERS } from "../apps/people/nameHandlers";
import { PAYMENT_HANDLERS } from "../apps/mining/paymentHandlers";
import { POLL_HANDLERS } from "../apps/polls/pollHandlers";
import { QUEST_HANDLERS } from "../handlers/questHandlers";
import { CERTIFICATE_HANDLERS, EAS_HANDLERS } from "../apps/eas/easHandlers";
import { ACCESS_MANAGER } from "../../../protocol/abi/accessManager";
import { ROLE_HANDLERS } from "../handlers/roleHandlers";
import { ROLLUP_HANDLERS } from "../handlers/rollupHandlers";
import { SAVINGS_HANDLERS } from "../apps/people/savingsHandlers";
import { STAKE_HANDLERS } from "../handlers/stakeHandlers";
import { TOKEN_HANDLERS } from "../handlers/tokenHandlers";
import { ASSET_HANDLERS, FILES_HANDLERS, WORLD_HANDLERS } from "../apps/world/worldHandlers";

/** Contracts that emit events, by their names in a deployment's record. */
export const CONTRACTS: Readonly<Record<string, { readonly abi: AnyAbi; readonly handlers?: AnyHandlers }>> = {
  AccessManager: { abi: ACCESS_MANAGER, handlers: ROLE_HANDLERS },
  Gateway: { abi: GATEWAY, handlers: LANE_HANDLERS },
  COSToken: { abi: COS_TOKEN, handlers: TOKEN_HANDLERS },
  QSC: { abi: QSC, handlers: TOKEN_HANDLERS },
  Lockbox: { abi: LOCKBOX, handlers: TOKEN_HANDLERS },
  ItemLockbox: { abi: ITEM_LOCKBOX, handlers: ITEM_BRIDGE_HANDLERS },
  BridgedItems: { abi: BRIDGED_ITEMS, handlers: ITEM_BRIDGE_HANDLERS },
  COSStaking: { abi: COS_STAKING, handlers: STAKE_HANDLERS },
  NodeStaking: { abi: NODE_STAKING, handlers: STAKE_HANDLERS },
  Delegation: { abi: DELEGATION, handlers: STAKE_HANDLERS },
  ValidatorRegistry: { abi: VALIDATOR_REGISTRY, handlers: STAKE_HANDLERS },
  Rollup: { abi: ROLLUP, handlers: ROLLUP_HANDLERS },
  RollupVault: { abi: ROLLUP_VAULT, handlers: ROLLUP_HANDLERS },
  EAS: { abi: EAS, handlers: EAS_HANDLERS },
  SwapRouter: { abi: SWAPPED },
  QSCFactory: { abi: QSC_FACTORY, handlers: { ...CREATION_HANDLERS, ...CERTIFICATE_HANDLERS } },
  Distributions: { abi: DISTRIBUTIONS, handlers: DISTRIBUTION_HANDLERS },
  EcosystemVault: { abi: VAULT },
  AirdropVault: { abi: VAULT },
  ContributorsVesting: { abi: VESTING },
  AdvisorsVesting: { abi: VESTING },
  InvestorsVesting: { abi: VESTING },
  MerkleAirdrop: { abi: MERKLE_AIRDROP },
  ReleaseSchedule: { abi: RELEASE_SCHEDULE },
  RevenueSplitter: { abi: REVENUE_SPLITTER, handlers: STAKE_HANDLERS },
  Liveness: { abi: LIVENESS },
  GameRegistry: { abi: GAME_REGISTRY },
  GameRevenue: { abi: GAME_REVENUE },
  GameEngine: { abi: GAME_ENGINE },
  GameAssets: { abi: GAME_ASSETS, handlers: ASSET_HANDLERS },
  GameQuests: { abi: GAME_QUESTS, handlers: QUEST_HANDLERS },
  Marketplace: { abi: MARKETPLACE, handlers: MARKET_HANDLERS },
  SavingsModule: { abi: SAVINGS_MODULE, handlers: SAVINGS_HANDLERS },
  ConsumptionMining: { abi: CONSUMPTION_MINING, handlers: PAYMENT_HANDLERS },
  StateChannels: { abi: STATE_CHANNELS },
  Mutual: { abi: MUTUAL, handlers: COVER_HANDLERS },
  Names: { abi: NAMES, handlers: NAME_HANDLERS },
  Polls: { abi: POLLS, handlers: POLL_HANDLERS },
  StakeGovernor: { abi: STAKE_GOVERNOR, handlers: governorHandlers() },
  World: { abi: WORLD, handlers: WORLD_HANDLERS },
  Files: { abi: FILES, handlers: FILES_HANDLERS },
};

/** Arguments by which a contract's events are found, and the kind of thing that each names. */
const NAMING: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  GameAssets: {
    id: "item",
    ids: "item",
    itemId: "item",
    character: "item",
    equipmentId: "item",
  } satisfies Naming<GameAssetsAbi>,
  GameEngine: { sessionId: "session" } satisfies Naming<GameEngineAbi>,
  GameRegistry: { gameId: "game" } satisfies Naming<GameRegistryAbi>,
  ItemLockbox: { id: "item", itemId: "item" } satisfies Naming<ItemLockboxAbi>,
  BridgedItems: { id: "item", ids: "item", itemId: "item" } satisfies Naming<BridgedItemsAbi>,
  Marketplace: { id: "item" } satisfies Naming<MarketplaceAbi>,
  Mutual: { clubId: "club" } satisfies Naming<MutualAbi>,
  StakeGovernor: { proposalId: "proposal" } satisfies Naming<StakeGovernorAbi>,
  Rollup: { batchHash: "batch" } satisfies Naming<RollupAbi>,
  RollupVault: {
    id: "item",
    itemId: "item",
    leaf: "leaf",
    gameId: "game",
    exitHash: "exit",
  } satisfies Naming<RollupVaultAbi>,
  World: { id: "item", itemId: "item" } satisfies Naming<WorldAbi>,
};

/** Maps fields of any of a contract's events to kinds of subjects. */
type Naming<Abi extends AbiTypes> = Partial<
  Record<{ [Name in EventName<Abi>]: keyof EventFields<Abi, Name> }[EventName<Abi>], string>
>;

/** Lists the addresses and things that an event names. */
export function subjectsOf(contract: string, { args, addresses }: DecodedLog): string[] {
  const things = Object.entries(NAMING[contract] ?? {}).flatMap(([name, kind]) =>
    [args[name] ?? []].flat().map((id) => `${kind}:${id}`),
  );
  return [...addresses, ...things];
}
