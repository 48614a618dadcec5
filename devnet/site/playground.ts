import { resolve } from "node:path";
import { Wallet } from "ethers";
import type { ArtifactSource } from "../../deploy/contracts";
import type { ProviderName } from "../../protocol/api/identity";
import { readGameFile } from "../../sdk/command/packGame";
import { stockShop } from "../../sdk/command/stockShop";
import { withStudio } from "../../sdk/command/studio";
import { Mutex } from "../../sdk/mutex";
import { COMMERCE_SEEDS, type CommerceSeed } from "../applications";
import { LOCAL } from "../differences";
import { ACCOUNTS, deployLocalNetwork, type LocalNetwork, type LocalNetworkOptions } from "../network";
import { freePort } from "../nodes/nodes";
import { placeSafeContracts } from "../safeContracts";
import { createLocalTokens, type LocalTokens } from "../tokens";
import { seedTown } from "../apps/world/seedTown";
import { fillFaucet, giveTestFunds } from "./faucet";
import { startFront, type Front } from "./front";
import { giveDomain } from "../apps/people/giveDomain";
import { startLocalSite, type LocalSite } from "./localSite";
import { passTime } from "./passTime";
import { seedGovernance } from "../apps/governance/seedGovernance";
import { startStandIn } from "./standInProvider";

const OPERATORS = 4;

export interface PlaygroundOptions extends Pick<
  LocalNetworkOptions,
  "directory" | "onProgress" | "challengeSeconds" | "pollMs" | "endpointsOf" | "useAnvil"
> {
  /** Returns the compiled contracts; called after the pages have started, because it may have to compile. */
  readonly artifacts: () => Promise<ArtifactSource>;
  /** A front that is already listening, which the playground then owns. By default, one is started on a free port. */
  readonly front?: Front;
}

/** A local network with a site. */
export interface Playground {
  readonly network: LocalNetwork;
  readonly webApp: Front;
  readonly site: LocalSite;
  readonly tokens: LocalTokens;
  /** Offers the samples' items, once, as `cos-gamenet items` does. */
  stockShop(): Promise<void>;
  /** Builds the town, once. */
  seedTown(): Promise<void>;
  /** Buys the domain of the site's free names, once. */
  giveDomain(): Promise<void>;
  /** Hands the parameters over to the votes, and passes a grant. @param pass Moves the clock; default: it waits. */
  seedGovernance(pass?: (seconds: bigint) => Promise<void>): Promise<void>;
  /** Fills one place of commerce with examples, once. */
  seedCommerce(name: CommerceSeed): Promise<void>;
  stop(): Promise<void>;
}

/** Serves the pages, then starts the network and its site behind them; the pages show the progress. */
export async function startPlayground({ artifacts, front, ...given }: PlaygroundOptions): Promise<Playground> {
  const { onProgress } = given;
  const webApp = front ?? (await startFront(0));
  const stops = [() => webApp.stop()];
  const stop = async (): Promise<void> => {
    for (const one of stops.splice(0).reverse()) await one();
  };
  const shopkeeper = Wallet.createRandom();
  try {
    const options = {
      ...{ ...given, artifacts: await artifacts(), sitePort: await freePort(), shopkeeper: shopkeeper.address },
      ...{ operators: OPERATORS, blockTime: LOCAL.chains.blockSeconds, isFunded: true },
    };
    const deployed = await deployLocalNetwork(options);
    stops.push(() => deployed.stop());
    const tokens = await createLocalTokens(deployed);
    await placeSafeContracts((method, params) => deployed.home.node.rpc(method, params));
    await fillFaucet(deployed, tokens);
    onProgress(
      "tokens: COS and GOLD on both chains; FROST, whose counterpart away is paused, so that an exchange fails there",
    );
    webApp.done("the contracts");
    const standIn = (name: ProviderName) => startStandIn(name, webApp.url, given.directory);
    const [google, apple] = [await standIn("google"), await standIn("apple")];
    stops.push(google.stop, apple.stop);
    const identity = { origin: webApp.url, google: google.settings, apple: apple.settings };
    const starting = startLocalSite(deployed, tokens, { ...options, identity });
    stops.push(async () => (await starting.catch(() => undefined))?.stop());
    const site = await starting;
    onProgress("site: bond paid, games registered; sequencer, sponsor, index, files, relay, identity and web start");
    // Once its services are running, the site mostly waits for blocks. The relayers start during that wait.
    await site.listening();
    const [network] = await Promise.all([deployed.start(), site.ready()]);
    const [gifts, seeding] = [new Mutex(), new Mutex()];
    const fund = (address: string): Promise<void> => gifts.runExclusive(() => giveTestFunds(network, tokens, address));
    await webApp.open(site.url, {
      giveTestFunds: fund,
      passDays: (days) => passTime(network, days * 86_400, webApp.moved),
    });
    onProgress(`${webApp.url}: ready for players`);
    const sponsor = await network.home.account(ACCOUNTS.sponsor).getAddress();
    let [stocked, seeded, bought]: (Promise<void> | undefined)[] = [];
    const seeds: Partial<Record<CommerceSeed, Promise<void>>> = {};
    const town = (): Promise<void> => (seeded ??= seedTown(webApp.url));
    return {
      network,
      webApp,
      site,
      tokens,
      stop,
      stockShop: () => (stocked ??= stockHeist(webApp.url, shopkeeper.privateKey)),
      seedTown: town,
      seedGovernance: (pass) => seedGovernance(network, resolve(given.directory, "home.json"), fund, pass),
      seedCommerce: (name) =>
        (seeds[name] ??= seeding.runExclusive(() => COMMERCE_SEEDS[name]({ network, tokens, fund, seedTown: town }))),
      giveDomain: () => (bought ??= giveDomain(webApp.url, sponsor)),
    };
  } catch (error) {
    await stop();
    throw error;
  }
}

function stockHeist(site: string, key: string): Promise<void> {
  const source = readGameFile(resolve(__dirname, "../../web/samples/heist"));
  return withStudio({ site, key, say: () => undefined }, (studio) =>
    stockShop(studio, studio.network.games.Heist ?? 0, source),
  );
}
