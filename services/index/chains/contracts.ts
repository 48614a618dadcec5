import type { Interface } from "ethers";
import { COS_STAKING } from "../../../protocol/abi/cosStaking";
import { COS_TOKEN } from "../../../protocol/abi/cosToken";
import { DELEGATION } from "../../../protocol/abi/delegation";
import { GAME_ASSETS } from "../../../protocol/abi/gameAssets";
import { GAME_ENGINE } from "../../../protocol/abi/gameEngine";
import { GAME_QUESTS } from "../../../protocol/abi/gameQuests";
import { GAME_REGISTRY } from "../../../protocol/abi/gameRegistry";
import { GAME_REVENUE } from "../../../protocol/abi/gameRevenue";
import { GATEWAY } from "../../../protocol/abi/gateway";
import { LIVENESS } from "../../../protocol/abi/liveness";
import { LOCKBOX } from "../../../protocol/abi/lockbox";
import { MARKETPLACE } from "../../../protocol/abi/marketplace";
import { MERKLE_AIRDROP } from "../../../protocol/abi/merkleAirdrop";
import { NODE_STAKING } from "../../../protocol/abi/nodeStaking";
import { QSC } from "../../../protocol/abi/qsc";
import { QSC_FACTORY } from "../../../protocol/abi/qscFactory";
import { RELEASE_SCHEDULE } from "../../../protocol/abi/releaseSchedule";
import { REVENUE_SPLITTER } from "../../../protocol/abi/revenueSplitter";
import { ROLLUP } from "../../../protocol/abi/rollup";
import { ROLLUP_VAULT } from "../../../protocol/abi/rollupVault";
import { STATE_CHANNELS } from "../../../protocol/abi/stateChannels";
import { VALIDATOR_REGISTRY } from "../../../protocol/abi/validatorRegistry";
import { VAULT } from "../../../protocol/abi/vault";
import { VESTING } from "../../../protocol/abi/vesting";
import type { DecodedLog } from "./decodeLog";
import type { Handlers } from "../handlers/handler";
import { LANE_HANDLERS } from "../handlers/laneHandlers";
import { QUEST_HANDLERS } from "../handlers/questHandlers";
import { ACCESS_MANAGER, ROLE_HANDLERS } from "../handlers/roleHandlers";
import { ROLLUP_HANDLERS } from "../handlers/rollupHandlers";
import { STAKE_HANDLERS } from "../handlers/stakeHandlers";
import { TOKEN_HANDLERS } from "../handlers/tokenHandlers";

/** Contracts that emit events, by their names in a deployment's record. */
export const CONTRACTS: Readonly<Record<string, { readonly abi: Interface; readonly handlers?: Handlers }>> = {
  AccessManager: { abi: ACCESS_MANAGER, handlers: ROLE_HANDLERS },
  Gateway: { abi: GATEWAY, handlers: LANE_HANDLERS },
  COSToken: { abi: COS_TOKEN, handlers: TOKEN_HANDLERS },
  QSC: { abi: QSC, handlers: TOKEN_HANDLERS },
  Lockbox: { abi: LOCKBOX, handlers: TOKEN_HANDLERS },
  COSStaking: { abi: COS_STAKING, handlers: STAKE_HANDLERS },
  NodeStaking: { abi: NODE_STAKING, handlers: STAKE_HANDLERS },
  Delegation: { abi: DELEGATION, handlers: STAKE_HANDLERS },
  ValidatorRegistry: { abi: VALIDATOR_REGISTRY, handlers: STAKE_HANDLERS },
  Rollup: { abi: ROLLUP, handlers: ROLLUP_HANDLERS },
  RollupVault: { abi: ROLLUP_VAULT, handlers: ROLLUP_HANDLERS },
  QSCFactory: { abi: QSC_FACTORY },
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
  GameAssets: { abi: GAME_ASSETS },
  GameQuests: { abi: GAME_QUESTS, handlers: QUEST_HANDLERS },
  Marketplace: { abi: MARKETPLACE },
  StateChannels: { abi: STATE_CHANNELS },
};

/** Arguments by which a contract's events are found, and the kind of thing that each names. */
const NAMING: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  GameAssets: { id: "item", ids: "item", itemId: "item", character: "item", piece: "item" },
  GameEngine: { sessionId: "session" },
  GameRegistry: { gameId: "game" },
  Marketplace: { id: "item" },
  Rollup: { batchHash: "batch" },
  RollupVault: { id: "item", itemId: "item", leaf: "leaf", gameId: "game", exitHash: "exit" },
};

/** Lists the addresses and things that an event names. */
export function subjectsOf(contract: string, { args, addresses }: DecodedLog): string[] {
  const things = Object.entries(NAMING[contract] ?? {}).flatMap(([name, kind]) =>
    [args[name] ?? []].flat().map((id) => `${kind}:${id}`),
  );
  return [...addresses, ...things];
}
