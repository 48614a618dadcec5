import { computed } from "@preact/signals";
import { Site } from "./site";
import { readyNetwork, server } from "./networkState";

/** Changes with the network, but not with its clock. */
const identity = computed(() => JSON.stringify([readyNetwork()?.id, readyNetwork()?.onchain]));
let known: { readonly identity: string; readonly site: Site } | undefined;

/** Undefined until the network is ready, and if its description has no part for holders. */
export const currentSite = computed(() => {
  const network = readyNetwork();
  if (network?.onchain === undefined) return undefined;
  if (known?.identity !== identity.value)
    known = { identity: identity.value, site: new Site(server, network, network.onchain) };
  return known.site;
});
