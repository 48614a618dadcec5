import { once } from "node:events";
import { existsSync } from "node:fs";
import { createServer } from "node:net";
import { join } from "node:path";
import { PAGE_PATHS_FILE } from "../../../protocol/api/siteNetwork";
import { ChainAccess } from "../../../relayer/app/chainAccess";
import { connectionFindings } from "../../../relayer/app/doctor/connectionFindings";
import { codeFinding, releaseFinding } from "../../../relayer/app/doctor/contractFindings";
import { databaseFindings, databaseUrlsOf } from "../../../relayer/app/doctor/databaseFindings";
import { diagnose, reserveFinding } from "../../../relayer/app/doctor/doctor";
import { endpointFindings } from "../../../relayer/app/doctor/endpointFindings";
import { fail, find, type Finding } from "../../../relayer/app/doctor/finding";
import { keyFindings } from "../../../relayer/app/doctor/keyFindings";
import { layer2Findings } from "../../../relayer/app/doctor/layer2Findings";
import { logDatabaseWarnings } from "../../../relayer/app/doctor/logDatabaseWarnings";
import { listedFinding, transactionFinding, typedDataFinding } from "../../../relayer/app/doctor/remoteKeyFindings";
import { fallbackWarnings } from "../../../relayer/app/hardForks";
import { endpointOf } from "../../../runtime/config/endpointRules";
import type { KeyOptions } from "../../../runtime/config/keystore";
import { requireMoved } from "../../../runtime/files/movedData";
import { programCommand, webAppRemedy } from "../../../runtime/hints";
import type { Listening } from "../../../runtime/http/listen";
import { openS3 } from "../../files/openBucket";
import { probeBucket } from "../../files/store/probeBucket";
import { urlOf } from "../../site/serverUrl";
import type { SiteChain } from "../../site/siteChain";
import { listedChains } from "../describeNetwork";
import { launchFindings } from "./launchFindings";
import { limitFindings } from "./limitFindings";
import { peerFindings } from "./peerFindings";
import { proxyFindings } from "./proxyFindings";
import { checkFindings } from "../siteChecks";
import type { SiteConfig } from "../siteConfig";
import { siteDemands } from "../storage/siteConnections";
import { siteMoves } from "../storage/siteMoves";
import { requireOrigin } from "../config/siteOrigins";
import { servicesOf } from "../siteServices";
import { ask, type SiteReport } from "../supervise";
import { probeFinding, readTimeoutStatus, timeoutsFinding } from "./timeoutFindings";
import { checkableContracts } from "../../../protocol/releases/codeMismatch";
import { checkData } from "../../../runtime/backup/checkData";
import { machineData } from "../storage/siteData";
import { checkContracts } from "../../../runtime/chain/contractCheck";

/**
 * Checks the local requirements: free ports, a built web app, and complete wallet settings in the configuration file.
 */
export async function machineFindings(site: SiteConfig): Promise<readonly Finding[]> {
  const moves = await siteMoves(site);
  const servers = [{ name: "monitor", ...site.monitor }, ...servicesOf(site)];
  const isOwn = ({ name, port }: (typeof servers)[number]) => servers.find((each) => each.port === port)?.name === name;
  return Promise.all([
    ...servers.map((server) =>
      find(server.name, "has a free port", `change ${server.name}.port, or stop the process that uses the port`, () =>
        isOwn(server) ? tryPort(server) : fail(`another service has port ${server.port}`),
      ),
    ),
    find("web", "has a built web app", webAppRemedy(), async () =>
      existsSync(join(site.web.appDirectory, PAGE_PATHS_FILE))
        ? site.web.appDirectory
        : fail(`${site.web.appDirectory} does not contain a built web app`),
    ),
    find("web", "has wallet settings for its chains", "add the missing settings to the configuration file", async () =>
      listedChains(site)
        .map(({ name }) => name)
        .join(", "),
    ),
    ...movedFindings(moves.map(({ path }) => path)),
  ]);
}

/** Checks that a site with PostgreSQL has left no data behind in the files that it used before. */
function movedFindings(paths: readonly string[]): readonly Promise<Finding>[] {
  const check = async (): Promise<string> => {
    requireMoved(paths);
    return "no data is left in files";
  };
  return paths.length === 0
    ? []
    : [find("site", "has moved to PostgreSQL", programCommand("site", "move-to-postgres"), check)];
}

/** Returns warnings about the sequencer's database, including whether the public services can write to it. */
export function databaseWarnings({ sequencer, indexer, sponsor }: SiteConfig): Promise<readonly string[]> {
  const [shared, sponsors] = [indexer, sponsor.relayer].map(({ store }) => ("postgres" in store ? store.postgres : ""));
  return logDatabaseWarnings(sequencer?.rollup?.sequencer?.postgres, {
    ...(shared && { postgres: shared }),
    ...(sponsors && sponsors !== shared && { "sponsor.postgres": sponsors }),
  });
}

