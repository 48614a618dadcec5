import { mkdirSync, rmSync } from "node:fs";
import { rm } from "node:fs/promises";
import { join, resolve } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { Wallet, type Signer } from "ethers";
import { stringify } from "yaml";
import type { AppParameters, ApplicationName } from "../deploy/applications";
import { buildArtifacts, type ArtifactSource } from "../deploy/contracts";
import { deployChain, handOver, openLane, type Deployment } from "../deploy/deployment";
import type { DeploymentOptions } from "../deploy/deploymentRun";
import { genesisOf, publishEpoch, registerOperator } from "../deploy/operators";
import { localParameters, type DeploymentParameters } from "../deploy/parameters";
import { LIVE_GAMES } from "../deploy/parameters/games";
import { LOCAL_LANE_LIMITS, NO_FEES, type LaneFees, type LaneLimits } from "../deploy/parameters/lanes";
import { fileDeploymentStore, type DeploymentFile } from "../deploy/deploymentFile/deploymentFile";
import { mined } from "../sdk/chain/mined";
import { Mutex } from "../sdk/mutex";
import { createIgnoredFolder } from "../sdk/store/gitIgnore";
import { LOCAL } from "./differences";
import { fundEconomy } from "./economy";
import { writeEnvironment } from "./environmentFile";
import { startHome, startRemote, type ChainNode, type ChainOptions } from "./localChains";
import { makeOperators, relayerPlaces, fundSenders, type LocalOperator, type RelayerPlace } from "./localOperators";
import { NodeSigner } from "./nodes/nodeSigner";
import { freePort } from "./nodes/nodes";
import { startRelayerProcess, type RelayerProcess } from "./relayerProcess";
import { ticTacToeRulesOf } from "./sampleRules";
import { sequencerFile } from "./sequencerFile";
import { WITHOUT_DOTENV } from "../tasks/dotenv/ignoreDotenv";

/** A chain of the local network with its deployment. */
export interface LocalChain extends ChainNode {
  readonly deployment: Deployment;
}

/** Both chains, and the compiled contracts. */
export interface LocalChains {
  readonly artifacts: ArtifactSource;
  readonly home: LocalChain;
  readonly remote: LocalChain;
}

/** Both chains before any relayer runs. Each transaction is mined at once. */
export interface DeployedNetwork extends LocalChains {
  /**
   * Starts the relayers, and the sequencer if requested. Layer 2 accepts no deposits or listings before this. From then
   * on, blocks are only mined on a timer.
   */
  start(): Promise<LocalNetwork>;
  stop(): Promise<void>;
}

export interface LocalNetwork extends LocalChains {
  /** One relayer per operator. */
  readonly relayers: readonly RelayerProcess[];
  /**
   * The first operator's second relayer. Both this and `responding`, the API-only process that serves both relayers'
   * data, are set only if that operator uses a shared database.
   */
  readonly second: RelayerProcess | undefined;
  readonly responding: RelayerProcess | undefined;
  /** Layer 2's sequencer, if requested. */
  readonly sequencer: RelayerProcess | undefined;
  /** The URL of the standalone sequencer, or of a site's sequencer. */
  readonly sequencerUrl: string | undefined;
  /** The path of a file with the environment variables that point Hardhat tasks at this network. */
  readonly environment: string;
  stop(): Promise<void>;
}

