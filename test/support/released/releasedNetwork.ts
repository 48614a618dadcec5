import { existsSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "yaml";
import type { ChainNode } from "../../../devnet/localChains";
import { startRelayerProcess } from "../../../devnet/relayerProcess";
import { startFront, type Front } from "../../../devnet/site/front";
import { ask, type SiteReport } from "../../../services/supervisor/supervise";
import { ARCHIVED, type FixtureManifest, type RecordedChains } from "../../../tools/fixture/fixtureFormat";
import { configOf, programOf } from "../../../tools/fixture/programs";
import { LONG_WAIT, until } from "../until";
import { unpack } from "./fixtures";
import { Ports } from "./ports";
import { replayChain, resumeChain } from "./replayChain";
import { shiftClock } from "./shiftClock.cjs";

/** The number of warnings and errors of each program that a failed wait shows. */
const LAST_PROBLEMS = 6;

type Listeners = Readonly<Partial<Record<string, { readonly port?: number }>>>;

export interface ReopenOptions {
  /** The directories of the relayers to start. Three of the four are a quorum, so each of them is then needed. */
  readonly relayers: readonly string[];
  /** The URL of an HTTP server that `prepare` adds to a configuration, and whose port must therefore stay. */
  readonly addedServer?: string;
  /** Changes the unpacked fixture before any program starts. */
  readonly prepare?: (directory: string) => Promise<void> | void;
}

/** Makes the sequencer's directory count as the original, as it does in an upgrade. An unpacked one counts as a copy. */
function markAsOriginal(directory: string): void {
  const path = join(directory, "site/data/site/sequencer/log/identity");
  const { ino, birthtimeNs } = statSync(path, { bigint: true });
  writeFileSync(path, `${ino} ${birthtimeNs}`);
}

/** Returns the latest time in a fixture, in Unix milliseconds. A local chain's clock can run ahead of the programs'. */
function endOf({ stoppedAt }: FixtureManifest, chains: RecordedChains): number {
  const ofChains = Object.values(chains).map(({ blocks }) => 1_000 * (blocks.at(-1)?.timestamp ?? 0));
  return Math.max(Date.parse(stoppedAt), ...ofChains);
}

/** A fixture's network, run by the current code. While it runs, this process's `Date` shows the fixture's time. */
export class ReleasedNetwork {
  directory = "";
  chains!: Readonly<Record<keyof RecordedChains, ChainNode>>;
  front!: Front;
  private programs: readonly string[] = [];
  private readonly stops: (() => unknown)[] = [];

  constructor(readonly fixture: FixtureManifest) {}

  /** Resolves when the site is ready. Call `stop` even if this throws. */
  async start({ relayers, addedServer, prepare }: ReopenOptions): Promise<void> {
    const { fixture } = this;
    this.directory = unpack(fixture);
    this.programs = ["site", ...relayers];
    markAsOriginal(this.directory);
    await prepare?.(this.directory);
    this.front = await startFront(0);
    this.stops.push(() => this.front.stop());
    const recorded = JSON.parse(readFileSync(join(this.directory, ARCHIVED.chains), "utf8")) as RecordedChains;
    const replacements = await this.replayChains(recorded);
    replacements.set(Number(new URL(fixture.origin).port), Number(new URL(this.front.url).port));
    if (addedServer !== undefined) {
      const port = Number(new URL(addedServer).port);
      replacements.set(port, port);
    }

    const shiftMs = endOf(fixture, recorded) - Date.now();
    this.stops.push(shiftClock(shiftMs));
    for (const chain of Object.values(this.chains)) await resumeChain(chain);
    const ports = new Ports(replacements);
    for (const name of this.programs) await this.startProgram(name, ports, shiftMs);
    await this.openSite();
  }

  async stop(): Promise<void> {
    for (const stop of this.stops.splice(0).reverse()) await stop();
  }

  /** Like `until`, but a timeout shows the programs' latest warnings and errors. */
  until<Value>(condition: string, check: () => Value): ReturnType<typeof until<Value>> {
    const problemsOf = (name: string): readonly string[] =>
      this.logOf(name)
        .filter((line) => !/"level":"(debug|info)"/.test(line))
        .slice(-LAST_PROBLEMS)
        .map((line) => `${name}: ${line}`);
    return until(condition, check, {
      ...LONG_WAIT,
      minPause: 250,
      details: () => this.programs.flatMap(problemsOf).join("\n"),
    });
  }

  /** Returns the lines that a program has logged. */
  logOf(name: string): readonly string[] {
    const path = join(this.directory, name, "relayer.log");
    return existsSync(path) ? readFileSync(path, "utf8").trim().split("\n") : [];
  }

  /** Replays both chains, and returns their new ports by their old ones. */
  private async replayChains(recorded: RecordedChains): Promise<Map<number, number>> {
    const ports = new Map<number, number>();
    const replay = async (name: keyof RecordedChains): Promise<ChainNode> => {
      const chain = await replayChain(name, recorded[name]);
      this.stops.push(
        () => chain.node.stop(),
        () => chain.provider.destroy(),
      );
      ports.set(recorded[name].port, chain.node.port);
      return chain;
    };
    this.chains = { home: await replay("home"), remote: await replay("remote") };
    return ports;
  }

  private async startProgram(name: string, ports: Ports, shiftMs: number): Promise<void> {
    const yaml = await ports.replaceIn(readFileSync(configOf(this.directory, name), "utf8"));
    const { monitor, api } = parse(yaml) as Listeners;
    const place = {
      name,
      url: `http://127.0.0.1:${(monitor ?? api)?.port}`,
      directory: join(this.directory, name),
      preload: require.resolve("./shiftClock.cjs"),
      env: { CLOCK_SHIFT_MS: `${shiftMs}` },
    };
    const program = await startRelayerProcess(yaml, place, programOf(name), ["run"]);
    this.stops.push(() => program.stop());
  }

  private async openSite(): Promise<void> {
    const listeners = parse(readFileSync(configOf(this.directory, "site"), "utf8")) as Listeners;
    const urlOf = (service: string): string => `http://127.0.0.1:${listeners[service]?.port}`;
    await this.until("the site is ready", async () => {
      const response = await ask(`${urlOf("monitor")}/ready`);
      const report = response && (JSON.parse(response.text) as SiteReport);
      const hasCrashed = Object.values(report?.services ?? {}).some(({ restarts }) => restarts > 0);
      if (hasCrashed) throw new Error(`A service cannot run on the released data: ${report?.reasons.join("\n")}`);
      return report?.ready;
    });
    await this.front.open({ url: urlOf("web"), sequencer: urlOf("sequencer"), live: urlOf("live") });
  }
}
