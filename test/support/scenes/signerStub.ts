import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import type { TransactionLike, TypedDataDomain, TypedDataField, Wallet } from "ethers";

export interface SignerStub {
  readonly url: string;
  stop(): Promise<void>;
}

interface Asked {
  readonly id: number;
  readonly method: string;
  readonly params: readonly unknown[];
}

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
  readonly refusal?: string;
}

/** A signer without a chain, which sends nothing. */
export async function startSignerStub(
  wallet: Wallet,
  dialect: keyof typeof METHODS,
  { change = {}, refusal }: SignerBehaviour = {},
): Promise<SignerStub> {
  const { list, sign, signTyped } = METHODS[dialect];
  const answer = async ({ method, params }: Asked): Promise<unknown> => {
    if (method === list) return { result: [wallet.address.toLowerCase()] };
    if (method !== sign && method !== signTyped)
      return { error: { code: -32_601, message: `the method ${method} does not exist/is not available` } };
    if (refusal !== undefined) return { error: { code: -32_000, message: refusal } };
    if (method === signTyped) {
      const payload = dialect === "clef" ? params[1] : (JSON.parse(params[1] as string) as unknown);
      return { result: await signTypedData(wallet, payload as TypedData) };
    }
    const { from: _, gas, ...fields } = params[0] as Readonly<Record<string, string>>;
    const numbers = Object.fromEntries(
      Object.entries(fields).map(([key, value]) => [key, key === "nonce" ? Number(value) : value]),
    );
    const type = fields.maxFeePerGas === undefined ? 0 : 2;
    const raw = await wallet.signTransaction({ ...numbers, type, gasLimit: gas ?? "0x0", ...change });
    return { result: dialect === "clef" ? { raw, tx: {} } : raw };
  };
  const server = createServer({ keepAliveTimeout: 0 }, (request, response) => {
    void text(request)
      .then(async (body) => {
        const asked = JSON.parse(body) as Asked;
        return JSON.stringify({ jsonrpc: "2.0", id: asked.id, ...((await answer(asked)) as object) });
      })
      .then((text) => response.setHeader("content-type", "application/json").end(text));
  });
  server.listen(0, "127.0.0.1");
  await once(server, "listening");
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    async stop() {
      server.closeAllConnections();
      server.close();
      await once(server, "close");
    },
  };
}

function signTypedData(wallet: Wallet, { domain, types, message }: TypedData): Promise<string> {
  const { EIP712Domain: _, ...own } = types;
  return wallet.signTypedData(domain, own, message);
}
