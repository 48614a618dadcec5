import { resolve } from "node:path";
import { clearSnapshots, takeSnapshot, type SnapshotRestorer } from "@nomicfoundation/hardhat-network-helpers";
import { artifacts, network } from "hardhat";
import type { Artifact } from "hardhat/types";
import Mocha from "mocha";
import { useFastKeccak } from "../../runtime/fastKeccak";
import { mochaHooks } from "../../test/support/workerChain";
import { loadSolc } from "../compiler/solc";
import type { Codes } from "./compiler";

/** Long enough that a slow machine does not kill a mutant. */
const TIMEOUT_MS = 1_800_000;

export interface Failure {
  /** The test's full title. */
  readonly title: string;
  readonly message: string;
}

type Observer = (title: string, ms: number) => void;

/**
 * Runs a file's tests, or those with one of `titles`, on an empty chain; they deploy `codes`. It ends at the first
 * failure, unless `onEnd` is given, which hears of each test.
 */
export type TestRun = (
  codes: Codes,
  file: string,
  titles?: readonly string[],
  onEnd?: Observer,
) => Promise<Failure | undefined>;

/** Takes over Hardhat's chain and artifacts for the rest of the process. */
export async function prepareTests(): Promise<TestRun> {
  // Without the optimizer, contracts exceed the size limit.
  Object.assign(network.config, { allowUnlimitedContractSize: true });
  await useFastKeccak();
  // A test that fails may leave calls under way, which fail too. The compiler adds a listener that would crash then.
  loadSolc();
  process.removeAllListeners("unhandledRejection").on("unhandledRejection", () => undefined);
  let replaced: Codes = new Map();
  const [read, built] = [artifacts.readArtifact.bind(artifacts), new Map<string, Artifact>()];
  artifacts.readArtifact = async (name) => {
    const artifact = built.get(name) ?? (await read(name));
    built.set(name, artifact);
    return { ...artifact, bytecode: replaced.get(artifact.contractName) ?? artifact.bytecode };
  };
  const empty: SnapshotRestorer = await takeSnapshot();
  return async (codes, file, titles, onEnd) => {
    replaced = codes;
    await empty.restore();
    await clearSnapshots();
    return firstFailure(resolve(__dirname, "../..", file), titles, onEnd);
  };
}

function firstFailure(file: string, titles?: readonly string[], onEnd?: Observer): Promise<Failure | undefined> {
  const reporter = class {} as unknown as string;
  const mocha = new Mocha({ bail: onEnd === undefined, timeout: TIMEOUT_MS, reporter, rootHooks: mochaHooks }).addFile(
    file,
  );
  // Tests of gas and sizes hold for the optimised build only.
  if (titles === undefined) mocha.fgrep("[gas]").invert();
  else mocha.grep(new RegExp(`^(${titles.map((title) => title.replace(/\W/g, "\\$&")).join("|")})$`));
  return new Promise((done) => {
    let failure: Failure | undefined;
    const runner = mocha.run(() => {
      mocha.dispose();
      // Calls that are under way must not reach the next run's chain.
      setTimeout(done, 20, failure);
    });
    runner.on("test end", (test) => onEnd?.(test.fullTitle(), test.duration ?? 0));
    runner.on("fail", (test, { message }: Error) => (failure ??= { title: test.fullTitle(), message }));
  });
}
