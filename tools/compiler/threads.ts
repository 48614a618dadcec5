import { once } from "node:events";
import { join } from "node:path";
import { Worker } from "node:worker_threads";
import {
  TASK_COMPILE_SOLIDITY,
  TASK_COMPILE_SOLIDITY_COMPILE_JOBS,
  TASK_COMPILE_SOLIDITY_RUN_SOLCJS,
} from "hardhat/builtin-tasks/task-names";
import { subtask } from "hardhat/config";
import type { CompilerInput } from "hardhat/types";
import { compileCached } from "./outputCache";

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
  return JSON.parse(await compileCached(JSON.stringify(args.input), compile, isForced));
});

subtask(TASK_COMPILE_SOLIDITY_COMPILE_JOBS, async (args: object, _hre, runSuper): Promise<unknown> => {
  try {
    return await runSuper(args);
  } finally {
    await Promise.all(idle.splice(0).map((thread) => thread.terminate()));
  }
});
