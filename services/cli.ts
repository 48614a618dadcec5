import { Command, Option } from "commander";
import { parseWhole } from "../protocol/input/amount";
import { withInitOptions } from "../relayer/app/init/initOptions";
import { addBackupCommands } from "../runtime/backup/backupCommands";
import { runCommand, serve } from "../runtime/command";
import { useFastKeccak } from "../runtime/fastKeccak";
import { recordRemoteStores, requireRemoteStores } from "../runtime/backup/storeChoice";
import { flagValue, portFlag } from "../runtime/flagValue";
import { programUsage } from "../runtime/hints";
import { lowerPriority, raisePriority } from "../runtime/priority";
import { reportAction, type Report } from "../runtime/reportCommand";
import { addMoveCommand } from "../runtime/move/moveCommand";
import { systemClock } from "../runtime/systemClock";
import { keepOutOfGit } from "../sdk/store/gitIgnore";
import { PROXY } from "./proxy/declaration";
import { WEB_PORT } from "./site/sharedSettings";
import { SUPERVISOR } from "./supervisor/declaration";
import type { SiteInitOptions } from "./supervisor/initSite";
import { SERVICE_LIST } from "./supervisor/services";
import { loadSiteConfig, type SiteConfig } from "./supervisor/siteConfig";
import { originWarnings } from "./supervisor/config/siteOrigins";
import { startService } from "./supervisor/startService";
import { sharedEndpointWarnings } from "./supervisor/config/visitorProviders";
import { siteStoreChoices } from "./supervisor/storage/storeChoices";
import { announceWait } from "../sdk/announceWait";
import { print } from "../sdk/terminal";

// Entry point of `npm run site`.

const program = new Command(programUsage("site")).description(
  "Runs the public services of a site: the web app and its backend. They need no validator key.",
);
const { signal } = new AbortController();

const withConfig = (name: string): Command =>
  program.command(name).option("-c, --config <path>", "configuration file", "site.yaml");

interface SiteOptions {
  readonly config: string;
  readonly yes?: true;
  readonly layer2?: true;
  /** Set by the supervisor, which has already checked the contracts and stores. */
  readonly supervised?: true;
  /** Set by a local network, which starts the other services only once these are ready. */
  readonly first?: readonly string[];
}

/**
 * Adds a CLI command that loads the site's configuration file and passes it to `act`. The result of `act` becomes the
 * exit code.
 */
function add(
  name: string,
  description: string,
  act: (site: SiteConfig, options: SiteOptions) => Promise<number>,
): Command {
  return withConfig(name)
    .description(description)
    .action(async (options: SiteOptions) => {
      process.exitCode = await act(loadSiteConfig(options.config, process.env), options);
    });
}

/** Like {@link add}, for a command that prints a report and takes `--json`. */
function addReport(name: string, description: string, report: (site: SiteConfig) => Promise<Report>): void {
  const command = withConfig(name).description(description);
  reportAction(command, ({ config }: SiteOptions) => report(loadSiteConfig(config, process.env)));
}

withInitOptions(withConfig("init"), WEB_PORT)
  .option(
    "--domain <host>",
    "domain at which players reach the site, such as play.example (required after the deployment)",
  )
  .option("--files-domain <host>", "second domain, which serves game boards and uploaded files")
  .option("--email <address>", "contact for the certificate authority (default: hostmaster at the domain)")
  .action(async (options: SiteInitOptions) => {
    const { initSite } = await import("./supervisor/initSite");
    const setup = initSite(options, signal);
    (await announceWait("the checks of the RPC endpoints and the encryption of the keys", setup)).forEach(print);
  });

add("add-keeper", "create the keeper's key and add it to a configuration file that has none", async (site) => {
  (await (await import("./supervisor/addKeeper")).addKeeper(site)).forEach(print);
  return 0;
});

withConfig("proxy")
  .description(PROXY.description)
  .action(async ({ config }: { readonly config: string }) => {
    const settings = (await import("./supervisor/loadProxyConfig")).loadProxyConfig(config, process.env);
    // The folder holds the private keys of the certificates.
    keepOutOfGit(settings.acme.directory);
    const { startProxy } = await import("./proxy/startProxy");
    const { proxyReport, withMachineReport } = await import("./supervisor/machineReport");
    const report = settings.layout.machine && proxyReport(config, settings.tokenSecretFile);
    process.exitCode = await serve({ operator: "proxy", level: "info" }, async (log) => {
      // On a machine with other roles, the supervisor serves the report.
      const served = settings.layout.roles.every((role) => role === "proxy") ? report : undefined;
      const started = await withMachineReport(settings.layout, served, log, () =>
        startProxy(settings, systemClock, log),
      );
      log.info({ origin: settings.haproxy.origin }, "proxy started");
      return started;
    });
  });

