import { Command, InvalidArgumentError, Option } from "commander";
import { hexlify, randomBytes } from "ethers";
import { mkdirSync } from "node:fs";
import { dirname } from "node:path";
import { parseAddress } from "../protocol/input/address";
import { flagValue } from "../runtime/flagValue";
import { programUsage } from "../runtime/hints";
import { reportAction, type Report } from "../runtime/reportCommand";
import { keepOutOfGit } from "../sdk/store/gitIgnore";
import { RELAYER_ROLES, withInitOptions, type RelayerInitOptions } from "./app/init/initOptions";
import { parseSince } from "./app/costs/parseSince";
import type { OwnAccounts } from "./app/status/relayerStatus";
import { loadConfig } from "./app/loadConfig";
import type { RelayerConfig } from "./config/config";
import { RelayerError } from "../runtime/errors";
import { addBackupCommands } from "../runtime/backup/backupCommands";
import { runCommand, serve } from "../runtime/command";
import { addMoveCommand } from "../runtime/move/moveCommand";
import { addressOf, keystoreAddress, writeKeystore, type KeyOptions } from "../runtime/config/keystore";
import { readNewPassword } from "../runtime/secrets/passwordFile";
import { askNewPassword, terminalPrompt } from "../runtime/secrets/passwordPrompt";
import { readImportedKey } from "./app/importedKey";
import { announceWait } from "../sdk/announceWait";
import { Mutex } from "../sdk/mutex";
import { print, printError } from "../sdk/terminal";
import { oneLine } from "../sdk/printable";

const withConfig = (command: Command): Command =>
  command.option("-c, --config <path>", "path of the configuration file", "relayer.yaml");

const configOf = (options: { readonly config: string }): RelayerConfig => loadConfig(options.config, process.env);

async function run(path: string): Promise<number> {
  const config = configOf({ config: path });
  const { startRelayer } = await import("./app/startRelayer");
  const { useFastKeccak } = await import("../runtime/fastKeccak");
  const { relayerData } = await import("./app/relayerData");
  const { keepDataOutOfGit } = await import("../runtime/backup/dataItems");
  const { keepSecretsOutOfGit } = await import("../runtime/backup/configuredSecrets");
  keepSecretsOutOfGit(path);
  const { recordRemoteStores, requireRemoteStores } = await import("../runtime/backup/storeChoice");
  const choices = [(await import("./app/storeChoice")).relayerStoreChoice(path, config)];
  requireRemoteStores(choices);
  keepDataOutOfGit(relayerData(config));
  await useFastKeccak();
  return serve({ operator: config.operator, level: config.logLevel }, async (log, output) => {
    const relayer = await startRelayer(config, log, terminalPrompt());
    await recordRemoteStores(choices, log);
    output.onDrop(() => relayer.metrics.logDropped.inc());
    log.info({ address: relayer.address, ...config.roles, send: config.send }, "started");
    return relayer;
  });
}

async function doctor(config: RelayerConfig, skipsSpeedCheck: boolean): Promise<Report> {
  const { diagnose, reportFindings } = await import("./app/doctor/doctor");
  const warnings = [...(await import("./app/doctor/providerWarnings")).providerWarnings(config.chains)];
  // A notice is held back while a password prompt is open, because it would overwrite the prompt.
  const terminal = new Mutex();
  const notify = (line: string): void => void terminal.runExclusive(async () => printError(line));
  const prompt = terminalPrompt();
  const keys: KeyOptions = {
    prompt: prompt && ((question) => terminal.runExclusive(() => prompt(question))),
    warn: (message, context) => warnings.push(`! ${String(context.path)}: ${message}`),
  };
  const { signal } = new AbortController();
  const { forkWarnings } = await import("./app/hardForks");
  const { logDatabaseWarnings } = await import("./app/doctor/logDatabaseWarnings");
  const check = async () => {
    warnings.push(...(await forkWarnings(config.chains, signal)));
    warnings.push(...(await logDatabaseWarnings(config.rollup?.sequencer?.postgres)));
    return diagnose(config, keys, signal);
  };
  const findings = await announceWait("the checks of the RPC endpoints, keys and peers", check(), notify);
  if (skipsSpeedCheck) return reportFindings(findings, warnings);
  const { speedFindings } = await import("./app/doctor/speedFindings");
  const { measureMachine } = await import("./layer2/speed/measureMachine");
  const { MEASURING } = await import("./layer2/speed/judgeMachine");
  const measure: typeof measureMachine = (rates) => {
    printError(MEASURING);
    return measureMachine(rates);
  };
  return reportFindings([...findings, ...(await speedFindings(config, measure, signal))], warnings);
}

