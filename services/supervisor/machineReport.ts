import { createHash } from "node:crypto";
import { existsSync } from "node:fs";
import { addressOf, type KeySource } from "../../runtime/config/keystore";
import { configError } from "../../runtime/config/settings";
import { createHttpApi } from "../../runtime/http/httpApi";
import { listen } from "../../runtime/http/listen";
import { toJson } from "../../runtime/json";
import type { Started } from "../../runtime/lifecycle";
import type { Log } from "../../runtime/log/log";
import { VERSION_TEXT } from "../../runtime/version";
import { databaseIdOf } from "../../runtime/sql/postgresUrl";
import type { Layout } from "../site/layout";
import { withSiteFile } from "./config/siteSchema";
import type { SiteConfig } from "./siteConfig";
import { loadSecret } from "../../runtime/http/tokens";

/** The route at which each of a site's machines serves its `MachineReport` to the private network. */
export const MACHINE_REPORT_PATH = "/machine";

/** The settings with which a machine was started. It contains hashes in place of secrets. */
export interface MachineReport {
  /** The values that must be the same on all machines, by name. A value that a machine does not use is absent. */
  readonly shared: Readonly<Record<string, string | undefined>>;
  /** The address of the machine's keeper, which must differ from those of the other machines. */
  readonly keeper?: string | undefined;
}

const hashOf = (text: string): string => createHash("sha256").update(text).digest("hex").slice(0, 16);

/**
 * Hashes a secret that all machines share. A single machine generates a missing secret, but one of several must not,
 * because the result would differ from the other machines' secret.
 */
function hashOfSecret(setting: string, path: string): string {
  if (existsSync(path)) return hashOf(loadSecret(setting, path));
  throw configError([
    `${setting}: ${path} does not exist. Copy it from another of the site's machines. For a new site, generate it ` +
      "once with: openssl rand -hex 32",
  ]);
}

/** Identifies a database without its user and options, which may differ between machines. */
function hashOfDatabase(store: object | undefined): string | undefined {
  return store !== undefined && "postgres" in store ? hashOf(databaseIdOf(String(store.postgres))) : undefined;
}

/**
 * Returns the part of a report that needs no keystore, which is all that the reverse proxy can read.
 * @param path The site's configuration file.
 * @throws CONFIG_INVALID if the token secret is missing.
 */
export function proxyReport(path: string, tokenSecretFile: string): MachineReport {
  const settings = hashOf(JSON.stringify(withSiteFile(path, toJson)));
  const tokenSecret = hashOfSecret("tokenSecretFile", tokenSecretFile);
  return { shared: { version: VERSION_TEXT, "site.yaml": settings, "token secret": tokenSecret } };
}

/**
 * Returns the report of a machine that runs services.
 * @throws CONFIG_INVALID if a shared secret is missing.
 */
export async function machineReport(site: SiteConfig): Promise<MachineReport> {
  const { sequencer, sponsor, keeper, nostr, layout } = site;
  const addressIfSet = (key: KeySource | undefined) => key && addressOf(key);
  const ofWeb = layout.roles.includes("web") && {
    "key server's key": hashOfSecret("nostr.keyFile", nostr.keyFile),
    "shared database": hashOfDatabase(nostr.store),
    "sponsor's database": hashOfDatabase(sponsor.relayer.store),
  };
  return {
    shared: {
      ...proxyReport(site.path, site.tokenSecretFile).shared,
      ...ofWeb,
      "sponsor's key": await addressIfSet(sponsor.relayer.sender),
      "sequencer's key": await addressIfSet(sequencer?.sender),
      "sequencer's database": hashOfDatabase(sequencer?.store),
    },
    keeper: await addressIfSet(keeper?.sender),
  };
}

/** Runs `start`, and also serves this machine's report if there is one. */
export async function withMachineReport(
  { machine, reportPort }: Layout,
  report: MachineReport | undefined,
  log: Log,
  start: () => Promise<Started>,
): Promise<Started> {
  if (machine === undefined || report === undefined) return start();
  const api = createHttpApi([], log).get(MACHINE_REPORT_PATH, async () => report);
  await listen(api, { host: machine.address, port: reportPort }, "web.port");
  const started = await start().catch(async (error: unknown) => {
    await api.close();
    throw error;
  });
  return { ...started, closables: [...started.closables, { name: "machine report", close: () => api.close() }] };
}
