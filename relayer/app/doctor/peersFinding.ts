import { quorumOf } from "../../../protocol/crosschain/quorum";
import type { ChainAccess } from "../chainAccess";
import type { RelayerConfig } from "../../config/config";
import { withoutCredentials } from "../../../runtime/log/log";
import { respondsOk, peerRequest } from "../../role/peerRequest";
import { fail, find, type Finding } from "./finding";

/** Checks that enough peers answer for a quorum with this operator: an attestor signs nothing before they do. */
export function peersFinding(
  config: RelayerConfig,
  access: ReadonlyMap<bigint, ChainAccess>,
  signer: string,
  signal: AbortSignal,
): Promise<Finding> {
  const remedy = "add more peers to peers.static, set peers.fromRegistry, or wait for them to start";
  return find("peers", "answer in sufficient number", remedy, async () => {
    const { peers, api } = config;
    const announced = peers.fromRegistry
      ? (await Promise.all([...access.values()].map((chain) => chain.announcedUrls(signal)))).flat()
      : [];
    const wanted = [...new Set([...peers.static, ...announced])].filter((publicUrl) => publicUrl !== api.publicUrl);
    const responses = await Promise.all(
      wanted.map((publicUrl) => respondsOk(peerRequest(config), publicUrl, "health", signal)),
    );
    const unavailable = wanted.filter((_, index) => responses[index] !== true).map(withoutCredentials);
    const sets = await Promise.all([...access.values()].map((chain) => chain.currentEpoch(signal)));
    const needed = Math.max(
      ...sets.map(({ signers }) => quorumOf(signers.length) - (signers.includes(signer) ? 1 : 0)),
    );
    const summary = `${wanted.length - unavailable.length} of ${wanted.length} answer, ${needed} are needed`;
    const named = unavailable.length === 0 ? summary : `${summary}; silent: ${unavailable.join(", ")}`;
    return wanted.length - unavailable.length >= needed ? named : fail(named);
  });
}
