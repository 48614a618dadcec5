import { expect } from "chai";
import { AbiCoder, ZeroAddress, dataSlice, id, toQuantity } from "ethers";
import { ContractRevert } from "../../../../runtime/errors";
import type { VerifiedBlock } from "../../../../runtime/ports";
import { EndpointQuorum, type EndpointQuorumOptions } from "../../../../runtime/chain/endpointQuorum";
import type { FollowedEpoch } from "../../../../runtime/chain/finality/validatorSets";
import { BSC_TESTNET_RULES, BscEndpoint } from "../../../../devnet/bsc/endpoint";
import { commandValidators } from "../../../../devnet/bsc/roster";
import { nodeRpc } from "../../../../devnet/nodes/nodes";
import { headerHash, type RpcHeader } from "../../../../protocol/proofs/blockHeader";
import { FaultyEndpoint, type Fault, type Script } from "../../../support/endpoints/faultyEndpoint";
import { codeOf } from "../../../support/expectError";
import { mineBlocks } from "../../../support/endpoints/hardhatNode";
import { until } from "../../../support/until";
import { startInProcessNode, type InProcessNode } from "../../../support/endpoints/inProcessNode";
import { scaled } from "../../../support/operationCount";

const CHAIN_ID = 31_503;
const EPOCH_LENGTH = 20;
const TIMEOUT_MS = 60_000;
const DAY_MS = 86_400_000;
const CONTRACT = "0x0000000000000000000000000000000000ca11ed";
// Returns the slot that the first word names, plus the block's number: SLOAD(CALLDATALOAD(0)) + NUMBER.
const CONTRACT_CODE = "0x6000355443015f5260205ff3";
// Reverts with the first word.
const REVERTING = "0x00000000000000000000000000000000000bad01";
const REVERTING_CODE = "0x5f355f5260205ffd";
// Returns CHAINID, TIMESTAMP, NUMBER, CALLER, ORIGIN, GASPRICE and SELFBALANCE.
const CURIOUS = "0x0000000000000000000000000000000000c0ffee";
const CURIOUS_CODE = "0x465f5242602052436040523360605232608052" + "3a60a0524760c05260e05ff3";

const word = (value: bigint | number): string => AbiCoder.defaultAbiCoder().encode(["uint256"], [value]);

