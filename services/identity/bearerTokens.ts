import { createHash } from "node:crypto";
import type { IdentityDb } from "./records";

/** The kinds of records whose ID is a credential. Only its hash is stored, so a copy of the database cannot use it. */
const BEARER_KINDS: readonly string[] = ["AccessToken", "AuthorizationCode", "UsedCode"];

/** Returns the ID under which the record of a code, a token or a grant is stored. */
export const storedId = (kind: string, id: string): string =>
  BEARER_KINDS.includes(kind) ? createHash("sha256").update(id).digest("hex") : id;

/** Removes the copy of its ID from a record's payload. */
export const withoutId = ({ jti: _id, ...payload }: { readonly jti?: string | undefined }): object => payload;

/** Replaces the codes and tokens that 3.0.0 stored with their hashes, so that they stay valid. Call it only once. */
export async function hashStoredTokens(db: IdentityDb): Promise<void> {
  const all = db.selectFrom("identity_records").select(["origin", "kind", "id", "payload"]);
  for (const { origin, kind, id, payload } of await all.where("kind", "in", BEARER_KINDS).execute()) {
    await db
      .updateTable("identity_records")
      .set({ id: storedId(kind, id), payload: JSON.stringify(withoutId(JSON.parse(payload))) })
      .where((where) => where.and({ origin, kind, id }))
      .execute();
  }
}
