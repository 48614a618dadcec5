import { GATEWAY } from "../../../../protocol/abi/gateway";
import { ROLLUP } from "../../../../protocol/abi/rollup";
import { quorumOf } from "../../../../protocol/crosschain/quorum";
import { certificateDigest } from "../../../../protocol/layer2/batches/certificate";
import { decodeDelivery } from "../../../../protocol/crosschain/delivery";
import { headerDigest, type Header } from "../../../../protocol/crosschain/header";
import { bytesToHex, hexToBytes } from "../../../../protocol/hex";
import type {
  Certifiers,
  IndexedBatch,
  IndexedMessage,
  SignedHeader,
  SignedRotation,
} from "../../../../protocol/api/indexerApi";
import { within } from "../../../../runtime/async/abort";
import { toJson } from "../../../../runtime/json";
import { HttpPeer } from "../../../../relayer/cassini/attestor/httpPeer";
import { peerRequest } from "../../../../relayer/role/peerRequest";
import { bytes, fields } from "../../../../runtime/chain/endpoints/quantity";
import { likelyHeaders } from "../../../../sdk/bridge/diagnosis/findObstacle";
import { ONLY } from "../../entities";
import { chainOf, known, type Indexer } from "../../route";
import type { VisitorChain } from "../../visitorChains";

/** Timeout for requests to relayers. An unresponsive relayer delays a diagnosis by this long. */
const PEER_MS = 2_000;
const MAX_SIGNERS = 21;

/**
 * One direction of a message's round trip. It is either the message going to the target chain, or its acknowledgment
 * (`result`) going back to the source chain.
 */
export interface Leg {
  readonly leg: "message" | "result";
  readonly from: number;
  readonly to: number;
  readonly seq: number;
  /** Number of the block on chain `from` in which the leg started. */
  readonly block: number;
}

const outwardLeg = ({ source, target, seq, sent }: IndexedMessage): Leg => ({
  leg: "message",
  from: source,
  to: target,
  seq,
  block: sent.block,
});

/**
 * Returns the leg that a message is currently on, or undefined once its acknowledgment has reached the source chain.
 */
export function openLeg(message: IndexedMessage): Leg | undefined {
  const { source, target, seq, delivered, acknowledged } = message;
  if (acknowledged !== undefined) return undefined;
  return delivered === undefined
    ? outwardLeg(message)
    : { leg: "result", from: target, to: source, seq, block: delivered.block };
}

/** Sends a request to all known relayers, and returns the responses that arrive before the timeout. */
async function askPeers<Result>(
  { config, store }: Indexer,
  ask: (peer: HttpPeer, signal: AbortSignal) => Promise<Result>,
  signal: AbortSignal,
): Promise<Result[]> {
  const validators = config.peers.fromRegistry ? ((await store.entity("validators", ONLY))?.validators ?? []) : [];
  const registered = validators.filter(({ status }) => status === "active").map(({ publicUrl }) => publicUrl);
  const request = peerRequest(config);
  const peers = [...new Set([...config.peers.static, ...registered])].map(
    (publicUrl) => new HttpPeer(publicUrl, request),
  );
  const responses = await Promise.allSettled(
    peers.map((peer) => within(PEER_MS, signal, (limited) => ask(peer, limited))),
  );
  return responses.flatMap((response) => (response.status === "fulfilled" ? [response.value] : []));
}

/**
 * Recovers the signers of a digest, and returns at most one signature for each member of the signer set. Other
 * signatures are dropped.
 */
export function ofMembers(
  { crypto }: Indexer,
  members: readonly string[],
  digest: string,
  signatures: readonly string[],
): SignedHeader["signatures"] {
  const bySigner = new Map(
    signatures.map((each) => [
      bytesToHex(crypto.recover(hexToBytes(digest), hexToBytes(each)) ?? new Uint8Array()),
      each,
    ]),
  );
  return members.flatMap((signer) => {
    const signature = bySigner.get(signer);
    return signature === undefined ? [] : [{ signer, signature }];
  });
}

async function signedHeader(
  indexer: Indexer,
  { from, to }: Leg,
  header: Header,
  signatures: readonly string[],
): Promise<SignedHeader> {
  const members = (await indexer.store.entity("epoch", `${from}:${header.epoch}`))?.signers ?? [];
  const digest = headerDigest(header, { chainId: BigInt(to), gateway: chainOf(indexer, to).gateway });
  return { header: toJson(header), members, signatures: ofMembers(indexer, members, digest, signatures) };
}

const covers = ({ leg, from, seq }: Leg, header: Header): boolean =>
  Number(header.source) === from && (leg === "message" ? header.toSeq : header.ackSeq) >= seq;

