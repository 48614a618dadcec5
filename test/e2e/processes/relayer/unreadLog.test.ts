import { expect } from "chai";
import { execFileSync, spawn, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { closeSync, constants, openSync, writeFileSync, writeSync } from "node:fs";
import { join, resolve } from "node:path";
import { stringify } from "yaml";
import { freePort } from "../../../../devnet/nodes/nodes";
import { builtProgram } from "../../../../tools/build/targets.cjs";
import { temporaryFolder } from "../../../support/temporaryFolder";
import { writeDeploymentFile } from "../../../support/deploymentFile";
import { until } from "../../../support/until";

const REPOSITORY = resolve(__dirname, "../../../..");
/** Only ends the wait for a server that its log has blocked, which never responds. */
const RESPONSE_MS = 30_000;

/** The write end of a full pipe without a reader. */
function fullPipe(folder: string): number {
  const path = join(folder, "log");
  execFileSync("mkfifo", [path]);
  const filling = openSync(path, constants.O_RDWR | constants.O_NONBLOCK);
  const isTaken = (): boolean => {
    try {
      return writeSync(filling, "\n".repeat(4_096)) > 0;
    } catch {
      return false;
    }
  };
  while (isTaken());
  return openSync(path, constants.O_RDWR);
}

const started: ChildProcess[] = [];
let relayerProgram: string;

/** A process of the command line whose log is not read, and its standard error. */
function startUnread(folder: string, args: readonly string[]) {
  const pipe = fullPipe(folder);
  const child = spawn(process.execPath, [relayerProgram, ...args], {
    cwd: REPOSITORY,
    stdio: ["ignore", pipe, "pipe"],
  });
  closeSync(pipe);
  started.push(child);
  let errors = "";
  child.stderr?.on("data", (data: Buffer) => {
    errors += data.toString();
  });
  return { child, errors: () => errors };
}

const responses = async (port: number): Promise<boolean> =>
  fetch(`http://127.0.0.1:${port}/health`, { signal: AbortSignal.timeout(RESPONSE_MS) }).then(
    ({ ok }) => ok,
    () => false,
  );

describe("Relayer logging: when nothing reads stdout", () => {
  before(async () => {
    relayerProgram = await builtProgram("relayer");
  });

  afterEach(() => {
    for (const child of started.splice(0)) child.kill("SIGKILL");
  });

  const configOf = (port: number): object => ({
    operator: "one",
    chains: [1, 2].map((each) => ({
      name: `chain-${each}`,
      deployment: writeDeploymentFile(31_336 + each),
      rpcUrls: ["http://127.0.0.1:9"],
    })),
    lanes: [["chain-1", "chain-2"]],
    roles: { attestor: false, deliverer: false },
    api: { port },
  });

  it("keeps responding to HTTP requests, and exits with code 0 on SIGTERM", async () => {
    const folder = temporaryFolder("log-unread-");
    const port = await freePort();
    const config = join(folder, "config.yaml");
    writeFileSync(config, stringify(configOf(port)));
    const { child, errors } = startUnread(folder, ["run", "--config", config]);
    await until("the relayer responds", () => responses(port), { details: errors });
    // The first log line came after the server began to listen.
    for (let count = 0; count < 3; count++) expect(await responses(port)).to.equal(true);
    const ended = once(child, "exit");
    child.kill("SIGTERM");
    expect(await ended).to.deep.equal([0, null]);
    expect(errors()).to.match(/^0 lines of the log were dropped.*not read either\n$/);
  });

  it("drops log lines that exceed the buffer, and reports their number once stdout is read again", async () => {
    const lines = 10_000;
    const program = ["--import", "tsx", join(__dirname, "logWriter.ts"), `${lines}`];
    const child = spawn(process.execPath, program, { stdio: ["pipe", "pipe", "pipe"] });
    started.push(child);
    await once(child.stderr, "data");
    let text = "";
    child.stdout.on("data", (data: Buffer) => {
      text += data.toString();
    });
    await until("the relayer reports dropped log lines", () => text.includes('"dropped"'));
    const ended = once(child, "close");
    child.stdin.end();
    await ended;
    const told = text
      .trim()
      .split("\n")
      .map((line) => JSON.parse(line) as { readonly msg: string; readonly dropped?: number });
    const read = told.filter(({ msg }) => msg === "line").length;
    expect(read).to.be.greaterThan(0).and.lessThan(lines);
    expect(told.at(-1)).to.deep.include({ msg: "dropped", dropped: lines - read });
  });
});
