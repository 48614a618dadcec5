import { expect } from "chai";
import { AbiCoder, id, toBeHex, zeroPadValue } from "ethers";
import { laneSlots } from "../../../protocol/crosschain/laneStorage";
import { ContractRevert, RelayerError, type RelayerErrorCode } from "../../../runtime/errors";
import type { EndpointEvent } from "../../../runtime/chain/endpoints/endpointPool";
import { EndpointQuorum, type EndpointQuorumOptions } from "../../../runtime/chain/endpointQuorum";
import type { BlockBody, ChainLog, VerifiedBlock } from "../../../runtime/ports";
import { FaultyEndpoint, type Fault } from "../../support/endpoints/faultyEndpoint";
import { failure } from "../../support/expectError";
import { mineBlocks, withTrailingFinality } from "../../support/endpoints/hardhatNode";
import { until } from "../../support/until";
import { startInProcessNode, type InProcessNode } from "../../support/endpoints/inProcessNode";

const CHAIN_ID = 31_502;
const REMOTE = 56n;
const GATEWAY = "0x00000000000000000000000000000000000ca7e0";
const EMITTER = "0x0000000000000000000000000000000000e31771";
// Emits one log with the call's first word as its topic and the next one as data: LOG1(0x20, 0x20).
const EMITTER_CODE = "0x60203560005260003560206000a100";

/** Hardhat's node estimates one more gas than a transfer uses. */
const TRANSFER_ESTIMATE = 21_001n;

/** Longer than any true answer takes on a busy machine. */
const TIMEOUT_MS = 60_000;