describe("EndpointQuorum: finality from BSC validator votes", () => {
  let node: InProcessNode;
  let endpoint: BscEndpoint;
  let proxies: FaultyEndpoint[];
  let remembered: FollowedEpoch | undefined;
  let signal: AbortSignal;
  let clockAhead: number;

  before(async () => {
    node = await startInProcessNode({ chainId: CHAIN_ID });
  });

  after(() => node.stop());

  beforeEach(async () => {
    await node.rpc("hardhat_reset");
    await node.rpc("hardhat_setCode", [CONTRACT, CONTRACT_CODE]);
    await node.rpc("hardhat_setCode", [REVERTING, REVERTING_CODE]);
    await node.rpc("hardhat_setCode", [CURIOUS, CURIOUS_CODE]);
    await node.rpc("hardhat_setBalance", [CURIOUS, toQuantity(77)]);
    await node.rpc("hardhat_setStorageAt", [CONTRACT, word(7), word(1_000)]);
    const rules = { ...BSC_TESTNET_RULES, epochLength: EPOCH_LENGTH, turnLength: 2, obeys: true };
    endpoint = await BscEndpoint.before(node.client, rules);
    proxies = await Promise.all([1, 2, 3].map(() => FaultyEndpoint.before(endpoint.url)));
    remembered = undefined;
    clockAhead = 0;
    signal = AbortSignal.timeout(TIMEOUT_MS);
  });

  afterEach(async () => {
    await Promise.all(proxies.map((proxy) => proxy.stop()));
    await endpoint.stop();
  });

  const mine = (blocks: number): Promise<void> => mineBlocks(node, blocks);

  async function hashOf(number: number | bigint): Promise<string> {
    const block = await nodeRpc<{ readonly hash: string }>(endpoint.url, "eth_getBlockByNumber", [
      toQuantity(number),
      false,
    ]);
    return block.hash;
  }

  async function reader(
    trusted: number | string = 0,
    options: Partial<EndpointQuorumOptions> = {},
  ): Promise<EndpointQuorum> {
    const trustedBlock = typeof trusted === "string" ? trusted : await hashOf(trusted);
    const memory = {
      load: async () => remembered,
      save: async (epoch: FollowedEpoch) => {
        remembered = epoch;
      },
    };
    return new EndpointQuorum({
      chainId: BigInt(CHAIN_ID),
      endpoints: proxies.map(({ url }) => url),
      quorum: 2,
      timeoutMs: 10_000,
      hedgeMs: 50,
      penaltyMs: 20,
      votes: { trustedBlock, epochLength: EPOCH_LENGTH, memory, clock: { now: () => Date.now() + clockAhead } },
      ...options,
    });
  }

  /** Asks until the answer is this block: an endpoint's answer may count in a later call. */
  async function reaches(number: bigint, chain: EndpointQuorum): Promise<VerifiedBlock> {
    return until(`block ${number} is finalized`, async () => {
      const block = await chain.finalized(signal).catch(() => undefined);
      return block !== undefined && block.number >= number && block;
    });
  }

  const setAll = (...faults: Fault[]): void => proxies.forEach((proxy) => proxy.set(...faults));

  it("returns the block that the votes in the latest header finalize", async () => {
    await mine(10);
    const chain = await reader();
    const { number, hash } = await chain.finalized(signal);
    expect({ number, hash }).to.deep.equal({ number: 8n, hash: await hashOf(8) });
    expect((await chain.block(3n, signal)).hash).to.equal(await hashOf(3));
  });

  it("proves the parent of a final block with one request, by its hash", async () => {
    await mine(10);
    const chain = await reader(0, { endpoints: [proxies[0]!.url], quorum: 1 });
    await chain.finalized(signal);
    const before = proxies[0]!.count("eth_getBlockByNumber");
    expect((await chain.block(7n, signal)).hash).to.equal(await hashOf(7));
    expect(proxies[0]!.count("eth_getBlockByNumber") - before).to.equal(1);
  });

  it("rejects and reports a well-formed header that is not the parent of a final block", async () => {
    await mine(10);
    const events: string[] = [];
    const chain = await reader(0, { observe: ({ kind }) => events.push(kind) });
    await chain.finalized(signal);
    const forge: Script = async (method, [at], truth) => {
      if (method !== "eth_getBlockByNumber" || at !== toQuantity(7)) return truth();
      const header = { ...((await truth()) as RpcHeader), stateRoot: id("another state") };
      return { ...header, hash: headerHash(header) };
    };
    setAll({ kind: "scripted", script: forge });
    expect(await codeOf(chain.block(7n, signal))).to.equal("FINALITY_UNPROVEN");
    expect(events).to.include("endpoint_disagreed");
  });

  it("finds the finalized block when votes arrive late around a BSC epoch change, both while running and after a fresh start", async () => {
    await mine(EPOCH_LENGTH);
    const chain = await reader();
    const running: bigint[] = [];
    const starting: bigint[] = [];
    // The votes for the first epoch's header are three headers late, those for the second two.
    for (const blocks of [0, 1, 1, 1, 1, 1, 16, 1, 1, 1]) {
      if (blocks > 0) await mine(blocks);
      starting.push((await (await reader()).finalized(signal)).number);
      if (starting.length <= 6) running.push((await reaches(starting.at(-1) as bigint, chain)).number);
    }
    expect(starting).to.deep.equal([18n, 18n, 18n, 19n, 19n, 23n, 38n, 39n, 39n, 42n]);
    expect(running).to.deep.equal(starting.slice(0, 6));
    await reaches(42n, chain);
    for (const number of [19n, 20n, 21n, 22n, 39n, 40n, 41n]) {
      expect((await chain.block(number, signal)).hash).to.equal(await hashOf(number));
    }
  });

  it("queries only one RPC endpoint while that endpoint's blocks are recent, and the others once it falls behind", async () => {
    await mine(10);
    const asked = (): number[] => proxies.map((proxy) => proxy.count("eth_getBlockByNumber"));
    // Slow endpoints would be hedged, and a slow machine would make blocks old.
    const timeOf = async (number: number): Promise<number> =>
      1_000 *
      Number((await node.rpc<{ timestamp: string }>("eth_getBlockByNumber", [toQuantity(number), false])).timestamp);
    let now = await timeOf(8);
    const votes = {
      trustedBlock: await hashOf(0),
      epochLength: EPOCH_LENGTH,
      clock: { now: () => now },
      memory: { load: async () => undefined, save: async () => undefined },
    };
    const sparing = await reader(0, { votes, hedgeMs: TIMEOUT_MS });
    await sparing.finalized(signal);
    await until("every endpoint has been asked", () => !asked().includes(0));
    const [, ...others] = asked();
    await mine(1);
    now = await timeOf(9);
    expect((await reaches(9n, sparing)).number).to.equal(9n);
    expect(asked().slice(1)).to.deep.equal(others);

    await node.rpc("evm_increaseTime", [6]);
    await mine(3);
    proxies[0]?.set({ kind: "lag", blocks: 3 });
    now = await timeOf(12);
    expect((await reaches(12n, sparing)).number).to.equal(12n);
  });

  it("rejects a block that all RPC endpoints forge, which an RPC quorum without vote checks would accept [CHAIN-1]", async () => {
    await mine(10);
    const checked = await reader();
    const believing = await reader(0, { votes: undefined });
    setAll({ kind: "forgedHeader" });
    expect((await believing.finalized(signal)).hash).not.to.equal(await hashOf(9));
    expect(await codeOf(checked.finalized(signal))).to.equal("ENDPOINT_UNAVAILABLE");
  });

  it("serves timestamps and logs again as soon as the RPC endpoints stop forging headers", async () => {
    await mine(10);
    const chain = await reader();
    const header = { address: CONTRACT, topics: [], attempt: 0 } as const;
    setAll({ kind: "forgedHeader" }, { kind: "logsByHashOnly" });
    expect(await codeOf(chain.timestampOf(9n, signal))).to.equal("ENDPOINT_UNAVAILABLE");
    setAll({ kind: "logsByHashOnly" });
    await mine(10);
    const { number } = await chain.finalized(signal);
    const block = await nodeRpc<{ readonly timestamp: string }>(endpoint.url, "eth_getBlockByNumber", ["0x12", false]);
    expect(await chain.timestampOf(number, signal)).to.equal(BigInt(block.timestamp));
    expect(await chain.logs({ ...header, from: 1n, to: number }, signal)).to.deep.equal({ logs: [], to: 8n });
  });

  for (const down of [0, 1]) {
    it(`serves calls, timestamps and logs while the ${down === 0 ? "first" : "second"} of two RPC providers is down, although the quorum is two`, async () => {
      await mine(10);
      const chain = await reader(0, { endpoints: proxies.slice(0, 2).map(({ url }) => url) });
      await chain.finalized(signal);
      proxies[down]?.set({ kind: "status", status: 502 });
      await mine(10);
      const block = await reaches(18n, chain);
      expect(await chain.callAt(CONTRACT, word(7), block, signal)).to.equal(word(1_000n + block.number));
      expect(await chain.call(CONTRACT, word(7), signal)).to.equal(word(1_020));
      expect(await chain.timestampOf(12n, signal)).to.be.at.most(block.timestamp);
      const query = { address: CONTRACT, topics: [], from: 1n, to: block.number, attempt: 0 };
      expect(await chain.logs(query, signal)).to.deep.equal({ logs: [], to: block.number });
    });
  }

  it("reports missing votes as the cause if no block is finalized yet", async () => {
    const error = await (await reader()).finalized(signal).catch((thrown: unknown) => thrown);
    expect(error).to.have.nested.property("context.statements[0].said").that.contains("votes");
  });

  it("follows the chain with only one honest RPC endpoint out of three", async () => {
    await mine(10);
    const chain = await reader();
    for (const fault of [{ kind: "forgedHeader" }, { kind: "hang" }, { kind: "lag", blocks: 6 }] satisfies Fault[]) {
      proxies[0]?.set(fault);
      proxies[1]?.set(fault);
      await mine(1);
      const final = BigInt(Number(await node.rpc<string>("eth_blockNumber")) - 2);
      expect((await reaches(final, chain)).hash, fault.kind).to.equal(await hashOf(final));
    }
  });

  it("follows the validator set over many BSC epochs, and resumes from the saved epoch after a restart", async () => {
    const lastEpoch = scaled(16, 50) * EPOCH_LENGTH;
    const final = BigInt(lastEpoch + 3);
    const followed = BigInt(lastEpoch - EPOCH_LENGTH);
    await mine(lastEpoch + 5);
    const trusted = await hashOf(0);
    await (await reader(trusted)).finalized(signal);
    expect(remembered).to.deep.include({ trustedBlock: trusted, number: followed, hash: await hashOf(followed) });

    const asked = (): number => proxies.reduce((sum, proxy) => sum + proxy.count("eth_getBlockByNumber"), 0);
    const before = asked();
    expect((await reaches(final, await reader(trusted))).number).to.equal(final);
    // The head and two headers per epoch of each endpoint: not the headers of all epochs again.
    expect(asked() - before).to.be.at.most(30);
  });

  it("saves a BSC epoch under the block hash that the votes prove, even if RPC endpoints report another hash", async () => {
    await mine(3 * EPOCH_LENGTH + 5);
    const trusted = await hashOf(0);
    for (const fault of [{ kind: "shorterHash" }, { kind: "wrongBlockHash" }] satisfies Fault[]) {
      remembered = undefined;
      const chain = await reader(trusted);
      setAll(fault);
      await codeOf(chain.finalized(signal));
      setAll();
      expect(remembered, fault.kind).to.deep.include({ trustedBlock: trusted, number: 40n, hash: await hashOf(40) });
      expect((await (await reader(trusted)).finalized(signal)).number, fault.kind).to.equal(63n);
    }
  });

  it("returns the block hash that the votes prove, even if RPC endpoints report a truncated hash", async () => {
    await mine(10);
    const chain = await reader();
    await chain.finalized(signal);
    setAll({ kind: "shorterHash" });
    expect((await chain.block(5n, signal)).hash).to.equal(await hashOf(5));
  });

  it("ignores the saved BSC epoch if the operator configures a different trusted block", async () => {
    await mine(3 * EPOCH_LENGTH);
    remembered = { trustedBlock: id("another"), number: 20n, hash: id("invented"), keys: [] };
    expect((await (await reader(EPOCH_LENGTH)).finalized(signal)).number).to.equal(58n);
  });

  it("throws TRUST_EXPIRED, naming the setting to update, if the trusted block is over five days old", async () => {
    await mine(10);
    clockAhead = 6 * DAY_MS;
    const chain = await reader();
    const error = await chain.finalized(signal).catch((thrown: unknown) => thrown);
    expect(error).to.have.property("code", "TRUST_EXPIRED");
    expect(error).to.have.property("alert", true);
    expect(error).to.have.property("message").that.includes("votes.trustedBlock");
  });

  it("throws TRUST_EXPIRED while the local clock makes the current BSC epoch over five days old, then recovers", async () => {
    await mine(10);
    const chain = await reader(0, { endpoints: [endpoint.url], quorum: 1 });
    await chain.finalized(signal);
    await mine(5);
    clockAhead = 6 * DAY_MS;
    expect(await codeOf(chain.finalized(signal))).to.equal("TRUST_EXPIRED");
    expect(await codeOf(chain.block(3n, signal))).to.equal("TRUST_EXPIRED");
    clockAhead = 0;
    expect((await chain.finalized(signal)).number).to.equal(13n);
  });

  it("reads logs by block hash and past timestamps again once RPC endpoints stop forging headers", async () => {
    await mine(10);
    const chain = await reader();
    await chain.finalized(signal);
    const query = { address: CONTRACT, topics: [], from: 1n, to: 8n, attempt: 0 };
    setAll({ kind: "logsByHashOnly" }, { kind: "forgedHeader" });
    await codeOf(chain.logs(query, signal));
    await mine(5);
    setAll({ kind: "logsByHashOnly" });
    await reaches(13n, chain);
    // Block 1 was refused before, so it may be read from its receipts.
    expect(await chain.logs({ ...query, from: 2n }, signal)).to.deep.equal({ logs: [], to: 8n });
    expect((await chain.logs({ ...query, from: 9n, to: 13n }, signal)).to).to.equal(13n);
    expect(await chain.timestampOf(12n, signal)).to.equal((await chain.block(12n, signal)).timestamp);
  });

  it("computes a call's result from state proofs without eth_call, and throws PROOF_INVALID for a bad proof [CHAIN-3]", async () => {
    await mine(10);
    const chain = await reader();
    const block = await chain.finalized(signal);
    setAll({ kind: "error", method: "eth_call", code: -32_000, message: "asked to call" });
    expect(BigInt(await chain.callAt(CONTRACT, word(7), block, signal))).to.equal(1_000n + block.number);
    expect(BigInt(await chain.callAt(CONTRACT, word(8), block, signal))).to.equal(block.number);
    expect(await chain.codeAt(CONTRACT, block, signal)).to.equal(CONTRACT_CODE);
    expect(await chain.codeAt("0x000000000000000000000000000000000000dead", block, signal)).to.equal("0x");
    const reverted = await chain.callAt(REVERTING, word(5), block, signal).catch((thrown: unknown) => thrown);
    expect(reverted).to.be.instanceOf(ContractRevert).with.property("data", word(5));
    setAll({ kind: "wrongProof" });
    expect(await codeOf(chain.callAt(CONTRACT, word(9), block, signal))).to.equal("PROOF_INVALID");
  });

  describe("callAt: repeating a contract call at a later block", () => {
    const OTHER = "0x00000000000000000000000000000000000007e4";
    /** Returns the word that these instructions leave on the stack. */
    const returning = (instructions: string): string => `0x${instructions}5f5260205ff3`;
    const CHANGES: Readonly<Record<string, readonly [code: string, method?: string, params?: readonly string[]]>> = {
      "a storage slot": [returning("600754"), "hardhat_setStorageAt", [CONTRACT, word(7), word(5)]],
      "its balance": [returning("47"), "hardhat_setBalance", [CONTRACT, "0x5"]],
      "its code": [returning("6001"), "hardhat_setCode", [CONTRACT, returning("6005")]],
      "another account's balance": [returning("6107e431"), "hardhat_setBalance", [OTHER, "0x5"]],
      "another account's code": [returning("6107e43b"), "hardhat_setCode", [OTHER, "0x5f5f"]],
      "the block number": [returning("43")],
      "the block timestamp": [returning("42"), "evm_increaseTime", ["0x10"]],
    };

    for (const [changed, [code, method, params]] of Object.entries(CHANGES)) {
      it(`returns a fresh result if the contract reads ${changed} and that value has changed`, async () => {
        await node.rpc("hardhat_setCode", [CONTRACT, code]);
        await mine(10);
        const chain = await reader();
        const first = await chain.finalized(signal);
        const before = await chain.callAt(CONTRACT, "0x", first, signal);
        if (method !== undefined) await node.rpc(method, params);
        await mine(10);
        const later = await reaches(first.number + 10n, chain);
        const after = await node.rpc<string>("eth_call", [{ to: CONTRACT, data: "0x" }, toQuantity(later.number)]);
        expect(after).not.to.equal(before);
        expect(await chain.callAt(CONTRACT, "0x", later, signal)).to.equal(after);
        expect(await chain.callAt(CONTRACT, "0x", first, signal)).to.equal(before);
      });
    }

    it("throws PROOF_INVALID instead of reusing the earlier result if the new proof is invalid", async () => {
      await node.rpc("hardhat_setCode", [CONTRACT, returning("600754")]);
      await mine(10);
      const chain = await reader();
      const block = await chain.finalized(signal);
      await chain.callAt(CONTRACT, "0x", block, signal);
      await mine(10);
      const later = await reaches(block.number + 10n, chain);
      setAll({ kind: "wrongProof" });
      expect(await codeOf(chain.callAt(CONTRACT, "0x", later, signal))).to.equal("PROOF_INVALID");
    });
  });

  it("runs a call on the newest finalized state if nodes have pruned the requested state, even if one endpoint sends a bad proof", async () => {
    await mine(10);
    const chain = await reader();
    const block = await chain.finalized(signal);
    await mine(BSC_TESTNET_RULES.retainedStates + 10);
    const { number } = await reaches(146n, chain);
    proxies[0]?.set({ kind: "says", method: "eth_getProof", result: { accountProof: ["0xc0"], storageProof: [] } });
    expect(BigInt(await chain.callAt(CONTRACT, word(7), block, signal))).to.equal(1_000n + number);
  });

  it("reads zero from a storage slot that was explicitly set to zero, which anvil keeps in its trie", async () => {
    await node.rpc("hardhat_setStorageAt", [CONTRACT, word(7), word(0)]);
    await mine(10);
    const chain = await reader();
    const block = await chain.finalized(signal);
    expect(BigInt(await chain.callAt(CONTRACT, word(7), block, signal))).to.equal(block.number);
  });

  it("gives a locally executed call the same chain ID, block, caller and balance as eth_call", async () => {
    await mine(10);
    const chain = await reader();
    const block = await chain.finalized(signal);
    const seen = await chain.callAt(CURIOUS, "0x", block, signal);
    expect(seen).to.equal(
      await nodeRpc(endpoint.url, "eth_call", [
        { from: ZeroAddress, to: CURIOUS, data: "0x" },
        toQuantity(block.number),
      ]),
    );
    expect(BigInt(dataSlice(seen, 0, 32))).to.equal(BigInt(CHAIN_ID));
    expect(BigInt(dataSlice(seen, 192, 224))).to.equal(77n);
  });

  describe("after BSC validators stop voting for a while", () => {
    /** Mines two epochs without votes. Voting resumes with the validators from `first` on. */
    async function pause(first = 0): Promise<void> {
      await commandValidators(node, { first, offline: 2 });
      await mine(2 * EPOCH_LENGTH + 5);
      await commandValidators(node, { offline: 0 });
      await mine(5);
    }
    const single = (): Promise<EndpointQuorum> => reader(0, { endpoints: [proxies[0]?.url as string], quorum: 1 });

    it("finds the finalized block again, whether it kept running or restarted from a state saved before or after the pause [CHAIN-11]", async () => {
      await mine(EPOCH_LENGTH + 5);
      const running = await reader();
      await running.finalized(signal);
      const beforePause = remembered;
      await pause();
      expect((await reaches(73n, running)).hash).to.equal(await hashOf(73));
      expect(remembered).to.deep.include({ number: 60n, hash: await hashOf(60) });
      expect((await (await single()).finalized(signal)).number).to.equal(73n);
      remembered = beforePause;
      expect((await (await single()).finalized(signal)).number).to.equal(73n);

      await mine(EPOCH_LENGTH);
      await reaches(93n, running);
      expect((await running.block(70n, signal)).hash).to.equal(await hashOf(70));
      const { timestamp } = await node.rpc<{ timestamp: string }>("eth_getBlockByNumber", [toQuantity(45), false]);
      expect(await running.timestampOf(45n, signal)).to.equal(BigInt(timestamp));
    });

    it("finds the finalized block again if votes were missing only around a validator set change", async () => {
      await mine(EPOCH_LENGTH - 4);
      await commandValidators(node, { offline: 2 });
      await mine(14);
      await commandValidators(node, { offline: 0 });
      await mine(6);
      expect((await (await single()).finalized(signal)).number).to.equal(BigInt(EPOCH_LENGTH + 14));
    });

    it("accepts a new validator set that brings back a validator key that it last saw before a restart", async () => {
      await commandValidators(node, { first: 1 });
      await mine(3 * EPOCH_LENGTH + 5);
      await (await single()).finalized(signal);
      await pause(0);
      expect((await (await single()).finalized(signal)).number).to.equal(113n);
    });

    it("raises a TRUST_EXPIRED alert if half of the validator set changed, until the operator configures a new trusted block", async () => {
      await mine(5);
      await pause(2);
      const error = await (await reader()).finalized(signal).catch((thrown: unknown) => thrown);
      expect(error).to.include({ code: "TRUST_EXPIRED", alert: true });
      expect(remembered).to.equal(undefined);
      expect((await (await reader(2 * EPOCH_LENGTH)).finalized(signal)).number).to.equal(53n);
    });

    it("still proves the blocks of a BSC epoch whose votes two RPC endpoints withhold, if a third endpoint serves them", async () => {
      await mine(3 * EPOCH_LENGTH + 10);
      const withholding: Script = async (method, [block], truth) =>
        method === "eth_getBlockByNumber" && Number(block) > EPOCH_LENGTH && Number(block) < 2 * EPOCH_LENGTH
          ? { ...((await truth()) as RpcHeader), extraData: `0x${"00".repeat(97)}` }
          : truth();
      setAll({ kind: "scripted", script: withholding });
      // The honest endpoint never reports its latest block, so the others always get to the recovery first.
      proxies[2]?.set({ kind: "scripted", script: async (_, [block], truth) => (block === "latest" ? null : truth()) });
      const chain = await reader();
      await reaches(68n, chain);
      expect((await chain.block(30n, signal)).hash).to.equal(await hashOf(30));
    });

    it("throws TRUST_EXPIRED instead of resuming if the configured trusted block is over five days old", async () => {
      await mine(5);
      await pause();
      clockAhead = 6 * DAY_MS;
      expect(await codeOf((await single()).finalized(signal))).to.equal("TRUST_EXPIRED");
    });

    it("rejects a forged BSC epoch header that lists the real validator keys but is not an ancestor of the finalized block", async () => {
      await mine(5);
      await pause();
      const script: Script = async (_, [block], truth) => {
        if (block !== toQuantity(40)) return truth();
        const forged = { ...((await truth()) as RpcHeader), timestamp: toQuantity(2 ** 40) };
        return { ...forged, hash: headerHash(forged) };
      };
      setAll({ kind: "scripted", script });
      expect(await codeOf((await single()).finalized(signal))).to.equal("ENDPOINT_UNAVAILABLE");
      expect(remembered).to.equal(undefined);
    });
  });

  describe("at a hard fork", () => {
    /** Headers get a field that the block's hash covers but this version does not know. */
    const unknownField: Fault = {
      kind: "scripted",
      script: async (method, _, truth) =>
        method.startsWith("eth_getBlockBy")
          ? { ...((await truth()) as RpcHeader), requestsHash: undefined, futureRoot: id("root") }
          : truth(),
    };

    it("follows new header fields, a longer vote interval and a longer epoch [CHAIN-12]", async () => {
      const time = Math.floor(Date.now() / 1_000) + 600;
      const fork = { name: "Test", time, epochLength: 2 * EPOCH_LENGTH, voteInterval: 2, hasAmsterdamFields: true };
      await endpoint.stop();
      const rules = { ...BSC_TESTNET_RULES, epochLength: EPOCH_LENGTH, turnLength: 4, fork };
      endpoint = await BscEndpoint.before(node.client, rules);
      const memory = { load: async () => undefined, save: async () => undefined };
      const votes = { trustedBlock: await hashOf(0), epochLength: EPOCH_LENGTH, memory, clock: { now: Date.now } };
      const [updated, outdated] = (await Promise.all(
        [[fork], []].map((forks) => reader(0, { endpoints: [endpoint.url], quorum: 1, votes: { ...votes, forks } })),
      )) as [EndpointQuorum, EndpointQuorum];
      await mine(39);
      expect((await outdated.finalized(signal)).number).to.equal(37n);
      // Block 40 belongs to the fork but its parent does not, so block 60 still announces a set, and block 100 does not.
      await node.rpc("evm_setNextBlockTimestamp", [time]);
      await mine(10);
      await commandValidators(node, { first: 10 });
      await mine(64);
      expect((await updated.finalized(signal)).number).to.equal(108n);
      for (const number of [38n, 39n, 40n, 41n, 60n, 75n, 100n]) {
        expect((await updated.block(number, signal)).hash).to.equal(await hashOf(number));
      }
      expect((await outdated.finalized(signal)).number).to.equal(37n);
    });

    it("suggests a software update if headers have unknown fields, both with vote checks and with an RPC quorum", async () => {
      await mine(10);
      const started = await reader();
      await started.finalized(signal);
      setAll(unknownField);
      await mine(2 * EPOCH_LENGTH);
      for (const chain of [started, await reader(), await reader(0, { votes: undefined })]) {
        const error = await chain.finalized(signal).catch((thrown: unknown) => thrown);
        expect(error).to.include({ code: "HEADER_HASH_MISMATCH", alert: true });
        expect(error).to.have.property("message").that.includes("futureRoot").and.includes("update this program");
      }
    });

    it("keeps working if some RPC endpoints invent header fields while enough honest ones remain", async () => {
      await mine(10);
      proxies[0]?.set(unknownField);
      expect((await (await reader(0, { votes: undefined })).finalized(signal)).hash).to.equal(await hashOf(9));
      proxies[1]?.set(unknownField);
      expect((await (await reader()).finalized(signal)).hash).to.equal(await hashOf(8));
    });
  });

  it("throws FINALITY_UNPROVEN for a block before the configured trusted block, but reads its timestamp from an RPC quorum", async () => {
    await mine(3 * EPOCH_LENGTH);
    const chain = await reader(2 * EPOCH_LENGTH);
    expect(await codeOf(chain.block(5n, signal))).to.equal("FINALITY_UNPROVEN");
    proxies[0]?.set({ kind: "forgedHeader" });
    const { timestamp } = await (await reader()).block(5n, signal);
    expect(await chain.timestampOf(5n, signal)).to.equal(timestamp);
  });
});
