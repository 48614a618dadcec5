import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { JsonRpcProvider, Wallet, isHexString } from "ethers";
import { WebSocket } from "ws";
import { GAME_ASSETS } from "../../protocol/abi/gameAssets";
import { GAME_REGISTRY } from "../../protocol/abi/gameRegistry";
import type { HolderNetwork } from "../../protocol/api/holderNetwork";
import type { Network, ReadyNetwork } from "../../protocol/api/siteNetwork";
import { isLocalChain } from "../../protocol/chains";
import { ContractClient } from "../chain/contractClient";
import { pause } from "../chain/pause";
import { ask, type Server } from "../site/server";
import { CommandError } from "./commandError";

const KEY_FILE = "studio.key";
const PUBLISHED_FILE = "published.json";
const POLL_MS = 500;
const PATIENCE_MS = 300_000;

/** A studio's connection to a site and its home chain. */
export interface Studio {
  readonly server: Server;
  readonly network: ReadyNetwork;
  readonly provider: JsonRpcProvider;
  readonly wallet: Wallet;
  readonly registry: ContractClient;
  readonly assets: ContractClient;
  readonly contracts: HolderNetwork["contracts"];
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
  for (const limit = AbortSignal.timeout(PATIENCE_MS); !limit.aborted; await pause(POLL_MS, limit)) {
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

/**
 * Connects to a site's home chain, runs `work`, and disconnects. A local network's faucet pays for a new key.
 * @param rpc Default: the endpoint that the site names for wallets.
 */
export async function withStudio<Result>(
  {
    site,
    rpc,
    key,
    say,
  }: { readonly site: string; readonly rpc?: string | undefined; readonly key: string } & Pick<Studio, "say">,
  work: (studio: Studio) => Promise<Result>,
): Promise<Result> {
  const server = serverAt(site);
  const network = await networkOf(server);
  const {
    chains: [home],
    contracts,
  } = network.holders as HolderNetwork;
  const provider = new JsonRpcProvider(rpc ?? home?.walletRpc, network.chainId, {
    pollingInterval: POLL_MS,
    cacheTimeout: -1,
    staticNetwork: true,
  });
  try {
    const [wallet, assets] = [
      new Wallet(key, provider),
      new ContractClient(contracts.GameAssets, GAME_ASSETS, provider),
    ];
    const registry = new ContractClient((await assets.read("REGISTRY", []))[0] as string, GAME_REGISTRY, provider);
    const isFunded = async (): Promise<boolean> => (await provider.getBalance(wallet.address)) > 0n;
    if (!(await isFunded())) {
      if (!isLocalChain(BigInt(network.chainId)))
        throw new CommandError(
          `send about 0.01 ${home?.coin} on ${home?.name} to ${wallet.address} for gas, and run this again`,
        );
      await ask(server, "/local/faucet", { address: wallet.address });
      await waitFor("the faucet's gift", isFunded);
    }
    return await work({ server, network, provider, wallet, registry, assets, contracts, say });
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
