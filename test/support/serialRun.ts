import { mochaHooks as processHooks } from "./beforeTests";
import { mochaHooks as chainHooks } from "./workerChain";

// The first file of a serial run. A parallel run executes the root hooks before each test file, but a serial run would
// execute them only once. This file adds them to every top-level suite, and runs them whenever a new file begins.

const HOOKS = [processHooks.beforeAll, chainHooks.beforeAll].flat();
let currentFile: string | undefined;

describe("Root hooks", function () {
  this.parent?.on("suite", (suite) => {
    suite.beforeAll("root hooks", async function () {
      if (suite.file === currentFile) return;
      currentFile = suite.file;
      for (const hook of HOOKS) await (hook as Mocha.AsyncFunc).call(this);
    });
    for (const hook of [processHooks.beforeEach].flat()) suite.beforeEach(hook as Mocha.Func);
  });
});
