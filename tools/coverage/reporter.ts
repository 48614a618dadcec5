import { relative, resolve } from "node:path";
import Mocha, { type Runner, type Suite, type Test } from "mocha";

/** Progress messages of a run to the process that started it. */
export type Progress =
  | { readonly kind: "file"; readonly file: string; readonly tests: number; readonly seconds: number }
  | { readonly kind: "failure"; readonly title: string; readonly error: string }
  | { readonly kind: "end"; readonly hits: Readonly<Record<string, number>>; readonly peakKilobytes: number };

const ROOT = resolve(__dirname, "../..");

/** Reports results by test file, which mocha knows only for each suite. */
export class FileReporter extends Mocha.reporters.Base {
  constructor(runner: Runner, options?: Mocha.MochaOptions) {
    super(runner, options);
    let tests = 0;
    let since = performance.now();
    runner.on(Mocha.Runner.constants.EVENT_TEST_END, () => void tests++);
    runner.on(Mocha.Runner.constants.EVENT_TEST_FAIL, (test: Test, error: Error) => {
      tell({ kind: "failure", title: `${fileOf(test)}: ${test.fullTitle()}`, error: error.stack ?? error.message });
    });
    runner.on(Mocha.Runner.constants.EVENT_SUITE_END, (suite: Suite) => {
      const next = suite.parent?.suites[suite.parent.suites.indexOf(suite) + 1];
      if (suite.parent?.root !== true || next?.file === suite.file) return;
      tell({ kind: "file", file: fileOf(suite), tests, seconds: Math.round((performance.now() - since) / 1_000) });
      [tests, since] = [0, performance.now()];
    });
  }
}

function fileOf({ file }: { readonly file?: string | undefined }): string {
  return file === undefined ? "" : relative(ROOT, file);
}

function tell(progress: Progress): void {
  if (process.send === undefined) console.log(JSON.stringify(progress));
  else process.send(progress);
}
