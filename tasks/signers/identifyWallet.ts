import { quantity } from "../../runtime/chain/endpoints/quantity";
import { WEB3SIGNER, type SignerClient } from "../../runtime/signers/signerClient";

/** The JSON-RPC methods that a wallet answers itself. An operation that it lacks has no method. */
export interface WalletMethods {
  readonly accounts: string;
  readonly transaction: string;
  readonly typedData?: string;
  readonly message?: string;
}

export interface WalletIdentity {
  readonly methods: WalletMethods;
  /** The chain that the wallet is on. A signer without a node of its own does not report one. */
  readonly chainId?: bigint;
}

/** The method with which a wallet signs a transaction and also broadcasts it. */
export const SENDS = "eth_sendTransaction";

/** A geth node, whose keys are usually in Clef. It can sign without sending, so a late approval sends nothing. */
const GETH: WalletMethods = { accounts: "eth_accounts", transaction: "eth_signTransaction" };

/** The methods that wallets have in common. Frame has no method that signs a transaction without sending it. */
const WALLET: WalletMethods = {
  accounts: "eth_accounts",
  transaction: SENDS,
  typedData: "eth_signTypedData_v4",
  message: "personal_sign",
};

/** Finds out which program is behind a wallet's URL, with requests that need no approval. */
export async function identifyWallet(client: SignerClient, signal: AbortSignal): Promise<WalletIdentity> {
  const signer = await client.identify(signal);
  if (signer !== undefined) return { methods: signer };
  const version = await client.probe("web3_clientVersion", signal);
  const chainId =
    version === undefined ? await client.probe("eth_chainId", signal) : await client.request("eth_chainId", [], signal);
  // A program that reports neither has no node, so it can only sign.
  if (chainId === undefined) return { methods: WEB3SIGNER };
  const methods = version?.startsWith("Geth/") === true ? GETH : WALLET;
  return { methods, chainId: quantity(chainId, "chain ID") };
}
