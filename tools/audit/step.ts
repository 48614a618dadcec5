import { spawn } from "node:child_process";
import { once } from "node:events";
import { cpSync, statSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import type { Writable } from "node:stream";
import { stripVTControlCharacters } from "node:util";
import type { Outcome } from "./page";

export interface Step {
  readonly title: string;
  /** The shell command to run. */
  readonly command: string;
  /** Matches the summary line in the command's output. */
  readonly summary: RegExp;
  /**
   * A file, or a folder with an `index.html`, that the command writes or verifies. It is copied into the report if the
   * command passes.
   */
  readonly product?: string;
}

/**
 * Runs a step and saves its output in `folder`. The step's `product` is copied only if the step passes, because it
 * could otherwise be left over from an earlier run.
 */
export async function runStep(step: Step, folder: string, progress?: Writable): Promise<Outcome> {
  const { title, command, product } = step;
  const child = spawn(command, { shell: true, stdio: ["ignore", "pipe", "pipe"] });
  let printed = "";
  for (const stream of [child.stdout, child.stderr]) {
    stream.setEncoding("utf8").on("data", (text: string) => {
      printed += text;
      progress?.write(text);
    });
  }
  const passed = (await once(child, "close"))[0] === 0;
  const output = stripVTControlCharacters(printed);
  const log = `${title.toLowerCase().replaceAll(" ", "-")}.txt`;
  // Without the byte order mark, browsers guess the encoding of a file.
  writeFileSync(join(folder, log), `\uFEFF${output}`);
  const files = [log];
  if (passed && product !== undefined) {
    cpSync(product, join(folder, basename(product)), { recursive: true });
    files.unshift(basename(product) + (statSync(product).isDirectory() ? "/index.html" : ""));
  }
  return { title, command, passed, summary: step.summary.exec(output)?.[0] ?? "See its output.", files };
}
