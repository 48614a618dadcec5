import type { Provider } from "ethers";
import { ensName, meansAddress } from "../../protocol/names";
import { SdkError } from "../errors";

/** A name resolver, usually an ethers provider that was created with `namesNetwork`. */
export type NameSource = Pick<Provider, "resolveName">;

/**
 * Resolves a name, such as `ada` or `ada@dice`, to the address that holds it. Names can be transferred, so show the
 * address to the user before a payment.
 *
 * @param account A name or an address. Text that starts with `0x` or consists of 40 hex digits is returned unchanged,
 *   and is not validated.
 * @param provider An ethers provider that was created with `namesNetwork`. It is not needed for an address.
 * @throws `INVALID_NAME` if the text is not a valid name, `UNKNOWN_NAME` if nobody holds it, `NO_NAMES` if the provider
 *   is missing or cannot resolve names, or `CHAIN_FAILED` if the lookup fails.
 */
export async function addressOf(account: string, provider: NameSource | undefined): Promise<string> {
  if (meansAddress(account)) return account;
  const name = ensName(account);
  const context = { account };
  if (name === undefined) throw new SdkError("INVALID_NAME", { context });
  if (provider === undefined) throw new SdkError("NO_NAMES", { context });
  const holder = await provider.resolveName(name).catch((cause: { readonly code?: unknown }) => {
    const hasNone = cause.code === "UNSUPPORTED_OPERATION" || cause.code === "NOT_IMPLEMENTED";
    throw new SdkError(hasNone ? "NO_NAMES" : "CHAIN_FAILED", { context, cause });
  });
  if (holder === null) throw new SdkError("UNKNOWN_NAME", { context });
  return holder;
}
