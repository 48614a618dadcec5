import type { ServiceStorage } from "../../site/serviceStorage";
import type { SiteConfig } from "../siteConfig";
import { configuredServices, type ConfiguredService } from "../siteServices";

interface StoringService extends ConfiguredService {
  readonly storage: ServiceStorage<ConfiguredService["config"]>;
}

/** Loads the descriptions of the data of a site's services, in the order in which the services start. */
export async function loadStorages(site: SiteConfig): Promise<readonly StoringService[]> {
  const loading = configuredServices(site).map(async (each) => {
    const loaded = await each.service.loadStorage?.();
    return loaded === undefined ? [] : [{ ...each, storage: loaded.STORAGE }];
  });
  return (await Promise.all(loading)).flat();
}
