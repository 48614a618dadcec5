import { COS_STAKING } from "../../../protocol/abi/cosStaking";
import { COS_TOKEN } from "../../../protocol/abi/cosToken";
import { DELEGATION } from "../../../protocol/abi/delegation";
import { GAME_ASSETS, type GameAssetsAbi } from "../../../protocol/abi/gameAssets";
import { GAME_ENGINE, type GameEngineAbi } from "../../../protocol/abi/gameEngine";
import { GAME_QUESTS } from "../../../protocol/abi/gameQuests";
import { GAME_REGISTRY, type GameRegistryAbi } from "../../../protocol/abi/gameRegistry";
import { GAME_REVENUE } from "../../../protocol/abi/gameRevenue";
import { GATEWAY } from "../../../protocol/abi/gateway";
import { LIVENESS } from "../../../protocol/abi/liveness";
import { LOCKBOX } from "../../../protocol/abi/lockbox";
import { MARKETPLACE, type MarketplaceAbi } from "../../../protocol/abi/marketplace";
import { MERKLE_AIRDROP } from "../../../protocol/abi/merkleAirdrop";
import { NODE_STAKING } from "../../../protocol/abi/nodeStaking";
import { QSC } from "../../../protocol/abi/qsc";
import { QSC_FACTORY } from "../../../protocol/abi/qscFactory";
import { RELEASE_SCHEDULE } from "../../../protocol/abi/releaseSchedule";
import { REVENUE_SPLITTER } from "../../../protocol/abi/revenueSplitter";
import { ROLLUP, type RollupAbi } from "../../../protocol/abi/rollup";
import { ROLLUP_VAULT, type RollupVaultAbi } from "../../../protocol/abi/rollupVault";
import { STATE_CHANNELS } from "../../../protocol/abi/stateChannels";
import { VALIDATOR_REGISTRY } from "../../../protocol/abi/validatorRegistry";
import { VAULT } from "../../../protocol/abi/vault";
import { VESTING } from "../../../protocol/abi/vesting";
import type { IndexedContract, Naming } from "../app";
import { APPS } from "../apps/apps";
import type { DecodedLog } from "./decodeLog";
import { GAME_HANDLERS } from "../handlers/gameHandlers";
import type { AnyHandlers } from "../handlers/handler";
import { LANE_HANDLERS } from "../handlers/laneHandlers";
import { MARKET_HANDLERS } from "../handlers/marketHandlers";
import { QUEST_HANDLERS } from "../handlers/questHandlers";
import { COUNCIL_ACCESS_MANAGER } from "../../../protocol/abi/councilAccessManager";
import { FEE_HANDLERS, RAKE_HANDLERS } from "../handlers/revenueHandlers";
import { ROLE_HANDLERS } from "../handlers/roleHandlers";
import { ROLLUP_HANDLERS } from "../handlers/rollupHandlers";
import { STAKE_HANDLERS } from "../handlers/stakeHandlers";
import { TOKEN_HANDLERS } from "../handlers/tokenHandlers";

const CORE_CONTRACTS: Readonly<Record<string, IndexedContract>> = {
  AccessManager: { abi: COUNCIL_ACCESS_MANAGER, handlers: ROLE_HANDLERS },
  Gateway: { abi: GATEWAY, handlers: LANE_HANDLERS },
  COSToken: { abi: COS_TOKEN, handlers: TOKEN_HANDLERS },
  QSC: { abi: QSC, handlers: TOKEN_HANDLERS },
  Lockbox: { abi: LOCKBOX, handlers: TOKEN_HANDLERS },
  COSStaking: { abi: COS_STAKING, handlers: STAKE_HANDLERS },
  NodeStaking: { abi: NODE_STAKING, handlers: STAKE_HANDLERS },
  Delegation: { abi: DELEGATION, handlers: STAKE_HANDLERS },
  ValidatorRegistry: { abi: VALIDATOR_REGISTRY, handlers: STAKE_HANDLERS },
  Rollup: { abi: ROLLUP, handlers: ROLLUP_HANDLERS, naming: { batchHash: "batch" } satisfies Naming<RollupAbi> },
  RollupVault: {
    abi: ROLLUP_VAULT,
    handlers: ROLLUP_HANDLERS,
    naming: {
      id: "item",
      itemId: "item",
      leaf: "leaf",
      gameId: "game",
      exitHash: "exit",
    } satisfies Naming<RollupVaultAbi>,
  },
  QSCFactory: { abi: QSC_FACTORY },
  EcosystemVault: { abi: VAULT },
  AirdropVault: { abi: VAULT },
  ContributorsVesting: { abi: VESTING },
  AdvisorsVesting: { abi: VESTING },
  InvestorsVesting: { abi: VESTING },
  EcosystemVesting: { abi: VESTING },
  AirdropVesting: { abi: VESTING },
  MerkleAirdrop: { abi: MERKLE_AIRDROP },
  ReleaseSchedule: { abi: RELEASE_SCHEDULE },
  RevenueSplitter: { abi: REVENUE_SPLITTER, handlers: STAKE_HANDLERS },
  Liveness: { abi: LIVENESS },
  GameRegistry: {
    abi: GAME_REGISTRY,
    handlers: GAME_HANDLERS,
    naming: { gameId: "game" } satisfies Naming<GameRegistryAbi>,
  },
  GameRevenue: { abi: GAME_REVENUE },
  GameEngine: {
    abi: GAME_ENGINE,
    handlers: RAKE_HANDLERS,
    naming: { sessionId: "session" } satisfies Naming<GameEngineAbi>,
  },
  GameAssets: {
    abi: GAME_ASSETS,
    naming: {
      id: "item",
      ids: "item",
      itemId: "item",
      character: "item",
      equipmentId: "item",
    } satisfies Naming<GameAssetsAbi>,
  },
  GameQuests: { abi: GAME_QUESTS, handlers: QUEST_HANDLERS },
  Marketplace: {
    abi: MARKETPLACE,
    handlers: { ...MARKET_HANDLERS, ...FEE_HANDLERS },
    naming: { id: "item" } satisfies Naming<MarketplaceAbi>,
  },
  StateChannels: { abi: STATE_CHANNELS },
};

/** The contracts of the core and of all applications that emit events, by their names in a deployment file. */
export const CONTRACTS: Readonly<Record<string, IndexedContract>> = Object.fromEntries(
  [CORE_CONTRACTS, ...APPS.map((app) => app.contracts)].flatMap((contracts) => Object.entries(contracts)),
);

/** Returns all handlers of a contract's events: first its own, then those that applications add. */
export const handlersOf = (contract: string): readonly AnyHandlers[] =>
  [CONTRACTS[contract]?.handlers, ...APPS.map((app) => app.coreHandlers?.[contract])].filter(
    (each) => each !== undefined,
  );

/**
 * Lists the subjects under which an event is indexed. These are the addresses in its arguments, and IDs such as
 * `game:7`.
 */
export function subjectsOf(contract: string, { args, addresses }: DecodedLog): string[] {
  const things = Object.entries(CONTRACTS[contract]?.naming ?? {}).flatMap(([name, kind]) =>
    [args[name] ?? []].flat().map((id) => `${kind}:${id}`),
  );
  return [...addresses, ...things];
}
