import { spawn, type ChildProcess } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { temporaryFolder } from "../temporaryFolder";
import { install, run, tarball, userEnvironment } from "./installedPackage";

/** A folder of a studio's own, where nothing of this repository is but the installed SDK. */
export interface Studio {
  readonly folder: string;
  readonly tarball: string;
}

/** A running `cos-gamenet`. */
export interface Running {
  readonly process: ChildProcess;
  /** Resolves to the first group of the next line that matches; rejects if the command ends before. */
  said(pattern: RegExp): Promise<string>;
}

/** Starts the package's command in a folder that has it installed. */
export function startCommand(folder: string, ...args: readonly string[]): Running {
  const child = spawn(join(folder, "node_modules/.bin/cos-gamenet"), args, {
    cwd: folder,
    env: userEnvironment(),
    stdio: ["ignore", "pipe", "inherit"],
  });
  const lines = createInterface(child.stdout)[Symbol.asyncIterator]();
  const said = async (pattern: RegExp): Promise<string> => {
    for (let line = await lines.next(); line.done !== true; line = await lines.next()) {
      const found = pattern.exec(line.value);
      if (found !== null) return found[1] ?? "";
    }
    throw new Error(`cos-gamenet ${args[0]} has ended without saying ${pattern}`);
  };
  return { process: child, said };
}

let studio: Promise<Studio> | undefined;

/** Installs the package in an empty project. The tests of one process share the result. */
export const openStudio = (): Promise<Studio> => {
  studio ??= createStudio();
  return studio;
};

async function createStudio(): Promise<Studio> {
  const folder = temporaryFolder("studio-");
  const packed = await tarball();
  writeFileSync(join(folder, "package.json"), JSON.stringify({ name: "studio", type: "module", private: true }));
  await install(folder, packed);
  return { folder, tarball: packed };
}

/** Makes a game by the package's command and installs what it needs; returns its folder. */
export async function createGame({ folder }: Studio, name: string, ...options: readonly string[]): Promise<string> {
  await run(folder, join(folder, "node_modules/.bin/cos-gamenet"), "create", name, ...options);
  await install(join(folder, name));
  return join(folder, name);
}
