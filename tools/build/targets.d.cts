export type TargetName = "programs" | "web" | "devnet";

/** A folder in `dist/`. All paths are relative to the repository. */
export interface Target {
  /** Name of the target in progress messages. */
  readonly title: string;
  readonly output: string;
  /** Files and folders whose contents decide whether the output is stale. */
  readonly inputs: readonly string[];
  /** Script that builds the target, and its arguments. The folder to write to is appended as the last argument. */
  readonly builder: readonly string[];
}

export const TARGETS: Readonly<Record<TargetName, Target>>;

/**
 * Builds a target if it is missing or stale. Each process checks a target only once.
 *
 * @returns The absolute path of the target's folder.
 * @throws If the build fails. The compiler's errors are printed to standard error.
 */
export function ensureBuilt(name: TargetName): Promise<string>;

/** Builds a target while yielding the CPU to other work. It never rejects, and a later `ensureBuilt` reports a failure. */
export function buildInBackground(name: TargetName): Promise<unknown>;

/** Like `ensureBuilt("web")`, but does not add the Brotli versions of the files, which only help on a slow connection. */
export function webAppForLocalhost(): Promise<string>;

/** Builds the programs if necessary, and returns the absolute path of the script that Node must run. */
export function builtProgram(name: "relayer" | "site"): Promise<string>;
