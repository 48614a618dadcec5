import { EXTRA_CONNECTIONS, demandOf, relayerDemands, type Demand } from "../../relayer/app/doctor/connectionFindings";
import { SERVICE_CONNECTIONS } from "../../runtime/sql/openEngine";
import { INDEXER_CONNECTIONS } from "../indexer/indexerConfig";
import type { SiteConfig } from "./siteConfig";

/** Returns the connections that all machines of a site open. The sequencers count only on a machine that runs one. */
export function siteDemands(site: SiteConfig): readonly Demand[] {
  const { layout, indexer, nostr, identity, bots, push, sponsor, sequencer } = site;
  const ofWebMachine = [
    ...demandOf(indexer.store, INDEXER_CONNECTIONS),
    ...demandOf(nostr.store, SERVICE_CONNECTIONS + EXTRA_CONNECTIONS),
    ...[identity.store, bots.store, push.store].flatMap((store) => demandOf(store, SERVICE_CONNECTIONS)),
    // The web server has pools for invitations and for daily runs, and the push service has one for invitations.
    ...demandOf(push.invitations, 3 * SERVICE_CONNECTIONS),
    ...relayerDemands(sponsor.relayer),
  ];
  const ofSequencer = sequencer === undefined ? [] : relayerDemands(sequencer);
  return [...layout.webServers.flatMap(() => ofWebMachine), ...layout.sequencers.flatMap(() => ofSequencer)];
}
