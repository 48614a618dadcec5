import type { GridParcel } from "../../../protocol/api/grid";
import { CID, MAX_FILE_BYTES, fileAt } from "../../../protocol/files/cid";
import { HttpError } from "../../../runtime/http/httpError";

export const placeOf = ({ x, y }: Pick<GridParcel, "x" | "y">): string => `${x},${y}`;

/**
 * Tracks the files, parcels and creations that a file server must not serve. They are either on the operator's denylist
 * or blocked by a moderation ruling.
 */
export class Bans {
  private readonly denied: ReadonlySet<string>;
  private blocked: ReadonlySet<string> = new Set();
  private withheld: ReadonlySet<string> = new Set();

  constructor(denylist: readonly string[]) {
    this.denied = new Set(denylist);
  }

  /**
   * Replaces the set of subjects that are blocked on chain. A subject is a 32-byte value that can be an item ID, the
   * digest of a leaf block or the digest of a root block. The chain does not record which, so all three interpretations
   * are blocked.
   */
  block(subjects: readonly string[]): void {
    const namesOf = (subject: string) => [1, MAX_FILE_BYTES].map((size) => fileAt(subject, size).cid);
    this.blocked = new Set(subjects.flatMap((subject) => [`${BigInt(subject)}`, ...namesOf(subject)]));
  }

  /**
   * Replaces the set of the server owner's files that only banned parcels and creations reference. These files stay in
   * storage but are not served.
   */
  withhold(cids: readonly string[]): void {
    this.withheld = new Set(cids);
  }

  isServed(cid: string): boolean {
    return !this.has(cid) && !this.withheld.has(cid);
  }

  /** Returns true if a CID, an item ID or a parcel position (`x,y`) is banned. */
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

  /** Throws BLOCKED if the file is banned or withheld. */
  require(cid: string): void {
    if (!this.isServed(cid)) throw blocked(cid);
  }

  /** Returns the public view of a parcel, which omits the scene and the name if the parcel is banned. */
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
