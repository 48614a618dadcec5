import type { Listening } from "../../runtime/http/listen";
import type { Service } from "../site/service";
import type { ServiceDeclaration } from "../site/serviceDeclaration";
import { SERVICE_LIST, type ServiceConfigs } from "./services";
import type { SiteConfig } from "./siteConfig";

/** A service with its configuration. */
export interface ConfiguredService {
  readonly service: Service;
  readonly config: NonNullable<unknown>;
  /** True if this machine has the role that runs the service. */
  readonly isLocal: boolean;
}

/** Returns a service's configuration, which is undefined if this machine has none for it. */
export function configOf(configs: ServiceConfigs, { declaration }: Service): unknown {
  const byName: Readonly<Record<string, unknown>> = configs;
  return byName[declaration.name];
}

/** Returns the services for which this machine has a configuration. */
export function configuredServices(site: SiteConfig): readonly ConfiguredService[] {
  return SERVICE_LIST.flatMap((service) => {
    const config = configOf(site, service);
    const isLocal = site.layout.roles.includes(service.declaration.role);
    return config ? [{ service, config, isLocal }] : [];
  });
}

/** Returns the services that this machine runs, each with the address that it listens on. */
export function servicesOf(site: SiteConfig): readonly (ServiceDeclaration & Listening)[] {
  const local = configuredServices(site).filter(({ isLocal }) => isLocal);
  return local.map(({ service, config }) => {
    const { host, port } = service.server(config);
    return { ...service.declaration, host, port };
  });
}