add("run", SUPERVISOR.description, async (site, { yes = false, first }) => {
  const { siteData } = await import("./supervisor/storage/siteData");
  const { keepDataOutOfGit } = await import("../runtime/backup/dataItems");
  const { keepSecretsOutOfGit } = await import("../runtime/backup/configuredSecrets");
  keepSecretsOutOfGit(site.path);
  requireRemoteStores(siteStoreChoices(site));
  keepDataOutOfGit(await siteData(site));
  const { machineReport, withMachineReport } = await import("./supervisor/machineReport");
  const report = site.layout.machine && (await machineReport(site));
  await (await import("./supervisor/prepareSite")).prepareSite(site, yes, print);
  const { supervise } = await import("./supervisor/supervise");
  return serve({ operator: "site", level: site.logLevel }, async (log, output) => {
    const start = () => supervise(site, { clock: systemClock, log, write: (line) => output.write(line) }, first);
    const started = await withMachineReport(site.layout, report, log, start);
    log.info({ address: started.address }, "site started");
    return started;
  });
})
  .option("--yes", "pay the sequencer bond and register the sample games without asking for confirmation")
  .addOption(new Option("--first <services...>").hideHelp());

addReport("doctor", "check the site's ports, RPC endpoints, contracts, keys, balances and databases", async (site) => {
  const { keeperWarnings } = await import("./supervisor/addKeeper");
  const warnings = [...originWarnings(site), ...keeperWarnings(site)];
  const warn = (message: string, { path }: Readonly<Record<string, unknown>>): void =>
    void warnings.push(`! ${String(path)}: ${message}`);
  const { databaseWarnings, doctorFindings } = await import("./supervisor/doctor/siteFindings");
  const check = async () => {
    const findings = await doctorFindings(site, { prompt: undefined, warn }, signal);
    warnings.push(...sharedEndpointWarnings(site), ...(await databaseWarnings(site)));
    warnings.push(...(await import("../relayer/app/doctor/providerWarnings")).providerWarnings(site.chains));
    warnings.push(...(await (await import("../relayer/app/hardForks")).forkWarnings(site.chains, signal)));
    return findings;
  };
  const findings = await announceWait("the checks of the services, RPC endpoints and keys", check());
  return (await import("../relayer/app/doctor/doctor")).reportFindings(findings, warnings);
});

addReport("status", "show the health of the services, balances, disks, the rollup and the quorum", async (site) => {
  const { statusFindings } = await import("./supervisor/doctor/siteFindings");
  const findings = await announceWait("the services and RPC endpoints", statusFindings(site, signal));
  return (await import("../relayer/app/doctor/doctor")).reportFindings(findings);
});

add("rebuild-indexer", "make the indexer read the chains again, and keep its signed orders", async (site, options) => {
  const { rebuildIndexer } = await import("./indexer/database/rebuildIndexer");
  const hasDeletedLayer2 = await rebuildIndexer(site.indexer, options.layer2 === true);
  const read = hasDeletedLayer2 ? "the chains and layer 2" : "the chains";
  print(`The indexer reads ${read} again when the site starts. Its signed orders were kept.`);
  return 0;
}).option("--layer2", "also execute layer 2 again, which needs the data of all batches");

addBackupCommands(program, {
  name: "site",
  plan: async (config) =>
    (await import("./supervisor/storage/siteData")).siteBackupPlan(loadSiteConfig(config, process.env)),
  restored: async (config) => (await import("./supervisor/storage/siteData")).finishSiteRestore(config),
});

addMoveCommand(program, "site.yaml", async ({ config }) =>
  (await import("./supervisor/storage/siteMoves")).planSiteMove(loadSiteConfig(config, process.env)),
);

program
  .command("private")
  .description("run a self-hosted mirror of a site: a file server and a Nostr relay")
  .requiredOption("--site <origin>", "origin of the site from which to read indexer data, chain data and files")
  .option("--owner <address>", "account whose files are stored permanently")
  .option("--directory <path>", "directory for the mirror's data", "data/private")
  .option("--host <address>", "address to listen on", "127.0.0.1")
  .option("--port <number>", "port to listen on", portFlag, 7_470)
  .option(
    "--max-bytes <number>",
    "maximum storage for files, in bytes (default: 2 GB)",
    flagValue((text) => Number(parseWhole(text))),
  )
  .option("--peers <origins...>", "additional file servers to copy files from")
  .option("--denylist <names...>", "content to block: CIDs, parcels as x,y, and creation IDs")
  .option("--seeding <address:port>", "seed files over BitTorrent at this public IPv4 address and port")
  .option("--proxies <addresses...>", "IP addresses or ranges of trusted reverse proxies")
  .action(async (options: object) => {
    const { startMirror } = await import("./supervisor/mirror");
    process.exitCode = await serve({ operator: "private", level: "info" }, (log) => startMirror(options, log));
  });

for (const service of SERVICE_LIST) {
  const { name, description, isBackground, isUrgent } = service.declaration;
  add(name, `run only this service: ${description}`, async (site, { supervised }) => {
    process.title = `cos-gamenet-${name}`;
    // Stop when the supervisor disconnects, so that killing it leaves no orphaned processes.
    const stop = (): void => void process.kill(process.pid, "SIGINT");
    if (process.send !== undefined && !process.connected) stop();
    process.once("disconnect", stop).channel?.unref();
    const choices = siteStoreChoices(site, name);
    requireRemoteStores(choices);
    if (supervised !== true) await (await import("./supervisor/requireServable")).requireServable(site, signal);
    if (isBackground) lowerPriority();
    if (isUrgent) raisePriority();
    await useFastKeccak();
    return serve({ operator: name, level: site.logLevel }, async (log) => {
      const started = await startService(service, site, log, signal);
      await recordRemoteStores(choices, log);
      log.info({ address: started.address }, `${name} started`);
      return started;
    });
  }).addOption(new Option("--supervised").hideHelp());
}

runCommand(program);