async function tryPort({ host, port }: Listening): Promise<string> {
  const server = createServer().listen(port, host);
  await once(server, "listening");
  await once(server.close(), "close");
  return `${host}:${port}`;
}

/** Checks the RPC endpoints, deployment files, rollup, keys, balances and databases. */
export async function chainFindings(site: SiteConfig, keys: KeyOptions, signal: AbortSignal): Promise<Finding[]> {
  const { sequencer, sponsor, chains } = site;
  const [own, ...others] = await Promise.all([
    diagnose(sponsor.relayer, keys, signal, "site"),
    ...chains.slice(1).map((chain) => remoteChainFindings(chain, signal)),
    ...chains.map((chain) => visitorFindings(chain, signal)),
  ]);
  const findings = [
    ...naming("sponsor", own),
    ...others.flat(),
    ...(await otherDatabaseFindings(site)),
    ...(await remoteKeyFindings(site, signal)),
  ];
  if (sequencer === undefined) return findings;
  const [ofLayer2, ofKey] = await Promise.all([
    Promise.all(layer2Findings(sequencer, signal)),
    keyFindings(sequencer, keys, signal),
  ]);
  const more = ofLayer2.filter(({ check }) => !own.some((each) => each.check === check));
  return [...findings, ...naming("sequencer", [...more, ...ofKey])];
}

/** Checks the connections to the databases other than the sponsor's, which is checked with the sponsor's relayer. */
function otherDatabaseFindings({ indexer, sequencer, sponsor }: SiteConfig): Promise<readonly Finding[]> {
  const shared = "postgres" in indexer.store ? [indexer.store.postgres] : [];
  const urls = [...shared, ...(sequencer === undefined ? [] : databaseUrlsOf(sequencer))];
  return databaseFindings(urls.filter((url) => !databaseUrlsOf(sponsor.relayer).includes(url)));
}

/** Checks a chain that only the indexer reads. */
async function remoteChainFindings(chain: SiteChain, signal: AbortSignal): Promise<readonly Finding[]> {
  const { findings } = await endpointFindings(chain, "site", signal);
  return [...findings, await codeFinding(chain, "gateway", signal)];
}

/** Checks a chain's separate RPC endpoint for visitors, which no other endpoint stands in for. */
async function visitorFindings(chain: SiteChain, signal: AbortSignal): Promise<readonly Finding[]> {
  const { name, visitorRpcUrl, endpoints } = chain;
  if (visitorRpcUrl === undefined || endpoints.some(({ url }) => url === visitorRpcUrl)) return [];
  const visited = { ...chain, name: `${name} visitorRpcUrl`, endpoints: [endpointOf(visitorRpcUrl)] };
  return (await endpointFindings(visited, "visitors", signal)).findings;
}

/** Checks the uses of remote keys that a relayer does not have: the sponsor's layer 2 transfers, and the keeper. */
function remoteKeyFindings({ sponsor, keeper }: SiteConfig, signal: AbortSignal): Promise<readonly Finding[]> {
  const { sender } = sponsor.relayer;
  const findings =
    sender !== undefined && "rpc" in sender ? [typedDataFinding("sponsor", sender, "layer2", signal)] : [];
  if (keeper !== undefined && "rpc" in keeper.sender) {
    const needs = { chainIds: [keeper.chain.chainId], hasBlobs: false };
    findings.push(transactionFinding("keeper", keeper.sender, needs, signal));
  }
  return Promise.all(findings);
}

/** Checks that the remote signer of each service that has one responds. */
function listedFindings({ sequencer, sponsor, keeper }: SiteConfig, signal: AbortSignal): Promise<Finding>[] {
  const senders = { sequencer: sequencer?.sender, sponsor: sponsor.relayer.sender, keeper: keeper?.sender };
  return Object.entries(senders).flatMap(([name, sender]) =>
    sender !== undefined && "rpc" in sender ? [listedFinding(name, sender, signal)] : [],
  );
}

/**
 * Rewrites a relayer's check results for a site, so that they refer to the service's name and to the settings in
 * `site.yaml`.
 */
function naming(service: string, findings: readonly Finding[]): readonly Finding[] {
  return findings.map((each) => {
    const isSenders = each.subject === "sender" || each.check.includes("sender");
    const remedy = each.remedy
      ?.replace(/rollup\.(sequencer\.)?directory/, "directory")
      .replace("rollup.sequencer.", "sequencer.")
      .replaceAll("sender.", `${service}.sender.`);
    return { ...each, ...(isSenders && { subject: service }), ...(remedy !== undefined && { remedy }) };
  });
}

