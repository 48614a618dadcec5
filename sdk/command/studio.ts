import { existsSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { JsonRpcProvider, MaxUint256, Wallet } from "ethers";
import * as z from "zod";
import { GAME_ASSETS, type GameAssetsAbi } from "../../protocol/abi/gameAssets";
import { GAME_REGISTRY, type GameRegistryAbi } from "../../protocol/abi/gameRegistry";
import type { OnchainConfig } from "../../protocol/api/onchainConfig";
import type { Network, ReadyNetwork } from "../../protocol/api/siteNetwork";
import { isLocalChain } from "../../protocol/chains";
import { InputError, tryParse } from "../../protocol/input/inputError";
import { parsePrivateKey } from "../../protocol/input/privateKey";
import { parseAddress } from "../../protocol/input/address";
import { fromText } from "../../protocol/input/fromText";
import { ContractClient } from "../chain/contractClient";
import { SdkError } from "../errors";
import { RecordError } from "../records/recordError";
import { ask, type Server } from "../site/server";
import { sleep } from "../sleep";
import { keepOutOfGit } from "../store/gitIgnore";
import { readUserText } from "../store/userFile";
import { CommandError } from "./commandError";
import { parseJsonFile, readProjectText } from "./projectFile";
import { requireServedContracts } from "./servedContracts";
import { StudioWallet, type WalletOptions } from "./studioWallet";
import { announceWait } from "../announceWait";
import { variableValue } from "../../protocol/input/variable";
import { parseAmount } from "../../protocol/input/amount";

const KEY_FILE = "studio.key";
export const MAX_SPEND = "0.05";
const POLL_MS = 500;
const TIMEOUT_MS = 300_000;

/**
 * A game studio's connection to a site and its home chain, with the wallet and contract clients that the CLI commands
 * use.
 */
export interface Studio {
  readonly server: Server;
  readonly network: ReadyNetwork;
  readonly provider: JsonRpcProvider;
  readonly wallet: StudioWallet;
  readonly registry: ContractClient<GameRegistryAbi>;
  readonly assets: ContractClient<GameAssetsAbi>;
  readonly contracts: OnchainConfig["contracts"];
  say(line: string): void;
}

export const serverAt = (site: string): Server => ({ origin: new URL(site).origin, fetcher: fetch });

/**
 * Fetches a site's network configuration.
 * @throws `CommandError` if the site is unreachable or is not ready for players yet.
 */
export async function networkOf(server: Server): Promise<ReadyNetwork> {
  const network = await ask<Network>(server, "/network").catch(() => undefined);
  if (network?.state === "ready") return network;
  throw new CommandError(
    network
      ? `The site at ${server.origin} is still starting. Try again in a moment.`
      : `Cannot reach a COS GameNet site at ${server.origin}. Check --site, and that the site is running.`,
  );
}

/**
 * Polls `read` until it returns something other than `undefined` or `false`, and returns that value.
 * @param what What is being waited for. It is passed to `say` if the wait is long, and appears in the timeout message.
 * @throws `CommandError` after five minutes.
 */
export function waitFor<Value>(
  what: string,
  read: () => Promise<Value | undefined | false>,
  say: Studio["say"],
): Promise<Value> {
  return announceWait(what, poll(what, read), say);
}

/** Like `waitFor`, but prints nothing. Use it inside another wait that is already announced. */
export async function poll<Value>(what: string, read: () => Promise<Value | undefined | false>): Promise<Value> {
  for (const limit = AbortSignal.timeout(TIMEOUT_MS); !limit.aborted; await sleep(POLL_MS, limit)) {
    const value = await read();
    if (value !== undefined && value !== false) return value;
  }
  throw new CommandError(`Timed out waiting for ${what}. Run the command again to continue where it stopped.`);
}

/**
 * Returns the studio's private key from the `STUDIO_KEY` environment variable. If that is not set, it reads the
 * `studio.key` file in `folder`, which is generated if it is missing and `mayCreate` is true.
 */
export function keyOf(folder: string, say: Studio["say"], mayCreate: boolean): string {
  const file = join(folder, KEY_FILE);
  const given = variableValue(process.env.STUDIO_KEY);
  if (given === undefined && !existsSync(file)) {
    if (!mayCreate) {
      throw new CommandError(`There is no ${KEY_FILE} here. Go to your game's folder, or set STUDIO_KEY.`);
    }
    keepOutOfGit(file);
    writeFileSync(file, Wallet.createRandom().privateKey, { mode: 0o600, flag: "wx" });
    say(
      `Created a new private key in ${KEY_FILE}. This key owns the game and its revenue, so back it up and ` +
        "never commit it.",
    );
  }
  const key = tryParse(() => parsePrivateKey(given ?? readUserText(file, "secret")));
  if (!(key instanceof InputError)) return key;
  throw new CommandError(`${given === undefined ? KEY_FILE : "STUDIO_KEY"}: ${key.message}`);
}

interface StudioOptions extends Pick<WalletOptions, "say" | "command" | "gasPrice" | "nonce"> {
  readonly site: string;
  readonly key: string;
  /** An RPC URL, or a provider that the run takes over. Defaults to the URL that the site provides for wallets. */
  readonly rpc?: string | JsonRpcProvider | undefined;
  /** Maximum amount of the native token that the run may spend. Ignored on local chains. */
  readonly spend?: string;
  /** The game's folder. */
  readonly folder?: string;
  /** The checksummed address that the studio has chosen for its earnings. Payments to it do not count as spending. */
  readonly to?: string | undefined;
  /** Set to true if the run sends no transactions, and therefore needs no gas. */
  readonly isReadOnly?: boolean;
}

const pinned = fromText(parseAddress);
const pinnedSchema = z.strictObject({ rollup: pinned, GameAssets: pinned, GameQuests: pinned, RollupVault: pinned });

/**
 * Saves a chain's contract addresses on first use, and throws if the site later reports different ones. These contracts
 * get permissions over the studio's game and items.
 */
function pinContracts(folder: string, { chainId, rollup }: ReadyNetwork, contracts: Studio["contracts"]): void {
  // A transaction signed with chain ID 0 can be replayed on any chain.
  if (BigInt(chainId) <= 0n) throw new CommandError("The site reported an invalid chain ID. Check --site.");
  const file = join(folder, `chain-${BigInt(chainId)}.json`);
  const { GameAssets, GameQuests, RollupVault } = contracts;
  const named = { rollup, GameAssets, GameQuests, RollupVault };
  if (!existsSync(file)) writeFileSync(file, `${JSON.stringify(named, null, 2)}\n`);
  const saved = parseJsonFile(file, readProjectText(file), pinnedSchema, "Restore it from version control.");
  const names = pinnedSchema.keyof().options;
  if (names.some((name) => saved[name].toLowerCase() !== named[name].toLowerCase())) {
    throw new CommandError(
      `The site reported contract addresses that differ from those saved in ${file}. These contracts get ` +
        "permissions over your game and items, so delete that file only if you trust the site.",
    );
  }
}

/** Gets funds from a local network's faucet, which runs each request as a job that can fail. */
async function askFaucet(server: Server, address: string, say: Studio["say"]): Promise<void> {
  const { job } = await ask<{ job: number }>(server, "/local/faucet", { address });
  const isPaid = async (): Promise<boolean> => {
    const { isDone, failure } = await ask<{ isDone: boolean; failure?: string }>(server, `/local/jobs/${job}`);
    if (failure !== undefined) throw new CommandError(`The faucet failed (${failure}). Run the command again.`);
    return isDone;
  };
  await waitFor("funds from the faucet", isPaid, say);
}

/** Returns the wallet's own error if `ContractClient` has wrapped it, and any other error as it is. */
export function walletErrorOf(error: unknown): unknown {
  const cause = error instanceof SdkError ? error.cause : undefined;
  return cause instanceof CommandError || cause instanceof RecordError ? cause : error;
}

/**
 * Connects to a site's home chain, runs `work`, and disconnects. On a local network, an account without funds is topped
 * up from the faucet.
 */
export async function withStudio<Result>(
  { site, rpc, key, say, spend = MAX_SPEND, folder = ".", to, isReadOnly, command, gasPrice, nonce }: StudioOptions,
  work: (studio: Studio) => Promise<Result>,
): Promise<Result> {
  const server = serverAt(site);
  const network = await announceWait("the site", networkOf(server), say);
  const {
    chains: [home],
    contracts,
  } = network.onchain as OnchainConfig;
  const isLocal = isLocalChain(BigInt(network.chainId));
  if (!isLocal) pinContracts(folder, network, contracts);
  const settings = { cacheTimeout: -1, staticNetwork: true };
  const provider =
    typeof rpc === "object" ? rpc : new JsonRpcProvider(rpc ?? home?.walletRpc, BigInt(network.chainId), settings);
  try {
    const limitWei = isLocal ? MaxUint256 : parseAmount(spend, { decimals: 18 });
    const wallet = new StudioWallet(key, provider, { limitWei, payee: to, command, gasPrice, nonce, say });
    const assets = new ContractClient(contracts.GameAssets, GAME_ASSETS, provider);
    const registry = new ContractClient(await assets.read("REGISTRY", []), GAME_REGISTRY, provider);
    if (!isReadOnly) {
      const addresses = { ...contracts, GameRegistry: registry.address, Rollup: network.rollup };
      await requireServedContracts(provider, addresses, home?.name ?? site);
    }
    if (!isReadOnly && (await provider.getBalance(wallet.address)) === 0n) {
      if (!isLocal) {
        throw new CommandError(
          `The studio account has no funds for gas. Send about 0.01 ${home?.nativeSymbol} on ${home?.name} ` +
            `to ${wallet.address}, then run the command again.`,
        );
      }
      await askFaucet(server, wallet.address, say);
    }
    // The commands skip the steps that are done, but a step that an earlier run left pending does not look done.
    if (!isReadOnly) await wallet.sender();
    return await work({ server, network, provider, wallet, registry, assets, contracts, say });
  } catch (error) {
    const cause = walletErrorOf(error);
    throw cause instanceof RecordError ? new CommandError(cause.message, { cause: cause.cause }) : cause;
  } finally {
    provider.destroy();
  }
}
