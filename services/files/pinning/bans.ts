import type { GridParcel } from "../../../protocol/api/grid";
import { CID, MAX_FILE_BYTES, fileAt } from "../../../protocol/files/cid";
import { HttpError } from "../../../runtime/http/httpError";

export const placeOf = ({ x, y }: Pick<GridParcel, "x" | "y">): string => `${x},${y}`;

/** The files, parcels and works that a host withholds: those of its operator's denylist, and those that are blocked. */
export class Bans {
  private readonly denied: ReadonlySet<string>;
  private blocked: ReadonlySet<string> = new Set();
  private withheld: ReadonlySet<string> = new Set();

  constructor(denylist: readonly string[]) {
    this.denied = new Set(denylist);
  }

  /** Replaces the blocked subjects. The chain does not say if one is an item's id, or the digest of a leaf or a root. */
  block(subjects: readonly string[]): void {
    const namesOf = (subject: string) => [1, MAX_FILE_BYTES].map((size) => fileAt(subject, size).cid);
    this.blocked = new Set(subjects.flatMap((subject) => [`${BigInt(subject)}`, ...namesOf(subject)]));
  }

  /** Replaces the owner's files that only banned parcels and works name. Their bytes stay, but are not served. */
  withhold(cids: readonly string[]): void {
    this.withheld = new Set(cids);
  }

  isServed(cid: string): boolean {
    return !this.has(cid) && !this.withheld.has(cid);
  }

  /** True for a banned CID, id or place. */
  has(name: string): boolean {
    return this.denied.has(name) || this.blocked.has(name);
  }

  isDenied(name: string): boolean {
    return this.denied.has(name);
  }

  hasParcel(parcel: GridParcel): boolean {
    return parcel.isBlocked || [parcel.id, placeOf(parcel), parcel.scene?.cid ?? ""].some((name) => this.has(name));
  }

  files(): readonly string[] {
    return [...this.denied, ...this.blocked].filter((name) => CID.test(name));
  }

  /** Throws BLOCKED for a file that is not served. */
  require(cid: string): void {
    if (!this.isServed(cid)) throw blocked(cid);
  }

  /** Returns a parcel as visitors may see it. */
  shown(parcel: GridParcel): GridParcel {
    return this.hasParcel(parcel) ? { ...parcel, scene: undefined, name: undefined, isBlocked: true } : parcel;
  }
}

export const blocked = (name: string): HttpError =>
  new HttpError(
    410,
    "BLOCKED",
    `${name} is blocked by a moderation ruling or by this server's denylist. See /file-server for details.`,
  );
