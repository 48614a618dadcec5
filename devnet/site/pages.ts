import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, renameSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { stringify } from "yaml";
import { writeAirdropFile } from "../../protocol/token/airdropList";
import type { NetworkDescription } from "../../services/site/networkFile";
import { LOCAL_AIRDROP } from "../economy";
import { AWAY_CHAIN_ID } from "../network";
import { freePort } from "../nodes/nodes";
import { startRelayerProcess, type RelayerProcess } from "../relayerProcess";

/** Default port of the pages; if it is taken, another one is used. */
const PORT = 7_480;
const NAME = "local network";
const REPOSITORY = resolve(__dirname, "../..");

const STEPS = ["the contracts", "relayers and game server", "your coins"] as const;
type StepName = (typeof STEPS)[number];

/** Ports given to the pages' server before anything listens on them. */
export interface PagesPorts {
  readonly home: number;
  readonly away: number;
  readonly sequencer: number;
  readonly sponsor: number;
  readonly index: number;
}

/** The pages of a local network, which start before the network. */
export interface Pages {
  /** URL such as `http://localhost:7480`; passkeys do not work at 127.0.0.1. */
  readonly url: string;
  /** Unix milliseconds of the first answer. */
  readonly answeredAt: number;
  /** Reports to the pages that a part of the network has started. */
  done(step: StepName): void;
  /** Lets players in. */
  ready(network: Omit<Extract<NetworkDescription, { state: "ready" }>, "state" | "name">): void;
  stop(): Promise<void>;
}

/** Builds the pages and serves them from a process without keys. @param port 0 for any free one. */
export async function startPages(directory: string, ports: PagesPorts, port = PORT): Promise<Pages> {
  const airdrops = join(directory, "airdrops");
  mkdirSync(airdrops, { recursive: true });
  writeFileSync(join(airdrops, "local.json"), writeAirdropFile(LOCAL_AIRDROP));
  const file = join(directory, "network.json");
  const describe = (network: NetworkDescription): void => {
    // Replaced atomically, because the server reads it at any time.
    writeFileSync(`${file}.new`, JSON.stringify(network));
    renameSync(`${file}.new`, file);
  };
  const steps = STEPS.map((name) => ({ name, done: false }));
  describe({ state: "starting", name: NAME, steps });

  const [chosen] = await Promise.all([freePort(port), buildPages()]);
  const config = {
    port: chosen,
    pages: join(REPOSITORY, "web/dist"),
    network: file,
    sequencer: `http://127.0.0.1:${ports.sequencer}`,
    endpoint: `http://127.0.0.1:${ports.home}`,
    otherChains: { [AWAY_CHAIN_ID]: `http://127.0.0.1:${ports.away}` },
    // All visitors of a local network have one address.
    callsPerSecond: 1_000,
    totalCallsPerSecond: 2_000,
    airdrops,
    sponsor: `http://127.0.0.1:${ports.sponsor}`,
    index: `http://127.0.0.1:${ports.index}`,
  };
  const url = `http://localhost:${chosen}`;
  const place = { name: "web", url: `http://127.0.0.1:${chosen}`, directory };
  const server: RelayerProcess = await startRelayerProcess(stringify(config), place, "web");
  await (await fetch(place.url)).text();
  return {
    url,
    answeredAt: Date.now(),
    done(name) {
      const step = steps.find((each) => each.name === name);
      if (step !== undefined) step.done = true;
      describe({ state: "starting", name: NAME, steps });
    },
    ready: (network) => describe({ state: "ready", name: NAME, ...network }),
    stop: () => server.stop(),
  };
}

async function buildPages(): Promise<void> {
  const child = spawn(process.execPath, ["--import", "tsx", "web/build.ts"], { cwd: REPOSITORY, stdio: "inherit" });
  const [code] = (await once(child, "exit")) as [number | null];
  if (code !== 0) throw new Error("the pages cannot be built: see above");
}
