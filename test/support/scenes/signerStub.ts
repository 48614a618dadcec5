import { text } from "node:stream/consumers";
import { methodNotFound } from "../../../devnet/bsc/rpcFailure";
import type { BaseWallet, TransactionLike, TypedDataDomain, TypedDataField } from "ethers";
import type { RemoteKeySource } from "../../../runtime/config/keystore";
import { RemoteKey } from "../../../runtime/signers/remoteKey";
import { listen, type Listening, type RpcCall } from "../endpoints/loopback";

interface TypedData {
  readonly domain: TypedDataDomain;
  readonly types: Record<string, TypedDataField[]>;
  readonly message: Record<string, unknown>;
}

/** The methods that each kind of signer answers itself, and its response to the one that identifies it. */
const METHODS = {
  clef: {
    identify: "account_version",
    identity: "6.1.0",
    list: "account_list",
    sign: "account_signTransaction",
    signTyped: "account_signTypedData",
  },
  web3signer: {
    identify: "health_status",
    identity: "OK",
    list: "eth_accounts",
    sign: "eth_signTransaction",
    signTyped: "eth_signTypedData",
  },
} as const;

/** Web3Signer also answers these methods itself, so the stub must not forward them. */
const NOT_SIMULATED: readonly string[] = ["eth_sign", "eth_sendTransaction"];

/** Web3Signer's response to a method that it forwards, if it cannot reach its node. */
const NO_DOWNSTREAM = { status: 504, code: -32_000, message: "Failed to connect to downstream node" };

export interface SignerBehaviour {
  /** Fields that it changes before it signs. */
  readonly change?: TransactionLike;
  /** Error that it answers with instead of signing anything. */
  readonly rejection?: string;
  /** The node to which Web3Signer forwards the methods that it lacks. By default, it is unreachable. */
  readonly downstream?: (call: RpcCall) => Promise<unknown>;
  /** Handles each call in the signer's place, for example to delay or replace the result of `respond`. */
  readonly intercept?: (call: RpcCall, respond: () => Promise<unknown>) => Promise<unknown>;
}

/** Starts a signer that sends nothing. Clef rejects the methods that it lacks, and Web3Signer forwards them. */
export async function startSignerStub(
  wallet: BaseWallet,
  dialect: keyof typeof METHODS,
  behaviour: SignerBehaviour = {},
): Promise<Listening> {
  const { change = {}, rejection, intercept = (_, respond) => respond() } = behaviour;
  const { downstream = () => Promise.reject(NO_DOWNSTREAM) } = behaviour;
  const { identify, identity, list, sign, signTyped } = METHODS[dialect];
  const response = async ({ method, params }: RpcCall): Promise<unknown> => {
    if (method === identify) return identity;
    if (method === list) return [wallet.address.toLowerCase()];
    if (method !== sign && method !== signTyped) {
      if (dialect === "clef") throw methodNotFound(method);
      if (NOT_SIMULATED.includes(method)) throw new Error(`the stub does not simulate ${method}`);
      return downstream({ method, params });
    }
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
  return serve((call) => intercept(call, () => response(call)));
}

/** Serves JSON-RPC. A rejection of `handler` is answered as an error, with its `code` and its HTTP `status`. */
function serve(handler: (call: RpcCall) => Promise<unknown>): Promise<Listening> {
  const replyTo = async (body: string): Promise<readonly [status: number, reply: object]> => {
    const { id, method, params } = JSON.parse(body) as RpcCall & { readonly id: unknown };
    try {
      return [200, { jsonrpc: "2.0", id, result: await handler({ method, params }) }];
    } catch (error) {
      const { status = 200, code = -32_000, message } = error as Partial<typeof NO_DOWNSTREAM>;
      return [status, { jsonrpc: "2.0", id, error: { code, message } }];
    }
  };
  return listen((request, response) => {
    void text(request)
      .then(replyTo)
      .then(([status, reply]) => response.writeHead(status).end(JSON.stringify(reply)))
      .catch(() => response.destroy());
  });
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
