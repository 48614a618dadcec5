/**
 * The asset of the session key that marks an account as a guest's. The vault lists no asset with this ID, so the key has
 * no other use.
 */
export const GUEST_MARK = 0xffff_ffff;

/**
 * Returns true if a layer 2 account belongs to a guest, who plays on a temporary key without having signed up.
 *
 * Only an account's owner can add or remove the mark, and `ChangeOwner` erases it, so nobody can make someone else a
 * guest. A guest's owner key is discarded, which makes the mark permanent. It still counts after it has expired.
 */
export const isGuest = ({ keys }: { readonly keys: readonly { readonly asset: number }[] }): boolean =>
  keys.some(({ asset }) => asset === GUEST_MARK);
