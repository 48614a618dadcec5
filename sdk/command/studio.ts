import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import {
  type JsonRpcProvider,
  MaxUint256,
  Wallet,
  formatEther,
  isHexString,
  parseEther,
  type TransactionRequest,
} from "ethers";
import { WebSocket } from "ws";
import { GAME_ASSETS, type GameAssetsAbi } from "../../protocol/abi/gameAssets";
import { GAME_REGISTRY, type GameRegistryAbi } from "../../protocol/abi/gameRegistry";
import type { OnchainConfig } from "../../protocol/api/onchainConfig";
import type { Network, ReadyNetwork } from "../../protocol/api/siteNetwork";
import { isLocalChain } from "../../protocol/chains";
import { ContractClient } from "../chain/contractClient";
import { pause } from "../chain/pause";
import { SdkError } from "../errors";
import { ask, type Server } from "../site/server";
import { ReceiptProvider } from "../chain/receiptProvider";
import { CommandError } from "./commandError";

const KEY_FILE = "studio.key";
const PUBLISHED_FILE = "published.json";
export const MAX_SPEND = "0.05";
const POLL_MS = 500;
const TIMEOUT_MS = 300_000;

/** A studio's connection to a site and its home chain. */
export interface Studio {
  readonly server: Server;
  readonly network: ReadyNetwork;
  readonly provider: JsonRpcProvider;
  readonly wallet: Wallet;
  readonly registry: ContractClient<GameRegistryAbi>;
  readonly assets: ContractClient<GameAssetsAbi>;
  readonly contracts: OnchainConfig["contracts"];
  say(line: string): void;
}

export const serverAt = (site: string): Server => ({
  origin: new URL(site).origin,
  fetcher: fetch,
  connect: (url) => new WebSocket(url),
});

/** Reads a site's description. Throws CommandError unless it is ready for players. */
export async function networkOf(server: Server): Promise<ReadyNetwork> {
  const network = await ask<Network>(server, "/network").catch(() => undefined);
  if (network?.state === "ready") return network;
  throw new CommandError(
    `${server.origin} ${network ? "is still starting: wait for it" : "does not answer as a site: check --site"}`,
  );
}

/** Polls until `read` gives a value. Throws CommandError after five minutes. */
export async function waitFor<Value>(what: string, read: () => Promise<Value | undefined | false>): Promise<Value> {
  for (const limit = AbortSignal.timeout(TIMEOUT_MS); !limit.aborted; await pause(POLL_MS, limit)) {
    const value = await read();
    if (value !== undefined && value !== false) return value;
  }
  throw new CommandError(`${what} has not arrived: run the command again, which goes on where it was`);
}

/** Returns the studio's private key: that of the variable `STUDIO_KEY`, or else the folder's own, which is made once. */
export function keyOf(folder: string, say: Studio["say"]): string {
  const file = join(folder, KEY_FILE);
  if (!process.env.STUDIO_KEY && !existsSync(file)) {
    writeFileSync(file, Wallet.createRandom().privateKey, { mode: 0o600, flag: "wx" });
    say(`${KEY_FILE} is new. It owns the game and its revenue: keep a copy, and never commit it`);
  }
  const key = process.env.STUDIO_KEY || readFileSync(file, "utf8").trim();
  if (!isHexString(key, 32))
    throw new CommandError(`STUDIO_KEY or ${KEY_FILE} is no private key: give 0x and 64 hex digits`);
  return key;
}

interface StudioOptions extends Pick<Studio, "say"> {
  readonly site: string;
  readonly key: string;
  /** Default: the endpoint that the site names for wallets. */
  readonly rpc?: string | undefined;
  /** Most coins that the run may pay, unless the chain is local. */
  readonly spend?: string;
  /** The game's folder. */
  readonly folder?: string;
}

/** A key that signs for a limited sum of value and gas: the site chooses chain, endpoint, receivers and prices. */
class LimitedWallet extends Wallet {
  constructor(
    key: string,
    provider: JsonRpcProvider,
    private leftWei: bigint,
  ) {
    super(key, provider);
  }

