import { bn254 } from "@noble/curves/bn254.js";
import { concat, id, keccak256, sha256, toUtf8Bytes } from "ethers";
import { hexToBytes, wordToHex } from "../../hex";
import type { Ballot, Point, PollPlace, ProvenKey } from "./polls";

/* Linkable ring signatures (Liu, Wei and Wong, 2004) on BN254. See `docs/specification/apps/polls.md`. */

const Curve = bn254.G1.Point;
const { Fp, Fn, BASE } = Curve;
type Element = typeof BASE;

const KEY_LABEL = id("cos-gamenet/polls/key/1");
const SCOPE_LABEL = id("cos-gamenet/polls/scope/1");
/**
 * The domain separator for deriving ring keys. Never change it, because registered members would derive a different key
 * and could no longer vote.
 */
const SECRET_LABEL = toUtf8Bytes("cos-gamenet/polls/secret/1");
/** The byte offset of the ring in the ABI-encoded data that `scopeOf` hashes. */
const RING_OFFSET = 160;

/** A poll with its ring, the final list of registered keys. */
export interface RingPoll extends PollPlace {
  readonly ring: readonly Point[];
}

type Word = bigint | number | string;

const wordsOf = (words: readonly Word[]): string => concat(words.map((word) => wordToHex(BigInt(word))));
const hashOf = (...words: readonly Word[]): bigint => BigInt(keccak256(wordsOf(words)));
/** Returns a curve point's affine coordinates. The point at infinity is (0, 0). */
const coordinatesOf = (element: Element): bigint[] => (({ x, y }) => [x, y])(element.toAffine());

/** Derives a nonzero scalar from secret bytes. It reduces a 512-bit hash, so the modulo bias is negligible. */
function scalarOf(...parts: readonly (string | Uint8Array)[]): bigint {
  const halves = ["0x00", "0x01"].map((half) => sha256(concat([...parts, half])));
  return (BigInt(concat(halves)) % (Fn.ORDER - 1n)) + 1n;
}

/**
 * Derives the secret of a member's ring key. The secret is different for each poll.
 * @param material Either the owner's private key or a wallet's compact signature of `pollSecretData`, as 0x-prefixed
 * hex.
 */
export const ringSecretOf = (material: string, { chainId, contract, pollId }: PollPlace): bigint =>
  scalarOf(SECRET_LABEL, hexToBytes(material), wordsOf([chainId, contract, pollId]));

export const ringKeyOf = (secret: bigint): Point => BASE.multiply(secret).toAffine();

/** Creates a Schnorr proof that `member` knows the secret of its ring key. */
export function proveKey(secret: bigint, { chainId, contract, pollId }: PollPlace, member: string): ProvenKey {
  const key = ringKeyOf(secret);
  const context = hashOf(KEY_LABEL, chainId, contract, pollId, member);
  const nonce = scalarOf(wordsOf([secret, context]));
  const challenge = Fn.create(hashOf(context, key.x, key.y, ...coordinatesOf(BASE.multiply(nonce))));
  return { key, challenge, response: Fn.sub(nonce, Fn.mul(challenge, secret)) };
}

function scopeOf({ chainId, contract, pollId, ring }: RingPoll): bigint {
  const keys = ring.flatMap(({ x, y }) => [x, y]);
  return hashOf(SCOPE_LABEL, chainId, contract, pollId, RING_OFFSET, ring.length, ...keys);
}

const squareAt = (x: bigint): bigint => Fp.add(Fp.pow(x, 3n), 3n);
const isValid = ({ x, y }: Point): boolean => Fp.isValid(x) && Fp.isValid(y) && Fp.sqr(y) === squareAt(x);

function baseOf(scope: bigint): Element {
  for (let x = Fp.create(scope); ; x++) {
    const point = { x, y: Fp.pow(squareAt(Fp.create(x)), (Fp.ORDER + 1n) / 4n) };
    if (isValid(point)) return Curve.fromAffine(point);
  }
}

/**
 * Returns two functions that compute a ring signature's challenges. `challengeOf` hashes a pair of commitments. `next`
 * derives the following challenge from one key's challenge and response.
 */
function linksOf(scope: bigint, base: Element, { choice, payee, tag }: Pick<Ballot, "choice" | "payee" | "tag">) {
  const message = hashOf(scope, choice, payee, tag.x, tag.y);
  const tagged = Curve.fromAffine(tag);
  const challengeOf = (left: Element, right: Element): bigint =>
    Fn.create(hashOf(message, ...coordinatesOf(left), ...coordinatesOf(right)));
  const next = (key: Point, challenge: bigint, response: bigint): bigint =>
    challengeOf(
      BASE.multiplyUnsafe(response).add(Curve.fromAffine(key).multiplyUnsafe(challenge)),
      base.multiplyUnsafe(response).add(tagged.multiplyUnsafe(challenge)),
    );
  return { challengeOf, next };
}

/**
 * Signs a ballot with a linkable ring signature. Returns undefined if the secret's public key is not in the ring.
 * @param entropy Random bytes. They are hashed together with the secret and the ballot, so weak randomness does not
 * leak anything.
 */
export function signBallot(
  secret: bigint,
  poll: RingPoll,
  { choice, payee }: Pick<Ballot, "choice" | "payee">,
  entropy: Uint8Array,
): Ballot | undefined {
  const { ring } = poll;
  const key = ringKeyOf(secret);
  const scope = scopeOf(poll);
  const own = ring.findIndex(({ x, y }) => x === key.x && y === key.y);
  if (own < 0) return undefined;
  const base = baseOf(scope);
  const tag = base.multiply(secret).toAffine();
  const { challengeOf, next } = linksOf(scope, base, { choice, payee, tag });
  // The signer's own entry holds the nonce until the ring is closed.
  const responses = ring.map((_, at) => scalarOf(wordsOf([secret, scope, choice, payee, at]), entropy));
  const nonce = responses[own] as bigint;
  const challenges: bigint[] = [];
  let challenge = challengeOf(BASE.multiply(nonce), base.multiply(nonce));
  for (let step = 1; step <= ring.length; step++) {
    const at = (own + step) % ring.length;
    challenges[at] = challenge;
    if (at !== own) challenge = next(ring[at] as Point, challenge, responses[at] as bigint);
  }
  responses[own] = Fn.sub(nonce, Fn.mul(challenge, secret));
  return { choice, payee, tag, challenge: challenges[0] as bigint, responses };
}

/**
 * Returns true if the ballot was signed with one of the ring's keys. It does not check whether the tag was already used
 * or whether the choice exists.
 */
export function isSigned(poll: RingPoll, ballot: Ballot): boolean {
  const { ring } = poll;
  const { tag, challenge, responses } = ballot;
  const scope = scopeOf(poll);
  const areScalars = [challenge, ...responses].every((scalar) => Fn.isValid(scalar));
  if (!isValid(tag) || !areScalars || responses.length !== ring.length) return false;
  const { next } = linksOf(scope, baseOf(scope), ballot);
  return ring.reduce((before, key, at) => next(key, before, responses[at] as bigint), challenge) === challenge;
}
