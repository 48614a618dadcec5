import { Command, InvalidArgumentError } from "commander";
import { hexlify, isHexString, randomBytes } from "ethers";
import { readFileSync } from "node:fs";
import { loadConfig } from "./app/loadConfig";
import type { RelayerConfig } from "./config/config";
import { RelayerError } from "../runtime/errors";
import type { Log } from "../runtime/log/log";
import type { LogOutput } from "../runtime/log/logOutput";
import { addressOf, keystoreAddress, terminalPrompt, writeKeystore, type KeyOptions } from "../runtime/config/keystore";

/** Longest time for a shutdown. */
const DRAIN_MS = 15_000;

const out = (line: string): void => void process.stdout.write(`${line}\n`);

const withConfig = (command: Command): Command =>
  command.option("-c, --config <path>", "configuration file", "relayer.yaml");

const configOf = (options: { readonly config: string }): RelayerConfig => loadConfig(options.config, process.env);

/** Runs `work` with a log on standard output and flushes it at the end. */
async function withLog(
  options: { readonly operator: string; readonly level: string },
  work: (log: Log, output: LogOutput) => Promise<number>,
): Promise<number> {
  const { createLog } = await import("../runtime/log/log");
  const { standardOutput } = await import("../runtime/log/logOutput");
  const output = standardOutput();
  const log = createLog(options, output);
  output.onRead((dropped) => log.warn({ dropped }, "log lines dropped: nothing reads the log"));
  try {
    return await work(log, output);
  } finally {
    await output.close();
  }
}

async function run(config: RelayerConfig): Promise<number> {
  const { runUntilStopped } = await import("../runtime/lifecycle");
  const { startRelayer } = await import("./app/startRelayer");
  const { useFastKeccak } = await import("../runtime/fastKeccak");
  await useFastKeccak();
  return withLog({ operator: config.operator, level: config.logLevel }, async (log, output) => {
    const relayer = await startRelayer(config, log, terminalPrompt());
    output.onDrop(() => relayer.metrics.logDropped.inc());
    log.info({ address: relayer.address, ...config.roles, send: config.send }, "started");
    return runUntilStopped(relayer.parts, relayer.closables, { log, drainMs: DRAIN_MS, signals: process });
  });
}

/** Serves the web pages, in a process without keys. */
async function web(path: string): Promise<number> {
  const { runUntilStopped } = await import("../runtime/lifecycle");
  const { startWeb } = await import("../services/site/startWeb");
  const { loadWebConfig } = await import("../services/site/webConfig");
  const config = loadWebConfig(path);
  return withLog({ operator: "web", level: config.logLevel }, async (log) => {
    const { address, work, closables } = await startWeb(config, log);
    log.info({ address }, "web server started");
    return runUntilStopped([work], closables, { log, drainMs: DRAIN_MS, signals: process });
  });
}

/** Indexes the chains and serves the API, in a process without keys. */
async function index(path: string): Promise<number> {
  const { runUntilStopped } = await import("../runtime/lifecycle");
  const { useFastKeccak } = await import("../runtime/fastKeccak");
  const { startIndex } = await import("../services/index/startIndex");
  const { loadIndexConfig } = await import("../services/index/indexConfig");
  const config = loadIndexConfig(path);
  await useFastKeccak();
  return withLog({ operator: "index", level: config.logLevel }, async (log) => {
    const { address, parts, closables } = await startIndex(config, log);
    log.info({ address }, "index started");
    return runUntilStopped(parts, closables, { log, drainMs: DRAIN_MS, signals: process });
  });
}

async function doctor(config: RelayerConfig): Promise<number> {
  const { diagnose, renderFindings } = await import("./app/doctor/doctor");
  const warnings: string[] = [];
  const keys: KeyOptions = {
    prompt: terminalPrompt(),
    warn: (message, context) => warnings.push(`! ${String(context.path)}: ${message}`),
  };
  const findings = await diagnose(config, keys, new AbortController().signal);
  out(renderFindings(findings));
  for (const warning of warnings) out(warning);
  const wrong = findings.filter(({ ok }) => !ok).length;
  out(wrong === 0 ? "all is well" : `${wrong} of ${findings.length} checks failed`);
  return wrong === 0 ? 0 : 1;
}

async function status(config: RelayerConfig): Promise<number> {
  const { describeStatus } = await import("./app/status/relayerStatus");
  const { Store } = await import("./store/store");
  const store = await Store.openReadOnly(config.store);
  try {
    const { attestor, certifier } = config.roles;
    const signing = attestor || certifier ? config.signer : undefined;
    const accounts = {
      signer: signing && (await addressOf(signing)),
      sender: config.sender && (await addressOf(config.sender)),
    };
    for (const line of await describeStatus(config, store, accounts, new AbortController().signal)) out(line);
  } finally {
    await store.close();
  }
  return 0;
}

