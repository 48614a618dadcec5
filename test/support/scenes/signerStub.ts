import { methodNotFound } from "../../../devnet/bsc/rpcFailure";
import type { BaseWallet, TransactionLike, TypedDataDomain, TypedDataField } from "ethers";
import type { RemoteKeySource } from "../../../runtime/config/keystore";
import { RemoteKey } from "../../../runtime/signers/remoteKey";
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
  /** Handles each call in the signer's place, for example to delay or replace the result of `respond`. */
  readonly intercept?: (call: RpcCall, respond: () => Promise<unknown>) => Promise<unknown>;
}

/** A signer without a chain, which sends nothing. */
export async function startSignerStub(
  wallet: BaseWallet,
  dialect: keyof typeof METHODS,
  { change = {}, rejection, intercept = (_, respond) => respond() }: SignerBehaviour = {},
): Promise<Listening> {
  const { list, sign, signTyped } = METHODS[dialect];
  const response = async ({ method, params }: RpcCall): Promise<unknown> => {
    if (method === list) return [wallet.address.toLowerCase()];
    if (method !== sign && method !== signTyped) throw methodNotFound(method);
    if (rejection !== undefined) throw new Error(rejection);
    if (method === signTyped) {
      const payload = dialect === "clef" ? params[1] : (JSON.parse(params[1] as string) as unknown);
      if (dialect === "clef" && JSON.stringify(payload).includes("address[]")) {
        throw new Error("unhandled type address[]");
      }
      return signTypedData(wallet, payload as TypedData);
    }
    const { from: _, gas, ...fields } = params[0] as Readonly<Record<string, string>>;
    const numbers = Object.fromEntries(
      Object.entries(fields).map(([key, value]) => [key, key === "nonce" ? Number(value) : value]),
    );
    const type = fields.maxFeePerGas === undefined ? 0 : fields.maxFeePerBlobGas === undefined ? 2 : 3;
    const raw = await wallet.signTransaction({ ...numbers, type, gasLimit: gas ?? "0x0", ...change });
    return dialect === "clef" ? { raw, tx: {} } : raw;
  };
  return listenForRpc((call) => intercept(call, () => response(call)));
}

/** A remote signer that holds one key, and that a test can make slow or unavailable. */
export interface RemoteSigner extends Listening {
  /** The key's setting in a configuration file. */
  readonly source: RemoteKeySource;
  readonly key: RemoteKey;
  /** The number of requests to sign that it has received. */
  requests: number;
  /** While this is set, every request fails. */
  isDown: boolean;
  /** Delays the responses to requests to sign until the returned function is called. */
  hold(): () => void;
}

/** Starts a remote signer with Web3Signer's methods. The key's timeout only ends a test that hangs. */
export async function startRemoteSigner(wallet: BaseWallet): Promise<RemoteSigner> {
  let held = Promise.resolve();
  const listening = await startSignerStub(wallet, "web3signer", {
    async intercept({ method }, respond) {
      const isSigning = method.startsWith("eth_sign");
      if (signer.isDown) {
        if (isSigning) signer.requests += 1;
        throw new Error("the signer is down");
      }
      if (!isSigning) return respond();
      const released = held;
      signer.requests += 1;
      await released;
      return respond();
    },
  });
  const source = { rpc: listening.url, address: wallet.address, timeoutMs: 60_000 };
  const signer: RemoteSigner = {
    ...listening,
    source,
    key: new RemoteKey(source),
    requests: 0,
    isDown: false,
    hold() {
      let release = (): void => undefined;
      held = new Promise((resolve) => {
        release = resolve;
      });
      return release;
    },
  };
  return signer;
}

function signTypedData(wallet: BaseWallet, { domain, types, message }: TypedData): Promise<string> {
  const { EIP712Domain: _, ...own } = types;
  return wallet.signTypedData(domain, own, message);
}
