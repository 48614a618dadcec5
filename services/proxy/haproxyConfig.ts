import { requireDecoded } from "../../protocol/input/text";
import { configError, requireParsed } from "../../runtime/config/settings";
import { linesOf } from "../../protocol/input/lines";
import { readUserText } from "../../sdk/store/userFile";

/** The default of `proxy.connections`. The shares below are given for this total. */
export const DEFAULT_CONNECTIONS = 9_700;
/** Each destination's share of the connections. They add up to less than the total. */
export const SHARES = { webRequests: 2_500, webSockets: 3_500, seatSockets: 2_500, matchSockets: 700 } as const;
/** The connections that are reserved for ACME challenges, redirects and metrics. */
const RESERVED = 300;
/** The connections that are reserved for this machine's services, if they reach the leader through the proxy. */
const LEADER_CONNECTIONS = 500;

/** The values that `ops/haproxy.cfg` needs. Every address has the form `host:port`. */
export interface HaproxySettings {
  /** Path of HAProxy's configuration file. */
  readonly configFile: string;
  /** The public address. Without it, only `http` and `leader` are served. */
  readonly bind?: string | undefined;
  /**
   * The certificate chain and private key of each domain. Clients that name none of the domains get the first one.
   * Without any, `bind` serves plain HTTP.
   */
  readonly certificates?: readonly { readonly domain: string; readonly pem: string }[];
  /** Requests for any host other than those of the two origins get a 421 response. */
  readonly origin: string;
  readonly filesOrigin?: string | undefined;
  readonly tokenSecret: string;
  /** The web servers. The first healthy one serves the lobby and the Nostr relay, and all share the other requests. */
  readonly webServers: readonly string[];
  /**
   * The referees of real-time matches, in the order of the machine numbers in their tokens. Without any, `/live` goes to
   * the web servers.
   */
  readonly referees?: readonly string[] | undefined;
  /**
   * The site's own sequencers. Of several, the one that answers `GET /rollup` with 200 gets all requests. Without any,
   * `/rollup` goes to the web servers.
   */
  readonly sequencers?: readonly string[] | undefined;
  /** A private address that passes every connection to the leading sequencer, without any limits per client. */
  readonly leader?: string | undefined;
  /**
   * The trusted proxies in front of HAProxy, such as a CDN: their IP addresses or CIDR ranges, and the header whose last
   * entry is the visitor's address.
   */
  readonly front?: { readonly addresses: readonly string[]; readonly header: string } | undefined;
  /** The maximum number of connections. Default: `DEFAULT_CONNECTIONS`. */
  readonly connections?: number | undefined;
  /** The public address that redirects to HTTPS, and the ACME client to which it passes challenges. */
  readonly http?: { readonly bind: string; readonly acme: string } | undefined;
}

/**
 * Reads a template, which the operator may have edited. HAProxy needs each line to end with a line feed.
 * @throws CONFIG_INVALID if a line did not decode outside its comment.
 */
export function readTemplate(path: string): string {
  const text = requireParsed(`proxy.haproxyConfig: ${path}`, () => readUserText(path, "document"));
  const lines = linesOf(text.trimEnd());
  for (const [at, line] of lines.entries()) {
    requireParsed(`proxy.haproxyConfig: ${path}, line ${at + 1}`, () => requireDecoded(line.replace(/(^|\s)#.*/, "")));
  }
  return `${lines.join("\n")}\n`;
}

/**
 * Generates HAProxy's configuration from a template. A line with a placeholder such as `{web.address}` is written once
 * for each server of that kind, because HAProxy's own syntax has no loops.
 * @throws CONFIG_INVALID if there are front proxies, and the template is a copy that would ignore them.
 */
export function expandServers(template: string, settings: HaproxySettings): string {
  const { webServers, referees = [], sequencers = [], front } = settings;
  if (front !== undefined && !template.includes("{front.address}")) {
    throw configError([
      "proxy.front: the file in proxy.haproxyConfig has no rules for front proxies. Copy ops/haproxy.cfg again.",
    ]);
  }
  const servers: Readonly<Record<string, readonly Readonly<Record<string, string>>[]>> = {
    front: (front?.addresses ?? []).map((address) => ({ address })),
    web: webServers.map((address, at) => ({
      address,
      name: `web${at + 1}`,
      rank: at === 0 ? "on-marked-up shutdown-backup-sessions" : "backup",
    })),
    referee: referees.map((address, at) => ({ address, name: `referee${at + 1}`, number: `${at + 1}` })),
    sequencer: sequencers.map((address, at) => ({
      address,
      name: `sequencer${at + 1}`,
      // A single sequencer gets no health check, because a false alarm could only disconnect its players.
      track: sequencers.length > 1 ? `track leader/sequencer${at + 1} on-marked-down shutdown-sessions` : "",
    })),
  };
  return template.replace(/^[^#\n]*\{(front|web|referee|sequencer)\.\w+\}.*$/gm, (line, kind: string) =>
    (servers[kind] ?? [])
      .map((server) => line.replace(/\{\w+\.(\w+)\}/g, (placeholder, field: string) => server[field] ?? placeholder))
      .join("\n"),
  );
}

/** Returns the template's environment variables that follow from the settings. Undefined ones are not passed on. */
export function variablesOf(settings: HaproxySettings): NodeJS.ProcessEnv {
  const { origin, filesOrigin, webServers, sequencers = [], leader, connections = DEFAULT_CONNECTIONS } = settings;
  const shared = connections - (leader === undefined ? 0 : LEADER_CONNECTIONS);
  const share = (ofDefault: number): string => `${Math.floor((shared * ofDefault) / DEFAULT_CONNECTIONS)}`;
  const flag = (isSet: boolean): string | undefined => (isSet ? "1" : undefined);
  return {
    SITE_HOST: new URL(origin).host,
    FILES_HOST: filesOrigin && new URL(filesOrigin).host,
    TOKEN_SECRET: settings.tokenSecret,
    FRONT_HEADER: settings.front?.header,
    BIND_HTTP: settings.http?.bind,
    ACME: settings.http?.acme,
    SEVERAL_WEB_SERVERS: flag(webServers.length > 1),
    SEVERAL_SEQUENCERS: flag(sequencers.length > 1),
    OWN_SEQUENCER: flag(sequencers.length > 0),
    REFEREES: flag((settings.referees ?? []).length > 0),
    BIND_LEADER: leader,
    LEADER_CONNECTIONS: `${LEADER_CONNECTIONS}`,
    CONNECTIONS: `${connections}`,
    PUBLIC_CONNECTIONS: `${shared - RESERVED}`,
    CROWDED_CONNECTIONS: share(DEFAULT_CONNECTIONS / 2),
    CROWDED_REQUESTS: share(0.8 * SHARES.webRequests),
    WEB_REQUESTS: share(SHARES.webRequests),
    WEB_SOCKETS: share(SHARES.webSockets),
    SEAT_SOCKETS: share(SHARES.seatSockets),
    MATCH_SOCKETS: share(SHARES.matchSockets),
  };
}