export interface LocalNetworkOptions extends ChainOptions {
  /** Folder for keystores, databases and logs, which is emptied first. */
  readonly directory: string;
  readonly operators: number;
  readonly onProgress: (line: string) => void;
  /**
   * Set to true to run a sequencer. All operators certify its batches, and the first operator also acts as the
   * challenger. Defaults to false.
   */
  readonly layer2?: boolean;
  /** Games whose players the sequencer sponsors. Default none. */
  readonly sponsored?: readonly number[];
  /** The challenge period of a batch, in seconds. Defaults to 60. */
  readonly challengeSeconds?: number;
  /** The message fees of both lanes. Defaults to zero. */
  readonly laneFees?: LaneFees;
  /** The limits of both lanes. Defaults to those of a local chain. */
  readonly laneLimits?: LaneLimits;
  /** Changes the deployment parameters of each chain. By default, they are those of `localParameters`. */
  readonly adjust?: (parameters: DeploymentParameters) => DeploymentParameters;
  /** Settings that replace those of the standalone sequencer, as under `rollup.sequencer` in `relayer.yaml`. */
  readonly sequencerSettings?: object;
  /** Interval at which processes poll a chain. Default: the time between two blocks, as on BSC. */
  readonly pollMs?: number;
  /** Returns the RPC URLs that a process uses for a chain. Defaults to the URL of the chain's node. */
  readonly endpointsOf?: (process: string, chain: Pick<LocalChain, "name" | "node">) => Promise<readonly string[]>;
  /** Module that every relayer loads first, see `ProcessPlace`. Default none. */
  readonly preload?: string;
  /** The release that every relayer runs first, see `ProcessPlace`. Default: this checkout. */
  readonly firstRelease?: string;
  /** Set to false to start no relayers. Messages are then not delivered, and batches are not certified. */
  readonly hasRelayers?: boolean;
  /** Module that the standalone sequencer loads first. Default none. */
  readonly sequencerPreload?: string;
  /** URL of a PostgreSQL database, with which the first operator runs two relayers and an API-only process. */
  readonly postgres?: string;
  /** The compiled contracts. Default: the last build. */
  readonly artifacts?: ArtifactSource;
  /**
   * The port of a site's sequencer. Use this instead of `layer2` if a site runs the sequencer. The site then pays the
   * sequencer bond and deploys the sample games, and all operators certify and challenge batches.
   */
  readonly sitePort?: number;
  /** Set to true to fund the staking pools, the airdrop and the faucet with `fundEconomy`. Defaults to false. */
  readonly isFunded?: boolean;
  /** The optional applications to deploy. Default: all those that need no setup. */
  readonly apps?: readonly AppSetup[];
}

/** The steps that an optional application adds to the deployment of a local network. */
export interface AppSetup {
  readonly name: ApplicationName;
  /** Creates the third-party contracts that the application needs, and returns its parameters for the home chain. */
  homeParameters?(signer: Signer): Promise<AppParameters>;
  /** Returns the application's parameters for the remote chain, if they depend on the home chain's deployment. */
  remoteParameters?(home: DeploymentFile): AppParameters;
  /** Runs on the home chain once the lane is open, while the deployer can still call restricted functions. */
  beforeHandover?(options: DeploymentOptions, home: Deployment, remote: DeploymentFile): Promise<void>;
}

/** A placeholder RPC URL for API-only processes, which never call a chain. */
const NOWHERE = "http://127.0.0.1:9";
const SEQUENCER_START_MS = 180_000;
const SEQUENCER_LOOK_MS = 100;

/** Index of each role's account in the node's mnemonic. Operators begin at 10. */
export const ACCOUNTS = {
  deployer: 0,
  multisig: 1,
  guardian: 2,
  issuer: 3,
  alice: 4,
  bob: 5,
  sequencer: 6,
  sponsor: 7,
  keeper: 8,
  operators: 10,
  faucet: 19,
} as const;

/** Returns the path of a chain's deployment file. */
const deploymentPathOf = (directory: string, { name }: { readonly name: string }): string =>
  resolve(directory, `${name}.json`);

/** Starts two chains, deploys everything, registers all operators and starts their relayers. */
export async function startLocalNetwork(options: LocalNetworkOptions): Promise<LocalNetwork> {
  return (await deployLocalNetwork(options)).start();
}

/** Starts and deploys both chains without relayers and sequencer, for callers that deploy more before these run. */
export async function deployLocalNetwork(options: LocalNetworkOptions): Promise<DeployedNetwork> {
  const { directory, onProgress, artifacts = buildArtifacts() } = options;
  const stops: (() => Promise<void>)[] = [];
  const stop = async (): Promise<void> => {
    for (const one of stops.splice(0).reverse()) await one();
  };
  const orStop = async <Result>(action: () => Promise<Result>): Promise<Result> => {
    try {
      return await action();
    } catch (error) {
      await stop();
      throw error;
    }
  };
  return orStop(async () => {
    rmSync(directory, { recursive: true, force: true });
    createIgnoredFolder(directory);
    const nodes = await Promise.all([startHome(options), startRemote(options)]);
    for (const { node, provider } of nodes) {
      stops.push(async () => {
        provider.destroy();
        await node.stop();
      });
    }
    const [homeNode, remoteNode] = nodes;
    onProgress(`chains: ${nodes.map(({ name, program, node }) => `${name} (${program}, ${node.url})`).join(", ")}`);

    const operators = await makeOperators(directory, options.operators, ACCOUNTS.operators);
    const chains = { artifacts, ...(await deployBoth(options, homeNode, remoteNode, operators, artifacts)) };
    const start = (): Promise<LocalNetwork> =>
      orStop(async () => {
        for (const { provider } of nodes) provider.minesAtOnce = false;
        const processes = await startProcesses(options, chains, operators, stops);
        const { sitePort } = options;
        const sequencerUrl = sitePort === undefined ? processes.sequencer?.url : `http://127.0.0.1:${sitePort}`;
        const environment = writeEnvironment(directory, environmentOf(directory, chains, sequencerUrl));
        // Delete the file on shutdown, because other programs may then reuse the ports in it.
        stops.push(() => rm(environment, { force: true }));
        return { ...chains, ...processes, sequencerUrl, environment, stop };
      });
    return { ...chains, start, stop };
  });
}