async function accountsOf(config: RelayerConfig): Promise<OwnAccounts> {
  const { attestor, certifier } = config.roles;
  const signing = attestor || certifier ? config.signer : undefined;
  const prompt = terminalPrompt();
  return {
    signer: signing && (await addressOf(signing, prompt)),
    nextSigner: signing && config.nextSigner && (await addressOf(config.nextSigner, prompt)),
    sender: config.sender && (await addressOf(config.sender, prompt)),
  };
}

async function costs(config: RelayerConfig, since: bigint): Promise<Report> {
  const { readCosts } = await import("./app/costs/costReport");
  const { costLines } = await import("./app/costs/costLines");
  const { Store } = await import("./store/store");
  const accounts = await accountsOf(config);
  const store = await Store.openReadOnly(config.store);
  try {
    const reading = readCosts(config, store, accounts, since, new AbortController().signal);
    const report = await announceWait("the receipts and logs", reading);
    costLines(report).map(oneLine).forEach(print);
    return report;
  } finally {
    await store.close();
  }
}

async function status(config: RelayerConfig): Promise<Report> {
  const { readStatus, statusLines } = await import("./app/status/relayerStatus");
  const { openForDiagnosis } = await import("./app/status/diagnosisStore");
  const { store, problems } = await openForDiagnosis(config.store);
  try {
    const accounts = await accountsOf(config);
    const known = problems.map((line) => line.replace(/^! /, ""));
    const reading = readStatus(config, store, accounts, new AbortController().signal, known);
    const report = await announceWait("the RPC endpoints and peers", reading);
    statusLines(report).forEach(print);
    return report;
  } finally {
    await store.close();
  }
}

async function inspect(words: readonly string[], options: { readonly config: string }): Promise<Report> {
  const config = configOf(options);
  const { inspectMessages } = await import("./app/status/inspectMessages");
  const { openForDiagnosis } = await import("./app/status/diagnosisStore");
  const { store, problems } = await openForDiagnosis(config.store);
  try {
    const inspector = { config, configPath: options.config, store, problems, signal: new AbortController().signal };
    const { result, lines, isComplete } = await announceWait("the message's status", inspectMessages(inspector, words));
    lines.map(oneLine).forEach(print);
    return { ok: isComplete, ...result };
  } finally {
    await store.close();
  }
}

async function evidence(config: RelayerConfig, own: boolean): Promise<void> {
  const { exportEvidence } = await import("./app/status/evidenceStatus");
  const { Store } = await import("./store/store");
  const store = await Store.openReadOnly(config.store);
  try {
    const lines = exportEvidence(await store.evidence.all(), own);
    lines.forEach(print);
    const subject = own ? "this operator's validator" : "other validators";
    if (lines.length === 0) printError(`There is no open evidence against ${subject}.`);
  } finally {
    await store.close();
  }
}

const warnAboutKey: KeyOptions["warn"] = (message, { path }) => printError(`${String(path)}: ${message}`);

