import { join } from "node:path";
import { loadFixture } from "@nomicfoundation/hardhat-network-helpers";
import type { Deployment } from "../../../deploy/deployment";
import { fileDeploymentStore } from "../../../deploy/deploymentFile/deploymentFile";
import { run } from "../../tasks/support";
import type { Program } from "./program";
import { runtimeOf, type Signing } from "./runtimeOf";

/** One use of a command, which the sweep interrupts at every request. */
export interface Scenario {
  /** The name of a task, or of another command. */
  readonly command: string;
  /** Tells the scenarios of one command apart, such as "with an approval". */
  readonly variant?: string | undefined;
  /** @param folder An empty folder for the command's files, which the sweep restores and compares. */
  prepare(folder: string): Promise<Job>;
}

/** A command that is ready to run. The sweep itself restores and compares the chain, the folder and the records. */
export interface Job extends JobHooks {
  /**
   * Runs the command from scratch, and rejects if it fails. Its chain is that of `runtimeOf(program)`.
   * @param flags Further arguments for a task.
   */
  run(program: Program, flags?: object): Promise<unknown>;
}

/** For a command that has effects elsewhere, such as on a sequencer. */
export interface JobHooks {
  /** Restores that state. It is called before every run but the first, after the chain has been restored. */
  readonly reset?: () => Promise<void>;
  /** Describes each effect on that state, in a form that is the same for every correct run. */
  readonly effects?: () => Promise<readonly string[]>;
  /** Does what other programs would do while the command pauses, such as sealing a batch. */
  readonly duringPause?: () => Promise<void>;
  /** Removes from a file's text what may differ between correct runs. */
  readonly normalizeFile?: (name: string, text: string) => string;
  /** Ends whatever `prepare` has started. */
  readonly close?: () => Promise<void>;
}

export const titleOf = ({ command, variant }: Scenario): string =>
  variant === undefined ? command : `${command} ${variant}`;

/** What the setup of a task's scenario works with. */
export interface Stage {
  readonly folder: string;
  /** The path of the deployment file, which is in the folder. */
  readonly file: string;
  /** Runs a task without interruption. */
  readonly run: <Result = unknown>(task: string, args?: object) => Promise<Result>;
  /** Registers a function that ends something that the setup has started, such as a server. */
  readonly onClose: (close: () => Promise<void>) => void;
}

export interface TaskScenario<Fixture> {
  readonly variant?: string;
  readonly signing?: Signing;
  /** Prepares the chain and the files, and returns the task's arguments. */
  readonly args: (stage: Stage & Fixture) => object | Promise<object>;
  readonly hooks?: JobHooks;
}

/** Returns a function that defines scenarios of Hardhat tasks, which all start from the given fixture. */
export function taskScenarios<Fixture extends { readonly deployment: Deployment }>(fixture: () => Promise<Fixture>) {
  return (command: string, { variant, signing, args, hooks }: TaskScenario<Fixture>): Scenario => ({
    command,
    variant: signing === "node" ? `${variant ?? ""} from a node's account`.trim() : variant,
    async prepare(folder) {
      const loaded = await loadFixture(fixture);
      const file = join(folder, "deployment.json");
      await fileDeploymentStore(file).save(loaded.deployment.deploymentFile);
      await using started = new AsyncDisposableStack();
      started.defer(() => hooks?.close?.());
      const chosen = await args({
        ...loaded,
        folder,
        file,
        run: (task, taskArgs) => run(file, task, taskArgs),
        onClose: (close) => started.defer(close),
      });
      const kept = started.move();
      const taskArgs = { deployment: file, quiet: true, ...chosen };
      return {
        ...hooks,
        run: (program, flags) => runtimeOf(program, signing).run(command, { ...taskArgs, ...flags }),
        close: () => kept.disposeAsync(),
      };
    },
  });
}
