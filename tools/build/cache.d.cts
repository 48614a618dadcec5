/** A folder that is generated from a set of input files. */
export interface CachedBuild {
  /** Absolute path of the folder that `inputs` and `output` are relative to. */
  readonly root: string;
  /** Files and folders that the build reads. Markdown and hidden files inside a folder are ignored. */
  readonly inputs: readonly string[];
  /** Path of a link to the current build. The builds themselves are its siblings, named `<output>-<hash>`. */
  readonly output: string;
  /** Writes the result into `draft`, an empty folder that is kept only if the build succeeds. */
  readonly build: (draft: string) => Promise<void>;
}

/** Name of the file in each output folder that records what the folder was built from. */
export const STAMP_FILE: string;

/**
 * Runs a build unless its output is complete and was built from the current contents of its inputs.
 * Several processes can call this at the same time, and none of them sees a partly written output.
 *
 * @returns The absolute path of the build. Later builds do not change that folder.
 * @throws The error of `build`. The previous output is left in place, and the next call builds again.
 */
export function buildIfStale(target: CachedBuild): Promise<string>;
