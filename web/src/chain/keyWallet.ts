import {
  Signature,
  Transaction,
  TypedDataEncoder,
  getBytes,
  hashMessage,
  toQuantity,
  type TypedDataField,
} from "ethers";
import { classifyRejection, type BroadcastRejection } from "../../../protocol/broadcastError";
import { shorten } from "../../../protocol/shorten";
import { nobleSignatures } from "../../../sdk/keys/nobleSignatures";
import type { Chain } from "./chain";
import { explain } from "./explain";
import type { TextStore } from "./journal";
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

/** The errors of a node that do not rule out that it has the transaction, or that it will accept it shortly. */
const INCONCLUSIVE: readonly BroadcastRejection[] = ["nonceUsed", "nonceAhead", "busy"];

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
  const respond: Wallet["request"] = async ({ method, params = [] }) => {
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
        const [request, onSigned, store] = params as [Request & { readonly chainId: string }, OnSigned?, TextStore?];
        return send(site.chain(Number(request.chainId)), owner, request, onSigned, store);
      }
      case "eth_sendRawTransaction": {
        const [signed, store] = params as [string, TextStore?];
        const transaction = Transaction.from(signed);
        return broadcast(site.chain(Number(transaction.chainId)), transaction, store);
      }
      default:
        throw new UserFacingError("UNSUPPORTED", t("This account does not support that action."));
    }
  };
  return { hasNoWindow: true, request: (request) => respond(request).catch(throwExplained) };
}

/** Any unexpected error comes before a broadcast. It must not be taken for the failure of an external wallet. */
async function throwExplained(cause: unknown): Promise<never> {
  throw cause instanceof UserFacingError ? cause : new UserFacingError("NOT_SIGNED", await explain(cause), { cause });
}

async function sign(owner: Owner, digest: string): Promise<Signature> {
  return Signature.from(await nobleSignatures.keyOf(await owner.unlock()).sign(digest));
}

/** Returns the key under which a store has the nonce of an account's rejected transaction, or an empty string. */
const rejectedKey = ({ chainId }: Chain, address: string): string => `rejected:${chainId}:${address.toLowerCase()}`;

/**
 * Returns the nonce for a new transaction. A node can broadcast a transaction that it claims to have rejected, so the
 * next one uses the same nonce, and at most one of the two is executed.
 * @throws UserFacingError `NONCE_MOVED`, once, if the nonce of a rejected transaction has been used.
 */
async function nextNonce(chain: Chain, address: string, store: TextStore | undefined): Promise<number> {
  const countAt = async (tag: string) => Number(await chain.rpc("eth_getTransactionCount", address, tag));
  const rejected = store?.getItem(rejectedKey(chain, address));
  if (!rejected) return countAt("pending");
  const [mined, pending] = await Promise.all([countAt("latest"), countAt("pending")]);
  if (mined <= Number(rejected)) return Math.min(pending, Number(rejected));
  store?.setItem(rejectedKey(chain, address), "");
  throw new UserFacingError(
    "NONCE_MOVED",
    t(
      "Your last transaction may have gone through although the node rejected it. Nothing else was sent. Check your balances before you try again.",
    ),
  );
}

async function send(
  chain: Chain,
  owner: Owner,
  { to, data, value, gas, gasPrice }: Request,
  onSigned: OnSigned | undefined,
  store: TextStore | undefined,
): Promise<string> {
  const nonce = await nextNonce(chain, owner.address, store);
  if (BigInt(gas) * BigInt(gasPrice) > MAX_FEE_WEI) {
    throw new UserFacingError(
      "GAS_PRICE_TOO_HIGH",
      t("Gas fees are unusually high, so nothing was sent. Try again later."),
    );
  }
  const transaction = Transaction.from({
    type: 0,
    chainId: chain.chainId,
    nonce,
    gasPrice,
    gasLimit: gas,
    to,
    data,
    value,
  });
  transaction.signature = await sign(owner, transaction.unsignedHash);
  onSigned?.({ hash: transaction.hash as string, signed: transaction.serialized, nonce });
  // From here on, the journal tracks this nonce.
  const key = rejectedKey(chain, owner.address);
  if (store?.getItem(key) === `${nonce}`) store.setItem(key, "");
  return broadcast(chain, transaction, store);
}

/**
 * Sends a signed transaction to the chain's node, and returns its hash.
 * @throws UserFacingError `NODE_REJECTED` if the node will not accept it, or `PENDING` after any other error of the node.
 */
async function broadcast(chain: Chain, transaction: Transaction, store: TextStore | undefined): Promise<string> {
  await chain.rpc("eth_sendRawTransaction", transaction.serialized).catch((cause: unknown) => {
    // After a timeout, polling the hash reveals the outcome.
    if (!(cause instanceof RpcError)) return;
    const kind = classifyRejection(cause);
    const message = shorten(cause.message, 200);
    if (kind === "known") return;
    if (INCONCLUSIVE.includes(kind)) {
      throw new UserFacingError(
        "PENDING",
        t("The blockchain node returned an error ({message}), but the transaction may still have been sent.", {
          message,
        }),
        { cause },
      );
    }
    store?.setItem(rejectedKey(chain, transaction.from as string), `${transaction.nonce}`);
    const sentence = t("The blockchain node rejected the transaction ({message}). You can try again.", { message });
    throw new UserFacingError("NODE_REJECTED", sentence, { cause });
  });
  return transaction.hash as string;
}
