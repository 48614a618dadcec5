import { variableValue } from "../../../protocol/input/variable";
import { configError } from "../../../runtime/config/settings";
import type { Layout } from "../../site/layout";
import { LOOPBACK } from "../../site/sharedSettings";
import { layoutOf } from "./machines";
import { requireSeparateOrigins } from "./siteOrigins";
import type { SiteFile } from "./siteSchema";

/** Completes a site's configuration file with the environment variables and this machine's entry. */
export function completeSiteFile(
  given: SiteFile,
  env: NodeJS.ProcessEnv,
): { readonly file: SiteFile; readonly layout: Layout } {
  requireSeparateOrigins(given);
  const layout = layoutOf(given, env);
  const { web, sequencer, sponsor } = given;
  // Any machine may forward a visitor's request. A connection to a loopback address comes from 127.0.0.1.
  const proxies = [
    ...layout.machines.map(({ address }) => address),
    ...(layout.localHost === LOOPBACK ? [] : [LOOPBACK]),
  ];
  const log =
    variableValue(env.SEQUENCER_DATABASE_URL) ?? (typeof sequencer === "string" ? undefined : sequencer.postgres);
  const file: SiteFile = {
    ...given,
    postgres: variableValue(env.DATABASE_URL) ?? given.postgres,
    keeper: layout.machine?.keeper ?? given.keeper,
    web: { ...web, host: layout.machine?.address ?? web.host, proxies: [...web.proxies, ...proxies] },
    sequencer:
      typeof sequencer === "string"
        ? sequencer
        : { ...sequencer, postgres: log, proxies: [...sequencer.proxies, ...proxies] },
    sponsor: { ...sponsor, postgres: variableValue(env.SPONSOR_DATABASE_URL) ?? sponsor.postgres },
  };
  if (layout.roles.every((role) => role === "proxy")) {
    throw configError(["machines: this machine has only the role proxy, so it runs only `site proxy`."]);
  }
  if (layout.webServers.length > 1 && file.postgres === undefined) {
    throw configError(["postgres: several web machines need a shared database. Set this, or set DATABASE_URL."]);
  }
  if (layout.sequencers.length > 1 && layout.sequencer !== undefined && log === undefined) {
    throw configError([
      "sequencer.postgres: sequencers on several machines need a shared log, or they would accept conflicting " +
        "transactions. Set this, or set SEQUENCER_DATABASE_URL.",
    ]);
  }
  return { file, layout };
}
