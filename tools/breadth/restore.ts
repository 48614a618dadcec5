import { execFileSync } from "node:child_process";
import { randomBytes } from "node:crypto";
import { mkdirSync, readFileSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { writeArchive, type ArchivedFile } from "../../runtime/backup/archive";
import { BUILD } from "../../runtime/version";
import { temporaryFolder } from "../../test/support/temporaryFolder";
import { ratioOf, runProgram } from "./costs";
import type { Fixture, Run } from "./row";

const PASSWORD = "the password of a benchmark";
const RELAYER = ["tools/build/launch.cjs", "relayer"];
const CIPHER = "openssl enc -aes-256-ctr -pbkdf2 -pass file:password";

function secondsOf(work: () => unknown): number {
  const began = performance.now();
  work();
  return (performance.now() - began) / 1_000;
}

async function measureRestore({ measure }: Run, kind: string, count: number, bytes: number): Promise<void> {
  const folder = temporaryFolder("restore-");
  const shell = (command: string): unknown => execFileSync("sh", ["-c", command], { cwd: folder });
  mkdirSync(join(folder, "data"));
  writeFileSync(join(folder, "password"), PASSWORD);
  for (let at = 0; at < count; at++) writeFileSync(join(folder, "data", `${at}`), randomBytes(bytes));
  async function* files(): AsyncGenerator<ArchivedFile> {
    yield { name: "relayer.yaml", size: 0, bytes: [] };
    for (const name of readdirSync(join(folder, "data"))) {
      yield { name: `data/${name}`, size: bytes, bytes: [readFileSync(join(folder, "data", name))] };
    }
  }
  const about = { version: BUILD.version, commit: "", createdAt: new Date().toISOString(), notes: [] };
  const options = { password: PASSWORD, signal: new AbortController().signal };
  await writeArchive(
    join(folder, "backup"),
    { ...about, program: "relayer", config: "relayer.yaml" },
    files(),
    options,
  );
  shell(`tar c data | gzip -1 | ${CIPHER} > archive && mkdir untarred && sync`);

  const name = `a restore of ${kind}, beside the time of openssl, tar and sync`;
  await measure({ name, growth: "linear", budget: { ratio: 3 } }, async () => {
    const reference = secondsOf(() => shell(`${CIPHER} -d < archive | tar xz -C untarred && sync`));
    const flags = ["--config", join(folder, "restored/relayer.yaml"), "--password-file", join(folder, "password")];
    const began = performance.now();
    const { cost } = runProgram([...RELAYER, "restore", join(folder, "backup"), ...flags]);
    return { ...cost, ratio: ratioOf((performance.now() - began) / 1_000, reference) };
  });
  rmSync(folder, { recursive: true });
}

/** Backups of many small files, and of a few large ones. */
export const restore: Fixture = {
  usual: 2_000,
  unit: "small files",
  async run(run) {
    // The first run may have to build the program.
    runProgram([...RELAYER, "--help"]);
    await measureRestore(run, "small files", run.size, 10_000);
    await measureRestore(run, "large files", Math.ceil(run.size / 100), 2_000_000);
  },
};
