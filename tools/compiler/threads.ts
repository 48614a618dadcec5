import { once } from "node:events";
import { join } from "node:path";
import { Worker } from "node:worker_threads";
import {
  TASK_COMPILE_SOLIDITY,
  TASK_COMPILE_SOLIDITY_COMPILE_JOBS,
  TASK_COMPILE_SOLIDITY_RUN_SOLCJS,
} from "hardhat/builtin-tasks/task-names";
import { subtask } from "hardhat/config";
import { getCacheDir } from "hardhat/internal/util/global-dir";
import type { CompilerInput } from "hardhat/types";
import { OutputCache } from "./outputCache";
import { SOLC_VERSION } from "./settings";

// Runs solc in reusable worker threads. Hardhat would start a process for each job, and V8 would recompile solc's
// WebAssembly every time. Threads share the compiled code.
const idle: Worker[] = [];
/** True during `hardhat compile --force`, which must run the compiler even if its output is cached. */
let isForced = false;

async function compile(input: string): Promise<string> {
  const execArgv = ["--require", require.resolve("tsx/cjs")];
  const thread = idle.pop() ?? new Worker(join(__dirname, "solcThread.ts"), { execArgv });
  thread.ref();
  thread.postMessage(input);
  const [output] = (await once(thread, "message")) as [string];
  thread.unref();
  idle.push(thread);
  return output;
}

subtask(TASK_COMPILE_SOLIDITY, (args: { readonly force: boolean }, _hre, runSuper): Promise<unknown> => {
  isForced = args.force;
  return runSuper(args);
});

subtask(TASK_COMPILE_SOLIDITY_RUN_SOLCJS, async (args: { readonly input: CompilerInput }): Promise<unknown> => {
  // Hardhat keeps the compilers that it downloads in the same folder, and `hardhat clean --global` empties it.
  const cache = new OutputCache(join(await getCacheDir(), "cos-gamenet-solc"), SOLC_VERSION);
  const input = JSON.stringify(args.input);
  const cached = isForced ? undefined : cache.read(input);
  if (cached !== undefined) return JSON.parse(cached);
  const text = await compile(input);
  const output = JSON.parse(text) as { readonly errors?: readonly { readonly severity: string }[] };
  // An error can have a cause outside the input, such as a lack of memory.
  if (!output.errors?.some(({ severity }) => severity === "error")) cache.write(input, text);
  return output;
});

subtask(TASK_COMPILE_SOLIDITY_COMPILE_JOBS, async (args: object, _hre, runSuper): Promise<unknown> => {
  try {
    return await runSuper(args);
  } finally {
    await Promise.all(idle.splice(0).map((thread) => thread.terminate()));
  }
});
