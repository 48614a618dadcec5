import { Signature, TypedDataEncoder, hexlify } from "ethers";
import { recoverByNoble } from "../../../sdk/keys/nobleSignatures";
import { t } from "../ui/language";
import { ifValid, isSameAddress } from "../ui/text";
import { UserFacingError } from "../ui/userFacingError";
import { isContract } from "./chain";
import type { ConnectedAccount } from "./transact";
import { signTyped, typedFields, type TypedData } from "./wallet";

const noKey = (): UserFacingError =>
  new UserFacingError(
    "NO_KEY",
    t("Smart contract accounts cannot use this feature. Sign in with a passkey or a regular wallet."),
  );

/**
 * Asks the wallet for an EIP-712 signature, and checks that the account's own private key made it. A smart wallet
 * returns a wrapped signature (ERC-6492) or the signature of an owner, and only its contract can verify those.
 * @throws UserFacingError `NO_KEY` if the signature does not recover to the account's address.
 */
export async function signWithOwnKey(user: ConnectedAccount, data: TypedData): Promise<Signature> {
  const { home } = user.site;
  const response = await signTyped(user, home, data);
  const signature = ifValid(() => Signature.from(response));
  const types = Object.fromEntries(Object.entries(data.types).map(([name, fields]) => [name, [...fields]]));
  const digest = TypedDataEncoder.hash({ ...data.domain, chainId: home.chainId }, types, data.message);
  if (signature && isSameAddress(recoverByNoble(digest, signature.compactSerialized), user.address)) return signature;
  throw noKey();
}

/**
 * Checks that the connected account has a private key, without which it could never withdraw from layer 2. A missing
 * contract does not prove that, because a smart wallet is deployed only with its first transaction. An account that has
 * sent no transaction is therefore asked for a signature.
 * @throws UserFacingError `NO_KEY` if the account is a smart wallet.
 */
export async function requireOwnKey(user: ConnectedAccount): Promise<void> {
  const { site, address, wallet } = user;
  if (wallet.hasNoWindow) return;
  const [hasCode, count] = await Promise.all([
    isContract(site.home, address),
    site.home.rpc("eth_getTransactionCount", address, "latest"),
  ]);
  if (hasCode) throw noKey();
  if (BigInt(count) > 0n) return;
  await signWithOwnKey(user, {
    domain: { name: "COS GameNet", version: "1", verifyingContract: site.network.rollup },
    types: { KeyCheck: typedFields({ purpose: "string", challenge: "bytes32" }) },
    message: {
      purpose: t("Check that this wallet can sign on layer 2. This signature moves no funds."),
      challenge: hexlify(crypto.getRandomValues(new Uint8Array(32))),
    },
  });
}
