import { setBalance } from "@nomicfoundation/hardhat-network-helpers";
import { JsonRpcProvider, Wallet, parseEther } from "ethers";
import { network } from "hardhat";
import { text } from "node:stream/consumers";
import { listen, type RpcCall } from "./loopback";

type RpcRequest = RpcCall & { readonly id: unknown };

/** Answers a request in place of the chain. `pass` returns the chain's answer. */
export type Fault = (pass: () => Promise<unknown>, params: readonly unknown[]) => Promise<unknown>;

/** A fault throws this to answer with a proxy's error page. */
export const BAD_GATEWAY = new Error("502 Bad Gateway");
/** A fault throws this to close the connection without an answer. */
export const HANG_UP = new Error("hang up");

/** Answers with an error, without asking the chain. */
export const refusing =
  (error: string | Error): Fault =>
  () =>
    Promise.reject(typeof error === "string" ? new Error(error) : error);

/** Passes the request to the chain, and answers with an error all the same. */
export const losing =
  (error: string | Error): Fault =>
  (pass, params) =>
    pass().then(() => refusing(error)(pass, params));

/** An endpoint of the in-process chain that fails where a test tells it to. */
export interface UnreliableEndpoint {
  readonly url: string;
  readonly provider: JsonRpcProvider;
  /** The methods of the requests since the last `reset`. */
  readonly methods: readonly string[];
  /** Returns a new funded account that is connected to this endpoint. */
  newWallet(): Promise<Wallet>;
  /** Applies `fault` to the next requests for `method`, after any faults that are already waiting for it. */
  inject(method: string, fault: Fault, times?: number): void;
  reset(): void;
  stop(): Promise<void>;
}

export async function startUnreliableEndpoint(): Promise<UnreliableEndpoint> {
  const methods: string[] = [];
  let faults: { readonly method: string; readonly fault: Fault; times: number }[] = [];
  const answer = ({ method, params = [] }: RpcCall): Promise<unknown> => {
    methods.push(method);
    const pass = (): Promise<unknown> => network.provider.send(method, [...params]);
    const next = faults.find((each) => each.method === method && each.times > 0);
    if (next === undefined) return pass();
    next.times -= 1;
    return next.fault(pass, params);
  };
  const respond = (call: RpcRequest): Promise<object> =>
    answer(call).then(
      (result) => ({ jsonrpc: "2.0", id: call.id, result }),
      (error: Error) => {
        if (error === HANG_UP || error === BAD_GATEWAY) throw error;
        return { jsonrpc: "2.0", id: call.id, error: { code: -32_000, message: error.message } };
      },
    );
  const server = await listen(async (request, response) => {
    const calls = JSON.parse(await text(request)) as RpcRequest | RpcRequest[];
    try {
      response.end(JSON.stringify(await (Array.isArray(calls) ? Promise.all(calls.map(respond)) : respond(calls))));
    } catch (error) {
      if (error === HANG_UP) response.destroy();
      else response.writeHead(502).end(BAD_GATEWAY.message);
    }
  });
  const options = { staticNetwork: true, cacheTimeout: -1, batchMaxCount: 1 };
  const provider = new JsonRpcProvider(server.url, 31_337, options);
  return {
    url: server.url,
    provider,
    methods,
    async newWallet() {
      const wallet = new Wallet(Wallet.createRandom().privateKey, provider);
      await setBalance(wallet.address, parseEther("100"));
      return wallet;
    },
    inject: (method, fault, times = 1) => void faults.push({ method, fault, times }),
    reset() {
      methods.length = 0;
      faults = [];
    },
    stop() {
      provider.destroy();
      return server.stop();
    },
  };
}
