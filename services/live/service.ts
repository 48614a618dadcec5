import type { Listening } from "../../runtime/http/listen";
import type { Layout } from "../site/layout";
import type { Service } from "../site/service";
import { LIVE } from "./declaration";
import type { LiveConfig } from "./liveConfig";

export const LIVE_SERVICE: Service<typeof LIVE, LiveConfig> = {
  declaration: LIVE,
  resolve: (settings, site) => ({
    ...settings,
    ...site.address,
    machine: positionIn(site.layout) + 1,
    tokenSecretFile: site.behindWeb.tokenSecretFile,
    sequencer: site.urlOf("sequencer"),
    web: site.urlOf("web"),
  }),
  server: (config) => config,
  locate: (layout) => layout.referees[positionIn(layout)] as Listening,
  start: async (config, { log }) => (await import("./startLive")).startLive(config, log),
};

/** Returns the position of this machine's referee. A machine without the role web runs none, so any entry will do. */
function positionIn({ referees, machine }: Layout): number {
  const position = referees.findIndex(({ host }) => host === machine?.address);
  return Math.max(position, 0);
}
