import { stringify } from "yaml";
import type { TrialAccounts } from "../../deploy/trial/trialAccounts";
import { freePort } from "../nodes/nodes";
import { startRelayerProcess, type RelayerProcess } from "../relayerProcess";
import { startFront } from "../site/front";
import { SPONSOR_LIMITS } from "./trialFunds";
import { ROLLUP_POLL_MS, writeDerivedKey } from "./trialValidators";

const NAME = "testnet trial";

/** A site with the trial's sequencer and sponsor. */
export interface TrialSite {
  readonly supervisor: RelayerProcess;
  /** The URL of its sequencer. */
  readonly sequencer: string;
  /** Starts serving players, and returns the URL of the web app. Call this when the supervisor is ready. */
  open(): Promise<string>;
  stop(): Promise<void>;
}

/**
 * Writes an ordinary `site.yaml` and starts the site, which pays its bond and registers the sample games if it has not.
 * @param chain The home chain's entry in `chains`. The site leaves out the second chain, which does not last.
 */
export async function startTrialSite(directory: string, accounts: TrialAccounts, chain: object): Promise<TrialSite> {
  const front = await startFront(undefined, NAME);
  const ownPort = async () => ({ port: await freePort() });
  const senderOf = (role: "sequencer" | "sponsor") =>
    writeDerivedKey(directory, role, accounts[role], accounts.keystorePassword);
  const file = {
    name: NAME,
    origin: front.url,
    filesOrigin: front.filesOrigin,
    chains: [chain],
    pollMs: ROLLUP_POLL_MS,
    // The trial's lock rules out a second sequencer, so one whose log was deleted can continue from the chain.
    sequencer: { ...(await ownPort()), sender: await senderOf("sequencer"), takeOver: true },
    sponsor: { ...(await ownPort()), sender: await senderOf("sponsor"), ...SPONSOR_LIMITS },
    web: await ownPort(),
    monitor: await ownPort(),
    indexer: await ownPort(),
    files: await ownPort(),
    nostr: await ownPort(),
    identity: await ownPort(),
    push: await ownPort(),
    bots: await ownPort(),
    live: await ownPort(),
  };
  const urlOf = ({ port }: { readonly port: number }): string => `http://127.0.0.1:${port}`;
  const place = { name: "site", url: urlOf(file.monitor), directory };
  const supervisor = await startRelayerProcess(stringify(file), place, "site");
  const sequencer = urlOf(file.sequencer);
  return {
    supervisor,
    sequencer,
    async open() {
      await front.open({ url: urlOf(file.web), sequencer, live: urlOf(file.live) });
      return front.url;
    },
    async stop() {
      await front.stop();
      await supervisor.stop();
    },
  };
}
