import { resolve } from "node:path";
import { Wallet } from "ethers";
import type { ApplicationName } from "../../deploy/applications";
import type { ArtifactSource } from "../../deploy/contracts";
import { LANE_FEES } from "../../deploy/parameters/lanes";
import type { ProviderName } from "../../protocol/api/identity";
import { readGameFile } from "../../sdk/command/gameFile";
import { stockShop } from "../../sdk/command/stockShop";
import { withStudio } from "../../sdk/command/studio";
import { Mutex } from "../../sdk/mutex";
import { LOCAL_APPLICATIONS } from "../applications";
import { LOCAL } from "../differences";
import { deployLocalNetwork, type LocalNetwork, type LocalNetworkOptions } from "../network";
import { freePort } from "../nodes/nodes";
import { placeSafeContracts } from "../safeContracts";
import type { LocalApplication, Seeding } from "../seeding";
import { createLocalTokens, type LocalTokens } from "../tokens";
import { fillFaucet, giveTestFunds, queueRequests } from "./faucet";
import { startFront, type Front } from "./front";
import { startLocalSite, type LocalSite, type SiteSettings } from "./localSite";
import { passTime, until } from "./passTime";
import { startStandIn } from "./standInProvider";

const OPERATORS = 4;

export interface PlaygroundOptions extends Pick<
  LocalNetworkOptions,
  "directory" | "onProgress" | "challengeSeconds" | "pollMs" | "endpointsOf" | "useAnvil" | "adjust" | "hasRelayers"
> {
  /**
   * Returns the compiled contracts. It is called after the web app has started, because it may have to compile them.
   */
  readonly artifacts: () => Promise<ArtifactSource>;
  /**
   * A local proxy that is already listening. The playground takes ownership and stops it. By default, one is started on
   * a free port.
   */
  readonly front?: Front;
  /** The optional applications to deploy. Default: all of them. */
  readonly apps?: readonly LocalApplication[];
  /** Set to true to give the site the limits of a public one, instead of those in `LOCAL`. */
  readonly hasDefaultLimits?: boolean;
  readonly settings?: SiteSettings;
}

/** A local network with a site. */
export interface Playground {
  readonly network: LocalNetwork;
  readonly webApp: Front;
  readonly site: LocalSite;
  readonly tokens: LocalTokens;
  /** Lists the sample games' items for sale, as `cos-gamenet items` does. Repeated calls have no further effect. */
  stockShop(): Promise<void>;
  /**
   * Seeds an application with example data. Repeated calls have no further effect.
   *
   * @param pass Moves the chain's clock forward. By default, seeding waits for the time to pass.
   */
  seed(name: ApplicationName, pass?: Seeding["pass"]): Promise<void>;
  stop(): Promise<void>;
}

/**
 * Starts serving the web app, and then starts the local network and its site. The web app shows the startup progress in
 * the meantime.
 */
export async function startPlayground({ artifacts, front, ...given }: PlaygroundOptions): Promise<Playground> {
  const { onProgress, apps = LOCAL_APPLICATIONS } = given;
  const webApp = front ?? (await startFront(0));
  const stops = [() => webApp.stop()];
  const stop = async (): Promise<void> => {
    for (const one of stops.splice(0).reverse()) await one();
  };
  const shopkeeper = Wallet.createRandom();
  try {
    const options = {
      ...given,
      artifacts: await artifacts(),
      sitePort: await freePort(),
      shopkeeper: shopkeeper.address,
      operators: OPERATORS,
      blockTime: LOCAL.chains.blockSeconds,
      isFunded: true,
      // The fees of a public network, so that a contract that forgets to pay them fails here too.
      laneFees: LANE_FEES,
      apps,
    };
    const deployed = await deployLocalNetwork(options);
    stops.push(() => deployed.stop());
    const tokens = await createLocalTokens(deployed);
    await placeSafeContracts((method, params) => deployed.home.node.rpc(method, params));
    await fillFaucet(deployed, tokens);
    onProgress(
      "tokens: COS, GOLD and FROST deployed. FROST is paused on the remote chain to show a failed bridge transfer.",
    );
    webApp.done("the contracts");
    const standIn = (name: ProviderName) => startStandIn(name, webApp.url, given.directory);
    const google = await standIn("google");
    const apple = await standIn("apple");
    stops.push(google.stop, apple.stop);
    const identity = { google: google.settings, apple: apple.settings };
    const origins = { origin: webApp.url, filesOrigin: webApp.filesOrigin };
    const starting = startLocalSite(deployed, tokens, { ...options, ...origins, identity });
    stops.push(async () => (await starting.catch(() => undefined))?.stop());
    const site = await starting;
    onProgress("site: sequencer bond paid and games registered. Starting the sequencer, indexer and other services.");
    // Once its services are running, the site mostly waits for blocks. The relayers start during that wait.
    await site.listening();
    const [network] = await Promise.all([deployed.start(), site.ready()]);
    const faucet = queueRequests((address) => giveTestFunds(network, tokens, address));
    await webApp.open(site, {
      giveTestFunds: faucet.forUser,
      passDays: (days) => passTime(network, days * 86_400, webApp.moved),
    });
    onProgress(`${webApp.url}: ready for players`);
    const deploymentPath = resolve(given.directory, "home.json");
    let stocked: Promise<void> | undefined;
    return {
      network,
      webApp,
      site,
      tokens,
      stop,
      stockShop: () => {
        stocked ??= faucet.forExamples(shopkeeper.address).then(() => stockHeist(webApp.url, shopkeeper.privateKey));
        return stocked;
      },
      seed: seederOf(apps, { network, tokens, fund: faucet.forExamples, site: webApp.url, deploymentPath }),
    };
  } catch (error) {
    await stop();
    throw error;
  }
}

function seederOf(apps: readonly LocalApplication[], context: Omit<Seeding, "pass" | "seed">): Playground["seed"] {
  const started = new Map<ApplicationName, Promise<void>>();
  const mutex = new Mutex();
  const seed: Playground["seed"] = (name, pass = (seconds) => waitOut(context.network, seconds)) => {
    const app = apps.find((each) => each.name === name);
    if (app === undefined) return Promise.reject(new Error(`This network does not have the ${name} application.`));
    const run = async (): Promise<void> => app.seed?.({ ...context, pass, seed });
    const seeded = started.get(name) ?? (app.isConcurrent === true ? run() : mutex.runExclusive(run));
    started.set(name, seeded);
    return seeded;
  };
  return seed;
}

async function waitOut({ home }: LocalNetwork, seconds: bigint): Promise<void> {
  const now = async (): Promise<number> => (await home.provider.getBlock("latest"))?.timestamp ?? 0;
  const end = (await now()) + Number(seconds);
  await until("the end of a delay", async () => (await now()) >= end);
}

function stockHeist(site: string, key: string): Promise<void> {
  const source = readGameFile(resolve(__dirname, "../../web/samples/heist"));
  return withStudio({ site, key, say: () => undefined }, (studio) =>
    stockShop(studio, studio.network.games.Heist ?? 0, source),
  );
}
