import { Signature, getBytes, hexlify, type Signer } from "ethers";
import {
  typedFields,
  type LeafContext,
  type SignerAccount,
  type Transaction,
} from "../../protocol/layer2/transactions/transactions";
import type { ChannelKey } from "../keys/channelKey";
import { typedSignature } from "../keys/typedSignature";
import { l2Digests, l2Domain, type L2Venue } from "./l2Domain";

/**
 * Signs layer 2 transactions as an account's owner or as one of its session keys. Create one with `walletSigner` or
 * `keySigner`. This type is unrelated to Ledger hardware wallets.
 */
export interface L2Signer {
  /** The address of the signing key. */
  readonly address: string;
  /**
   * Signs a transaction as EIP-712 typed data.
   *
   * @param leafContext The contents of the leaves that the transaction refers to, which the signature also covers.
   * @param signerAccount The account's leaf index, its owner, and the nonce to use.
   * @returns The 64-byte compact signature (EIP-2098).
   */
  sign(transaction: Transaction, leafContext: LeafContext, signerAccount: SignerAccount): Promise<Uint8Array>;
  /**
   * Signs a text (EIP-191) without asking the user, and returns the 64-byte signature (EIP-2098) in hex. If a signer has
   * this, the receipt for taking a seat comes with a seat token.
   */
  signText?(text: string): Promise<string>;
}

/**
 * Creates a layer 2 signer from a local key, such as a session key. It signs without prompting the user.
 *
 * @example
 * ```ts
 * const signer = keySigner(nobleSignatures.keyOf(privateKey), layer2.venue);
 * const player = new L2Account(layer2.sequencer, accountIndex, signer);
 * ```
 */
export function keySigner(key: ChannelKey, venue: L2Venue): L2Signer {
  const digests = l2Digests(venue);
  return {
    address: key.address,
    sign: async (transaction, leafContext, signerAccount) =>
      getBytes(await key.sign(hexlify(digests.digest(transaction, leafContext, signerAccount)))),
  };
}

/**
 * Creates a layer 2 signer from an ethers wallet. Each transaction is signed as EIP-712 typed data, so the wallet can
 * show its fields to the user.
 */
export async function walletSigner(
  wallet: Pick<Signer, "getAddress" | "signTypedData">,
  venue: L2Venue,
): Promise<L2Signer> {
  return {
    address: await wallet.getAddress(),
    async sign({ kind, signerSlot = 0, ...fields }, leafContext, signerAccount) {
      const types = { [kind]: typedFields(kind).map(({ name, type }) => ({ name, type })) };
      const named = Object.entries({ ...fields, ...leafContext, ...signerAccount, signerSlot }).map(([name, value]) => {
        return [name, value instanceof Uint8Array ? hexlify(value) : value] as const;
      });
      const signed = await typedSignature(wallet, l2Domain(venue), types, Object.fromEntries(named));
      return getBytes(Signature.from(signed).compactSerialized);
    },
  };
}
