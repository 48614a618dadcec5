import { hexlify, toQuantity, toUtf8Bytes } from "ethers";
import { normalizedSignature } from "../../../protocol/walletSignature";
import type { Chain } from "./chain";
import { UserFacingError } from "../ui/userFacingError";
import { isSameAddress } from "../ui/text";
import { LOCKED, walletFailure } from "./walletFailure";
import { t } from "../ui/language";

/** A wallet's provider (EIP-1193). */
export interface Wallet {
  request(request: { readonly method: string; readonly params?: readonly unknown[] }): Promise<unknown>;
  /**
   * True if the wallet has no confirmation window of its own. Such a wallet must be given the gas price that the user
   * reviewed. It also accepts an `OnSigned` function as the second parameter of `eth_sendTransaction`. The last
   * parameter of that method and of `eth_sendRawTransaction` is a `TextStore`, in which it keeps a rejected nonce.
   */
  readonly hasNoWindow?: true;
  on?(event: string, listener: () => void): void;
  removeListener?(event: string, listener: () => void): void;
}

/** Receives a transaction after it is signed and before it is broadcast. `signed` is its serialized form, in hex. */
export type OnSigned = (transaction: {
  readonly hash: string;
  readonly signed: string;
  readonly nonce: number;
}) => void;

/** An account in a wallet. */
export interface WalletAccount {
  readonly wallet: Wallet;
  readonly address: string;
}

/** EIP-712 typed data to sign. `types` does not include `EIP712Domain`. */
export interface TypedData {
  readonly domain: object;
  readonly types: Readonly<Record<string, readonly { readonly name: string; readonly type: string }[]>>;
  readonly message: object;
}

/**
 * Sends a request to a wallet.
 * @throws UserFacingError if the request fails. If its code is `WALLET_FAILED`, the wallet may still have carried out
 * the request.
 */
export async function askWallet<Result = string>(
  wallet: Wallet,
  method: string,
  ...params: readonly unknown[]
): Promise<Result> {
  try {
    return (await wallet.request({ method, params })) as Result;
  } catch (cause) {
    throw walletFailure(cause);
  }
}

/**
 * Switches the wallet to a chain, adding the chain if necessary, and checks that the expected account is still
 * selected.
 */
export async function prepareWallet({ wallet, address }: WalletAccount, chain: Chain): Promise<void> {
  await switchChain(wallet, chain);
  const [selected] = await askWallet<readonly string[]>(wallet, "eth_accounts");
  if (selected === undefined) throw new UserFacingError(...LOCKED);
  if (!isSameAddress(selected, address)) {
    throw new UserFacingError("ACCOUNT_CHANGED", t("Your wallet switched to another account. Nothing was sent."));
  }
}

/** Errors after which another request would only annoy the user, or fail in the same way. */
const FINAL_ERRORS: readonly string[] = ["DECLINED", "WALLET_LOCKED", "WALLET_BUSY", "NO_WALLET"];

/**
 * Asks a wallet to switch to a chain, then to add it, then to switch again, until it is on that chain. Only
 * `eth_chainId` decides whether a request worked, because wallets report an unknown chain with many different codes,
 * with translated text, or not at all.
 */
async function switchChain(wallet: Wallet, { chainId: id, name, nativeSymbol, walletRpc }: Chain): Promise<void> {
  const isThere = async (): Promise<boolean> => Number(await askWallet(wallet, "eth_chainId")) === id;
  const chainId = toQuantity(id);
  const nativeCurrency = { name: nativeSymbol, symbol: nativeSymbol, decimals: 18 };
  const switching = ["wallet_switchEthereumChain", { chainId }] as const;
  const adding = [
    "wallet_addEthereumChain",
    { chainId, chainName: name, nativeCurrency, rpcUrls: [walletRpc] },
  ] as const;
  for (const [method, parameter] of [switching, adding, switching]) {
    if (await isThere()) return;
    await askWallet(wallet, method, parameter).catch((error: UserFacingError) => {
      if (FINAL_ERRORS.includes(error.code)) throw error;
    });
  }
  if (!(await isThere())) {
    throw new UserFacingError("OTHER_CHAIN", t("Switch to {name} in your wallet and try again.", { name }));
  }
}

/** Converts a map from field names to Solidity types into the field list of an EIP-712 type. */
export const typedFields = (fields: Readonly<Record<string, string>>) =>
  Object.entries(fields).map(([name, type]) => ({ name, type }));

/**
 * Asks the wallet to sign EIP-712 data that has a single type. The domain has `chainId` and `verifyingContract`, and
 * optionally `name` and `version`.
 */
export async function signTyped(account: WalletAccount, chain: Chain, data: TypedData): Promise<string> {
  await prepareWallet(account, chain);
  const EIP712Domain = typedFields({
    ...("name" in data.domain && { name: "string", version: "string" }),
    chainId: "uint256",
    verifyingContract: "address",
  });
  const whole = {
    domain: { ...data.domain, chainId: chain.chainId },
    types: { EIP712Domain, ...data.types },
    primaryType: Object.keys(data.types)[0],
    message: data.message,
  };
  const text = JSON.stringify(whole, (_, value: unknown) => (typeof value === "bigint" ? `${value}` : value));
  return askToSign(account.wallet, "eth_signTypedData_v4", account.address, text);
}

/** Asks the wallet to sign a text (EIP-191). */
export const signText = ({ wallet, address }: WalletAccount, text: string): Promise<string> =>
  askToSign(wallet, "personal_sign", hexlify(toUtf8Bytes(text)), address);

/** Every signature enters the web app here, and has its normal form afterwards. */
async function askToSign(wallet: Wallet, method: string, ...params: readonly string[]): Promise<string> {
  const signature = normalizedSignature(await askWallet<unknown>(wallet, method, ...params));
  if (signature === undefined) throw new UserFacingError("BAD_SIGNATURE", t("Your wallet did not return a signature."));
  return signature;
}