type Processes = Pick<LocalNetwork, "relayers" | "second" | "responding" | "sequencer">;

/** Starts all relayers, and the sequencer if requested. */
async function startProcesses(
  options: LocalNetworkOptions,
  { home, remote }: LocalChains,
  operators: readonly LocalOperator[],
  stops: (() => Promise<void>)[],
): Promise<Processes> {
  const { layer2 = false, onProgress, preload, firstRelease } = options;
  // If one fails to start, the others still start and must be stopped.
  const track = (starting: Promise<RelayerProcess>): Promise<RelayerProcess> => {
    stops.push(async () => (await starting.catch(() => undefined))?.stop());
    return starting;
  };
  const places = options.hasRelayers === false ? [] : await relayerPlaces(operators, options.postgres);
  const startRelayer = async (place: RelayerPlace): Promise<RelayerProcess> =>
    startRelayerProcess(await configure(place, home, remote, options), { ...place.place, preload, firstRelease });
  // A site may already have players, so its relayers start one after another and leave them CPU time.
  const turns = options.sitePort === undefined ? undefined : new Mutex();
  const startRelayers = async (): Promise<readonly RelayerProcess[]> => {
    const started = await Promise.all(
      places.map((place) => track(turns?.runExclusive(() => startRelayer(place)) ?? startRelayer(place))),
    );
    if (started.length > 0) onProgress(`relayers: ${started.map(({ name, url }) => `${name} ${url}`).join(", ")}`);
    return started;
  };
  const startLayer2 = async (): Promise<RelayerProcess> => {
    const sequencer = await track(startSequencer(options, home, operators));
    await launched(sequencer.url, home);
    onProgress(
      `layer 2: sequencer ${sequencer.url}. All relayers certify its batches, and the first is also the challenger.`,
    );
    return sequencer;
  };
  const [started, sequencer] = await Promise.all([startRelayers(), layer2 ? startLayer2() : undefined]);
  const [second, responding] = started.slice(operators.length);
  return { relayers: started.slice(0, operators.length), second, responding, sequencer };
}

