import { readFileSync } from "node:fs";
import { basename, resolve } from "node:path";
import {
  ContractFactory,
  HDNodeWallet,
  JsonRpcProvider,
  Mnemonic,
  ZeroAddress,
  type Signer,
  type Provider,
} from "ethers";
import { ContractClient } from "../sdk/chain/contractClient";
import { GAME_REGISTRY } from "../protocol/abi/gameRegistry";
import { nodeRpc, startHardhatNode } from "../devnet/nodes/nodes";
import { SAMPLE_CALL_GAS } from "../protocol/game/sampleCallGas";
import { deployed } from "../sdk/chain/mined";

/** The usual test mnemonic, whose accounts have coins on local nodes only. */
const MNEMONIC = Mnemonic.fromPhrase("test test test test test test test test test test test junk");
const CHAIN_ID = 31_337;
/** Rake of each session's pot, in basis points. */
export const RAKE_BPS = 500n;
/** Parts of the revenue, in basis points: developer, stakers, treasury. */
const SHARES = [7_000, 2_000, 1_000];

/** A local chain with the contracts that the examples use. */
export interface LocalChain {
  readonly rpc: string;
  readonly provider: JsonRpcProvider;
  readonly chainId: bigint;
  readonly gameId: bigint;
  /** Address of the rules in the registry. */
  readonly rules: string;
  readonly callGas: bigint;
  readonly channels: string;
  readonly engine: string;
  /** Advances the chain's clock. */
  passTime(seconds: bigint): Promise<void>;
  stop(): Promise<void>;
}

/** Returns the private key of a test account. */
export function secretOf(account: number): string {
  return HDNodeWallet.fromMnemonic(MNEMONIC, `m/44'/60'/0'/0/${account}`).privateKey;
}

export function providerOf(rpc: string): JsonRpcProvider {
  return new JsonRpcProvider(rpc, undefined, { batchMaxCount: 1, cacheTimeout: -1 });
}

/** Starts Hardhat's node and deploys the contracts. */
export async function startLocalChain(): Promise<LocalChain> {
  const node = await startHardhatNode({ chainId: CHAIN_ID });
  const rpc = node.url;
  const provider = providerOf(rpc);
  return {
    rpc,
    provider,
    chainId: BigInt(CHAIN_ID),
    ...(await deployGame(await provider.getSigner(0), provider)),
    async passTime(seconds) {
      await nodeRpc(rpc, "evm_increaseTime", [Number(seconds)]);
      await nodeRpc(rpc, "evm_mine");
    },
    async stop() {
      provider.destroy();
      await node.stop();
    },
  };
}

/** Deploys the contracts of sessions and channels, and registers tic-tac-toe. */
async function deployGame(deployer: Signer, provider: Provider) {
  const deploy = async (source: string, ...args: unknown[]): Promise<string> => {
    const path = resolve(__dirname, `../artifacts/${source}.sol/${basename(source)}.json`);
    const contract = await ContractFactory.fromSolidity(readFileSync(path, "utf8"), deployer).deploy(...args);
    return (await deployed(contract)).getAddress();
  };
  const manager = await deploy("@openzeppelin/contracts/access/manager/AccessManager", deployer);
  const registry = await deploy("contracts/game/GameRegistry", manager, ...SHARES);
  // This chain has no stakers, so any contract can take the place of the pools that receive the rake.
  const params = { treasury: deployer, nodeShareBps: 6_000, tokens: [BNB] };
  const splitter = await deploy("contracts/staking/RevenueSplitter", manager, registry, registry, params);
  const revenue = await deploy("contracts/game/GameRevenue", manager, registry, splitter);
  const engine = await deploy("contracts/game/GameEngine", registry, revenue);
  const channels = await deploy("contracts/game/StateChannels", registry);

  const games = new ContractClient(registry, GAME_REGISTRY, provider);
  const source = await deploy("contracts/game/samples/TicTacToe");
  const callGas = BigInt(SAMPLE_CALL_GAS.TicTacToe);
  await games.write(deployer, "registerGame", [source, RAKE_BPS, callGas, "local", 1n]);
  const { rules } = await games.read("rulesForNew", [1n]);
  return { gameId: 1n, rules, callGas, engine, channels };
}

export const BNB = ZeroAddress;
