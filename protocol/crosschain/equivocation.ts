import { headerDigest, rotationDigest, type Header, type Rotation, type Target } from "./header";

/**
 * One signed position: a key may never sign a second content for the same scope, kind and position. Mirrors
 * `contracts/validators/libraries/Equivocation.sol`, which slashes the deposit of a signer that does.
 */
export interface SignedPosition {
  /** Target gateway of the signature and, for a header, its source chain. The source's gateway is not signed. */
  readonly scope: string;
  readonly kind: "block" | "to_seq" | "ack_seq" | "rotation";
  readonly position: bigint;
  readonly content: string;
}

const scopeOf = ({ chainId, gateway }: Target): string => `${chainId}:${gateway.toLowerCase()}`;

/** Positions that a header's signature covers: its block and the ends of its two hash chains. */
export function headerPositions(header: Header, target: Target): readonly SignedPosition[] {
  const scope = `${header.source}>${scopeOf(target)}`;
  return [
    { scope, kind: "block", position: header.sourceBlock, content: headerDigest(header, target) },
    { scope, kind: "to_seq", position: header.toSeq, content: header.acc.toLowerCase() },
    { scope, kind: "ack_seq", position: header.ackSeq, content: header.resAcc.toLowerCase() },
  ];
}

/** Position that a rotation's signature covers: its epoch. */
export function rotationPosition(rotation: Rotation, target: Target): SignedPosition {
  const content = rotationDigest(rotation, target);
  return { scope: scopeOf(target), kind: "rotation", position: rotation.epoch, content };
}