  override async signTransaction(request: TransactionRequest): Promise<string> {
    const { value, gasLimit, gasPrice, maxFeePerGas } = request;
    const wei = BigInt(value ?? 0) + BigInt(gasLimit ?? 0) * BigInt(maxFeePerGas ?? gasPrice ?? 0);
    if ((this.leftWei -= wei) >= 0n) return super.signTransaction(request);
    throw new CommandError(
      `the next step costs ${formatEther(wei)}, more than is left of --spend: raise it if you trust the site`,
    );
  }
}

/** Keeps a chain's contracts at their first use, and refuses others: they get rights over the studio's game and items. */
function pinContracts(folder: string, { chainId, rollup }: ReadyNetwork, contracts: Studio["contracts"]): void {
  // A signature for chain 0 counts on every chain.
  if (BigInt(chainId) <= 0n) throw new CommandError("this site names no chain: check --site");
  const [file, { GameAssets, GameQuests, RollupVault }] = [join(folder, `chain-${BigInt(chainId)}.json`), contracts];
  const named = { rollup, GameAssets, GameQuests, RollupVault };
  if (!existsSync(file)) writeFileSync(file, `${JSON.stringify(named, null, 2)}\n`);
  if (!isDeepStrictEqual(JSON.parse(readFileSync(file, "utf8")), named))
    throw new CommandError(`this site names other contracts than ${file}: delete that only if you trust the site`);
}

/** Connects to a site's home chain, runs `work`, and disconnects. A local network's faucet pays for a new key. */
export async function withStudio<Result>(
  { site, rpc, key, say, spend = MAX_SPEND, folder = "." }: StudioOptions,
  work: (studio: Studio) => Promise<Result>,
): Promise<Result> {
  const server = serverAt(site);
  const network = await networkOf(server);
  const {
    chains: [home],
    contracts,
  } = network.onchain as OnchainConfig;
  const isLocal = isLocalChain(BigInt(network.chainId));
  if (!isLocal) pinContracts(folder, network, contracts);
  const provider = new ReceiptProvider(rpc ?? home?.walletRpc, BigInt(network.chainId), {
    pollingInterval: POLL_MS,
    cacheTimeout: -1,
    staticNetwork: true,
  });
  try {
    const [wallet, assets] = [
      new LimitedWallet(key, provider, isLocal ? MaxUint256 : parseEther(spend)),
      new ContractClient(contracts.GameAssets, GAME_ASSETS, provider),
    ];
    const registry = new ContractClient(await assets.read("REGISTRY", []), GAME_REGISTRY, provider);
    const isFunded = async (): Promise<boolean> => (await provider.getBalance(wallet.address)) > 0n;
    if (!(await isFunded())) {
      if (!isLocal)
        throw new CommandError(
          `send about 0.01 ${home?.nativeSymbol} on ${home?.name} to ${wallet.address} for gas, and run this again`,
        );
      await ask(server, "/local/faucet", { address: wallet.address });
      await waitFor("the faucet's gift", isFunded);
    }
    return await work({ server, network, provider, wallet, registry, assets, contracts, say });
  } catch (error) {
    // A contract's client wraps the wallet's refusal.
    throw error instanceof SdkError && error.cause instanceof CommandError ? error.cause : error;
  } finally {
    provider.destroy();
  }
}

/** Reads the numbers that a folder's game has got, by the ids of networks. */
export function publishedIn(folder: string): Record<string, number> {
  const file = join(folder, PUBLISHED_FILE);
  return existsSync(file) ? (JSON.parse(readFileSync(file, "utf8")) as Record<string, number>) : {};
}

export function notePublished(folder: string, { id }: ReadyNetwork, gameId: number): void {
  writeFileSync(join(folder, PUBLISHED_FILE), `${JSON.stringify({ ...publishedIn(folder), [id]: gameId }, null, 2)}\n`);
}
