import { createInterface } from "node:readline/promises";
import { releaseFinding } from "../../relayer/app/doctor/contractFindings";
import { renderFindings } from "../../relayer/app/doctor/doctor";
import type { Finding } from "../../relayer/app/doctor/finding";
import { HAS_BOND } from "../../relayer/app/doctor/layer2Findings";
import type { ContractCheck } from "../../runtime/chain/contractCheck";
import { RelayerError } from "../../runtime/errors";
import { launch, formatLaunch, planLaunch } from "./launch";
import { launchFindings } from "./doctor/launchFindings";
import { requireServable } from "./requireServable";
import type { SiteConfig } from "./siteConfig";
import { storedFacts, siteFacts } from "./siteFacts";
import { chainFindings, machineFindings } from "./doctor/siteFindings";
import { announceWait } from "../../sdk/announceWait";
import { cleanText } from "../../protocol/input/text";

/**
 * Runs a site's startup checks. On the first start, it also pays the sequencer bond and registers the games.
 *
 * Later starts only print failed chain checks, because one slow RPC endpoint or a frozen rollup must not keep the web
 * app offline.
 * @param yes Skips the confirmation prompt of the first start.
 * @throws CONFIG_INVALID if the site cannot run, or if any check fails before funds would be spent. Also throws the
 * errors of `requireServable`.
 */
export async function prepareSite(site: SiteConfig, yes: boolean, say: (line: string) => void): Promise<void> {
  const { signal } = new AbortController();
  const checks = await announceWait("the checks of the contracts and stores", requireServable(site, signal));
  demand(await machineFindings(site));
  const warn = (message: string, { path }: Readonly<Record<string, unknown>>) => say(`! ${String(path)}: ${message}`);
  const checking = Promise.all([
    chainFindings(site, { prompt: undefined, warn }, signal),
    launchFindings(site, signal),
  ]);
  const [ofChains, unapplied] = await announceWait("the checks of the RPC endpoints and keys", checking);
  const ofCode = site.chains.map((chain, at) => releaseFinding(chain, checks[at] as ContractCheck));
  const findings = [...ofChains, ...(await Promise.all(ofCode))];
  if (unapplied.length > 0) say(renderFindings(unapplied));
  const forLaunch = findings.filter(({ check }) => check !== HAS_BOND);
  const planning = storedFacts(site) === undefined ? planLaunch(site, signal) : undefined;
  const plan = await planning?.catch((error: unknown) => {
    // If a check found a wrong deployment file or RPC endpoint, report that instead, as it is the likely cause.
    demand(forLaunch);
    throw error;
  });
  if (plan === undefined) {
    await siteFacts(site, signal);
    const failed = findings.filter(({ ok }) => !ok);
    return say(failed.length === 0 ? `${findings.length} checks passed` : renderFindings(failed));
  }
  demand(forLaunch);
  say(formatLaunch(site, plan));
  if (!yes && !(await agrees())) {
    throw new RelayerError(
      "CONFIG_INVALID",
      "The first start was not confirmed, so nothing was sent. Answer yes in a terminal, or pass --yes.",
    );
  }
  await announceWait("the transactions of the first start", launch(site, say, signal));
}

function demand(findings: readonly Finding[]): void {
  const failed = findings.filter(({ ok }) => !ok);
  if (failed.length > 0) {
    throw new RelayerError(
      "CONFIG_INVALID",
      `The site cannot start because these checks failed:\n${renderFindings(failed)}`,
    );
  }
}

async function agrees(): Promise<boolean> {
  if (!process.stdin.isTTY) return false;
  const terminal = createInterface({ input: process.stdin, output: process.stderr });
  try {
    return /^y(es)?$/i.test(cleanText(await terminal.question("Go on? [y/N] ")));
  } finally {
    terminal.close();
  }
}
