import { once } from "node:events";
import { createServer, type IncomingMessage, type Server, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import { setTimeout as delay } from "node:timers/promises";
import { Transaction, keccak256, toUtf8Bytes } from "ethers";
import { NodeClient } from "../../../devnet/bsc/nodeClient";
import { headerHash, headerHashes } from "../../../protocol/proofs/blockHeader";

/** Answers a call; `truth` returns the node's answer. */
export type Script = (method: string, params: readonly unknown[], truth: () => Promise<unknown>) => Promise<unknown>;

/** A fault of an endpoint. Several can be combined if they affect different calls. */
export type Fault =
  /** Headers carry another hash. */
  | { readonly kind: "wrongBlockHash" }
  /** Headers carry the hash computed without their last field. */
  | { readonly kind: "shorterHash" }
  /** Headers of a chain from before EIP-4844. */
  | { readonly kind: "noBlobs" }
  /** Headers carry another state root under the true hash. */
  | { readonly kind: "wrongStateRoot" }
  /** Headers of a different chain of blocks, consistent in themselves. */
  | { readonly kind: "forgedHeader" }
  /** No logs at all. */
  | { readonly kind: "omitLogs" }
  /** Every second log is missing. */
  | { readonly kind: "partialLogs" }
  /** Adds a log of the requested address. */
  | { readonly kind: "addLog" }
  /** Adds logs of another address. */
  | { readonly kind: "foreignLog" }
  /** Answers log requests with the error for pruned logs. */
  | { readonly kind: "prunedLogs" }
  | { readonly kind: "logRangeLimit"; readonly blocks: number }
  /** Refuses logs of any range of blocks. */
  | { readonly kind: "logsByHashOnly" }
  /** Is so many blocks behind, in blocks, states and receipts. */
  | { readonly kind: "lag"; readonly blocks: number }
  /** Accepts the request, never answers. */
  | { readonly kind: "hang" }
  /** Breaks the connection instead of answering. */
  | { readonly kind: "reset" }
  | { readonly kind: "slow"; readonly milliseconds: number }
  /** Answers all calls, or those of one method, with an HTTP status only. */
  | { readonly kind: "status"; readonly status: number; readonly body?: string; readonly method?: string }
  /** Answers with the id of an earlier request. */
  | { readonly kind: "otherId" }
  | { readonly kind: "garbage" }
  | { readonly kind: "wrongChainId"; readonly chainId: number }
  /** Proofs with one bit flipped. */
  | { readonly kind: "wrongProof" }
  /** Gives proofs for block tags only, as full nodes of BSC do. */
  | { readonly kind: "proofsByTagOnly" }
  | { readonly kind: "noProofs" }
  /** Refuses all calls, those of one method, or transactions to one account; optionally with an HTTP status. */
  | {
      readonly kind: "error";
      readonly method?: string;
      readonly to?: string;
      readonly code: number;
      readonly message: string;
      readonly status?: number;
    }
  /** Answers a method with a fixed result. */
  | { readonly kind: "says"; readonly method: string; readonly result: unknown }
  /** Answers all calls by a script, which several endpoints can share to be consistent. */
  | { readonly kind: "scripted"; readonly script: Script }
  /** Adds `ahead` to an account's transaction count, in the next `times` answers or in all. */
  | { readonly kind: "wrongNonce"; readonly ahead: number; readonly times?: number }
  /** Returns receipts and transactions only after so many further blocks. */
  | { readonly kind: "lateReceipts"; readonly blocks: number }
  /** Refuses transactions with a lower tip, in wei, with BSC's message. */
  | { readonly kind: "minTip"; readonly tip: bigint }
  /** Answers with the hash of a transaction and forgets it. */
  | { readonly kind: "swallowTransactions" }
  /** Passes transactions on, then breaks the connection. */
  | { readonly kind: "dropAfterBroadcast" };

/** A script throws this to answer with a JSON-RPC error. Any other error breaks the connection. */
export class JsonRpcFailure extends Error {
  constructor(
    readonly code: number,
    message: string,
    readonly data?: unknown,
    /** Status of the HTTP answer. */
    readonly status = 200,
  ) {
    super(message);
  }
}

class BrokenConnection extends Error {}

type Json = Record<string, unknown>;
type Params = readonly unknown[];

const TAGS = new Set(["latest", "finalized", "safe", "pending"]);
const FOREIGN = "0x00000000000000000000000000000000f0e16e01";
const FAKE_HASH = keccak256(toUtf8Bytes("a lie"));

/** A JSON-RPC proxy of a real node, with faults switched by the test. */
export class FaultyEndpoint {
  /** Calls by method since the start. */
  readonly calls = new Map<string, number>();
  /** Bytes of the node's answers that were passed on without a fault. */
  passed = 0;
  private faults: readonly Fault[] = [];
  /** Number of uses of each fault with a limit. */
  private readonly committed = new Map<Fault, number>();
  private readonly stopped = new AbortController();

  private constructor(
    private readonly node: NodeClient,
    private readonly server: Server,
    readonly url: string,
  ) {}

  /** @param target The URL of a node, or a client of one. */
  static async before(target: string | NodeClient): Promise<FaultyEndpoint> {
    const server = createServer();
    server.listen(0, "127.0.0.1");
    await once(server, "listening");
    const { port } = server.address() as AddressInfo;
    const node = typeof target === "string" ? new NodeClient(target) : target;
    const endpoint = new FaultyEndpoint(node, server, `http://127.0.0.1:${port}`);
    server.on("request", (request, response) => void endpoint.handle(request, response));
    return endpoint;
  }

  /** Is told each call's method and user agent. */
  onCall: ((method: string, agent: string) => void) | undefined;

  /** Sets the faults; without arguments, the endpoint behaves correctly. */
  set(...faults: readonly Fault[]): void {
    this.faults = faults;
  }

  count(method: string): number {
    return this.calls.get(method) ?? 0;
  }

  async stop(): Promise<void> {
    this.stopped.abort();
    this.node.close();
    this.server.closeAllConnections();
    this.server.close();
    await once(this.server, "close");
  }

  private fault<Kind extends Fault["kind"]>(kind: Kind): Extract<Fault, { kind: Kind }> | undefined {
    return this.faults.find((fault): fault is Extract<Fault, { kind: Kind }> => fault.kind === kind);
  }

  private async handle(request: IncomingMessage, response: ServerResponse): Promise<void> {
    // The node does not work for callers who have given up.
    const gone = new AbortController();
    response.once("close", () => gone.abort());
    try {
      const body = await text(request);
      const call = JSON.parse(body) as { id: unknown; method: string; params?: Params };
      this.calls.set(call.method, this.count(call.method) + 1);
      this.onCall?.(call.method, request.headers["user-agent"] ?? "");
      if (this.faults.length === 0) {
        const reply = await this.node.post(body, gone.signal);
        this.passed += reply.length;
        return void response.writeHead(200, { "content-type": "application/json" }).end(reply);
      }

      if (this.fault("hang")) return;
      if (this.fault("reset")) throw new BrokenConnection();
      const status = this.faults.find((fault) => fault.kind === "status" && isAbout(fault, call.method));
      if (status?.kind === "status") return void response.writeHead(status.status).end(status.body ?? "no");
      if (this.fault("garbage")) return void response.writeHead(200).end("<html>");
      const slow = this.fault("slow");
      if (slow) await delay(slow.milliseconds, undefined, { signal: this.stopped.signal });

      let outcome: Json;
      let httpStatus = 200;
      try {
        outcome = { result: await this.respond(call.method, call.params ?? []) };
      } catch (error) {
        if (!(error instanceof JsonRpcFailure)) throw error;
        outcome = { error: { code: error.code, message: error.message, data: error.data } };
        httpStatus = error.status;
      }
      response.writeHead(httpStatus, { "content-type": "application/json" });
      response.end(JSON.stringify({ jsonrpc: "2.0", id: this.fault("otherId") ? 0 : call.id, ...outcome }));
    } catch {
      response.destroy();
    }
  }

  private async forward(method: string, params: Params): Promise<unknown> {
    const reply = JSON.parse(await this.node.post(JSON.stringify({ jsonrpc: "2.0", id: 1, method, params }))) as {
      result?: unknown;
      error?: { code: number; message: string; data?: unknown };
    };
    if (reply.error) throw new JsonRpcFailure(reply.error.code, reply.error.message, reply.error.data);
    return reply.result;
  }

  private async respond(method: string, params: Params): Promise<unknown> {
    this.reject(method, params);
    const said = this.faults.find((fault) => fault.kind === "says" && fault.method === method);
    if (said?.kind === "says") return said.result;
    const scripted = this.fault("scripted");
    if (scripted) return scripted.script(method, params, () => this.forward(method, params));
    switch (method) {
      case "eth_chainId": {
        const wrong = this.fault("wrongChainId");
        return wrong ? `0x${wrong.chainId.toString(16)}` : this.forward(method, params);
      }
      case "eth_blockNumber":
        return `0x${(await this.height("latest")).toString(16)}`;
      case "eth_getBlockByNumber":
      case "eth_getBlockByHash":
        return this.block(method, params);
      case "eth_getLogs":
        return this.logs(params);
      case "eth_getProof":
        return this.proof(params);
      case "eth_call":
      case "eth_getCode":
        return this.forward(method, await this.behind(params));
      case "eth_getTransactionCount":
        return this.nonce(params);
      case "eth_getTransactionByHash":
      case "eth_getTransactionReceipt":
        return this.byTransaction(method, params);
      case "eth_sendRawTransaction":
        this.rejectUnderpriced(params[0] as string);
        if (this.fault("swallowTransactions")) return keccak256(params[0] as string);
        if (this.fault("dropAfterBroadcast")) {
          await this.forward(method, params);
          throw new BrokenConnection();
        }
        return this.forward(method, params);
      default:
        return this.forward(method, params);
    }
  }

  private reject(method: string, [raw]: Params): void {
    for (const fault of this.faults) {
      if (fault.kind !== "error" || !isAbout(fault, method)) continue;
      const { to, code, message, status } = fault;
      if (to !== undefined && (method !== "eth_sendRawTransaction" || Transaction.from(raw as string).to !== to)) {
        continue;
      }
      throw new JsonRpcFailure(code, message, undefined, status);
    }
  }

  private rejectUnderpriced(raw: string): void {
    const min = this.fault("minTip")?.tip ?? 0n;
    const { gasPrice, maxPriorityFeePerGas } = Transaction.from(raw);
    const tip = maxPriorityFeePerGas ?? gasPrice ?? 0n;
    if (tip >= min) return;
    throw new JsonRpcFailure(-32000, `transaction gas price below minimum: gas tip cap ${tip}, minimum needed ${min}`);
  }

  /** Resolves a block tag to this endpoint's block number. */
  private async height(tag: string): Promise<bigint> {
    const block = (await this.forward("eth_getBlockByNumber", [tag, false])) as Json;
    const number = BigInt(block.number as string) - BigInt(this.fault("lag")?.blocks ?? 0);
    return number > 0n ? number : 0n;
  }

  /** Rewrites a call to this endpoint's newest state. */
  private async behind([of, at]: Params): Promise<Params> {
    return this.fault("lag") && TAGS.has(at as string)
      ? [of, `0x${(await this.height(at as string)).toString(16)}`]
      : [of, at];
  }

  private async nonce(params: Params): Promise<unknown> {
    const count = (await this.forward("eth_getTransactionCount", await this.behind(params))) as string;
    const wrong = this.fault("wrongNonce");
    const times = (wrong && this.committed.get(wrong)) ?? 0;
    if (wrong === undefined || times >= (wrong.times ?? Number.POSITIVE_INFINITY)) return count;
    this.committed.set(wrong, times + 1);
    return `0x${(Number(count) + wrong.ahead).toString(16)}`;
  }

  /** Answers a call by transaction hash; null if its block is newer than this endpoint's index. */
  private async byTransaction(method: string, params: Params): Promise<unknown> {
    const found = (await this.forward(method, params)) as Json | null;
    const late = this.fault("lateReceipts")?.blocks ?? 0;
    if ((found?.blockNumber ?? null) === null || (late === 0 && this.fault("lag") === undefined)) return found;
    return BigInt(found?.blockNumber as string) + BigInt(late) > (await this.height("latest")) ? null : found;
  }

  private async block(method: string, [at, full]: Params): Promise<unknown> {
    let params: Params = [at, full];
    if (method === "eth_getBlockByNumber" && this.fault("lag")) {
      const head = await this.height(TAGS.has(at as string) ? (at as string) : "latest");
      if (TAGS.has(at as string)) params = [`0x${head.toString(16)}`, full];
      else if (BigInt(at as string) > head) return null;
    }
    const block = (await this.forward(method, params)) as Json | null;
    if (block === null) return null;
    if (this.fault("noBlobs")) {
      const { excessBlobGas: _, blobGasUsed: __, ...older } = block;
      return older;
    }
    if (this.fault("wrongBlockHash")) return { ...block, hash: FAKE_HASH };
    if (this.fault("shorterHash")) return { ...block, hash: [...headerHashes(block)][1] };
    if (this.fault("wrongStateRoot")) return { ...block, stateRoot: FAKE_HASH };
    if (this.fault("forgedHeader")) {
      const forged = { ...block, stateRoot: FAKE_HASH };
      return { ...forged, hash: headerHash(forged) };
    }
    return block;
  }

  private async logs([filter]: Params): Promise<unknown> {
    const { fromBlock, toBlock } = filter as Json;
    if (this.fault("prunedLogs")) throw new JsonRpcFailure(-32000, "history has been pruned for this block");
    const limit = this.fault("logRangeLimit");
    if (limit && fromBlock !== undefined && Number(toBlock) - Number(fromBlock) >= limit.blocks) {
      throw new JsonRpcFailure(-32005, `query exceeds the range limit of ${limit.blocks} blocks`);
    }
    if (fromBlock !== undefined && this.fault("logsByHashOnly")) throw new JsonRpcFailure(-32005, "limit exceeded");
    if (this.fault("omitLogs")) return [];
    const logs = (await this.forward("eth_getLogs", [filter])) as Json[];
    if (this.fault("partialLogs")) return logs.filter((_, index) => index % 2 === 0);
    const [first] = logs;
    if (first && this.fault("addLog")) return [...logs, { ...first, logIndex: "0xffff", data: FAKE_HASH }];
    if (first && this.fault("foreignLog")) return [...logs, { ...first, logIndex: "0xffff", address: FOREIGN }];
    return logs;
  }

  private async proof([account, slots, at]: Params): Promise<unknown> {
    if (this.fault("noProofs")) throw new JsonRpcFailure(-32601, "the method eth_getProof does not exist");
    if (this.fault("proofsByTagOnly") && !TAGS.has(at as string)) {
      throw new JsonRpcFailure(-32000, "distance to target block exceeds maximum proof window");
    }
    const proof = (await this.forward("eth_getProof", [account, slots, at])) as Json;
    if (!this.fault("wrongProof")) return proof;
    return { ...proof, accountProof: (proof.accountProof as string[]).map(flipLastBit) };
  }
}

/** True if a fault applies to a method. */
const isAbout = (fault: { readonly method?: string }, method: string): boolean =>
  fault.method === undefined || fault.method === method;

function flipLastBit(hex: string): string {
  return hex.slice(0, -1) + (Number.parseInt(hex.slice(-1), 16) ^ 1).toString(16);
}
