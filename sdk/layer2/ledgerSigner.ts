import { Signature, getBytes, hexlify, type Signer } from "ethers";
import {
  typedFields,
  type LeafContext,
  type SignerAccount,
  type Transaction,
} from "../../protocol/layer2/transactions/transactions";
import type { ChannelKey } from "../keys/channelKey";
import { ledgerDigests, ledgerDomain, type LedgerVenue } from "./ledgerDomain";

/** Signs for an account of layer 2: as its owner, or with a session key. */
export interface LedgerSigner {
  readonly address: string;
  /**
   * Returns 64 bytes (EIP-2098) over a transaction, the content of its leaves (`leafContextFor`), and the signing
   * account.
   */
  sign(transaction: Transaction, leafContext: LeafContext, signerAccount: SignerAccount): Promise<Uint8Array>;
}

/** Signs with a key that the program holds, such as a session key, without asking the user. */
export function keySigner(key: ChannelKey, venue: LedgerVenue): LedgerSigner {
  const digests = ledgerDigests(venue);
  return {
    address: key.address,
    sign: async (transaction, leafContext, signerAccount) =>
      getBytes(await key.sign(hexlify(digests.digest(transaction, leafContext, signerAccount)))),
  };
}

/** Signs with a wallet, which shows its user each field by name (EIP-712). */
export async function walletSigner(
  wallet: Pick<Signer, "getAddress" | "signTypedData">,
  venue: LedgerVenue,
): Promise<LedgerSigner> {
  return {
    address: await wallet.getAddress(),
    async sign({ kind, signerSlot = 0, ...fields }, leafContext, signerAccount) {
      const types = { [kind]: typedFields(kind).map(({ name, type }) => ({ name, type })) };
      const named = Object.entries({ ...fields, ...leafContext, ...signerAccount, signerSlot }).map(([name, value]) => {
        return [name, value instanceof Uint8Array ? hexlify(value) : value] as const;
      });
      const signed = await wallet.signTypedData(ledgerDomain(venue), types, Object.fromEntries(named));
      return getBytes(Signature.from(signed).compactSerialized);
    },
  };
}
