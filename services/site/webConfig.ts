import { dirname, resolve } from "node:path";
import { z } from "zod";
import { parseSettings, readSettings } from "../../runtime/config/settings";
import { trustedProxies } from "../../runtime/config/trustedProxies";

const URL_WANTED = "give an http:// or https:// URL";
const httpUrl = z
  .string(URL_WANTED)
  .refine((value) => /^https?:\/\//.test(value) && URL.canParse(value), URL_WANTED)
  .transform((value) => value.replace(/\/+$/, ""));

const PORT = "give a port from 0 to 65535";

/** Output folder of `npm run build:web`. */
const BUILT_PAGES = resolve(__dirname, "../../web/dist");

/** Schema of the web process's configuration. It has no private keys. */
export const webSchema = z.strictObject({
  host: z.string().min(1).default("127.0.0.1"),
  port: z.int(PORT).min(0, PORT).max(65_535, PORT).default(7_480),
  pages: z.string().min(1).optional(),
  network: z.string("give the file that describes the network").min(1),
  sequencer: httpUrl,
  endpoint: httpUrl,
  otherChains: z.record(z.string().regex(/^[1-9]\d*$/), httpUrl, "give endpoints by chain id").default({}),
  callsPerSecond: z.int("give a whole number").min(3, "give at least 3").default(20),
  totalCallsPerSecond: z.int("give a whole number").min(6, "give at least 6").default(100),
  airdrops: z.string().min(1).optional(),
  sponsor: httpUrl.optional(),
  index: httpUrl.optional(),
  proxies: trustedProxies,
  logLevel: z
    .enum(["trace", "debug", "info", "warn", "error"], "give trace, debug, info, warn or error")
    .default("info"),
});

export interface WebConfig {
  readonly host: string;
  readonly port: number;
  /** Folder of the built pages. */
  readonly pages: string;
  /** Network description for the pages (`networkFile.ts`). */
  readonly network: string;
  /** URL of layer 2's sequencer. */
  readonly sequencer: string;
  /** URL of an RPC endpoint of layer 1. */
  readonly endpoint: string;
  /** URLs of the other chains' endpoints, by chain id. */
  readonly otherChains: Readonly<Record<string, string>>;
  /** Calls to chains per second and network address. */
  readonly callsPerSecond: number;
  /** Calls per second that reach the chains' endpoints, of all visitors together. */
  readonly totalCallsPerSecond: number;
  /** Folder with the tree files of airdrop rounds. */
  readonly airdrops?: string | undefined;
  /** Service that gives players coins and pays for claims; undefined: none. */
  readonly sponsor: string | undefined;
  /** URL of the index behind the explorer; undefined: none. */
  readonly index?: string | undefined;
  /** Reverse proxies whose `X-Forwarded-For` is trusted. */
  readonly proxies: readonly string[];
  readonly logLevel: "trace" | "debug" | "info" | "warn" | "error";
}

/** Reads a web process's configuration. Throws CONFIG_INVALID. */
export function loadWebConfig(path: string): WebConfig {
  const given = parseSettings(webSchema, readSettings(path, "services/site/config.example.yaml"));
  const folder = dirname(resolve(path));
  return {
    ...given,
    pages: given.pages === undefined ? BUILT_PAGES : resolve(folder, given.pages),
    airdrops: given.airdrops && resolve(folder, given.airdrops),
    network: resolve(folder, given.network),
    sponsor: given.sponsor,
  };
}
