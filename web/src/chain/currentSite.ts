import { computed } from "@preact/signals";
import { Site } from "./site";
import { readyNetwork, server } from "./networkState";

/** A key that changes when the network's ID or on-chain configuration changes, but not when only its time does. */
const identity = computed(() => JSON.stringify([readyNetwork()?.id, readyNetwork()?.onchain]));
let known: { readonly identity: string; readonly site: Site } | undefined;

/**
 * The current `Site`. It is undefined until the network is ready, and also if the network's configuration has no
 * `onchain` section.
 */
export const currentSite = computed(() => {
  const network = readyNetwork();
  if (network?.onchain === undefined) return undefined;
  if (known?.identity !== identity.value) {
    known = { identity: identity.value, site: new Site(server, network, network.onchain) };
  }
  return known.site;
});
