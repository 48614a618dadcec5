import type { Obstacle } from "../../protocol/api/messageDiagnosis";
import { headerDigest, recoverSigner, type Header } from "../../protocol/crosschain/header";
import { findObstacle, likelyHeaders, type Signing } from "../../sdk/bridge/diagnosis/findObstacle";
import { fields, quantity } from "../chain/endpoints/quantity";
import type { Attestation, AttestationPeer } from "../ports";
import { gatewayOf, type GatewayChain } from "./gatewayChain";

/** Where the validators' signatures come from. */
export interface SignatureSources {
  peers(): Promise<readonly AttestationPeer[]>;
  /** Returns the signatures that a relayer has collected for the lane headers after a block. */
  stored?(from: bigint, to: bigint, after: bigint): Promise<readonly Pick<Attestation, "header" | "signature">[]>;
  /** Is called for each peer that gives no usable response. */
  onSilent(publicUrl: string): void;
  readonly signal: AbortSignal;
}

/** A message or an acknowledgment on its way. */
export interface Leg {
  /** Undefined if only the chain at the end of the leg can be read. */
  readonly from: GatewayChain | undefined;
  readonly fromChainId: bigint;
  readonly to: GatewayChain;
  /** The block on `from` in which the leg started, if it is known. */
  readonly block: bigint | undefined;
  covers(header: Header): boolean;
}

/** Returns the number and the time of a block. */
export async function blockOf(
  { ask }: GatewayChain,
  tag: string,
): Promise<Readonly<Record<"number" | "time", bigint>>> {
  const { number, timestamp } = fields(await ask("eth_getBlockByNumber", [tag, false]), "block");
  return { number: quantity(number, "block number"), time: quantity(timestamp, "timestamp") };
}

async function membersOf(chain: GatewayChain, epoch: bigint): Promise<readonly string[]> {
  return Array.from(await gatewayOf(chain)("signersOf", epoch), (signer) => signer.toLowerCase());
}

/** Finds out from the chains and the validators why a leg has not ended. */
export async function readObstacle(leg: Leg, sources: SignatureSources): Promise<Obstacle> {
  const { from, fromChainId, to, block } = leg;
  const gateway = gatewayOf(to);
  const epoch = await gateway("currentEpoch");
  let isHeaderDue = true;
  if (from !== undefined && block !== undefined) {
    const final = await blockOf(from, from.finality);
    if (final.number < block) return { code: "NOT_FINAL", chainId: Number(fromChainId) };
    const { headerInterval } = await gatewayOf(from)("laneState", to.chainId);
    isHeaderDue = final.number - (final.number % headerInterval) >= block;
  }
  const validUntil = Number(await gateway("epochValidUntil", epoch));
  return findObstacle({
    from: Number(fromChainId),
    to: Number(to.chainId),
    pause: (await gateway("laneState", fromChainId)).paused ? {} : undefined,
    accepted: epoch === 0n ? undefined : { epoch: Number(epoch), validUntil, signers: await membersOf(to, epoch) },
    time: Number((await blockOf(to, "latest")).time),
    isHeaderDue,
    signing: () => readSigning(leg, epoch, sources),
  });
}

async function readSigning(
  { from, to, block, covers }: Leg,
  acceptedEpoch: bigint,
  sources: SignatureSources,
): Promise<Signing | "unavailable" | undefined> {
  if (from === undefined || block === undefined) return "unavailable";
  const query = { source: from.chainId, target: to.chainId, after: block - 1n, waitMs: 0 };
  const ask = (peer: AttestationPeer): Promise<readonly Attestation[] | undefined> =>
    peer.attestations(query, sources.signal).catch(() => void sources.onSilent(peer.publicUrl));
  const published = await Promise.all((await sources.peers()).map(ask));
  const stored = (await sources.stored?.(from.chainId, to.chainId, query.after)) ?? [];
  const responses = [...published.filter((each) => each !== undefined), ...stored.map((each) => [each])];
  if (responses.length === 0) return "unavailable";
  // Once both chains have left an epoch, the validators sign a new header, and those of that epoch no longer count.
  const sourceEpoch = await gatewayOf(from)("currentEpoch");
  const oldestEpoch = sourceEpoch < acceptedEpoch ? sourceEpoch : acceptedEpoch;
  const isWanted = (header: Header): boolean =>
    header.source === from.chainId && header.epoch >= oldestEpoch && covers(header);
  let best: Signing | undefined;
  for (const { header, signatures } of likelyHeaders(responses, isWanted)) {
    const members = await membersOf(from, header.epoch);
    const recovered = signatures.map((signature) => signerOf(headerDigest(header, to), signature));
    const signers = members.filter((member) => recovered.includes(member));
    if (signers.length > (best?.signers.length ?? 0)) best = { epoch: Number(header.epoch), members, signers };
  }
  return best;
}

function signerOf(digest: string, signature: string): string | undefined {
  try {
    return recoverSigner(digest, signature).toLowerCase();
  } catch {
    return undefined;
  }
}
