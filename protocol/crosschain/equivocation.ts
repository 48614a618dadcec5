import { headerDigest, rotationDigest, type Header, type Rotation, type Target } from "./header";

/**
 * One claim that a validator's signature makes, such as the hash chain head at a given sequence number. A key must
 * never sign two different contents for the same scope, kind and position. Mirrors
 * `contracts/validators/libraries/Equivocation.sol`, which is used to slash the collateral of a validator that does.
 */
export interface SignedPosition {
  /**
   * Identifies the signature's target gateway and, for a lane header, its source chain. The source gateway is not part
   * of the signed data.
   */
  readonly scope: string;
  readonly kind: "block" | "to_seq" | "ack_seq" | "rotation";
  readonly position: bigint;
  readonly content: string;
}

/** Returns the scope of the rotations that are signed for a gateway. */
export const targetScope = ({ chainId, gateway }: Target): string => `${chainId}:${gateway.toLowerCase()}`;

/** Returns the scope of the lane headers that are signed for a gateway and come from the chain `source`. */
export const headerScope = (source: bigint, target: Target): string => `${source}>${targetScope(target)}`;

/**
 * Returns the positions that a lane header's signature covers: its source block and the heads of its two hash chains.
 */
export function headerPositions(header: Header, target: Target): readonly SignedPosition[] {
  const scope = headerScope(header.source, target);
  return [
    { scope, kind: "block", position: header.sourceBlock, content: headerDigest(header, target) },
    { scope, kind: "to_seq", position: header.toSeq, content: header.acc.toLowerCase() },
    { scope, kind: "ack_seq", position: header.ackSeq, content: header.resAcc.toLowerCase() },
  ];
}

/** Returns the position that a rotation's signature covers, which is its epoch. */
export function rotationPosition(rotation: Rotation, target: Target): SignedPosition {
  const content = rotationDigest(rotation, target);
  return { scope: targetScope(target), kind: "rotation", position: rotation.epoch, content };
}
