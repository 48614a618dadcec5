import { networkInterfaces } from "node:os";
import { configError } from "../../../runtime/config/settings";
import type { Listening } from "../../../runtime/http/listen";
import { isPrivateIp } from "../../../runtime/http/publicIp";
import { cleanVariable } from "../../../protocol/input/variable";
import { LIVE } from "../../live/declaration";
import { SEQUENCER } from "../../sequencer/declaration";
import { ROLES, type Layout, type Machine, type Role } from "../../site/layout";
import { LOOPBACK } from "../../site/sharedSettings";

/** The default ports of the servers that only a site with several machines has, relative to `web.port`. */
export const MACHINE_PORT_OFFSETS = { leader: 12, report: 13 } as const;
/** The number of indexers that follow the chains. The others only serve requests from the shared database. */
const FOLLOWERS = 2;

/** The settings of `site.yaml` that decide what runs where. */
interface SharedSettings {
  readonly machines: readonly Machine[];
  readonly origin?: string | undefined;
  readonly web: Listening;
  readonly live: { readonly port?: number | undefined };
  readonly keeper?: object | undefined;
  readonly sequencer:
    | string
    | { readonly host: string; readonly port?: number | undefined; readonly url?: string | undefined };
}

/** Returns the machines that have a role, in the order of the configuration file. */
export const withRole = (machines: readonly Machine[], role: Role): readonly Machine[] =>
  machines.filter(({ roles }) => roles.includes(role));

/**
 * Works out what this machine runs, and where the other machines' servers are. This machine is the one whose address
 * is in `SITE_MACHINE`, or else the one whose address belongs to a local network interface.
 * @throws CONFIG_INVALID if the machines cannot run the site together, or if this machine is not one of them.
 */
export function layoutOf(file: SharedSettings, { SITE_MACHINE }: NodeJS.ProcessEnv): Layout {
  const { machines, web } = file;
  const own = typeof file.sequencer === "string" ? undefined : file.sequencer;
  const port = own?.port ?? web.port + SEQUENCER.portOffset;
  const reportPort = web.port + MACHINE_PORT_OFFSETS.report;
  const livePort = file.live.port ?? web.port + LIVE.portOffset;
  if (machines.length === 0) {
    const sequencer = own && { host: own.host, port };
    return {
      machines,
      machine: undefined,
      roles: ROLES,
      localHost: LOOPBACK,
      reportPort,
      leader: undefined,
      webServers: [web],
      referees: [{ host: LOOPBACK, port: livePort }],
      sequencers: sequencer ? [sequencer] : [],
      sequencer,
      follows: true,
      launches: true,
    };
  }
  const problems = problemsOf(file);
  if (problems.length > 0) throw configError(problems);
  const machine = thisMachine(machines, cleanVariable(SITE_MACHINE));
  const { address, roles } = machine;
  const webMachines = withRole(machines, "web");
  const sequencerMachines = withRole(machines, "sequencer");
  // Machines with loopback addresses share one computer, so each keeps its private servers at its own address.
  const localHost = address.startsWith("127.") ? address : LOOPBACK;
  const findsLeader = sequencerMachines.length > 1 && own?.url === undefined;
  return {
    machines,
    machine,
    roles,
    localHost,
    reportPort,
    webServers: webMachines.map((each) => ({ host: each.address, port: web.port })),
    referees: webMachines.map((each) => ({ host: each.address, port: livePort })),
    sequencers: sequencerMachines.map((each) => ({ host: each.address, port })),
    sequencer: roles.includes("sequencer") ? { host: address, port } : undefined,
    leader: findsLeader ? { host: localHost, port: web.port + MACHINE_PORT_OFFSETS.leader } : undefined,
    follows: webMachines.slice(0, FOLLOWERS).includes(machine),
    launches: sequencerMachines[0] === machine,
  };
}

function thisMachine(machines: readonly Machine[], named: string | undefined): Machine {
  const local = named ? [named] : Object.values(networkInterfaces()).flatMap((all = []) => all.map((of) => of.address));
  const [found, other] = machines.filter(({ address }) => local.includes(address));
  if (found !== undefined && other === undefined) return found;
  throw configError([
    `machines: exactly one entry must have an address of this machine (${local.join(", ")}). Correct the list, or ` +
      "set the environment variable SITE_MACHINE to this machine's entry.",
  ]);
}

function problemsOf({ machines, origin, web, keeper, sequencer }: SharedSettings): readonly string[] {
  const isForeign = typeof sequencer === "string";
  const hosts = { web: web.host, sequencer: isForeign ? LOOPBACK : sequencer.host };
  const hasDuplicates = (values: readonly string[]): boolean => new Set(values).size < values.length;
  const webMachines = withRole(machines, "web");
  const keepers = machines.filter((each) => each.keeper !== undefined);
  return [
    origin === undefined && "origin: set this to the origin at which players reach all of the machines.",
    ...machines.map(
      ({ address }) =>
        !isPrivateIp(address) &&
        `machines: ${address} is not a private address, so the internal ports could be open to the internet. Use the ` +
          "machine's address in a private network or a VPN.",
    ),
    hasDuplicates(machines.map(({ address }) => address)) && "machines: two entries have the same address.",
    ...ROLES.filter((role) => role !== "sequencer" || !isForeign).map(
      (role) => withRole(machines, role).length === 0 && `machines: give at least one machine the role ${role}.`,
    ),
    isForeign &&
      withRole(machines, "sequencer").length > 0 &&
      "machines: remove the role sequencer, because this site uses another site's sequencer.",
    ...Object.entries(hosts).map(
      ([name, host]) =>
        host !== LOOPBACK && `${name}.host: remove this setting. Each machine listens on its address in machines.`,
    ),
    keeper !== undefined && "keeper: move this section into an entry of machines. Each keeper needs its own key.",
    hasDuplicates(keepers.map((each) => JSON.stringify(each.keeper))) &&
      "machines: two keepers have the same key, so they would use the same nonces. Give each its own key.",
    keepers.some((each, at) => each !== webMachines[at]) &&
      "machines: put the keepers on the first machines with the role web, which receive the players' ballots.",
  ].filter((problem) => problem !== false);
}
