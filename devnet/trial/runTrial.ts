import { rm, writeFile } from "node:fs/promises";
import { join, relative } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { formatUnits, type Provider } from "ethers";
import { DeploymentError } from "../../deploy/deploymentError";
import { connectContracts } from "../../deploy/deploymentFile/deployedContracts";
import { firstBlockOf, logHistoryOf } from "../../deploy/logHistory";
import { awaitFinality } from "../../deploy/transactions/transactions";
import type { RunningTrial } from "../../deploy/trial/runningTrial";
import { loadTrialAccounts } from "../../deploy/trial/trialAccounts";
import { loadTrialDeployment, requireOwnDeployment } from "../../deploy/trial/trialDeployment";
import { REQUEST_TIMEOUT_MS, requireTrialEndpoints } from "../../deploy/trial/trialEndpoints";
import { deployTrialCommand, TRIAL_CHAIN_ID, type TrialPaths } from "../../deploy/trial/trialNetwork";
import { recentEpochBlock } from "../../runtime/chain/finality/recentEpochBlock";
import { useFastKeccak } from "../../runtime/fastKeccak";
import { programCommand, taskCommand } from "../../runtime/hints";
import { announceWait } from "../../sdk/announceWait";
import { createIgnoredFolder } from "../../sdk/store/gitIgnore";
import { currentArtifacts } from "../compileContracts";
import { LOCAL } from "../differences";
import { writeEnvironment } from "../environmentFile";
import type { RelayerProcess } from "../relayerProcess";
import { say } from "../say";
import { openTrialLane, recordMissedLanes, startSecondChain, unusedChainId } from "./secondChain";
import type { Home, SecondChain } from "./secondChain";
import { connectTestnet, gasPriceOf } from "./testnet";
import { prepareTestnet } from "./prepareTestnet";
import { TrialSenders } from "./trialSenders";
import { startValidator, type HomeContracts } from "./trialValidators";
import { TrialWatch, describeGasPrice, requireRunning } from "./watchTrial";

export interface TrialOptions {
  readonly paths: TrialPaths;
  /** Whether to run a site with a sequencer and the web app. */
  readonly hasSite: boolean;
  /** The highest gas price to pay on the testnet, in wei. */
  readonly maxGasPrice: bigint;
  /** The values of `--nonce`. */
  readonly nonces: readonly number[];
  /** Called when the trial relays messages. From then on, it stops in an orderly way when the signal aborts. */
  readonly onReady: () => void;
}

/** The interval at which the trial's programs poll the testnet. It is long, to stay within a free RPC plan. */
const TESTNET_POLL_MS = 2_000;
const COMMAND = { line: programCommand("trial"), identity: "trial" };
const READY_POLL_MS = 500;
const READY_TIMEOUT_MS = 600_000;

/**
 * Runs a deployed trial until `signal` aborts: four validators, a second chain with a new lane, and optionally a site.
 * Every step reads the chain first, so the command can be killed at any point and run again.
 * @throws `DeploymentError` that says what to do. Processes that are still running end when this process exits.
 */
export async function runTrial(options: TrialOptions, signal: AbortSignal): Promise<void> {
  const { paths, hasSite, maxGasPrice } = options;
  await useFastKeccak();
  const deploymentFile = await loadTrialDeployment(paths);
  if (deploymentFile?.handedOver !== true) {
    throw new DeploymentError(`The trial is not deployed yet, or not completely. Run: ${deployTrialCommand()}`);
  }
  const urls = await announceWait("the RPC endpoints", requireTrialEndpoints(process.env, say, signal), say);
  const provider = await connectTestnet(urls, signal);
  const accounts = await loadTrialAccounts(paths, provider);
  requireOwnDeployment(paths, deploymentFile, accounts);
  const artifacts = await currentArtifacts(say);
  const contracts = (await connectContracts(deploymentFile, provider, artifacts)) as HomeContracts;
  const home = { contracts, accounts, artifacts, deployment: paths.deployment };
  await checkDeployment(home, provider);
  createIgnoredFolder(paths.data, 0o700);

  // Each start takes a new trusted block from the endpoints.
  const trusted = await recentEpochBlock({ urls, chainId: TRIAL_CHAIN_ID, timeoutMs: REQUEST_TIMEOUT_MS }, signal);
  const { publicUrls, second } = await prepareChains(home, provider, options);
  const chains = chainEntries(urls, trusted.hash, second, options);
  const starting = accounts.validators.map((validator, index) =>
    startValidator(validator, {
      directory: join(paths.data, validator.name),
      publicUrl: publicUrls[index] as string,
      keystorePassword: accounts.keystorePassword,
      chains: [chains.testnet, chains.second],
      hasSite,
    }),
  );
  const validators = await announceWait("the validators to start", Promise.all(starting), say);
  await awaitReady(validators, "the validators to catch up");
  const site = hasSite ? await startSite(home, chains.testnet, paths) : undefined;

  const environment = writeEnvironment(paths.data, {
    CUSTOM_RPC: second.url,
    CUSTOM_CHAIN_ID: `${second.chainId}`,
    CUSTOM_DEPLOYMENT: second.deployment,
    ...(site && { SEQUENCER_URL: site.sequencer }),
  });
  const running: RunningTrial = { pid: process.pid, rpcUrl: second.url, deployment: second.deployment };
  await writeFile(paths.running, JSON.stringify(running));
  options.onReady();
  say(`The configuration files and logs are in ${relative(".", paths.data)}. Ctrl-C stops the trial.`);
  say(`Ready. Next, in another terminal: ${taskCommand("qcp:echo")} --network trial --text hello`);

  const programs = site === undefined ? validators : [...validators, site.supervisor];
  const watch = new TrialWatch({ programs, maxGasPrice, say, readGasPrice: () => gasPriceOf(provider) }, Date.now());
  try {
    await watch.run(signal);
  } finally {
    say("Stopping. To continue later, run this command again.");
    await Promise.all([paths.running, environment].map((file) => rm(file, { force: true })));
    await Promise.all([site?.stop(), ...validators.map((validator) => validator.stop())]);
    await second.stop();
  }
}

