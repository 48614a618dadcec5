import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { stringify } from "yaml";
import { freePort } from "../../../devnet/nodes/nodes";
import { startRelayerProcess, type RelayerProcess } from "../../../devnet/relayerProcess";
import { accountOf } from "../localAccounts";
import { temporaryFolder } from "../temporaryFolder";
import type { SeededRollup } from "./seededRollup";

/** What differs between the sequencer processes of one rollup. */
export interface NodeSettings {
  /** Default: the chain itself. */
  readonly rpcUrl?: string;
  /** Settings under `rollup.sequencer`. Without `postgres`, the process uses files and SQLite. */
  readonly sequencer?: object;
  /** The posting key's setting. Default: its private key. */
  readonly sender?: object | undefined;
  /** A module that each thread loads before the program. */
  readonly preload?: string | undefined;
}

/** A relayer process with the sequencer role and a folder of its own. All of them have the same posting key. */
export interface SequencerNode extends RelayerProcess {
  /** Replaces the configuration file, which takes effect at the next start. */
  configure(settings: NodeSettings): void;
  /** Returns true if a route responds with 200. A paused process counts as not responding. */
  serves(path: string): Promise<boolean>;
  /** Returns the sum of the samples that have a name and labels, or 0 if the process does not respond. */
  metric(name: string, ...labels: string[]): Promise<number>;
  /** Returns its whole log output. */
  output(): string;
}

const RESPONSE_TIMEOUT_MS = 1_000;

export async function startSequencerNode(
  rollup: SeededRollup,
  name: string,
  settings: NodeSettings,
): Promise<SequencerNode> {
  const port = await freePort();
  const directory = temporaryFolder(`sequencer-${name}-`);
  const url = `http://127.0.0.1:${port}`;
  const yamlOf = ({ rpcUrl = rollup.node.url, sequencer, sender }: NodeSettings): string => {
    const chain = { deployment: rollup.deployment, rpcUrls: [rpcUrl], finality: "latest", pollMs: 500 };
    // The quotas are high enough not to limit any load.
    const quotas = { signerPercent: 1_000, ipPercent: 1_000, dailyGas: Number.MAX_SAFE_INTEGER };
    return stringify({
      operator: name,
      roles: { sequencer: true },
      send: true,
      api: { host: "127.0.0.1", port },
      chains: [{ name: "here", ...chain, maxGasPriceGwei: 100 }],
      rollup: { pollMs: 500, sequencer: { perClient: 1_000_000, batch: { ageMs: 2_000 }, quotas, ...sequencer } },
      sender: sender ?? { privateKey: accountOf(1).privateKey },
    });
  };
  const get = (path: string): Promise<string | undefined> =>
    fetch(`${url}${path}`, { signal: AbortSignal.timeout(RESPONSE_TIMEOUT_MS) })
      .then(async (response) => [await response.text(), undefined][response.ok ? 0 : 1])
      .catch(() => undefined);
  rollup.installSnapshot(join(directory, "data/snapshots"));
  const process = await startRelayerProcess(yamlOf(settings), { name, url, directory, preload: settings.preload });
  return {
    ...process,
    configure: (changed) => writeFileSync(process.config, yamlOf(changed)),
    serves: async (path) => (await get(path)) !== undefined,
    async metric(...parts) {
      const samples =
        (await get("/metrics"))
          ?.split("\n")
          .filter((line) => parts.every((part) => line.includes(part)) && line[0] !== "#") ?? [];
      return samples.reduce((sum, line) => sum + Number(line.split(" ").at(-1)), 0);
    },
    output: () => readFileSync(join(directory, "relayer.log"), "utf8"),
  };
}
