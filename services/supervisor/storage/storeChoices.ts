import type { StoreChoice } from "../../../runtime/backup/storeChoice";
import type { SiteConfig } from "../siteConfig";
import { configuredServices } from "../siteServices";

/** Lists the data that this machine's services, or only the named one, can keep in PostgreSQL or S3. */
export function siteStoreChoices(site: SiteConfig, name?: string): readonly StoreChoice[] {
  return configuredServices(site)
    .filter(({ service, isLocal }) => isLocal && (name === undefined || name === service.declaration.name))
    .flatMap(({ service, config }) => service.storeChoice?.(config, site.directory) ?? []);
}