/** Throws unless the deployment file belongs to this chain. Warns if its first logs have been pruned. */
async function checkDeployment({ contracts, deployment }: Home, provider: Provider): Promise<void> {
  const { deploymentFile, gateway, accessManager } = contracts;
  if ((await provider.getCode(gateway)) === "0x") {
    throw new DeploymentError(
      `The contracts in ${deployment} do not exist on this chain. Check the RPC URL, or delete the file and run: ` +
        deployTrialCommand(),
    );
  }
  const range = { from: firstBlockOf(deploymentFile, "AccessManager"), to: firstBlockOf(deploymentFile, "Gateway") };
  const { logs } = await logHistoryOf(provider).search(
    { address: await accessManager.getAddress(), topics: [] },
    range,
  );
  if (logs.length > 0) return;
  say(
    "The RPC endpoint no longer has the logs of this trial's deployment, which a site and verify:state need. If the " +
      `trial does not become ready, run \`${programCommand("trial", "end")} --to <your address>\`, and deploy a ` +
      "new one.",
  );
}

/** Sends the transactions that a start needs, and starts the second chain. Returns the validators' public URLs too. */
async function prepareChains(
  home: Home,
  provider: Provider,
  { paths, hasSite, maxGasPrice, nonces }: TrialOptions,
): Promise<{ readonly publicUrls: readonly string[]; readonly second: SecondChain }> {
  const { contracts, accounts } = home;
  const gasPrice = await gasPriceOf(provider);
  if (gasPrice > maxGasPrice) throw new DeploymentError(describeGasPrice(gasPrice, maxGasPrice));
  const senders = new TrialSenders({ command: COMMAND, gasPrice, maxGasPrice, nonces, say });
  const { publicUrls, epoch } = await prepareTestnet(contracts, accounts, senders, hasSite);
  const lanes = await contracts.gateway.laneChainIds();
  const chainId = unusedChainId(lanes);
  await recordMissedLanes(home, lanes);

  const deployment = join(paths.data, "second.json");
  const second = await announceWait("the second chain", startSecondChain(home, { chainId, epoch, deployment }), say);
  say(`Second chain ${chainId} runs at ${second.url} until you stop this command.`);
  await openTrialLane(home, second, senders);
  await awaitFinality(provider, { say });
  say(`Lane ${TRIAL_CHAIN_ID} <-> ${chainId} is open.`);
  return { publicUrls, second };
}

/** Returns both chains' entries for a configuration file. */
function chainEntries(
  urls: readonly string[],
  trustedBlock: string,
  second: SecondChain,
  { paths, maxGasPrice }: TrialOptions,
): { readonly testnet: object; readonly second: object } {
  return {
    testnet: {
      name: "bsc",
      deployment: paths.deployment,
      rpcUrls: urls,
      // The relayers verify BSC's votes, so one endpoint is enough, and the others are spares.
      quorum: 1,
      votes: { trustedBlock },
      pollMs: TESTNET_POLL_MS,
      requestTimeoutMs: REQUEST_TIMEOUT_MS,
      maxGasPriceGwei: Number(formatUnits(maxGasPrice, "gwei")),
    },
    second: {
      name: "second",
      deployment: second.deployment,
      rpcUrls: [second.url],
      pollMs: 1_000,
      maxGasPriceGwei: LOCAL.chains.maxGasPriceGwei,
    },
  };
}

async function startSite({ accounts }: Home, chain: object, paths: TrialPaths) {
  const { startTrialSite } = await import("./trialSite");
  const site = await announceWait("the site to start", startTrialSite(join(paths.data, "site"), accounts, chain), say);
  await awaitReady([site.supervisor], "the site's first batch");
  say(`Open ${await site.open()} to play. Use a private window to join as a second player.`);
  return site;
}

/** Waits until every program reports that it is ready. Throws with their reasons if that takes ten minutes. */
function awaitReady(programs: readonly RelayerProcess[], what: string): Promise<void> {
  const reasonsOf = async ({ name, url }: RelayerProcess): Promise<readonly string[]> => {
    const response = await fetch(`${url}/ready`).catch(() => undefined);
    const body = await response?.text();
    return response?.ok ? [] : [`${name}: ${body ?? "no response"}`];
  };
  const wait = async (): Promise<void> => {
    const deadline = performance.now() + READY_TIMEOUT_MS;
    for (;;) {
      requireRunning(programs);
      const reasons = (await Promise.all(programs.map(reasonsOf))).flat();
      if (reasons.length === 0) return;
      if (performance.now() > deadline) {
        throw new DeploymentError([`Timed out waiting for ${what}.`, ...reasons].join("\n  "));
      }
      await delay(READY_POLL_MS);
    }
  };
  return announceWait(what, wait(), say);
}
