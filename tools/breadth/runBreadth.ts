import { useFastKeccak } from "../../runtime/fastKeccak";
import { readArguments } from "../arguments";
import { provenance } from "../provenance";
import { airdrops } from "./airdrops";
import { badFiles } from "./badFiles";
import { productEntries } from "./entries";
import { EXEMPTIONS } from "./exemptions";
import { fullFileServer } from "./fullFileServer";
import { fullIndexer } from "./fullIndexer";
import { fullRelay } from "./fullRelay";
import { fullSequencer } from "./fullSequencer";
import { largeAccount } from "./largeAccount";
import { longHistory } from "./longHistory";
import { oldChain } from "./oldChain";
import { restore } from "./restore";
import type { Fixture, Result } from "./row";
import { sendingTasks } from "./sendingTasks";
import { coverageProblems, describeResult, problemsOf } from "./verdict";
import { record } from "../bench/record";

// Runs each feature at a usual size and at ten times that size, and fails if its cost grows faster than it may. The
// results are saved only if all fixtures run at their default sizes. To try other inputs, name some fixtures and pass
// `--percent` or `--seed`.

const FIXTURES: Readonly<Record<string, Fixture>> = {
  "old-chain": oldChain,
  "sending-tasks": sendingTasks,
  "large-account": largeAccount,
  "long-history": longHistory,
  sequencer: fullSequencer,
  indexer: fullIndexer,
  "file-server": fullFileServer,
  chat: fullRelay,
  restore,
  airdrop: airdrops,
  "bad-files": badFiles,
};

const { subjects, options } = readArguments({ percent: 100, seed: 1 }, Object.keys(FIXTURES));

async function resultsOf(name: string, { usual, unit, run }: Fixture): Promise<readonly Result[]> {
  const results = new Map<string, Result>();
  const small = Math.ceil((usual * options.percent) / 100);
  for (const size of [small, 10 * small]) {
    console.log(`\n${name}: ${size.toLocaleString("en")} ${unit}`);
    await run({
      size,
      seed: options.seed,
      async measure(row, work) {
        const outcome = await work().catch((error: Error) => ({ error: error.message.slice(0, 300) }));
        const result = { ...row, fixture: name, outcomes: [...(results.get(row.name)?.outcomes ?? []), outcome] };
        results.set(row.name, result);
        console.log(`  ${describeResult(result)}`);
      },
    });
  }
  return [...results.values()];
}

async function main(): Promise<void> {
  const isWhole = subjects.length === 0;
  const results: Result[] = [];
  await useFastKeccak();
  for (const [name, fixture] of Object.entries(FIXTURES)) {
    if (isWhole || subjects.includes(name)) results.push(...(await resultsOf(name, fixture)));
  }
  const problems = [
    ...results.flatMap(problemsOf),
    ...(isWhole ? coverageProblems(productEntries(), results, EXEMPTIONS) : []),
  ];
  if (isWhole && options.percent === 100) {
    const rows = results.map(({ fixture, name, growth, outcomes }) => [`${fixture}: ${name}`, { growth, outcomes }]);
    record("breadth", { ...provenance(), seed: options.seed, problems, rows: Object.fromEntries(rows) });
  }
  console.log(`\n${results.length} rows, ${problems.length} problems`);
  for (const problem of problems) console.log(`  ${problem}`);
  process.exit(problems.length === 0 ? 0 : 1);
}

main().catch((error: Error) => {
  console.error(error.message);
  process.exit(1);
});