describe("EndpointQuorum", () => {
  let node: InProcessNode;
  let proxies: FaultyEndpoint[];
  let events: EndpointEvent[];
  let signal: AbortSignal;
  let account: string;

  before(async () => {
    node = await withTrailingFinality(await startInProcessNode({ chainId: CHAIN_ID }));
  });

  after(() => node.stop());

  beforeEach(async () => {
    await node.rpc("hardhat_reset");
    proxies = await Promise.all([1, 2, 3].map(() => FaultyEndpoint.before(node.client)));
    [account] = (await node.rpc<string[]>("eth_accounts")) as [string];
    await node.rpc("hardhat_setCode", [EMITTER, EMITTER_CODE]);
    await mineBlocks(node, 5);
    events = [];
    signal = AbortSignal.timeout(TIMEOUT_MS);
  });

  afterEach(async () => {
    await Promise.all(proxies.map((proxy) => proxy.stop()));
  });

  function reader(options: Partial<EndpointQuorumOptions> = {}): EndpointQuorum {
    return new EndpointQuorum({
      chainId: BigInt(CHAIN_ID),
      endpoints: proxies.map(({ url }) => url),
      quorum: 2,
      timeoutMs: TIMEOUT_MS,
      hedgeMs: 50,
      penaltyMs: 20,
      observe: (event) => events.push(event),
      ...options,
    });
  }

  const setAll = (...faults: Fault[]): void => proxies.forEach((proxy) => proxy.set(...faults));

  async function rejection(promise: Promise<unknown>, code: RelayerErrorCode): Promise<RelayerError> {
    const error = await failure(promise);
    expect(error).to.have.property("code", code);
    return error;
  }

  /** Retries until the penalties of failed endpoints are over. */
  async function recovers<Result>(ask: () => Promise<Result>): Promise<Result> {
    let failure: unknown;
    const attempt = async () => {
      try {
        return { result: await ask() };
      } catch (error) {
        failure = error;
        return undefined;
      }
    };
    const { result } = await until("the endpoints recover", attempt, { details: () => String(failure) });
    return result;
  }

  /** Asks until the answer is at least this block: a slow endpoint's answer counts in a later call. */
  async function reaches(number: bigint, ask: () => Promise<VerifiedBlock>): Promise<VerifiedBlock> {
    return until(`the endpoints agree on block ${number}`, async () => {
      const block = await ask();
      return block.number >= number && block;
    });
  }

  async function emit(count: number): Promise<void> {
    for (let index = 0; index < count; index++) {
      const data = AbiCoder.defaultAbiCoder().encode(["bytes32", "uint256"], [id("Topic"), index]);
      await node.rpc("eth_sendTransaction", [{ from: account, to: EMITTER, data, gas: "0x30d40" }]);
    }
    await mineBlocks(node, 4);
  }

  /** The logs of all pages up to block `to`. */
  async function allLogs(chain: EndpointQuorum, attempt: number, to: bigint): Promise<readonly ChainLog[]> {
    const logs: ChainLog[] = [];
    for (let from = 0n; from <= to;) {
      const page = await chain.logs({ address: EMITTER, topics: [], from, to, attempt }, signal);
      logs.push(...page.logs);
      from = page.to + 1n;
    }
    return logs;
  }

  it("returns the block that the node reports as finalized", async () => {
    const expected = await node.rpc<{ hash: string }>("eth_getBlockByNumber", ["finalized", false]);
    expect((await reader().finalized(signal)).hash).to.equal(expected.hash);
  });

  it('returns the latest block if the chain\'s finality is configured as "latest"', async () => {
    expect((await reader({ finality: "latest" }).finalized(signal)).number).to.equal(5n);
  });

  const outvoted: readonly (readonly [string, Fault])[] = [
    ["returns a wrong block hash", { kind: "wrongBlockHash" }],
    ["returns a wrong state root", { kind: "wrongStateRoot" }],
    ["returns a forged block header", { kind: "forgedHeader" }],
    ["lags two blocks behind", { kind: "lag", blocks: 2 }],
    ["never responds", { kind: "hang" }],
    ["responds with HTTP 500", { kind: "status", status: 500 }],
    ["responds with HTTP 429", { kind: "status", status: 429 }],
    ["returns a malformed response", { kind: "garbage" }],
    ["reports the wrong chain ID", { kind: "wrongChainId", chainId: 1 }],
  ];
  for (const [behavior, fault] of outvoted) {
    it(`returns the correct finalized block if one of three RPC endpoints ${behavior} [CHAIN-1]`, async () => {
      const expected = await reader().finalized(signal);
      proxies[0]?.set(fault);
      const chain = reader();
      const seen = await chain.finalized(signal);
      // The quickest two may include the lagging one: an older final block is true as well, and soon replaced.
      expect(await chain.block(seen.number, signal)).to.deep.equal(seen);
      expect(await reaches(expected.number, () => chain.finalized(signal))).to.deep.equal(expected);
      expect((await reader().block(1n, signal)).number).to.equal(1n);
    });
  }

  const rejected: readonly (readonly [string, Fault, RelayerErrorCode])[] = [
    ["returns a wrong block hash", { kind: "wrongBlockHash" }, "HEADER_HASH_MISMATCH"],
    ["returns a wrong state root", { kind: "wrongStateRoot" }, "HEADER_HASH_MISMATCH"],
    ["returns a forged block header", { kind: "forgedHeader" }, "ENDPOINT_DISAGREEMENT"],
    ["never responds", { kind: "hang" }, "ENDPOINT_UNAVAILABLE"],
    ["responds with HTTP 500", { kind: "status", status: 500 }, "ENDPOINT_UNAVAILABLE"],
    ["responds with HTTP 429", { kind: "status", status: 429 }, "ENDPOINT_UNAVAILABLE"],
    ["returns a malformed response", { kind: "garbage" }, "ENDPOINT_UNAVAILABLE"],
    ["reports the wrong chain ID", { kind: "wrongChainId", chainId: 1 }, "CHAIN_ID_MISMATCH"],
  ];
  for (const [behavior, fault, code] of rejected) {
    it(`throws ${code} with the host name if an RPC endpoint needed for the quorum ${behavior}, then recovers`, async () => {
      proxies[0]?.set(fault);
      const chain = reader({ quorum: 3, timeoutMs: fault.kind === "hang" ? 1_500 : TIMEOUT_MS });
      const error = await rejection(chain.finalized(signal), code);
      expect(error.message).to.include(new URL(proxies[0]?.url ?? "").host);
      expect(error.alert).to.equal(code !== "ENDPOINT_UNAVAILABLE");
      proxies[0]?.set();
      expect((await recovers(() => chain.finalized(signal))).number).to.be.a("bigint");
    });
  }

  describe("when two of three RPC endpoints belong to the same provider", () => {
    const endpoints = () => proxies.map(({ url }, index) => ({ url, operator: index < 2 ? "one" : "other" }));

    it("counts their responses as one vote, so they cannot form a quorum for a forged header", async () => {
      const expected = await reader().finalized(signal);
      const lying = [proxies[0], proxies[1]] as readonly FaultyEndpoint[];
      for (const proxy of lying) proxy.set({ kind: "forgedHeader" });
      await rejection(reader({ endpoints: endpoints() }).finalized(signal), "ENDPOINT_DISAGREEMENT");
      lying[1]?.set();
      expect(await reader({ endpoints: endpoints() }).finalized(signal)).to.deep.equal(expected);
    });

    it("throws ENDPOINT_UNAVAILABLE if only that provider returns a contract's code", async () => {
      const chain = reader({ endpoints: endpoints() });
      const block = await chain.finalized(signal);
      proxies[2]?.set({ kind: "status", status: 500 });
      await rejection(chain.codeAt(EMITTER, block, signal), "ENDPOINT_UNAVAILABLE");
      proxies[2]?.set();
      expect(await recovers(() => chain.codeAt(EMITTER, block, signal))).to.equal(EMITTER_CODE);
    });

    it("throws CONFIG_INVALID if the quorum exceeds the number of distinct providers", () => {
      expect(() => reader({ endpoints: endpoints(), quorum: 3 }))
        .to.throw(RelayerError)
        .with.property("code", "CONFIG_INVALID");
    });
  });

  it("returns the highest block that a quorum of RPC endpoints has reached", async () => {
    proxies[0]?.set({ kind: "lag", blocks: 1 });
    const latest = await reader({ quorum: 3, finality: "latest" }).finalized(signal);
    expect(latest.number).to.equal(4n);
  });

  it("never returns an older finalized block than before, even if all RPC endpoints lag [CHAIN-2]", async () => {
    const chain = reader({ finality: "latest" });
    const before = await chain.finalized(signal);
    setAll({ kind: "lag", blocks: 2 });
    expect(await chain.finalized(signal)).to.deep.equal(before);
  });

  it("raises an ENDPOINT_DISAGREEMENT alert if a finalized block changes [CHAIN-2]", async () => {
    const chain = reader({ finality: "latest" });
    await chain.finalized(signal);
    setAll({ kind: "forgedHeader" });
    // An answer from before the change may still be on its way, and count in the first call.
    const alarm = reaches(6n, () => chain.finalized(signal));
    expect((await rejection(alarm, "ENDPOINT_DISAGREEMENT")).alert).to.equal(true);
  });

  it("returns the same finalized block after a reorg of later blocks", async () => {
    await mineBlocks(node, 4);
    const snapshot = await node.rpc("evm_snapshot");
    await node.rpc("eth_sendTransaction", [{ from: account, to: account }]);
    const chain = reader();
    const final = await chain.finalized(signal);
    const before = await node.rpc<{ hash: string }>("eth_getBlockByNumber", ["latest", false]);
    await node.rpc("evm_revert", [snapshot]);
    await mineBlocks(node, 1);
    const after = await node.rpc<{ hash: string }>("eth_getBlockByNumber", ["latest", false]);
    expect(after.hash).to.not.equal(before.hash);
    expect(await reader().block(final.number, signal)).to.deep.equal(final);
    await mineBlocks(node, 5);
    expect((await chain.finalized(signal)).number > final.number).to.equal(true);
  });

  describe("laneState", () => {
    beforeEach(async () => {
      const [acc, out, inbox, resAcc, epoch] = laneSlots(REMOTE) as [string, string, string, string, string];
      const store = (slot: string, value: string) => node.rpc("hardhat_setStorageAt", [GATEWAY, slot, value]);
      await node.rpc("hardhat_setCode", [GATEWAY, "0x00"]);
      await store(acc, id("acc"));
      await store(out, zeroPadValue(toBeHex((4n << 64n) | 7n), 32));
      await store(inbox, zeroPadValue(toBeHex((0xabn << 128n) | (5n << 64n) | 9n), 32));
      await store(resAcc, id("resAcc"));
      await store(epoch, zeroPadValue("0x03", 32));
      await mineBlocks(node, 5);
    });

    const state = {
      acc: id("acc"),
      toSeq: 7n,
      headerInterval: 4n,
      ackSeq: 9n,
      resAcc: id("resAcc"),
      epoch: 3n,
      remoteTag: "0x00000000000000ab",
    };

    it("returns the gateway's lane state, proven against the block's state root [CHAIN-3]", async () => {
      const chain = reader();
      expect(await chain.laneState(GATEWAY, REMOTE, await chain.finalized(signal), signal)).to.deep.equal(state);
    });

    it("returns sequence number 0 if the proof shows that the gateway account does not exist", async () => {
      const chain = reader();
      const absent = await chain.laneState(`0x${"ab".repeat(20)}`, REMOTE, await chain.finalized(signal), signal);
      expect(absent.toSeq).to.equal(0n);
    });

    it("uses another RPC endpoint if one returns an invalid storage proof, has none or hangs", async () => {
      const faults: readonly Fault[] = [{ kind: "wrongProof" }, { kind: "noProofs" }, { kind: "hang" }];
      for (const fault of faults) {
        const chain = reader();
        const block = await chain.finalized(signal);
        proxies[0]?.set(fault);
        expect(await chain.laneState(GATEWAY, REMOTE, block, signal)).to.deep.equal(state);
        proxies[0]?.set();
      }
    });

    it("requests the storage proof by block tag if RPC endpoints serve no proofs by block number", async () => {
      setAll({ kind: "proofsByTagOnly" });
      const chain = reader();
      expect(await chain.laneState(GATEWAY, REMOTE, await chain.finalized(signal), signal)).to.deep.equal(state);
      await rejection(chain.laneState(GATEWAY, REMOTE, await chain.block(1n, signal), signal), "PROOF_UNAVAILABLE");
    });

    it("throws PROOF_INVALID if every storage proof is invalid, and PROOF_UNAVAILABLE if none is served", async () => {
      const chain = reader();
      const block = await chain.finalized(signal);
      setAll({ kind: "wrongProof" });
      await rejection(chain.laneState(GATEWAY, REMOTE, block, signal), "PROOF_INVALID");
      setAll({ kind: "noProofs" });
      const error = await rejection(chain.laneState(GATEWAY, REMOTE, block, signal), "PROOF_UNAVAILABLE");
      for (const { url } of proxies) expect(error.message).to.include(new URL(url).host);
      setAll();
      expect(await chain.laneState(GATEWAY, REMOTE, block, signal)).to.deep.equal(state);
    });

    it("throws a retriable ENDPOINT_UNAVAILABLE, without an alert, if no RPC endpoint responds", async () => {
      const chain = reader();
      const block = await chain.finalized(signal);
      setAll({ kind: "reset" });
      const error = await rejection(chain.laneState(GATEWAY, REMOTE, block, signal), "ENDPOINT_UNAVAILABLE");
      expect([error.alert, error.retriable]).to.deep.equal([false, true]);
    });
  });

  describe("logs", () => {
    let head: bigint;

    beforeEach(async () => {
      await emit(12);
      head = (await reader().finalized(signal)).number;
    });

    it("returns all logs in order, whichever RPC endpoint serves them [CHAIN-4]", async () => {
      for (const attempt of [0, 1, 2, 3]) {
        const logs = await allLogs(reader(), attempt, head);
        expect(logs.map(({ data }) => BigInt(data))).to.deep.equal(
          Array.from({ length: 12 }, (_, index) => BigInt(index)),
        );
      }
    });

    it("queries logs by block hash only if every RPC endpoint rejects queries by block number", async () => {
      setAll({ kind: "logsByHashOnly" });
      expect(await allLogs(reader(), 0, head)).to.have.length(12);
      expect(await allLogs(reader(), 1, head)).to.have.length(12);
      proxies[2]?.set();
      const before = proxies.map((proxy) => proxy.count("eth_getBlockByNumber"));
      const chain = reader();
      await chain.finalized(signal);
      expect(await allLogs(chain, 0, head)).to.have.length(12);
      const headers = proxies.map((proxy, index) => proxy.count("eth_getBlockByNumber") - (before[index] ?? 0));
      expect(Math.max(...headers)).to.be.lessThan(3);
    });

    it("returns to full-size block ranges after an RPC endpoint's temporary limit errors end", async () => {
      await mineBlocks(node, 256);
      const last = (await reader().finalized(signal)).number;
      for (const [message, code] of [
        ["daily request count exceeded, request rate limited", "ENDPOINT_UNAVAILABLE"],
        ["limit exceeded", "LOGS_INCOMPLETE"],
      ] as const) {
        const [endpoint] = proxies as [FaultyEndpoint];
        const chain = reader({ endpoints: [endpoint.url], quorum: 1, logRange: 64 });
        endpoint.set({ kind: "error", method: "eth_getLogs", code: -32005, message });
        await rejection(allLogs(chain, 0, last), code);
        endpoint.set();
        for (let round = 0; round < 2; round++) await allLogs(chain, 0, last);
        const before = endpoint.count("eth_getLogs");
        await allLogs(chain, 0, last);
        expect(endpoint.count("eth_getLogs") - before, message).to.equal(Math.ceil((Number(last) + 1) / 64));
      }
    });

    for (const [omitted, fault] of [
      ["all logs", { kind: "omitLogs" }],
      ["every second log", { kind: "partialLogs" }],
    ] as const) {
      it(`uses another RPC endpoint on the next attempt if one omits ${omitted}`, async () => {
        proxies[0]?.set(fault);
        // However long it takes to answer, no other endpoint is asked instead.
        const unhedgedReader = reader({ hedgeMs: TIMEOUT_MS });
        expect((await allLogs(unhedgedReader, 0, head)).length).to.be.lessThan(12);
        expect(await allLogs(reader(), 1, head)).to.have.length(12);
      });
    }

    for (const [behavior, fault] of [
      ["returns another contract's logs", { kind: "foreignLog" }],
      ["reports that its logs are pruned", { kind: "prunedLogs" }],
    ] as const) {
      it(`switches RPC endpoint immediately if one ${behavior}, and throws LOGS_INCOMPLETE if all do`, async () => {
        proxies[0]?.set(fault);
        expect(await allLogs(reader(), 0, head)).to.have.length(12);
        setAll(fault);
        await rejection(allLogs(reader(), 0, head), "LOGS_INCOMPLETE");
      });
    }

    it("throws ENDPOINT_UNAVAILABLE for a range that extends past the finalized block", async () => {
      await rejection(allLogs(reader(), 0, head + 100n), "ENDPOINT_UNAVAILABLE");
    });
  });

  it("returns the majority's gas estimate or revert, even if the first RPC endpoint always disagrees", async () => {
    const reverting = "0x000000000000000000000000000000000000bad0";
    await node.rpc("hardhat_setCode", [reverting, "0x60006000fd"]);
    const chain = reader({ hedgeMs: TIMEOUT_MS });
    const rejected: Fault = { kind: "error", method: "eth_estimateGas", code: 3, message: "execution reverted" };
    const says = (result: string): Fault => ({ kind: "says", method: "eth_estimateGas", result });
    for (const fault of [rejected, says("0x1"), says("0x1000000")]) {
      proxies[0]?.set(fault);
      expect(await chain.estimateGas({ from: account, to: account, data: "0x" }, signal)).to.equal(TRANSFER_ESTIMATE);
      const estimate = chain.estimateGas({ from: account, to: reverting, data: "0x" }, signal);
      expect(await estimate.catch((error: unknown) => error)).to.be.instanceOf(ContractRevert);
    }
  });

  it("sends calls and gas estimates to a working RPC endpoint, and throws ContractRevert with the revert data", async () => {
    const reverting = "0x000000000000000000000000000000000000bad0";
    // revert(0, 4) with 0xdeadbeef
    await node.rpc("hardhat_setCode", [reverting, "0x63deadbeef60e01b60005260046000fd"]);
    proxies[0]?.set({ kind: "status", status: 500 });
    const chain = reader();
    expect(await chain.call(account, "0x", signal)).to.equal("0x");
    expect(await chain.estimateGas({ from: account, to: account, data: "0x" }, signal)).to.equal(TRANSFER_ESTIMATE);
    const transaction = { from: account, to: reverting, data: "0x" };
    for (const ask of [() => chain.call(reverting, "0x", signal), () => chain.estimateGas(transaction, signal)]) {
      const error = await ask().catch((thrown: unknown) => thrown);
      expect(error).to.include({ name: "ContractRevert", data: "0xdeadbeef" });
    }
  });

  it("reports a call as reverted if its gas limit is too low to start or to finish it", async () => {
    // The code writes one storage slot, which brings the call to about 43,000 gas.
    const writer = "0x000000000000000000000000000000000000570e";
    await node.rpc("hardhat_setCode", [writer, "0x600160005500"]);
    const chain = reader();
    expect(await chain.call(writer, "0x", signal, 50_000n)).to.equal("0x");
    for (const gasLimit of [1_000n, 30_000n]) {
      const error = await chain.call(writer, "0x", signal, gasLimit).catch((thrown: unknown) => thrown);
      expect(error).to.include({ name: "ContractRevert", data: "0x" });
    }
  });

  describe("fromBody: reading the transactions of a block that emitted given logs", () => {
    const emitted = { address: EMITTER, topics: [id("Topic")] };
    const STRANGERS = 20;
    let number: bigint;

    /** Mines one block with two transactions that emit, behind 20 of strangers with 10 kB of zeros each. */
    beforeEach(async () => {
      await node.rpc("evm_setAutomine", [false]);
      const zeros = `0x${"00".repeat(10_000)}`;
      for (let count = 0; count < STRANGERS; count++) {
        await node.rpc("eth_sendTransaction", [{ from: account, to: GATEWAY, data: zeros, gas: "0x30d40" }]);
      }
      await emit(2);
      await node.rpc("evm_setAutomine", [true]);
      number = 6n;
    });

    /** Reads without hedging, so that no other endpoint overtakes the first one and cancels its requests. */
    const callsIn = (accepts: (calls: BlockBody["calls"]) => boolean): Promise<BlockBody["calls"]> =>
      reader({ hedgeMs: TIMEOUT_MS }).fromBody(
        number,
        ({ calls }) => (accepts(calls) ? calls : undefined),
        signal,
        emitted,
      );

    it("fetches only the transactions that emitted the logs, not the rest of the block", async () => {
      const calls = await callsIn(() => true);
      expect(calls.map(({ to }) => to)).to.deep.equal([EMITTER, EMITTER]);
      expect(calls.map(({ from }) => from)).to.deep.equal([account, account]);
      const [asked] = proxies as [FaultyEndpoint];
      expect(Object.fromEntries(asked.calls)).to.deep.equal({
        eth_chainId: 2,
        eth_getBlockByNumber: 1,
        eth_getLogs: 1,
        eth_getTransactionByHash: 2,
      });
      expect(asked.passed).to.be.below(10_000);
    });

    it("fetches the whole block if all RPC endpoints have pruned or omit the logs", async () => {
      for (const fault of ["prunedLogs", "omitLogs"] as const) {
        setAll({ kind: fault });
        const calls = await callsIn(({ length }) => length > 0);
        expect(calls).to.have.length(STRANGERS + 2);
      }
    });

    it("uses the next RPC endpoint if the first omits the logs", async () => {
      proxies[0]?.set({ kind: "omitLogs" });
      expect(await callsIn(({ length }) => length > 0)).to.have.length(2);
    });
  });
});
