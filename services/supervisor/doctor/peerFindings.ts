import { fail, find, type Finding } from "../../../relayer/app/doctor/finding";
import { documentLink, programCommand } from "../../../runtime/hints";
import { serverRequest } from "../../../runtime/http/httpRequest";
import { urlOf } from "../../site/serverUrl";
import { MACHINE_REPORT_PATH, machineReport, type MachineReport } from "../machineReport";
import type { SiteConfig } from "../siteConfig";
import { ask } from "../supervise";

const guide = (): string => documentLink("docs/guides/operate/several-machines.md");

/** Checks that this machine and the site's other machines work together. Returns nothing for a site on one machine. */
export async function peerFindings(site: SiteConfig): Promise<readonly Finding[]> {
  const { machines, webServers, sequencers, roles } = site.layout;
  if (machines.length === 0) return [];
  const own = machineReport(site);
  const ofSecrets = find("machines", "this one has the shared secrets", `see ${guide()}`, () => own.then(() => "yes"));
  if (!(await ofSecrets).ok) return [await ofSecrets];
  const report = await own;
  return Promise.all([
    ofSecrets,
    ...machines.map(({ address }) => agreementFinding(site, address, report)),
    ...(sequencers.length > 1 ? [leaderFinding(site)] : []),
    ...(roles.includes("web") ? [routeFinding(site)] : []),
    ...(webServers.length > 1 ? [bucketFinding(site)] : []),
  ]);
}

/** Compares what a machine was started with to this machine's files. That also finds a change without a restart. */
function agreementFinding({ layout }: SiteConfig, address: string, own: MachineReport): Promise<Finding> {
  const remedy =
    `give all machines the same site.yaml and token secret, and start or restart ${address}; ` +
    `see ${guide()} for what else each role needs`;
  return find(address, "runs with this machine's settings", remedy, async () => {
    const url = urlOf({ host: address, port: layout.reportPort });
    const response = await ask(url + MACHINE_REPORT_PATH);
    if (response?.ok !== true) return fail(`no response from ${url}`);
    const { shared, keeper } = JSON.parse(response.text) as MachineReport;
    const compared = Object.keys(shared).filter((name) => own.shared[name] !== undefined);
    const different = compared.filter((name) => shared[name] !== own.shared[name]);
    if (different.length > 0) return fail(`these differ: ${different.join(", ")}`);
    if (keeper !== undefined && keeper === own.keeper && address !== layout.machine?.address) {
      return fail(`both keepers use the account ${keeper}, but each needs its own`);
    }
    return compared.join(", ");
  });
}

function leaderFinding({ layout: { sequencers } }: SiteConfig): Promise<Finding> {
  const remedy = "check that every sequencer runs, and that all use the same database";
  return find("sequencer", "has one leader and a standby", remedy, async () => {
    const thatRespond = async (path: string): Promise<readonly string[]> => {
      const responses = await Promise.all(sequencers.map((each) => ask(urlOf(each) + path)));
      return sequencers.filter((_, at) => responses[at]?.ok === true).map(({ host }) => host);
    };
    const [leaders, ready] = await Promise.all([thatRespond("/rollup"), thatRespond("/ready")]);
    if (leaders.length !== 1) {
      return fail(leaders.length === 0 ? "none leads" : `${leaders.join(" and ")} lead at once`);
    }
    const standbys = ready.filter((host) => host !== leaders[0]);
    if (standbys.length === 0) return fail(`${leaders[0]} leads, but no standby is ready`);
    return `${leaders[0]} leads, and ${standbys.join(" or ")} can take over`;
  });
}

function routeFinding({ web, layout }: SiteConfig): Promise<Finding> {
  const remedy =
    layout.leader === undefined
      ? "check that the sequencer runs, and that this URL leads to it"
      : `start this machine's proxy, which finds the leader: ${programCommand("site", "proxy")}`;
  return find("web", "reaches the sequencer", remedy, async () =>
    (await ask(`${web.sequencer}/rollup`, serverRequest))?.ok === true
      ? web.sequencer
      : fail(`no leader at ${web.sequencer}`),
  );
}

function bucketFinding({ files }: SiteConfig): Promise<Finding> {
  return find("files", "are shared by all machines", "set files.s3 to a bucket that all web machines use", async () =>
    files.s3 === undefined ? fail("an uploaded file is served only by the machine that received it") : "in files.s3",
  );
}
