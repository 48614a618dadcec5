import { probeEndpoints, type ProbeCheck } from "../../runtime/chain/endpointProbe";
import { documentLink } from "../../runtime/hints";
import type { Session } from "../session";

/**
 * On a live network, prints one line if the RPC endpoint lacks something that is needed after the deployment. This
 * never stops the deployment, which needs neither proofs nor logs.
 */
export async function cautionAboutEndpoint({ hre, live, chainId, say }: Session): Promise<void> {
  const { config } = hre.network;
  if (!live || !("url" in config)) return;
  const caution = await endpointCaution(config.url, chainId, new AbortController().signal);
  if (caution !== undefined) say(`  caution: ${caution}`);
}

/** Returns a sentence on what relayers and `verify:state` would miss with an RPC endpoint, or undefined if nothing. */
export async function endpointCaution(url: string, chainId: bigint, signal: AbortSignal): Promise<string | undefined> {
  const { endpoints } = await probeEndpoints({ urls: [url], chainId }, signal);
  const failed = endpoints.flatMap(({ checks }) => checks.filter(({ ok }) => !ok));
  if (failed.length === 0) return undefined;
  const users = failed.some(({ service }) => service === "logs") ? "Relayers, `roles` and `verify:state`" : "Relayers";
  return (
    `This RPC endpoint does not serve ${failed.map(describeLack).join(" or ")}. ${users} will need another one. ` +
    `See ${documentLink("docs/guides/deploy/rpc-providers.md")}.`
  );
}

function describeLack({ service, method, detail }: ProbeCheck): string {
  const what = { proofs: `${method} by block number`, blocks: `final blocks through ${method}` };
  return `${service === "proofs" || service === "blocks" ? what[service] : method} (${detail})`;
}
