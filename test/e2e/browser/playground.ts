import type { Context } from "mocha";
import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { buildArtifacts } from "../../../deploy/contracts";
import { presentArtifacts } from "../../../deploy/build/packedArtifacts";
import { LOCAL_APPLICATIONS } from "../../../devnet/applications";
import { compileContracts } from "../../../devnet/compileContracts";
import { startPlayground, type Playground } from "../../../devnet/site/playground";
import { temporaryFolder } from "../../support/temporaryFolder";

/** Enough for the batches of a few players; a payout takes this long. */
const CHALLENGE_SECONDS = 20;
/** Every second block: five relayers that poll for each one keep a core busy. */
const POLL_MS = 900;

/** Warnings and errors of each process that are printed after a failed test. */
const LAST_WARNINGS = 8;

const OPTIONS = {
  artifacts: () => presentArtifacts(buildArtifacts(), compileContracts),
  onProgress: (line: string) => console.log(`    ${line}`),
  pollMs: POLL_MS,
};

const directory = temporaryFolder("browser-");
/** The network of this process. Test files share it, because starting one takes longer than most of them do. */
let shared: { readonly started: Promise<Playground>; hasTravelled: boolean } | undefined;

/**
 * Returns a network, started as by `npm start`, on which everything works. If an earlier test has moved the clocks of
 * the shared network, that network is replaced. A test must undo every other change that could affect another test.
 */
export function playground(): Promise<Playground> {
  if (shared === undefined || shared.hasTravelled) shared = { started: replace(shared?.started), hasTravelled: false };
  return shared.started;
}

/**
 * Returns a network for a test that moves the clocks, after which layer 2 and cross-chain messages may stop for good.
 * Other tests of this kind may have used the network before, unless `mustBeIntact` is set.
 *
 * Set `stopsRelayers` if the test needs none. They would otherwise close a reward period for each day that is skipped.
 */
export async function playgroundForTimeTravel({
  mustBeIntact = false,
  stopsRelayers = false,
} = {}): Promise<Playground> {
  const started = shared === undefined || mustBeIntact ? playground() : shared.started;
  shared = { started, hasTravelled: true };
  if (stopsRelayers) await Promise.all((await started).network.relayers.map((relayer) => relayer.stop()));
  return started;
}

async function replace(previous: Promise<Playground> | undefined): Promise<Playground> {
  await (await previous)?.stop();
  return startPlayground({ ...OPTIONS, directory, challengeSeconds: CHALLENGE_SECONDS });
}

/**
 * Starts a separate network whose site has the limits and the challenge period of a public one, with only the named
 * applications. The caller has to stop it.
 */
export function startPublicPlayground(names: readonly string[]): Promise<Playground> {
  return startPlayground({
    ...OPTIONS,
    directory: temporaryFolder("browser-public-"),
    hasDefaultLimits: true,
    challengeSeconds: 7 * 86_400,
    apps: LOCAL_APPLICATIONS.filter(({ name }) => names.includes(name)),
  });
}

/** Moves the clocks of both chains and of the pages. */
export async function passSeconds(seconds: number | bigint): Promise<void> {
  const { network, webApp } = await playgroundForTimeTravel();
  for (const { node } of [network.remote, network.home]) {
    await node.rpc("evm_increaseTime", [Number(seconds)]);
    await node.rpc("evm_mine");
  }
  webApp.moved(Number(seconds));
}

/** Prints the latest warnings and errors of each process of the network, whose logs are deleted after the run. */
function printWarnings(): void {
  for (const log of readdirSync(directory, { recursive: true, encoding: "utf8" })) {
    if (!log.endsWith(".log")) continue;
    const lines = readFileSync(join(directory, log), "utf8").split("\n");
    const warnings = lines.filter((line) => line !== "" && !/"level":"(debug|info)"/.test(line));
    for (const line of warnings.slice(-LAST_WARNINGS)) console.log(`      ${log}: ${line}`);
  }
}

export const mochaHooks = {
  afterEach(this: Context): void {
    if (this.currentTest?.state !== "failed") return;
    // Mocha prints errors only when the whole run has ended.
    console.log(this.currentTest.err?.stack);
    printWarnings();
  },
  async afterAll(): Promise<void> {
    await (await shared?.started)?.stop();
  },
};
