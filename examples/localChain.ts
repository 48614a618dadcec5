import { readFileSync } from "node:fs";
import { resolve } from "node:path";
import {
  Contract,
  ContractFactory,
  HDNodeWallet,
  type JsonRpcProvider,
  Mnemonic,
  ZeroAddress,
  type InterfaceAbi,
  type Signer,
} from "ethers";
import { GAME_REGISTRY } from "../protocol/abi/gameRegistry";
import { anvilInstalled, nodeRpc, startAnvil, startHardhatNode } from "../devnet/nodes/nodes";
import { DeploymentRecord } from "../sdk/deploymentRecord";
import { deployLocally, type SessionContracts } from "./localGame";
import { SAMPLE_CALL_GAS } from "../protocol/game/sampleCallGas";
import { ReceiptProvider } from "../sdk/chain/receiptProvider";

/** The usual test mnemonic, whose accounts have coins on local nodes only. */
const MNEMONIC = Mnemonic.fromPhrase("test test test test test test test test test test test junk");
const CHAIN_ID = 31_337;
/** Rake of each session's pot, in basis points. */
export const RAKE_BPS = 500n;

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
  deploy(name: string, args: readonly unknown[]): Promise<Contract>;
  /** Advances the chain's clock. */
  wait(seconds: bigint): Promise<void>;
  stop(): Promise<void>;
}

/** Returns the private key of a test account. */
export function secretOf(account: number): string {
  return HDNodeWallet.fromMnemonic(MNEMONIC, `m/44'/60'/0'/0/${account}`).privateKey;
}

export function providerOf(rpc: string): JsonRpcProvider {
  return new ReceiptProvider(rpc, undefined, { batchMaxCount: 1, cacheTimeout: -1, pollingInterval: 50 });
}

/** Uses the local node at `EXAMPLE_RPC`, or starts one: anvil where it is installed, else Hardhat's. */
export async function startLocalChain(): Promise<LocalChain> {
  const given = process.env.EXAMPLE_RPC;
  const start = anvilInstalled() ? startAnvil : startHardhatNode;
  const node = given === undefined ? await start({ chainId: CHAIN_ID }) : undefined;
  const rpc = given ?? (node?.url as string);
  const provider = providerOf(rpc);
  const deployer = await provider.getSigner(0);
  const deploy = (name: string, args: readonly unknown[]): Promise<Contract> => deployFrom(deployer, name, args);

  const names = ["AccessManager", "GameRegistry", "RevenueSplitter", "GameRevenue", "GameEngine"] as const;
  const codes = Object.fromEntries(names.map((name) => [name, artifactOf(name).bytecode])) as SessionContracts;
  const record = await deployLocally(deployer, codes, artifactOf("TicTacToe").bytecode, {
    callGas: SAMPLE_CALL_GAS.TicTacToe,
    rakeBps: Number(RAKE_BPS),
  });
  const deployment = DeploymentRecord.read(record);
  const registry = new Contract(deployment.contract("GameRegistry").address, GAME_REGISTRY, deployer);
  const channels = await deploy("StateChannels", [await registry.getAddress()]);
  const gameId = (await registry.getFunction("gameCount")()) as bigint;
  return {
    rpc,
    provider,
    chainId: deployment.chainId,
    gameId,
    rules: (await registry.getFunction("rulesForNew")(gameId))[0] as string,
    callGas: BigInt(SAMPLE_CALL_GAS.TicTacToe),
    channels: await channels.getAddress(),
    engine: deployment.contract("GameEngine").address,
    deploy,
    async wait(seconds) {
      await nodeRpc(rpc, "evm_increaseTime", [Number(seconds)]);
      await nodeRpc(rpc, "evm_mine");
    },
    async stop() {
      provider.destroy();
      await node?.stop();
    },
  };
}

const SOURCES: Readonly<Record<string, string>> = {
  AccessManager: "@openzeppelin/contracts/access/manager/AccessManager.sol",
  GameRegistry: "contracts/game/GameRegistry.sol",
  RevenueSplitter: "contracts/staking/RevenueSplitter.sol",
  GameRevenue: "contracts/game/GameRevenue.sol",
  GameEngine: "contracts/game/GameEngine.sol",
  StateChannels: "contracts/game/StateChannels.sol",
  TicTacToe: "contracts/game/samples/TicTacToe.sol",
};

interface Artifact {
  readonly abi: InterfaceAbi;
  readonly bytecode: string;
}

function artifactOf(name: string): Artifact {
  const path = resolve(__dirname, `../artifacts/${SOURCES[name]}/${name}.json`);
  return JSON.parse(readFileSync(path, "utf8")) as Artifact;
}

async function deployFrom(signer: Signer, name: string, args: readonly unknown[]): Promise<Contract> {
  const { abi, bytecode } = artifactOf(name);
  const contract = await new ContractFactory(abi, bytecode, signer).deploy(...args);
  await contract.waitForDeployment();
  return contract as Contract;
}

export const BNB = ZeroAddress;
