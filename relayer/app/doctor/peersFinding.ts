import { quorumOf } from "../../../protocol/crosschain/quorum";
import type { ChainAccess } from "../chainAccess";
import type { RelayerConfig } from "../../config/config";
import { withoutCredentials } from "../../../runtime/secretUrl";
import { respondsOk, peerRequest } from "../../role/peerRequest";
import { fail, find, type Finding } from "./finding";

/**
 * Checks that enough peers respond to form a quorum together with `ownKeys`. An attestor does not start signing until
 * that many peers have responded, and a deliverer has nothing to deliver without their signatures.
 */
export function peersFinding(
  config: RelayerConfig,
  access: ReadonlyMap<bigint, ChainAccess>,
  ownKeys: readonly string[],
  signal: AbortSignal,
): Promise<Finding> {
  const remedy = "Add more peers to peers.static, enable peers.fromRegistry, or wait for the peers to start.";
  return find("peers", "are enough to reach a quorum", remedy, async () => {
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
      ...sets.map(({ signers }) => quorumOf(signers.length) - (ownKeys.some((key) => signers.includes(key)) ? 1 : 0)),
    );
    const summary = `${wanted.length - unavailable.length} of ${wanted.length} responded, ${needed} needed`;
    const named = unavailable.length === 0 ? summary : `${summary}; unreachable: ${unavailable.join(", ")}`;
    return wanted.length - unavailable.length >= needed ? named : fail(named);
  });
}
