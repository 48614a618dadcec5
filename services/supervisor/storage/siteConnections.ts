import type { Demand } from "../../../relayer/app/doctor/connectionFindings";
import { loadStorages } from "./loadStorages";
import type { SiteConfig } from "../siteConfig";

/** Returns the connections that all machines of a site open. The sequencers count only on a machine that runs one. */
export async function siteDemands(site: SiteConfig): Promise<readonly Demand[]> {
  const machines = { web: site.layout.webServers, sequencer: site.layout.sequencers };
  // A server's limit is read through its first demand, which should be that of the shared database.
  const storages = (await loadStorages(site)).toReversed();
  return storages.flatMap(({ service, storage, config }) => {
    const ofProcess = storage.demands?.(config) ?? [];
    return machines[service.declaration.role].flatMap(() => ofProcess);
  });
}