async function newPassword(passwordFile: string | undefined, option: string, question: string): Promise<string> {
  if (passwordFile !== undefined) return readNewPassword(passwordFile, "KEYSTORE_INVALID");
  const prompt = terminalPrompt();
  if (prompt === undefined) {
    throw new RelayerError(
      "KEYSTORE_INVALID",
      `Cannot prompt for a password because there is no terminal. Pass ${option} instead.`,
    );
  }
  return askNewPassword(prompt, question, "KEYSTORE_INVALID");
}

async function changeKeyPassword(keystore: string, options: KeyCommandOptions): Promise<void> {
  const { changePassword, stalePasswordFiles } = await import("../runtime/config/changePassword");
  const { address, copy } = await changePassword(
    { keystore, passwordFile: options.passwordFile },
    () => newPassword(options.newPasswordFile, "--new-password-file", "New password: "),
    { prompt: terminalPrompt(), warn: () => undefined },
  );
  print(`Changed the password of ${oneLine(keystore)}, which holds the key of ${address}.`);
  for (const file of await stalePasswordFiles(keystore, [options.passwordFile])) {
    print(`${oneLine(file)} no longer opens it. Write the new password in that file before you restart or back up.`);
  }
  print(`The old password still opens the copy ${oneLine(copy)}. Delete it once you have verified a new backup.`);
}

interface KeyCommandOptions {
  readonly passwordFile?: string;
  readonly newPasswordFile?: string;
  readonly keyFile?: string;
  readonly light?: boolean;
}

const keyPath = (value: string): string => {
  if (value.length === 0) throw new InvalidArgumentError("The path must not be empty.");
  return value;
};

function keysCommand(): Command {
  const keys = new Command("keys").description(
    "create, import and inspect encrypted keystores, and sign a key's consent",
  );
  const write = (command: Command, keyOf: (options: KeyCommandOptions) => Promise<string>): Command =>
    command
      .argument("<path>", "path of the new keystore (an existing file is never overwritten)", keyPath)
      .option("--password-file <path>", "file that contains the keystore password (default: prompt for it)")
      .option("--light", "use fast but weak encryption (for local chains only)")
      .action(async (path: string, options: KeyCommandOptions) => {
        const password = await newPassword(options.passwordFile, "--password-file", "Password: ");
        const privateKey = await keyOf(options);
        keepOutOfGit(path, 0o700);
        mkdirSync(dirname(path), { recursive: true, mode: 0o700 });
        print(await writeKeystore(path, privateKey, password, { light: options.light === true }));
      });
  keys.addCommand(
    write(
      new Command("new").description("generate a random key, save it in a keystore and print its address"),
      async () => hexlify(randomBytes(32)),
    ),
  );
  keys.addCommand(
    write(
      new Command("import")
        .description("save an existing private key in a keystore and print its address")
        .option("--key-file <path>", "file that contains the private key (default: prompt for it)"),
      (options) => readImportedKey(options.keyFile, terminalPrompt()),
    ),
  );
  keys.addCommand(
    new Command("address")
      .description("print the address of a keystore")
      .argument("<path>")
      .option("--password-file <path>", "file with the password, if the keystore omits its address (default: prompt)")
      .action(async (path: string, options: KeyCommandOptions) => {
        print(await keystoreAddress(path, options.passwordFile, terminalPrompt(), warnAboutKey));
      }),
  );
  keys.addCommand(
    new Command("change-password")
      .description("encrypt a keystore with another password, and keep a copy of the old file")
      .argument("<path>", "path of the keystore", keyPath)
      .option("--password-file <path>", "file that contains the current password (default: prompt for it)")
      .option("--new-password-file <path>", "file that contains the new password (default: prompt for it)")
      .action(changeKeyPassword),
  );
  withConfig(keys.command("consent"))
    .description("sign the signing key's consent, and print the options for validator:register or validator:rotate-key")
    .argument("<owner>", "address of the validator's owner account", flagValue(parseAddress))
    .action(async (owner: string, options: { readonly config: string }) => {
      const { signConsent } = await import("./app/keyConsent");
      const { signer, consent } = await signConsent(configOf(options), owner, {
        prompt: terminalPrompt(),
        warn: warnAboutKey,
      });
      print(`--signer ${signer} --consent ${consent}`);
    });
  return keys;
}

