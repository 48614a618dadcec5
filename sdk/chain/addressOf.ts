import type { Provider } from "ethers";
import { ensName, meansAddress } from "../../protocol/people/names";
import { SdkError } from "../errors";

/** A provider whose network is a `namesNetwork`. */
export type NameSource = Pick<Provider, "resolveName">;

/**
 * Returns the holder of a name such as `ada` or `ada@dice`; an address is returned as it is. Throws INVALID_NAME,
 * UNKNOWN_NAME, NO_NAMES or CHAIN_FAILED.
 */
export async function addressOf(account: string, provider: NameSource | undefined): Promise<string> {
  if (meansAddress(account)) return account;
  const [name, context] = [ensName(account), { account }];
  if (name === undefined) throw new SdkError("INVALID_NAME", { context });
  if (provider === undefined) throw new SdkError("NO_NAMES", { context });
  const holder = await provider.resolveName(name).catch((cause: { readonly code?: unknown }) => {
    const hasNone = cause.code === "UNSUPPORTED_OPERATION" || cause.code === "NOT_IMPLEMENTED";
    throw new SdkError(hasNone ? "NO_NAMES" : "CHAIN_FAILED", { context, cause });
  });
  if (holder === null) throw new SdkError("UNKNOWN_NAME", { context });
  return holder;
}
