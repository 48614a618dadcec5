import { resolve } from "node:path";
import { artifacts, network } from "hardhat";
import type { Artifact } from "hardhat/types";
import Mocha from "mocha";
import { useFastKeccak } from "../../runtime/fastKeccak";
import { clearArtifactCache } from "../../tasks/artifacts";
import { clearFactoryCache } from "../../test/support/contracts/crosschain";
import { resetChain } from "../../test/support/sharedFixture";
import { mochaHooks } from "../../test/support/workerChain";
import { loadSolc } from "../compiler/solc";
import type { Codes } from "./compiler";

/** Test timeout. It is long enough that a slow machine does not cause a mutant to be reported as killed. */
const TIMEOUT_MS = 1_800_000;

export interface Failure {
  /** The test's full title. */
  readonly title: string;
  readonly message: string;
}

type Observer = (title: string, ms: number) => void;

/**
 * Runs a test file on an empty chain, with `codes` replacing the bytecode that the tests deploy. If `titles` is given,
 * only those tests run. The run stops at the first failure, unless `onEnd` is given, which is called after each test.
 */
export type TestRun = (
  codes: Codes,
  file: string,
  titles?: readonly string[],
  onEnd?: Observer,
) => Promise<Failure | undefined>;

/**
 * Prepares this process for testing mutants, and returns the function that runs tests. It takes control of Hardhat's
 * chain and artifact loading for the rest of the process.
 */
export async function prepareTests(): Promise<TestRun> {
  // Without the optimizer, contracts exceed the size limit.
  Object.assign(network.config, { allowUnlimitedContractSize: true });
  await useFastKeccak();
  // A failed test can leave pending calls that reject later. Remove the listener that solc adds, because it would crash
  // the process.
  loadSolc();
  process.removeAllListeners("unhandledRejection").on("unhandledRejection", () => undefined);
  let replaced: Codes = new Map();
  const read = artifacts.readArtifact.bind(artifacts);
  const built = new Map<string, Artifact>();
  artifacts.readArtifact = async (name) => {
    const artifact = built.get(name) ?? (await read(name));
    built.set(name, artifact);
    return { ...artifact, bytecode: replaced.get(artifact.contractName) ?? artifact.bytecode };
  };
  return async (codes, file, titles, onEnd) => {
    replaced = codes;
    clearArtifactCache(artifacts);
    clearFactoryCache();
    await resetChain();
    return firstFailure(resolve(__dirname, "../..", file), titles, onEnd);
  };
}

function firstFailure(file: string, titles?: readonly string[], onEnd?: Observer): Promise<Failure | undefined> {
  const reporter = class {} as unknown as string;
  const mocha = new Mocha({ bail: onEnd === undefined, timeout: TIMEOUT_MS, reporter, rootHooks: mochaHooks }).addFile(
    file,
  );
  // Skip the gas and size tests, which pass only with the optimized build.
  if (titles === undefined) mocha.fgrep("[gas]").invert();
  else mocha.grep(new RegExp(`^(${titles.map((title) => title.replace(/\W/g, "\\$&")).join("|")})$`));
  return new Promise((done) => {
    let failure: Failure | undefined;
    const runner = mocha.run(() => {
      mocha.dispose();
      // Wait briefly so that pending calls do not reach the next run's chain.
      setTimeout(done, 20, failure);
    });
    runner.on("test end", (test) => onEnd?.(test.fullTitle(), test.duration ?? 0));
    runner.on("fail", (test, { message }: Error) => {
      failure ??= { title: test.fullTitle(), message };
    });
  });
}