async function deployBoth(
  {
    directory,
    layer2,
    isFunded,
    apps,
    challengeSeconds,
    sitePort,
    laneFees,
    laneLimits,
    adjust,
    onProgress,
  }: LocalNetworkOptions,
  home: ChainNode,
  remote: ChainNode,
  operators: readonly LocalOperator[],
  artifacts: ArtifactSource,
): Promise<{ readonly home: LocalChain; readonly remote: LocalChain }> {
  const address = (index: number): Promise<string> => home.account(index).getAddress();
  const common = { multisig: await address(ACCOUNTS.multisig), guardian: await address(ACCOUNTS.guardian) };
  const optionsOf = (node: ChainNode, parameters: DeploymentParameters): DeploymentOptions => ({
    signer: new NodeSigner(node.account(ACCOUNTS.deployer), node.node),
    skipsSimulation: true,
    parameters: adjust?.(parameters) ?? parameters,
    // Lets tasks find the contracts while the network runs.
    deploymentStore: fileDeploymentStore(deploymentPathOf(directory, node)),
    artifacts,
  });

  const atHome = localParameters({
    ...common,
    chainId: BigInt(home.node.chainId),
    sequencer: await address(ACCOUNTS.sequencer),
    genesis: { operators: await Promise.all(operators.map(({ index }) => address(index))) },
  });
  const window = challengeSeconds === undefined ? {} : { challengeSeconds: BigInt(challengeSeconds) };
  const faucet = new NodeSigner(home.account(ACCOUNTS.faucet), home.node);
  const homeOptions = optionsOf(home, {
    ...atHome,
    ...(sitePort !== undefined && { games: LIVE_GAMES }),
    rollup: atHome.rollup && { ...atHome.rollup, ...window },
    apps: await chooseApps(atHome, apps, (app) => app.homeParameters?.(faucet)),
  });
  const homeDeployment = await deployChain(homeOptions);
  const registry = homeDeployment.validatorRegistry;
  if (registry === undefined) {
    throw new Error("internal error: the home chain was deployed without a validator registry");
  }
  await Promise.all([
    ...operators.map(({ index, attester, url }) =>
      registerOperator(homeDeployment, { operator: home.account(index), attester, publicUrl: url }),
    ),
    ...[home, remote].map((node) => fundSenders(node.account(ACCOUNTS.deployer), operators)),
  ]);
  const epoch = await publishEpoch(registry, home.account(ACCOUNTS.deployer));
  const genesis = await genesisOf(epoch, remote.provider);
  onProgress(`home: contracts deployed, ${operators.length} operators registered, epoch ${genesis.epoch} published`);

  const atRemote = localParameters({ ...common, chainId: BigInt(remote.node.chainId), genesis });
  const remoteApps = await chooseApps(atRemote, apps, (app) => app.remoteParameters?.(homeDeployment.deploymentFile));
  const remoteOptions = optionsOf(remote, { ...atRemote, apps: remoteApps });
  const remoteDeployment = await deployChain(remoteOptions);
  const laneTo = async (deployment: Deployment, chainId: number): Promise<Parameters<typeof openLane>[1]> => ({
    chainId: BigInt(chainId),
    gateway: await deployment.gateway.getAddress(),
    limits: laneLimits ?? LOCAL_LANE_LIMITS,
    fees: laneFees ?? NO_FEES,
  });
  await Promise.all([
    openLane(homeOptions, await laneTo(remoteDeployment, remote.node.chainId))
      .then(async (opened) => {
        for (const app of apps ?? []) await app.beforeHandover?.(homeOptions, opened, remoteDeployment.deploymentFile);
      })
      .then(async () => isFunded && fundEconomy(homeDeployment, await address(ACCOUNTS.faucet)))
      .then(() => handOver(homeOptions))
      .then(() => (layer2 ? payBond(homeDeployment, home.account(ACCOUNTS.sequencer)) : undefined)),
    openLane(remoteOptions, await laneTo(homeDeployment, home.node.chainId)).then(() => handOver(remoteOptions)),
  ]);
  onProgress("remote: contracts deployed, lanes opened in both directions, deployer roles handed over");
  return { home: { ...home, deployment: homeDeployment }, remote: { ...remote, deployment: remoteDeployment } };
}

/** Keeps the default parameters of the chosen applications, and adds those that their setup returns. */
async function chooseApps(
  { apps: defaults }: DeploymentParameters,
  chosen: readonly AppSetup[] | undefined,
  setUp: (app: AppSetup) => AppParameters | Promise<AppParameters> | undefined,
): Promise<AppParameters> {
  if (chosen === undefined) return defaults;
  const kept = Object.entries(defaults).filter(([name]) => chosen.some((app) => app.name === name));
  const apps: AppParameters = Object.fromEntries(kept);
  for (const app of chosen) Object.assign(apps, await setUp(app));
  return apps;
}

/** Pays the sequencer bond from the account that was admitted as the sequencer at the handover. */
async function payBond({ rollup }: Deployment, sequencer: Signer): Promise<void> {
  if (rollup === undefined) {
    throw new Error("cannot pay the sequencer bond, because the rollup is not deployed on the home chain");
  }
  const value = await rollup.rollup.BOND();
  await mined(rollup.rollup.connect(sequencer).payBond({ value }));
}

async function startSequencer(
  options: LocalNetworkOptions,
  home: LocalChain,
  operators: readonly LocalOperator[],
): Promise<RelayerProcess> {
  const { directory, sponsored = [], sequencerPreload: preload } = options;
  const port = await freePort();
  const folder = join(directory, "sequencer");
  mkdirSync(folder, { recursive: true });
  const yaml = sequencerFile({
    chain: await chainFile("sequencer", home, options),
    rollup: rollupFile(options),
    sponsored,
    settings: options.sequencerSettings,
    privateKey: (home.account(ACCOUNTS.sequencer).signer as Wallet).privateKey,
    port,
    peers: operators.map(({ url }) => url),
  });
  const url = `http://127.0.0.1:${port}`;
  return startRelayerProcess(stringify(yaml), { name: "sequencer", url, directory: folder, preload });
}

