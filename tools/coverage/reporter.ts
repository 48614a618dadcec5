import { relative, resolve } from "node:path";
import Mocha, { type Runner, type Suite, type Test } from "mocha";

/** A progress message that a coverage worker sends to its parent process. */
export type Progress =
  | { readonly kind: "compiled" }
  | { readonly kind: "file"; readonly file: string; readonly tests: number; readonly seconds: number }
  | { readonly kind: "failure"; readonly title: string; readonly error: string }
  | { readonly kind: "end"; readonly hits: Readonly<Record<string, number>>; readonly peakKilobytes: number };

const ROOT = resolve(__dirname, "../..");

/**
 * A Mocha reporter that reports results per test file. Mocha has no per-file events, so it derives them from the
 * top-level suites.
 */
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
      tests = 0;
      since = performance.now();
    });
  }
}

function fileOf({ file }: { readonly file?: string | undefined }): string {
  return file === undefined ? "" : relative(ROOT, file);
}

export function tell(progress: Progress): void {
  if (process.send === undefined) console.log(JSON.stringify(progress));
  else process.send(progress);
}
