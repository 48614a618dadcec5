import { isIP } from "node:net";
import { join } from "node:path";
import { resolveConfig } from "../../relayer/app/loadConfig";
import type { RelayerConfig } from "../../relayer/config/config";
import { documentSchema, type ConfigFile } from "../../relayer/config/configSchema";
import type { Listening } from "../../runtime/http/listen";
import type { SiteContext } from "./service";
import type { WithDatabase } from "./serviceDeclaration";
import { LOOPBACK } from "./sharedSettings";

/** The settings in which the services that are built on the relayer differ. */
interface OwnSettings {
  readonly sender: ConfigFile["sender"];
  readonly roles?: Partial<ConfigFile["roles"]>;
  /** Defaults to the declared SQLite file. */
  readonly store?: ConfigFile["store"];
  readonly sequencer?: ConfigFile["rollup"]["sequencer"];
  /** Defaults to the address that the site gives the service. */
  readonly address?: Listening;
  /** The trusted reverse proxies, in addition to this machine. */
  readonly proxies?: readonly string[];
}

/** Configures a service as a relayer of the home chain. */
export function serviceRelayer({ name, store }: WithDatabase, own: OwnSettings, site: SiteContext): RelayerConfig {
  const { settings, directory } = site;
  const { host, port } = own.address ?? site.address;
  // Local requests come from the address that the server listens on, so that address is trusted as a proxy too.
  const proxies = [LOOPBACK, ...(isIP(host) === 0 ? [] : [host]), ...(own.proxies ?? [])];
  const file: ConfigFile = {
    operator: name,
    send: true,
    sender: own.sender,
    store: own.store ?? { sqlite: join(directory, store.sqlite) },
    peers: settings.peers,
    logLevel: settings.logLevel,
    submitEvidence: false,
    roles: { ...documentSchema.shape.roles.parse({}), challenger: false, ...own.roles },
    chains: settings.chains.slice(0, 1),
    rollup: {
      ...documentSchema.shape.rollup.parse({}),
      pollMs: settings.pollMs,
      snapshotHours: settings.snapshotHours,
      sequencer: own.sequencer,
      directory: join(directory, name, "state"),
      snapshots: join(directory, name, "snapshots"),
    },
    api: { host, port, proxies, channels: false },
  };
  const config = resolveConfig(file, site.folder);
  return { ...config, api: { ...config.api, tokenSecretFile: site.behindWeb.tokenSecretFile } };
}
