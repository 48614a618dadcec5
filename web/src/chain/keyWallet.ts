import {
  Signature,
  Transaction,
  TypedDataEncoder,
  getBytes,
  hashMessage,
  toQuantity,
  type TypedDataField,
} from "ethers";
import { nobleSignatures } from "../../../sdk/keys/nobleSignatures";
import type { Chain } from "./chain";
import { UserFacingError } from "../ui/userFacingError";
import { RpcError } from "./rpc";
import type { Site } from "./site";
import type { OnSigned, TypedData, Wallet } from "./wallet";
import { t } from "../ui/language";

/**
 * Maximum fee for one transaction: 0.02 of the native token. It stops a malicious RPC endpoint from spending the whole
 * balance on fees, even when the user reviews a multi-step payment only as a whole.
 */
const MAX_FEE_WEI = 2n * 10n ** 16n;

interface Owner {
  readonly address: string;
  /** Returns the private key, as 0x hex; may prompt for a passkey. */
  unlock(): Promise<string>;
}

type Request = Readonly<Record<"to" | "data" | "value" | "gas" | "gasPrice", string>>;

/**
 * Returns a wallet that signs with a private key available to the web app, such as a player's own key or the test
 * wallet's key.
 */
export function keyWallet(site: Site, owner: Owner): Wallet {
  let chain = site.home;
  return {
    hasNoWindow: true,
    async request({ method, params = [] }) {
      switch (method) {
        case "eth_accounts":
        case "eth_requestAccounts":
          return [owner.address];
        case "eth_chainId":
          return toQuantity(chain.chainId);
        case "wallet_switchEthereumChain":
          chain = site.chain(Number((params[0] as { readonly chainId: string }).chainId));
          return null;
        case "personal_sign":
          return (await sign(owner, hashMessage(getBytes(params[0] as string)))).serialized;
        case "eth_signTypedData_v4": {
          const { domain, types, message } = JSON.parse(params[1] as string) as TypedData;
          const { EIP712Domain: _, ...own } = types as Record<string, TypedDataField[]>;
          return (await sign(owner, TypedDataEncoder.hash(domain, own, message))).serialized;
        }
        case "eth_sendTransaction": {
          const request = params[0] as Request & { readonly chainId: string };
          return send(site.chain(Number(request.chainId)), owner, request, params[1] as OnSigned | undefined);
        }
        default:
          throw new UserFacingError("UNSUPPORTED", t("This account does not support that action."));
      }
    },
  };
}

async function sign(owner: Owner, digest: string): Promise<Signature> {
  return Signature.from(await nobleSignatures.keyOf(await owner.unlock()).sign(digest));
}

async function send(
  { rpc, chainId }: Chain,
  owner: Owner,
  { to, data, value, gas, gasPrice }: Request,
  onSigned: OnSigned | undefined,
): Promise<string> {
  const count = await rpc("eth_getTransactionCount", owner.address, "pending");
  if (BigInt(gas) * BigInt(gasPrice) > MAX_FEE_WEI) {
    throw new UserFacingError(
      "GAS_PRICE_TOO_HIGH",
      t("Gas fees are unusually high, so nothing was sent. Try again later."),
    );
  }
  const transaction = Transaction.from({
    type: 0,
    chainId,
    nonce: Number(count),
    gasPrice,
    gasLimit: gas,
    to,
    data,
    value,
  });
  transaction.signature = await sign(owner, transaction.unsignedHash);
  const [hash, signed] = [transaction.hash as string, transaction.serialized];
  onSigned?.({ hash, signed, nonce: transaction.nonce });
  await rpc("eth_sendRawTransaction", signed).catch((cause: unknown) => {
    // After a timeout, polling the hash reveals the outcome. Even after a rejection, the endpoint can still broadcast
    // it.
    if (!(cause instanceof RpcError)) return;
    const sentence = t(
      "The blockchain node returned an error ({message}), but the transaction may still have been sent.",
      {
        message: cause.message.slice(0, 200),
      },
    );
    throw new UserFacingError("PENDING", sentence, { cause });
  });
  return hash;
}