/**
 * Finds the lane header that covers a leg and has the most signatures published by relayers. Returns "unavailable" if
 * no relayer responds.
 */
export async function publishedHeader(
  indexer: Indexer,
  leg: Leg,
  signal: AbortSignal,
): Promise<SignedHeader | "unavailable" | undefined> {
  const query = { source: BigInt(leg.from), target: BigInt(leg.to), after: BigInt(leg.block - 1), waitMs: 0 };
  const responses = await askPeers(indexer, (peer, limited) => peer.attestations(query, limited), signal);
  if (responses.length === 0) return "unavailable";
  const likely = likelyHeaders(responses, (header) => covers(leg, header));
  const signed = await Promise.all(
    likely.map(({ header, signatures }) => signedHeader(indexer, leg, header, signatures)),
  );
  return signed
    .filter(({ signatures }) => signatures.length > 0)
    .sort((a, b) => b.signatures.length - a.signatures.length)[0];
}

/** Fetches a transaction's calldata from one RPC endpoint. The result is not verified. */
export async function inputOf(chain: VisitorChain, transaction: string, signal: AbortSignal): Promise<string> {
  return bytes(
    fields(await chain.ask("eth_getTransactionByHash", [transaction], signal), "transaction").input,
    "input",
  );
}

const split = (signatures: string): string[] =>
  (signatures.slice(2).match(/.{128}/g) ?? []).slice(0, MAX_SIGNERS).map((each) => `0x${each}`);

/**
 * Finds the validators' signatures for a message. It takes them from the delivery transaction if possible, and
 * otherwise requests them from the relayers.
 */
export async function signaturesOf(
  indexer: Indexer,
  message: IndexedMessage,
  signal: AbortSignal,
): Promise<SignedHeader | undefined> {
  const leg = outwardLeg(message);
  const fromDelivery = async (transaction: string): Promise<SignedHeader | undefined> => {
    const input = await inputOf(chainOf(indexer, leg.to), transaction, signal);
    const { header, signatures } = decodeDelivery(GATEWAY.decodeFunctionData("deliver", input)[0]);
    const signed = await signedHeader(indexer, leg, header, split(signatures));
    return covers(leg, header) && signed.signatures.length >= quorumOf(Math.max(1, signed.members.length))
      ? signed
      : undefined;
  };
  // Decoding can fail, because a contract may have made the delivery, and nodes prune old transactions.
  const found =
    (message.delivered && (await fromDelivery(message.delivered.transaction).catch(() => undefined))) ??
    (await publishedHeader(indexer, leg, signal));
  return found === "unavailable" ? undefined : found;
}

/** Recovers the signers of a batch's certificate from its transaction. */
export async function certifiersOf(
  indexer: Indexer,
  { hash, number, certified }: IndexedBatch,
  signal: AbortSignal,
): Promise<Certifiers> {
  const home = known(indexer.home, "rollup");
  const { chainId, contracts } = home.config;
  const { epoch, transaction } = known(certified, "certificate of this batch");
  const members = (await indexer.store.entity("epoch", `${chainId}:${epoch}`))?.signers ?? [];
  const call = ROLLUP.parseTransaction({ data: await inputOf(home, transaction, signal) });
  const signatures = known(
    call?.name === "certify" ? call.args[3] : undefined,
    "signatures for this certificate, which was submitted through a contract",
  );
  const target = { chainId: BigInt(chainId), rollup: known(contracts.Rollup, "rollup").address };
  const digest = certificateDigest({ batchHash: hash, number: BigInt(number), epoch: BigInt(epoch) }, target);
  return { members, signers: ofMembers(indexer, members, digest, split(signatures)).map(({ signer }) => signer) };
}

/**
 * Returns the registry's signer set for an epoch, with the rotation signatures that relayers published for a chain's
 * gateway. The signatures are not verified.
 */
export async function rotationOf(
  indexer: Indexer,
  chainId: number,
  epoch: number,
  signal: AbortSignal,
): Promise<SignedRotation> {
  const authority = (indexer.home ?? chainOf(indexer, chainId)).config.chainId;
  const { validUntil, signers } = known(await indexer.store.entity("epoch", `${authority}:${epoch}`), `epoch ${epoch}`);
  const query = { target: BigInt(chainId), afterEpoch: BigInt(epoch - 1) };
  const responses = await askPeers(indexer, (peer, limited) => peer.rotations(query, limited), signal);
  const signatures = responses.flatMap(
    (response) => response.find(({ rotation }) => Number(rotation.epoch) === epoch)?.signature ?? [],
  );
  return { epoch, validUntil, signers, signatures };
}