/** Checks that the validators would still reach a quorum if one more of them failed. */
function quorumFinding({ chains: [home], sponsor }: SiteConfig, signal: AbortSignal): Promise<Finding> {
  return reserveFinding(sponsor.relayer, new ChainAccess(home), home.registry as string, "", signal);
}

/** Fetches the readiness report from the site's supervisor. Returns undefined if no supervisor responds. */
async function siteReport({ monitor }: SiteConfig): Promise<SiteReport | undefined> {
  try {
    const report = JSON.parse((await ask(`${urlOf(monitor)}/ready`))?.text ?? "") as Partial<SiteReport>;
    return report.services && (report as SiteReport);
  } catch {
    return undefined;
  }
}

/** Checks that each service works. */
async function serviceFindings(site: SiteConfig, report: SiteReport | undefined): Promise<readonly Finding[]> {
  if (report === undefined) {
    const unavailable = () => fail(`no response from ${urlOf(site.monitor)}`);
    return [await find("site", "runs", `start it: ${programCommand("site", "run")}`, unavailable)];
  }
  const findings = Object.entries(report.services).map(([name, { ready, reasons, pid, restarts }]) =>
    find(name, "works", "fix the reported cause, and see the site's log for details", async () =>
      ready ? `process ${pid}, ${restarts} restarts` : fail(reasons.join("; ")),
    ),
  );
  return Promise.all(findings);
}

/** Returns a failed check for each chain on which the site trusts an RPC quorum instead of validator votes. */
async function fallbackFindings({ chains, monitor }: SiteConfig): Promise<readonly Finding[]> {
  const metrics = await ask(`${urlOf(monitor)}/metrics`);
  const check = { subject: "site", check: "verifies finality", ok: false };
  return fallbackWarnings(chains, metrics?.text ?? "").map((detail) => ({ ...check, detail }));
}

/** Checks a running site: its services, its timeouts, its remote signers, and every state that costs money. */
export async function statusFindings(site: SiteConfig, signal: AbortSignal): Promise<readonly Finding[]> {
  const report = await siteReport(site);
  return [
    ...(await serviceFindings(site, report)),
    ...(await peerFindings(site)),
    ...(await fallbackFindings(site)),
    ...(report && site.sequencer ? [await timeoutsFinding(await readTimeoutStatus(site.sequencer.api))] : []),
    ...(await checkFindings(site, signal)),
    ...(await Promise.all(listedFindings(site, signal))),
  ];
}

/** Runs all checks. Ports are tested only if the site is not running. */
export async function doctorFindings(site: SiteConfig, keys: KeyOptions, signal: AbortSignal) {
  const report = await siteReport(site);
  return [
    ...(await (report === undefined ? machineFindings(site) : serviceFindings(site, report))),
    ...(await peerFindings(site)),
    ...(await limitFindings(site)),
    ...(await proxyFindings(site)),
    ...(await originFindings(site)),
    ...(site.sequencer ? [await probeFinding(site.origin, await readTimeoutStatus(site.sequencer.api))] : []),
    ...(await chainFindings(site, keys, signal)),
    ...(await Promise.all(site.chains.map((chain) => codeReleaseFinding(chain, signal)))),
    await storesFinding(site),
    ...(await connectionFindings(await siteDemands(site))),
    ...(await s3Findings(site)),
    ...(await launchFindings(site, signal)),
    await quorumFinding(site, signal),
  ];
}

/** Returns a failed check if the site would not start because it has no origin. */
async function originFindings(site: SiteConfig): Promise<readonly Finding[]> {
  const finding = await find("site", "has an origin", "set origin in the configuration file", async () => {
    requireOrigin(site, site.chains[0].chainId);
    return "yes";
  });
  return finding.ok ? [] : [finding];
}

const codeReleaseFinding = (chain: SiteChain, signal: AbortSignal): Promise<Finding> =>
  releaseFinding(chain, checkContracts(chain, checkableContracts(chain.deploymentFile), signal));

/** Tries the file server's S3 bucket, if this machine uses one. */
export async function s3Findings({ files: { s3 }, layout }: SiteConfig): Promise<readonly Finding[]> {
  if (s3 === undefined || !layout.roles.includes("web")) return [];
  const remedy = "Correct files.s3, and allow its key to write, list, read and delete objects.";
  const finding = await find("files", "have a working bucket", remedy, async () => {
    await probeBucket(await openS3(s3));
    return "wrote, listed, read and deleted one object";
  });
  return [finding];
}

function storesFinding(site: SiteConfig): Promise<Finding> {
  const remedy = "Run the release that wrote the store, or check `directory` and the database settings.";
  return find("site", "has stores that this release can serve", remedy, async () => {
    await checkData(await machineData(site));
    return "none belongs to another release or deployment";
  });
}