/**
 * Returns the environment variables that let Hardhat tasks reach the home chain and layer 2 with `--network localhost`,
 * and the remote chain with `--network custom`. They include the address of a game's rules for the tutorial.
 */
function environmentOf(
  directory: string,
  { home, remote }: LocalChains,
  sequencerUrl: string | undefined,
): Readonly<Record<string, string>> {
  return {
    ...WITHOUT_DOTENV,
    LOCALHOST_RPC: home.node.url,
    LOCALHOST_DEPLOYMENT: deploymentPathOf(directory, home),
    CUSTOM_RPC: remote.node.url,
    CUSTOM_CHAIN_ID: `${remote.node.chainId}`,
    CUSTOM_DEPLOYMENT: deploymentPathOf(directory, remote),
    TIC_TAC_TOE_RULES: ticTacToeRulesOf(home.deployment.deploymentFile),
    ...(sequencerUrl !== undefined && { SEQUENCER_URL: sequencerUrl }),
  };
}

/** Waits until the sequencer has posted its first batch, and accepts transactions. */
async function launched(url: string, { deployment }: LocalChain): Promise<void> {
  const deadline = performance.now() + SEQUENCER_START_MS;
  while (!(await fetch(`${url}/ready`)).ok || (await deployment.rollup?.rollup.head())?.number === 0n) {
    if (performance.now() > deadline) {
      throw new Error(
        `the sequencer did not become ready and post its first batch within ${SEQUENCER_START_MS} ms. Check ` +
          `${url}/ready for the reason`,
      );
    }
    await delay(SEQUENCER_LOOK_MS);
  }
}

/** Returns a chain's part of a process's configuration. */
export async function chainFile(
  process: string,
  local: LocalChain,
  { directory, blockTime, pollMs = 1_000 * blockTime, endpointsOf }: LocalNetworkOptions,
): Promise<Record<string, unknown>> {
  return {
    name: local.name,
    deployment: deploymentPathOf(directory, local),
    rpcUrls: endpointsOf === undefined ? [local.node.url] : await endpointsOf(process, local),
    ...(local.votes !== undefined && { votes: local.votes }),
    pollMs,
    maxGasPriceGwei: LOCAL.chains.maxGasPriceGwei,
  };
}

function rollupFile({ blockTime, pollMs = 1_000 * blockTime }: LocalNetworkOptions): Record<string, unknown> {
  return { pollMs };
}

/** Returns a relayer's YAML configuration, as an operator would write it by hand. */
async function configure(
  { operator, isResponsive, place }: RelayerPlace,
  home: LocalChain,
  remote: LocalChain,
  options: LocalNetworkOptions,
): Promise<string> {
  const { layer2 = false, postgres } = options;
  const challenger = layer2 && operator.index === ACCOUNTS.operators;
  const chains = await Promise.all([home, remote].map((chain) => chainFile(place.name, chain, options)));
  const isShared = postgres !== undefined && operator.index === ACCOUNTS.operators;
  const common = {
    operator: operator.name,
    chains: isResponsive ? chains.map((chain) => ({ ...chain, rpcUrls: [NOWHERE] })) : chains,
    ...(options.sitePort === undefined && { rollup: rollupFile(options) }),
    store: isShared ? { postgres } : { sqlite: "relayer.sqlite" },
    api: { host: "127.0.0.1", port: Number(new URL(place.url).port), publicUrl: operator.url },
  };
  if (isResponsive) return stringify(common);
  // With a site, use the same roles and peer settings that `relayer init` writes.
  const hasSite = options.sitePort !== undefined;
  const passwordFile = join(operator.directory, "password");
  return stringify({
    ...common,
    roles: { attestor: true, deliverer: true, ...(!hasSite && { certifier: layer2, challenger }) },
    send: true,
    signer: { keystore: join(operator.directory, "signer.json"), passwordFile },
    sender: { keystore: join(operator.directory, "sender.json"), passwordFile },
    peers: hasSite ? { fromRegistry: true } : { static: operator.peers },
  });
}
