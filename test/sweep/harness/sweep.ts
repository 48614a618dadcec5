import { hash } from "node:crypto";
import { isDeepStrictEqual } from "node:util";
import { temporaryFolder } from "../../support/temporaryFolder";
import { Chain } from "./chain";
import { readFiles, restoreFiles, type Files } from "./files";
import { Interrupter } from "./interrupter";
import { describePoint, pointsOf, type Point } from "./points";
import { interceptGlobals } from "./program";
import type { Job, Scenario } from "./scenario";

/** What is wrong after a command was interrupted at a point and run again. */
export interface Fault {
  readonly point: string;
  readonly kind: "extra step" | "lost step" | "wrong order" | "failed rerun" | "different file" | "record left";
  readonly detail: string;
}

export interface SweepResult {
  /** The number of points at which the command was interrupted. */
  readonly points: number;
  /** The number of those that had to be tried, because no earlier one had left the same state. */
  readonly trials: number;
  readonly faults: readonly Fault[];
}

/** What a job has done by the time that it is finished. */
interface Outcome {
  readonly steps: readonly string[];
  readonly files: ReadonlyMap<string, string>;
  readonly records: readonly string[];
}

type Difference = Omit<Fault, "point">;

interface Trial {
  readonly found: readonly Difference[];
  /** False if the run never made the request, as can happen with a poll. */
  readonly hasReachedPoint: boolean;
}

/**
 * Runs a scenario's command without interruption. Then, for each point of that run, starts over, interrupts the command
 * there, runs it again unless it has succeeded, and compares the outcome with the first run's.
 *
 * @param choose Selects the points to try. The default is all of them.
 */
export async function sweep(
  scenario: Scenario,
  choose = (points: readonly Point[]): readonly Point[] => points,
): Promise<SweepResult> {
  await using cleanup = new AsyncDisposableStack();
  const folder = temporaryFolder("sweep-");
  const stateFolder = temporaryFolder("sweep-state-");
  cleanup.use(useStateFolder(stateFolder));
  const job = await scenario.prepare(folder);
  cleanup.defer(() => job.close?.());
  const chain = cleanup.use(await Chain.start());
  cleanup.use(interceptGlobals());
  return await new Sweep(job, chain, folder, stateFolder).run(choose);
}

/** Makes commands keep their records in this folder, until the result is disposed of. */
export function useStateFolder(folder: string): Disposable {
  const previous = process.env.XDG_STATE_HOME;
  process.env.XDG_STATE_HOME = folder;
  return {
    [Symbol.dispose]() {
      if (previous === undefined) delete process.env.XDG_STATE_HOME;
      else process.env.XDG_STATE_HOME = previous;
    },
  };
}

class Sweep {
  private readonly startFiles: Files;
  private readonly startState: Files;
  private readonly startDigest: string;

  constructor(
    private readonly job: Job,
    private readonly chain: Chain,
    private readonly folder: string,
    private readonly stateFolder: string,
  ) {
    this.startFiles = readFiles(folder);
    this.startState = readFiles(stateFolder);
    this.startDigest = this.digestFiles();
  }

  async run(choose: (points: readonly Point[]) => readonly Point[]): Promise<SweepResult> {
    const cleanRun = new Interrupter(this.job, this.chain, undefined, () => this.digestFiles());
    const failure = await cleanRun.run();
    if (failure !== undefined) throw failure;
    const expected = await this.outcome();
    if (expected.steps.length === 0) throw new Error("The scenario's command sends nothing.");
    if (expected.steps.some((step) => step.startsWith("reverted"))) throw new Error("The scenario's command reverts.");

    const faults = differences(expected, expected).map((each) => ({ point: "no interruption", ...each }));
    const trials = new Map<string | Point, Trial>();
    let points = 0;
    for (const point of choose(pointsOf(cleanRun.requests))) {
      const key = point.leaves ?? point;
      const trial = trials.get(key) ?? (await this.tryPoint(point, expected));
      faults.push(...trial.found.map((each) => ({ point: describePoint(point), ...each })));
      if (!trial.hasReachedPoint) continue;
      trials.set(key, trial);
      points += 1;
    }
    return { points, trials: trials.size, faults };
  }

  private async tryPoint(point: Point, expected: Outcome): Promise<Trial> {
    await this.restore();
    const run = new Interrupter(this.job, this.chain, point);
    const found = await this.finish(run, point, expected);
    return { found, hasReachedPoint: run.hasReachedPoint };
  }

  private async finish(run: Interrupter, { pool }: Point, expected: Outcome): Promise<readonly Difference[]> {
    let failure = await run.run();
    if (pool === "dropped") await this.chain.dropPending();
    if (failure !== undefined) {
      // If nothing has changed, running the command again is the same as the run without interruption.
      if (run.writes === 0 && this.digestFiles() === this.startDigest) return [];
      failure = await new Interrupter(this.job, this.chain).run();
    }
    await this.chain.minePending();
    if (failure !== undefined) return [{ kind: "failed rerun", detail: failure.message }];
    return differences(expected, await this.outcome());
  }

  private digestFiles(): string {
    const files = [this.folder, this.stateFolder].flatMap((folder) => Object.entries(readFiles(folder)));
    return files.map(([name, { bytes }]) => `${name} ${hash("sha256", bytes)}`).join();
  }

  private async restore(): Promise<void> {
    await this.chain.restore();
    restoreFiles(this.folder, this.startFiles);
    restoreFiles(this.stateFolder, this.startState);
    await this.job.reset?.();
  }

  private async outcome(): Promise<Outcome> {
    const { effects, normalizeFile = (_name: string, text: string) => text } = this.job;
    const files = Object.entries(readFiles(this.folder));
    return {
      steps: [...(await this.chain.transactions()), ...((await effects?.()) ?? [])],
      files: new Map(files.map(([name, { bytes }]) => [name, normalizeFile(name, bytes.toString())])),
      records: Object.keys(readFiles(this.stateFolder)),
    };
  }
}

function differences(expected: Outcome, actual: Outcome): Difference[] {
  const found: Difference[] = [];
  const missing = [...expected.steps];
  for (const step of actual.steps) {
    if (missing.includes(step)) missing.splice(missing.indexOf(step), 1);
    else found.push({ kind: "extra step", detail: step });
  }
  for (const step of missing) found.push({ kind: "lost step", detail: step });
  if (found.length === 0 && !isDeepStrictEqual(actual.steps, expected.steps)) {
    found.push({ kind: "wrong order", detail: actual.steps.join("\n") });
  }
  for (const name of new Set([...expected.files.keys(), ...actual.files.keys()])) {
    if (actual.files.get(name) !== expected.files.get(name)) found.push({ kind: "different file", detail: name });
  }
  for (const name of actual.records) found.push({ kind: "record left", detail: name });
  return found;
}
