import { methodNotFound } from "../../../devnet/bsc/rpcFailure";
import type { TransactionLike, TypedDataDomain, TypedDataField, Wallet } from "ethers";
import { listenForRpc, type Listening, type RpcCall } from "../endpoints/loopback";

interface TypedData {
  readonly domain: TypedDataDomain;
  readonly types: Record<string, TypedDataField[]>;
  readonly message: Record<string, unknown>;
}

/** Methods for listing accounts and signing, by kind of signer. */
const METHODS = {
  clef: { list: "account_list", sign: "account_signTransaction", signTyped: "account_signTypedData" },
  web3signer: { list: "eth_accounts", sign: "eth_signTransaction", signTyped: "eth_signTypedData" },
} as const;

export interface SignerBehaviour {
  /** Fields that it changes before it signs. */
  readonly change?: TransactionLike;
  /** Error that it answers with instead of signing anything. */
  readonly rejection?: string;
}

/** A signer without a chain, which sends nothing. */
export async function startSignerStub(
  wallet: Wallet,
  dialect: keyof typeof METHODS,
  { change = {}, rejection }: SignerBehaviour = {},
): Promise<Listening> {
  const { list, sign, signTyped } = METHODS[dialect];
  const response = async ({ method, params }: RpcCall): Promise<unknown> => {
    if (method === list) return [wallet.address.toLowerCase()];
    if (method !== sign && method !== signTyped) throw methodNotFound(method);
    if (rejection !== undefined) throw new Error(rejection);
    if (method === signTyped) {
      const payload = dialect === "clef" ? params[1] : (JSON.parse(params[1] as string) as unknown);
      return signTypedData(wallet, payload as TypedData);
    }
    const { from: _, gas, ...fields } = params[0] as Readonly<Record<string, string>>;
    const numbers = Object.fromEntries(
      Object.entries(fields).map(([key, value]) => [key, key === "nonce" ? Number(value) : value]),
    );
    const type = fields.maxFeePerGas === undefined ? 0 : 2;
    const raw = await wallet.signTransaction({ ...numbers, type, gasLimit: gas ?? "0x0", ...change });
    return dialect === "clef" ? { raw, tx: {} } : raw;
  };
  return listenForRpc(response);
}

function signTypedData(wallet: Wallet, { domain, types, message }: TypedData): Promise<string> {
  const { EIP712Domain: _, ...own } = types;
  return wallet.signTypedData(domain, own, message);
}
