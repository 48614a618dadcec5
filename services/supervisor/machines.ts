import { networkInterfaces } from "node:os";
import * as z from "zod";
import { documentSchema } from "../../relayer/config/configSchema";
import { configError } from "../../runtime/config/settings";
import type { Listening } from "../../runtime/http/listen";
import { isPrivateIp } from "../../runtime/http/publicIp";
import { cleanVariable } from "../../protocol/input/variable";

const LOOPBACK = "127.0.0.1";
const ROLES = ["proxy", "web", "sequencer"] as const;
/** The default ports of these servers, relative to `web.port`. */
const OFFSETS = { sequencer: 2, leader: 12, report: 13, live: 14 } as const;
/** The number of indexers that follow the chains. The others only serve requests from the shared database. */
const FOLLOWERS = 2;

/** Schema of `machines`, documented in `../config.example.yaml`. */
export const machinesSchema = z
  .array(
    z.strictObject({
      address: z.union([z.ipv4(), z.ipv6()], "expected the machine's IP address in your private network"),
      roles: z.array(z.enum(ROLES, `expected one of ${ROLES.join(", ")}`)).min(1, "must list at least one role"),
      keeper: z.strictObject({ sender: documentSchema.shape.sender.unwrap() }).optional(),
    }),
  )
  .max(32)
  .default([]);

/** One of the machines that run a site together. */
export type Machine = z.output<typeof machinesSchema>[number];
type Role = (typeof ROLES)[number];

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

/** Where a site's servers run, as seen from this machine. */
export interface Layout {
  /** Empty if the site has only one machine. */
  readonly machines: readonly Machine[];
  /** This machine's entry in `machines`. */
  readonly machine: Machine | undefined;
  readonly roles: readonly Role[];
  /** The address of the servers that only this machine's processes use. */
  readonly localHost: string;
  /** The web servers of all machines, in the order in which they take over the lobby and the Nostr relay. */
  readonly webServers: readonly Listening[];
  /** The referees of real-time matches, one beside each web server and in the same order. */
  readonly referees: readonly Listening[];
  /** The site's own sequencers on all machines. */
  readonly sequencers: readonly Listening[];
  /** This machine's sequencer, if it runs one. */
  readonly sequencer: Listening | undefined;
  /** Where this machine's reverse proxy passes connections to the leading sequencer, if its services need that. */
  readonly leader: Listening | undefined;
  /** The port at which each machine reports its settings to `doctor`. */
  readonly reportPort: number;
  /** True if this machine's indexer follows the chains. */
  readonly follows: boolean;
  /** True if this machine pays the sequencer bond and registers the games on the site's first start. */
  readonly launches: boolean;
}

/** Returns the machines that have a role, in the order of the configuration file. */
export const withRole = (machines: readonly Machine[], role: Role): readonly Machine[] =>
  machines.filter(({ roles }) => roles.includes(role));

/** Returns the address that a server listens on, given its `host` setting. */
export const hostOn = ({ localHost }: Layout, host = LOOPBACK): string => (host === LOOPBACK ? localHost : host);

/**
 * Works out what this machine runs, and where the other machines' servers are. This machine is the one whose address
 * is in `SITE_MACHINE`, or else the one whose address belongs to a local network interface.
 * @throws CONFIG_INVALID if the machines cannot run the site together, or if this machine is not one of them.
 */
export function layoutOf(file: SharedSettings, { SITE_MACHINE }: NodeJS.ProcessEnv): Layout {
  const { machines, web } = file;
  const own = typeof file.sequencer === "string" ? undefined : file.sequencer;
  const port = own?.port ?? web.port + OFFSETS.sequencer;
  const reportPort = web.port + OFFSETS.report;
  const livePort = file.live.port ?? web.port + OFFSETS.live;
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
    leader: findsLeader ? { host: localHost, port: web.port + OFFSETS.leader } : undefined,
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
