import { createHash, randomUUID } from "node:crypto";
import { mkdirSync, readFileSync, readdirSync, renameSync, rmSync, statSync, utimesSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync, gzipSync } from "node:zlib";
import { getCacheDir } from "hardhat/internal/util/global-dir";
import { SOLC_VERSION } from "./settings";

/** The number of outputs to keep. A full build has about six, which take a few megabytes together. */
const MAX_ENTRIES = 48;

/**
 * Stores the compiler's output by a hash of its version and its complete input. Hardhat's own cache holds only the
 * latest build of one checkout. This one also serves a fresh clone, another worktree, or a branch that was built before.
 */
export class OutputCache {
  constructor(
    private readonly folder: string,
    private readonly compilerVersion: string,
  ) {}

  /** Returns the stored output, or undefined if there is none or its checksum shows that it is damaged. */
  read(input: string): string | undefined {
    const file = this.fileOf(input);
    try {
      utimesSync(file, new Date(), new Date());
      return gunzipSync(readFileSync(file)).toString();
    } catch {
      return undefined;
    }
  }

  /** Stores an output, and deletes the least recently used ones. A folder that cannot be written is not an error. */
  write(input: string, output: string): void {
    try {
      mkdirSync(this.folder, { recursive: true, mode: 0o700 });
      const draft = join(this.folder, randomUUID());
      writeFileSync(draft, gzipSync(output, { level: 1 }));
      renameSync(draft, this.fileOf(input));
      const files = readdirSync(this.folder).map((name) => join(this.folder, name));
      const newestFirst = files.sort((a, b) => statSync(b).mtimeMs - statSync(a).mtimeMs);
      for (const file of newestFirst.slice(MAX_ENTRIES)) rmSync(file, { force: true });
    } catch {
      // The next build compiles this input again.
    }
  }

  private fileOf(input: string): string {
    return join(this.folder, createHash("sha256").update(`${this.compilerVersion}\0${input}`).digest("hex"));
  }
}

/**
 * Returns solc's standard JSON output for an input, from the user's cache if it is there.
 *
 * @param compile Runs the compiler.
 * @param isForced Set to true to run the compiler even if its output is cached.
 */
export async function compileCached(
  input: string,
  compile: (input: string) => string | Promise<string>,
  isForced = false,
): Promise<string> {
  // Hardhat keeps the compilers that it downloads in the same folder, and `hardhat clean --global` empties it.
  const cache = new OutputCache(join(await getCacheDir(), "cos-gamenet-solc"), SOLC_VERSION);
  const cached = isForced ? undefined : cache.read(input);
  if (cached !== undefined) return cached;
  const output = await compile(input);
  const { errors } = JSON.parse(output) as { readonly errors?: readonly { readonly severity: string }[] };
  // An error can have a cause outside the input, such as a lack of memory.
  if (!errors?.some(({ severity }) => severity === "error")) cache.write(input, output);
  return output;
}
