import { join, resolve } from "node:path";
import { postgresUrl } from "../../../relayer/app/loadConfig";
import type { VisitorRpcConfig } from "../../../runtime/chain/endpoints/visitorRpc";
import type { Listening } from "../../../runtime/http/listen";
import { hostOn, type Layout } from "../../site/layout";
import { urlOf } from "../../site/serverUrl";
import type { Service, SiteContext } from "../../site/service";
import type { ServiceDeclaration } from "../../site/serviceDeclaration";
import { LOOPBACK } from "../../site/sharedSettings";
import { SERVICE_LIST, type ServiceConfigs } from "../services";
import type { SiteFile } from "./siteSchema";

/** The parts of a site that are resolved before its services. */
interface ResolvedSite extends Pick<SiteContext, "folder" | "directory" | "layout" | "chains"> {
  readonly tokenSecretFile: string;
  /** How each chain is read for visitors, with the limit for all machines together. */
  readonly visitorProviders: readonly VisitorRpcConfig[];
}

/** Resolves the configuration of every service. Throws CONFIG_INVALID if one of them rejects its settings. */
export function resolveServices(file: SiteFile, site: ResolvedSite): ServiceConfigs {
  const shared = sharedContext(file, site);
  const resolved = new Map<string, unknown>();
  function configOf<Config>(service: Service<ServiceDeclaration, Config>): Config {
    const { name } = service.declaration;
    const context = { ...shared, address: addressOf(service, file, site.layout), configOf };
    return resolved.getOrInsertComputed(name, () => service.resolve(sectionOf(file, name), context)) as Config;
  }
  return Object.fromEntries(SERVICE_LIST.map((each) => [each.declaration.name, configOf(each)])) as ServiceConfigs;
}

function sharedContext(file: SiteFile, site: ResolvedSite): Omit<SiteContext, "address" | "configOf"> {
  const { folder, directory, layout, chains, tokenSecretFile, visitorProviders } = site;
  const postgres = file.postgres === undefined ? undefined : postgresUrl("postgres", file.postgres, folder);
  const sharedRpcs = visitorProviders.map(({ url, totalCallsPerSecond }) => ({
    url,
    totalCallsPerSecond: totalCallsPerSecond / layout.webServers.length,
  }));
  return {
    settings: file,
    folder,
    directory,
    layout,
    chains,
    rollup: chains[0].deploymentFile.contracts.Rollup?.address as string,
    behindWeb: { proxies: [LOOPBACK], tokenSecretFile },
    secretsKeyFile: resolve(folder, file.nostr.keyFile ?? join(directory, "nostr/key-server.key")),
    ownsSequencer: typeof file.sequencer !== "string",
    visitorRpc: visitorProviders[0] as VisitorRpcConfig,
    sharedRpcs: sharedRpcs as [VisitorRpcConfig, ...VisitorRpcConfig[]],
    storeOf: ({ store }) => (postgres === undefined ? { sqlite: join(directory, store.sqlite) } : { postgres }),
    urlOf: (name) => serviceUrl(name, file, layout),
  };
}

const sectionOf = (file: Readonly<Record<string, unknown>>, name: string): unknown => file[name];

/** Returns the address that a service listens on, from the `host` and `port` in its section if it has them. */
function addressOf(service: Service, file: SiteFile, layout: Layout): Listening {
  if (service.locate !== undefined) return service.locate(layout);
  const { name, portOffset } = service.declaration;
  const given = sectionOf(file, name) as Partial<Listening> | undefined;
  return { host: hostOn(layout, given?.host), port: given?.port ?? file.web.port + portOffset };
}

function serviceUrl(name: string, file: SiteFile, layout: Layout): string {
  if (name === "sequencer") return sequencerUrlOf(file, layout);
  const service = SERVICE_LIST.find(({ declaration }) => declaration.name === name);
  if (service === undefined) throw new Error(`The service ${name} is not in services/supervisor/services.ts.`);
  return urlOf(addressOf(service, file, layout));
}

/** Returns the URL at which this machine's services reach the sequencer, or the leader of several. */
function sequencerUrlOf({ sequencer }: SiteFile, { leader, sequencers }: Layout): string {
  const given = typeof sequencer === "string" ? sequencer : sequencer.url;
  return given?.replace(/\/+$/, "") ?? urlOf(leader ?? (sequencers[0] as Listening));
}
