import { ContractFactory, Interface, ZeroAddress, type Signer } from "ethers";
import { GAME_ENGINE } from "../protocol/abi/gameEngine";
import { GAME_REGISTRY } from "../protocol/abi/gameRegistry";
import { GAME_REVENUE } from "../protocol/abi/gameRevenue";
import { REVENUE_SPLITTER } from "../protocol/abi/revenueSplitter";
import { ContractClient } from "../sdk/chain/contractClient";
import type { DeployedContract } from "../sdk/deploymentRecord";
import { SdkError } from "../sdk/errors";
import { MAX_CALL_GAS } from "../protocol/game/gameAnswer";

const ACCESS_MANAGER = new Interface(["constructor(address initialAdmin)"]);
/** Parts of the revenue, in basis points: developer, stakers, treasury. */
const SHARES = [7_000, 2_000, 1_000] as const;
const NODE_SHARE_BPS = 6_000;

/** Creation code by contract. */
export type SessionContracts = Readonly<
  Record<"AccessManager" | "GameRegistry" | "RevenueSplitter" | "GameRevenue" | "GameEngine", string>
>;

/** Content of a deployment's record (`DeploymentRecord.read`). */
export interface LocalRecord {
  readonly chainId: number;
  readonly contracts: Readonly<Record<string, DeployedContract>>;
}

export interface LocalGameTerms {
  /** Gas of each call to the rules; default: the most that a game may name. */
  readonly callGas?: number;
  /** The game's part of each pot, in basis points. */
  readonly rakeBps?: number;
}

/**
 * Deploys the contracts of sessions to a local chain, and registers a game there: it is game 1. Throws CHAIN_REVERTED
 * if the registry refuses the rules.
 * @param rules Creation code of the rules.
 */
export async function deployLocally(
  signer: Signer,
  contracts: SessionContracts,
  rules: string,
  { callGas = MAX_CALL_GAS, rakeBps = 0 }: LocalGameTerms = {},
): Promise<LocalRecord> {
  const { provider } = signer;
  if (provider === null) throw new SdkError("CHAIN_FAILED", { context: { signer: "has no provider" } });
  const deployed: Record<string, DeployedContract> = {};
  const deploy = async (name: string, abi: Interface, code: string, args: readonly unknown[]): Promise<string> => {
    const contract = await new ContractFactory(abi, code, signer).deploy(...args);
    const receipt = await contract.deploymentTransaction()?.wait();
    const address = await contract.getAddress();
    deployed[name] = { address, block: receipt?.blockNumber ?? 0 };
    return address;
  };
  const admin = await signer.getAddress();
  const manager = await deploy("AccessManager", ACCESS_MANAGER, contracts.AccessManager, [admin]);
  const registry = await deploy("GameRegistry", GAME_REGISTRY, contracts.GameRegistry, [manager, ...SHARES]);
  // This chain has no stakers, so any contract can take the place of the pools that receive the rake.
  const params = { treasury: admin, nodeShareBps: NODE_SHARE_BPS, tokens: [ZeroAddress] };
  const pools = [manager, registry, registry, params];
  const splitter = await deploy("RevenueSplitter", REVENUE_SPLITTER, contracts.RevenueSplitter, pools);
  const revenue = await deploy("GameRevenue", GAME_REVENUE, contracts.GameRevenue, [manager, registry, splitter]);
  await deploy("GameEngine", GAME_ENGINE, contracts.GameEngine, [registry, revenue]);

  const source = await deploy("Rules", new Interface([]), rules, []);
  await new ContractClient(registry, GAME_REGISTRY, provider).write(signer, "registerGame", [
    source,
    rakeBps,
    callGas,
    "local",
    1n,
  ]);
  return { chainId: Number((await provider.getNetwork()).chainId), contracts: deployed };
}
