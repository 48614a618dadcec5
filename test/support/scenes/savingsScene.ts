import { loadFixture, setBalance } from "@nomicfoundation/hardhat-network-helpers";
import { Wallet, id, parseEther } from "ethers";
import { ethers, network } from "hardhat";
import { placeSafeContracts } from "../../../devnet/safeContracts";
import { memoryTextStore } from "../../../devnet/traffic/newcomer";
import { keyWallet } from "../../../web/src/chain/keyWallet";
import { Site, nativeTokenOf } from "../../../web/src/chain/site";
import { connectAccount, type ConnectedAccount } from "../../../web/src/chain/transact";
import { readSavings, type Savings } from "../../../web/src/features/people/savings/savings";
import { setUp } from "../../../web/src/features/people/savings/setUp";
import { startInProcessEndpoint } from "../endpoints/inProcessEndpoint";
import { deployForWebApp, accountScene } from "./accountScene";
import { runIndexer } from "./runningIndexer";

export const DAY = 86_400;
export const ONE = parseEther("1");

export type SavingsScene = Awaited<ReturnType<typeof startSavingsScene>>;

/** Starts the in-process chain with Safe's contracts, an index, and the pages' code of four people; Ada has COS. */
export async function startSavingsScene() {
  const home = await loadFixture(deployForWebApp);
  await placeSafeContracts((method, params) => network.provider.send(method, params));
  const { site: plain, user, reviews } = accountScene(home);
  const endpoint = await startInProcessEndpoint();
  // The deployment's blocks and layer 2 would only take time.
  const { Gateway, ValidatorRegistry, SavingsModule, Polls, Mutual } = home.deploymentFile.contracts;
  const block = await ethers.provider.getBlockNumber();
  const from = Object.entries({ Gateway, ValidatorRegistry, SavingsModule, Polls, Mutual });
  const contracts = Object.fromEntries(from.map(([name, each]) => [name, { ...each, block }]));
  const deploymentFile = { ...home.deploymentFile, contracts };
  const indexer = await runIndexer([{ name: "home", deploymentFile, rpcUrls: [endpoint.url], finality: "latest" }]);
  const settle = async (): Promise<unknown> => indexer.reached(await ethers.provider.getBlockNumber());
  const fetcher: Site["server"]["fetcher"] = async (url, init) => {
    const [, path] = url.split("/api");
    return path === undefined ? plain.server.fetcher(url, init) : settle().then(() => indexer.request(path));
  };
  const tokens = [
    { symbol: "COS", decimals: 18, contracts: [{ chainId: deploymentFile.chainId, address: plain.cos.address }] },
  ];
  const description = { ...plain, tokens };
  const site = new Site({ ...plain.server, fetcher }, plain.network, description);
  const person = async (name: string): Promise<ConnectedAccount> => {
    const { address, privateKey } = new Wallet(id(name));
    await setBalance(address, 200n * ONE);
    const wallet = keyWallet(site, { address, unlock: async () => privateKey });
    return connectAccount(site, { address, wallet }, memoryTextStore(), user.review);
  };
  const ada = await person("holder");
  const bob = await person("bob");
  const cy = await person("cy");
  const eve = await person("eve");
  const nativeToken = nativeTokenOf(site.home);
  return {
    home,
    site,
    description,
    nativeToken,
    indexer,
    endpoint,
    reviews,
    settle,
    ada,
    bob,
    cy,
    eve,
    read: async (safe: string) => (await readSavings(site, safe)) as Savings,
    /** Sets up savings of ten coins, with one a day and a day's delay. */
    async save(key: ConnectedAccount, ...partners: ConnectedAccount[]): Promise<string> {
      const rules = { delaySeconds: DAY, idleSeconds: 90 * DAY, allowances: [{ token: nativeToken, perDay: ONE }] };
      const safe = await setUp(key, { ...rules, partners: partners.map(({ address }) => address) });
      await setBalance(safe, 10n * ONE);
      return safe;
    },
    async stop(): Promise<void> {
      await indexer.stop();
      await endpoint.stop();
    },
  };
}