async function inspect(config: RelayerConfig, words: readonly string[]): Promise<number> {
  const { describeMessage, findMessage } = await import("./app/status/relayerStatus");
  const { Store } = await import("./store/store");
  const found = findMessage(config, words);
  if (found === undefined) {
    out("name a message by its id, or by source chain, target chain and sequence, of a configured lane");
    return 1;
  }
  const store = await Store.openReadOnly(config.store);
  try {
    for (const line of await describeMessage(config, store, found.lane, found.seq)) out(line);
  } finally {
    await store.close();
  }
  return 0;
}

async function newPassword(passwordFile: string | undefined): Promise<string> {
  if (passwordFile !== undefined) return readFileSync(passwordFile, "utf8").replace(/\r?\n$/, "");
  const prompt = terminalPrompt();
  if (prompt === undefined) {
    throw new RelayerError("KEYSTORE_INVALID", "there is no terminal to ask at: give --password-file");
  }
  const password = await prompt("Password: ");
  if (password !== (await prompt("Again: "))) {
    throw new RelayerError("KEYSTORE_INVALID", "the two passwords differ");
  }
  return password;
}

async function importedKey(keyFile: string | undefined): Promise<string> {
  const prompt = terminalPrompt();
  const given = keyFile !== undefined ? readFileSync(keyFile, "utf8") : await prompt?.("Private key: ");
  const key = given?.trim();
  if (key === undefined || !isHexString(key, 32)) {
    throw new RelayerError("KEYSTORE_INVALID", "a private key is 32 bytes of hex, 0x-prefixed, typed or in --key-file");
  }
  return key;
}

interface KeyCommandOptions {
  readonly passwordFile?: string;
  readonly keyFile?: string;
  readonly light?: boolean;
}

const keyPath = (value: string): string => {
  if (value.length === 0) throw new InvalidArgumentError("give a path");
  return value;
};

function keysCommand(exit: (code: number) => void): Command {
  const keys = new Command("keys").description("make, import and name encrypted keystores");
  const write = (command: Command, keyOf: (options: KeyCommandOptions) => Promise<string>): Command =>
    command
      .argument("<path>", "keystore to write; existing files are never overwritten", keyPath)
      .option("--password-file <path>", "else the password is asked for")
      .option("--light", "a weak but fast encryption, for local chains only")
      .action(async (path: string, options: KeyCommandOptions) => {
        const password = await newPassword(options.passwordFile);
        out(await writeKeystore(path, await keyOf(options), password, { light: options.light === true }));
        exit(0);
      });
  keys.addCommand(
    write(new Command("new").description("write a new random key"), async () => hexlify(randomBytes(32))),
  );
  keys.addCommand(
    write(
      new Command("import")
        .description("write a given key")
        .option("--key-file <path>", "file that holds the private key, else it is asked for"),
      (options) => importedKey(options.keyFile),
    ),
  );
  keys.addCommand(
    new Command("address")
      .description("name the address of a keystore")
      .argument("<path>")
      .action(async (path: string) => {
        out(await keystoreAddress(path));
        exit(0);
      }),
  );
  return keys;
}

/** Builds the command line; `exit` receives the exit code. */
export function buildCli(exit: (code: number) => void): Command {
  const program = new Command("relayer").description("Relays messages between chains by a quorum of signatures.");
  withConfig(program.command("run").description("run the configured roles")).action(
    async (options: { readonly config: string }) => exit(await run(configOf(options))),
  );
  withConfig(program.command("doctor").description("check everything that a relayer depends on")).action(
    async (options: { readonly config: string }) => exit(await doctor(configOf(options))),
  );
  withConfig(
    program.command("status").description("show lanes, signers, balances, batches, and what needs you"),
  ).action(async (options: { readonly config: string }) => exit(await status(configOf(options))));
  withConfig(
    program
      .command("inspect")
      .description("show everything that is known of a message")
      .argument("<words...>", "message id, or: source chain, target chain, sequence"),
  ).action(async (words: readonly string[], options: { readonly config: string }) =>
    exit(await inspect(configOf(options), words)),
  );
  program
    .command("web")
    .description("serve the pages where people play, without any key")
    .option("-c, --config <path>", "configuration file", "web.yaml")
    .action(async ({ config }: { readonly config: string }) => exit(await web(config)));
  program
    .command("index")
    .description("index the chains and layer 2, and serve the explorer's API, without any key")
    .option("-c, --config <path>", "configuration file", "index.yaml")
    .action(async ({ config }: { readonly config: string }) => exit(await index(config)));
  program.addCommand(keysCommand(exit));
  return program;
}

if (require.main === module) {
  buildCli((code) => {
    process.exitCode = code;
  })
    .parseAsync(process.argv)
    .catch((error: unknown) => {
      const known = error instanceof RelayerError;
      process.stderr.write(`${known ? `${error.code}: ${error.message}` : String((error as Error).stack ?? error)}\n`);
      process.exitCode = 1;
    });
}
