import { resolve } from "node:path";
import { Wallet } from "ethers";
import type { ApplicationName } from "../../deploy/applications";
import type { ArtifactSource } from "../../deploy/contracts";
import { LANE_FEES } from "../../deploy/parameters/lanes";
import type { ProviderName } from "../../protocol/api/identity";
import { announceWait } from "../../sdk/announceWait";
import { readGameFile } from "../../sdk/command/gameFile";
import { stockShop } from "../../sdk/command/stockShop";
import { withStudio } from "../../sdk/command/studio";
import { Mutex } from "../../sdk/mutex";
import { ensureBuilt } from "../../tools/build/targets.cjs";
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
 * the meantime. Games can be played before the relayers and most services start, and it resolves once all of them run.
 */
export async function startPlayground({ artifacts, front, ...given }: PlaygroundOptions): Promise<Playground> {
  const { onProgress, apps = LOCAL_APPLICATIONS } = given;
  const webApp = front ?? (await startFront(0));
  const stops = [() => webApp.stop()];
  const stop = async (): Promise<void> => {
    for (const one of stops.splice(0).reverse()) await one();
  };
  const waitFor = <Result>(what: string, work: Promise<Result>) => announceWait(what, work, onProgress);
  const building = Promise.all([webApp.respondedAt, ensureBuilt("programs")]);
  // A failure is reported after the deployment, which needs neither build.
  building.catch(() => undefined);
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
    const deployed = await waitFor("the chains and their contracts", deployLocalNetwork(options));
    stops.push(() => deployed.stop());
    const tokens = await waitFor("the tokens", createLocalTokens(deployed));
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
    await waitFor("the builds of the web app and the services", building);
    // The site's first transactions depend on each other, so each would wait for its own blocks.
    const { endpoint = { finalizesAtOnce: false } } = deployed.home;
    endpoint.finalizesAtOnce = true;
    const starting = startLocalSite(deployed, tokens, { ...options, ...origins, identity });
    stops.push(async () => (await starting.catch(() => undefined))?.stop());
    const site = await waitFor("the site's checks and first transactions", starting);
    onProgress(
      "site: sequencer bond paid and games registered. Starting the sequencer, the sponsor and the web server.",
    );
    await site.playable();
    endpoint.finalizesAtOnce = false;
    const faucet = queueRequests((address) => giveTestFunds(deployed, tokens, address));
    const whole = Promise.withResolvers<LocalNetwork>();
    await webApp.open(site, {
      giveTestFunds: faucet.forUser,
      passDays: async (days) => passTime(await whole.promise, days * 86_400, webApp.moved),
    });
    onProgress(`${webApp.url}: turn-based games can be played. Starting the relayers and the other services.`);
    const [network] = await Promise.all([waitFor("the relayers", deployed.start()), site.ready()]);
    whole.resolve(network);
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
