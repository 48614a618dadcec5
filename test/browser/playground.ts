import { buildArtifacts } from "../../deploy/contracts";
import { presentArtifacts } from "../../deploy/packedArtifacts";
import { compileContracts } from "../../devnet/compileContracts";
import { startPlayground, type Playground } from "../../devnet/playground";
import { temporaryFolder } from "../support/temporaryFolder";

/** Enough for the batches of a few players; a payout takes this long. */
const CHALLENGE_SECONDS = 20;
/** Every second block: five relayers that poll for each one keep a core busy. */
const POLL_MS = 900;

// Each process of the network, and the browser, ends with this one.
process.setMaxListeners(20);

let started: Promise<Playground> | undefined;

/** Returns the network shared by all browser tests, started as by `npm start`. */
export function playground(): Promise<Playground> {
  started ??= start();
  return started;
}

function start(): Promise<Playground> {
  return startPlayground({
    directory: temporaryFolder("browser-"),
    webDirectory: temporaryFolder("web-"),
    artifacts: () => presentArtifacts(buildArtifacts(), compileContracts),
    onProgress: (line) => console.log(`    ${line}`),
    challengeSeconds: CHALLENGE_SECONDS,
    pollMs: POLL_MS,
    port: 0,
  });
}

export const mochaHooks = {
  async afterAll(): Promise<void> {
    await (await started)?.stop();
  },
};
