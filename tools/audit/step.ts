import { spawn } from "node:child_process";
import { once } from "node:events";
import { cpSync, statSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import type { Writable } from "node:stream";
import { stripVTControlCharacters } from "node:util";
import type { Outcome } from "./page";

export interface Step {
  readonly title: string;
  /** A line for the shell. */
  readonly command: string;
  /** Finds the summary in the output. */
  readonly summary: RegExp;
  /** A file, or a folder with an `index.html`, that the command has written or confirmed if it passes. */
  readonly product?: string;
}

/** Runs a step, and keeps its output in `folder`. A step that fails leaves no product there: it could be an older run's. */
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
