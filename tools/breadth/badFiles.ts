import { truncateSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import hre from "hardhat";
import { temporaryFolder } from "../../test/support/temporaryFolder";
import { titleOf } from "../../test/sweep/harness/scenario";
import { SCENARIOS } from "../../test/sweep/scenarios/all";
import { flagOf } from "../reference/commands";
import { HARDHAT, costOf, runProgram } from "./costs";
import { useNewUser } from "./newUser";
import type { Cost, Fixture } from "./row";
import { runJob } from "./sendingTasks";

const MAX_OUTPUT_BYTES = 2_000;
const MAX_CPU_MS = 3_000;
/** Matches the description of a parameter that names a file to read. */
const NAMES_INPUT = /^(Path(?!.* write)|(\w+ )?file (with|that))\b/i;
/** Matches a refusal that names a limit. */
const NAMES_LIMIT = /limit of [\d,]+|from 1 to \d+ bytes/;

function requireRefusal(output: string): void {
  if (!NAMES_LIMIT.test(output)) throw new Error(`The refusal names no limit: ${output}`);
  if (Buffer.byteLength(output) > MAX_OUTPUT_BYTES) throw new Error(`The refusal has ${output.length} characters.`);
}

/** Files that are past a limit, for each parameter that takes a path. */
export const badFiles: Fixture = {
  usual: 1,
  unit: "times an excessive size",
  async run({ size, measure }) {
    const folder = temporaryFolder("bad-files-");
    const file = (name: string, text = ""): string => {
      writeFileSync(join(folder, name), text);
      return join(folder, name);
    };
    const huge = file("huge");
    truncateSync(huge, size * 100e9);
    const nested = file("nested", "[".repeat(size * 300_000) + "]".repeat(size * 300_000));
    const keys = file("keys", Array.from({ length: size * 50_000 }, (_, at) => `key${at}: 1\n`).join(""));
    const lists = {
      "a long cell": file("cell", "a".repeat(size * 20e6)),
      "many lines": file("lines", "a,1\n".repeat(size * 5e6)),
    };
    const refuse = (name: string, work: () => Promise<Cost>, startMs = 0) =>
      measure({ name, growth: "flat", budget: { cpuMs: startMs + MAX_CPU_MS } }, work);
    const refusalOf = (args: readonly string[]) => async (): Promise<Cost> => {
      const { cost, output } = runProgram(args, 1);
      requireRefusal(output);
      return cost;
    };

    const build = (csv: string) => [HARDHAT, "airdrop:build", "--csv", csv, "--out", join(folder, "out")];
    // The budget starts once Hardhat has loaded, which takes as long for an empty file.
    const start = runProgram(build(file("empty")), 1).cost;
    for (const [kind, path] of Object.entries({ "a huge file": huge, ...lists })) {
      await refuse(`airdrop:build --csv with ${kind}`, refusalOf(build(path)), start.cpuMs);
    }
    for (const program of ["relayer", "site"]) {
      const launch = ["tools/build/launch.cjs", program];
      runProgram([...launch, "--help"]);
      for (const [kind, path] of Object.entries({ "a huge file": huge, "deep nesting": nested, "many keys": keys })) {
        await refuse(`${program} --config with ${kind}`, refusalOf([...launch, "doctor", "--config", path]));
      }
      const restore = [...launch, "restore", keys, "--check", "--password-file", huge];
      await refuse(`${program} --password-file with a huge file`, refusalOf(restore));
    }
    const seen = new Set<string>();
    for (const scenario of SCENARIOS.toReversed()) {
      // With `--all`, the task refuses a file before it reads it.
      if (titleOf(scenario) === "market:cancel for all orders") continue;
      for (const { name, description = "" } of Object.values(hre.tasks[scenario.command]?.paramDefinitions ?? {})) {
        // Tasks that share a parameter also share its reader.
        // A task reads a password only for a keystore without an address, and does so as the programs do.
        if (name === "passwordFile" || !NAMES_INPUT.test(description) || seen.has(name + description)) continue;
        seen.add(name + description);
        await refuse(`${titleOf(scenario)} ${flagOf(name)} with a huge file`, async () => {
          useNewUser();
          await using cleanup = new AsyncDisposableStack();
          const job = await scenario.prepare(temporaryFolder("breadth-"));
          cleanup.defer(() => job.close?.());
          const { cpuMs, peakMegabytes } = await costOf(async () =>
            requireRefusal(`${(await runJob(job, { [name]: huge }))?.message}`),
          );
          return { cpuMs, peakMegabytes };
        });
      }
    }
  },
};