function initCommand(): Command {
  const role = new Option("--role <role>", "a validator stakes and signs, and a deliverer only delivers messages");
  return withInitOptions(withConfig(new Command("init")), 7_400)
    .addOption(role.choices(RELAYER_ROLES).default("validator"))
    .option("--public-url <url>", "for a validator: public URL at which other relayers fetch its signatures")
    .option("--owner <address>", "for a validator: its owner account, whose key stays elsewhere (required on bsc)")
    .option("--remote <path>", "for a deliverer: path of the remote chain's deployment file")
    .option("--remote-rpc <urls...>", "for a deliverer: RPC URLs for the remote chain, from two or more providers")
    .action(async (options: RelayerInitOptions) => {
      const { initRelayer } = await import("./app/init/initRelayer");
      const setup = initRelayer(options, new AbortController().signal);
      (await announceWait("the checks of the RPC endpoints and the encryption of the keys", setup)).forEach(print);
    });
}

const exit = (code: number): void => {
  process.exitCode = code;
};

const program = new Command(programUsage("relayer")).description(
  "Signs and delivers cross-chain messages, and runs the layer 2 and watchtower roles.",
);
program.addCommand(initCommand());
withConfig(
  program.command("run").description("start the relayer with the roles that the configuration enables"),
).action(async (options: { readonly config: string }) => exit(await run(options.config)));
reportAction(
  withConfig(program.command("doctor"))
    .description(
      "check the RPC endpoints, contracts, keys, peers, storage and speed, and suggest a fix for each problem",
    )
    .option("--skip-speed-check", "do not spend ten seconds on measuring whether this machine can follow the rollup"),
  (options: { readonly config: string; readonly skipSpeedCheck?: true }) =>
    doctor(configOf(options), options.skipSpeedCheck === true),
);
reportAction(
  withConfig(program.command("status")).description(
    "say whether the relayer is healthy, and show its problems, lanes, signers, balances and layer 2 batches",
  ),
  (options: { readonly config: string }) => status(configOf(options)),
);
reportAction(
  withConfig(program.command("costs"))
    .description("show what the relayer has spent and earned, by chain and by UTC day")
    .requiredOption(
      "--since <time>",
      "start of the period: a date or time (in UTC unless it has a zone), or a duration such as 7d",
      flagValue((text) => parseSince(text, Date.now())),
    ),
  (options: { readonly config: string; readonly since: bigint }) => costs(configOf(options), options.since),
);
const inspectCommand = withConfig(program.command("inspect"))
  .description("show a cross-chain message, why it is pending or has failed, and the command to run next")
  .argument("<words...>", "a message ID, a transaction hash, or a source chain, a target chain and a sequence number");
reportAction(inspectCommand, (options: { readonly config: string }) => inspect(inspectCommand.args, options));
withConfig(
  program
    .command("evidence")
    .description("print the open evidence against other validators, in the format of validator:slash --file")
    .option("--own", "print the evidence against this operator's own validator instead"),
).action((options: { readonly config: string; readonly own?: boolean }) =>
  evidence(configOf(options), options.own === true),
);
addBackupCommands(program, {
  name: "relayer",
  plan: async (config) => (await import("./app/relayerData")).relayerBackupPlan(config, process.env),
});
addMoveCommand(
  program,
  "relayer.yaml",
  async ({ config, sqlite }: { readonly config: string; readonly sqlite?: string }) =>
    (await import("./app/relayerMoves")).planRelayerMove(config, process.env, sqlite),
).option(
  "--sqlite <path>",
  "the store's SQLite file, if store.postgres has replaced store.sqlite in the configuration",
);
program.addCommand(keysCommand());
runCommand(program);
