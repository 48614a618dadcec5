import { once } from "node:events";
import { createServer, type IncomingMessage, type Server, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import { setTimeout as delay } from "node:timers/promises";
import { toQuantity } from "ethers";
import { rejectWebsites } from "../rejectWebsites.cjs";
import { BlockTranslator } from "./blockTranslator";
import { pendingTransaction } from "./blobQueue";
import { checkLogRange, checkStateAge } from "./history";
import { NodeClient } from "./nodeClient";
import { Pool, type PoolRules } from "./pool";
import { RpcFailure, methodNotFound } from "./rpcFailure";
import type { EpochRules } from "./votedBlock";
import { VotedChain } from "./votedChain";

/** The rules that a simulated BSC endpoint follows. */
export interface EndpointRules extends PoolRules, EpochRules {
  /** The number of blocks before the latest one whose state can still be queried. */
  readonly retainedStates: number;
  /** Set to false to reject `eth_getLogs`, as BSC's official endpoints do. */
  readonly servesLogs: boolean;
  /**
   * Set to true to forward the methods that only development nodes support: signing with the node's accounts,
   * `anvil_*`, `evm_*` and `hardhat_*`.
   */
  readonly obeys: boolean;
}

export const BSC_TESTNET_RULES: EndpointRules = {
  minPrice: 100_000_000n,
  maxGas: 16_777_216n,
  blobInterval: 5,
  epochLength: 1_000,
  turnLength: 16,
  lateEvery: 20,
  retainedStates: 128,
  servesLogs: true,
  obeys: false,
};

interface Call {
  readonly id: unknown;
  readonly method: string;
  readonly params?: readonly unknown[];
}

const KEY_METHODS: ReadonlySet<string> = new Set(["eth_sendTransaction", "eth_signTransaction", "eth_sign"]);
const CONTROL_METHOD = /^(anvil|evm|hardhat)_/;
/** Error codes for an unknown method: the one of JSON-RPC, and the one that Hardhat's node uses. */
const UNKNOWN_METHOD_CODES: readonly number[] = [-32_601, -32_004];
/**
 * Maps transaction pool errors of Hardhat's node to BSC's wording. `Pool` cannot detect these cases itself, because
 * Hardhat's node cannot look up a pending transaction by nonce.
 */
const POOL_ERRORS: readonly (readonly [ofHardhat: string, ofBsc: string])[] = [
  ["Known transaction", "already known"],
  ["Replacement transaction underpriced", "replacement transaction underpriced"],
];
/**
 * The node is polled when no request has caused a poll for this long, which is about one block. The gas price and the
 * age of a requested state are derived from the last poll, so they can lag by a block.
 */
const IDLE_POLL_MS = 400;
/** The interval at which the endpoint checks whether it has to poll. */
const FOLLOW_MS = 100;
/**
 * The polling interval while blob transactions are queued. It is shorter because they must reach the node before its
 * next block.
 */
const FOLLOW_BLOBS_MS = 20;
/** Enough blocks for finality even if the votes for one of them are late. */
const MAX_FINALIZING_BLOCKS = 8;

/**
 * A JSON-RPC proxy that makes anvil or `hardhat node` behave like a BSC node. Block headers contain the votes of test
 * validators, and `finalized` is the block before the latest one. The transaction pool rejects the same transactions as
 * BSC, with the same messages. Responses depend only on the node's chain, so all proxies of one node agree.
 */
export class BscEndpoint {
  /** The error messages of all rejected transactions. */
  readonly rejected: string[] = [];
  /** While this is true, each transaction is mined and finalized at once, in addition to the timed blocks. */
  finalizesAtOnce = false;
  private readonly stopped = new AbortController();
  private readonly following: Promise<void>;
  private readonly translator: BlockTranslator;
  private readonly pool: Pool;

  private constructor(
    private readonly node: NodeClient,
    private readonly chain: VotedChain,
    private readonly rules: EndpointRules,
    private readonly server: Server,
    readonly url: string,
  ) {
    this.translator = new BlockTranslator(chain);
    this.pool = new Pool(node, rules);
    this.following = this.follow();
    server.on("request", (request, response) => void this.handle(request, response));
  }

  /** Starts an endpoint in front of a node, given its URL or a client. Port 0 selects any free port. */
  static async before(target: string | NodeClient, rules = BSC_TESTNET_RULES, port = 0): Promise<BscEndpoint> {
    const node = typeof target === "string" ? new NodeClient(target) : target;
    // Extend Node's 5 s default, because a task may leave a connection idle while it reads build artifacts.
    const server = createServer({ keepAliveTimeout: 60_000 });
    rejectWebsites(server);
    try {
      const chain = await VotedChain.of(node, rules);
      server.listen(port, "127.0.0.1");
      await once(server, "listening");
      const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
      return new BscEndpoint(node, chain, rules, server, url);
    } catch (error) {
      node.close();
      throw error;
    }
  }

  async stop(): Promise<void> {
    this.stopped.abort();
    this.server.closeAllConnections();
    this.server.close();
    await once(this.server, "close");
    // This aborts pending requests to an unresponsive node.
    this.node.close();
    await this.following;
  }

  /** Prepares new blocks in advance, and sends blob transactions to the node in time. */
  private async follow(): Promise<void> {
    const { signal } = this.stopped;
    const { blobs } = this.pool;
    while (!signal.aborted) {
      try {
        if (!blobs.isEmpty || this.chain.sincePollMs >= IDLE_POLL_MS) {
          await blobs.follow((await this.chain.follow()).number);
        }
        await delay(blobs.isEmpty ? FOLLOW_MS : FOLLOW_BLOBS_MS, undefined, { signal });
      } catch {
        // Ignore the error. If the node has stopped, clients get errors from their own requests.
        await delay(FOLLOW_MS, undefined, { signal }).catch(() => undefined);
      }
    }
  }

  private async handle(request: IncomingMessage, response: ServerResponse): Promise<void> {
    try {
      const body = await text(request);
      const asked = JSON.parse(body) as Call | readonly Call[];
      const reply = Array.isArray(asked)
        ? `[${(await Promise.all((asked as readonly Call[]).map((call) => this.respond(call)))).join(",")}]`
        : await this.respond(asked as Call, body);
      response.setHeader("content-type", "application/json");
      response.end(reply);
    } catch (error) {
      // Respond with 502, as an RPC provider's proxy does when its node fails. The status text gives the cause.
      response
        .writeHead(
          502,
          String(error)
            .replace(/[^ -~]/g, " ")
            .slice(0, 200),
        )
        .end();
    }
  }

  /** Returns the serialized response to one JSON-RPC call. `text` is the serialized call. */
  private async respond(call: Call, text = JSON.stringify(call)): Promise<string> {
    const { id, method, params = [] } = call;
    try {
      const result = await this.ownResult(method, params);
      if (result !== undefined) return JSON.stringify({ jsonrpc: "2.0", id, result });
      const reply = await this.node.post(await this.translator.toNode(text));
      if (reply.includes('"error":')) throwRejection(reply, method);
      if (this.finalizesAtOnce && method === "eth_sendRawTransaction") await this.finalize();
      return await this.translator.fromNode(reply, call);
    } catch (error) {
      if (!(error instanceof RpcFailure)) throw error;
      if (method === "eth_sendRawTransaction") this.rejected.push(error.message);
      return JSON.stringify({ jsonrpc: "2.0", id, error: { code: error.code, message: error.message } });
    }
  }

  /** Mines the pending transactions, and then more blocks until a header proves that they are final. */
  private async finalize(): Promise<void> {
    await this.node.ask("evm_mine", []);
    const { number } = await this.chain.follow();
    for (let mined = 0; mined < MAX_FINALIZING_BLOCKS && this.chain.head.proven < number; mined++) {
      await this.node.ask("evm_mine", []);
      await this.chain.follow();
    }
  }

  /**
   * Handles the calls that the proxy serves itself. Returns undefined if the call must be forwarded to the node. Throws
   * an {@link RpcFailure} if BSC would reject the call.
   */
  private async ownResult(method: string, params: readonly unknown[]): Promise<unknown> {
    const { rules, chain, pool } = this;
    switch (method) {
      case "eth_gasPrice":
        return toQuantity(rules.minPrice + chain.head.baseFee);
      case "eth_maxPriorityFeePerGas":
        return toQuantity(rules.minPrice);
      case "eth_config":
        return forkConfig(rules, (await chain.follow()).timestamp);
      case "parlia_getFinalizedNumber":
        return (await chain.follow()).proven;
      case "eth_sendRawTransaction":
        return pool.admit(params[0] as string);
      case "eth_getTransactionByHash": {
        const waiting = pool.blobs.find(params[0] as string);
        return waiting && pendingTransaction(waiting);
      }
      case "eth_getBlobSidecarByTxHash": {
        // Return null for an unknown transaction, as BSC does.
        const [blobs] = await this.node.askAll([["anvil_getBlobsByTransactionHash", params.slice(0, 1)]]);
        const proofs = pool.proofs.get(params[0] as string) ?? { commitments: [], proofs: [] };
        return blobs ? { txHash: params[0], blobSidecar: { blobs, ...proofs } } : null;
      }
      case "eth_getTransactionCount":
        if (params[1] !== "pending" || pool.blobs.isEmpty) break;
        return toQuantity(pool.blobs.nonceAfter(params[0] as string, Number(await this.node.ask(method, params))));
      case "eth_getLogs":
        if (!rules.servesLogs) throw new RpcFailure("limit exceeded");
        await checkLogRange(chain, params[0]);
        return undefined;
    }
    if (!rules.obeys && KEY_METHODS.has(method)) throw new RpcFailure("unknown account");
    if (!rules.obeys && CONTROL_METHOD.test(method)) throw methodNotFound(method);
    await checkStateAge(this.node, chain, rules.retainedStates, method, params);
    return undefined;
  }
}

/** Returns the activation times in an `eth_config` response (EIP-7910), given the latest block's timestamp. */
function forkConfig({ fork }: EndpointRules, now: number): object {
  const next = fork !== undefined && fork.time > now ? { activationTime: fork.time } : null;
  return { current: { activationTime: next === null ? (fork?.time ?? 0) : 0 }, next, last: next };
}

/**
 * Throws the node's error with BSC's wording, for unknown methods and rejected transactions. Other errors are left
 * alone, because all nodes word them alike.
 */
function throwRejection(reply: string, method: string): void {
  const { error } = JSON.parse(reply) as { readonly error?: { readonly code: number; readonly message: string } };
  if (error === undefined) return;
  if (UNKNOWN_METHOD_CODES.includes(error.code)) throw methodNotFound(method);
  if (method !== "eth_sendRawTransaction") return;
  throw new RpcFailure(POOL_ERRORS.find(([ofHardhat]) => error.message.startsWith(ofHardhat))?.[1] ?? error.message);
}
