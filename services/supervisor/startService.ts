import type { Started } from "../../runtime/lifecycle";
import type { Log } from "../../runtime/log/log";
import { systemClock } from "../../runtime/systemClock";
import { loadRoster } from "../bots/botKeys";
import type { Service } from "../site/service";
import { openNetwork } from "./describeNetwork";
import type { SiteConfig } from "./siteConfig";
import { siteFacts } from "./siteFacts";
import { configOf } from "./siteServices";

/** Starts one of a site's services in this process. */
export function startService(service: Service, site: SiteConfig, log: Log, signal: AbortSignal): Promise<Started> {
  return service.start(configOf(site, service), {
    log,
    visitorRpc: site.visitorRpc,
    async listedGames() {
      const { games } = await siteFacts(site, signal);
      return [...Object.values(games), ...Object.keys(site.files.listed).map(Number)];
    },
    botRoster: () => loadRoster(site.bots),
    openNetwork: async () => openNetwork(site, await siteFacts(site, signal), { clock: systemClock, log }, signal),
  });
}
