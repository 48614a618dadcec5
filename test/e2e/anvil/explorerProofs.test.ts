import { readFileSync } from "node:fs";
import { expect } from "chai";
import { HDNodeWallet, ZeroHash, concat, dataSlice, decodeRlp, encodeRlp, getBytes, hexlify } from "ethers";
import { commandValidators } from "../../../devnet/bsc/roster";
import { headerHash, type RpcHeader } from "../../../protocol/proofs/blockHeader";
import { rotationDigest } from "../../../protocol/crosschain/header";
import type {
  Evidence,
  IndexedBatch,
  IndexedEvent,
  Page,
  Replay,
  WholeMessage,
} from "../../../protocol/api/indexerApi";
import { BLOB_BYTES, SLOTS_PER_BLOB, encodeBlobs } from "../../../protocol/layer2/batches/blobs";
import { interoperableAddress } from "../../../protocol/crosschain/message";
import { HALT_LOOKAHEAD_SECONDS, ROLLUP_SLOT } from "../../../protocol/layer2/rollupStorage";
import { encodeTransaction } from "../../../protocol/layer2/transactions/transactions";
import { createKzg, type BlobKzg } from "../../../relayer/layer2/kzg/kzg";
import type { BurstSenderMock } from "../../../typechain-types";
import {
  Lie,
  Unavailable,
  type Finding,
  type Part,
  type Prover,
  type Trust,
  type Verdict,
} from "../../../web/src/features/explorer/proof/proof";
import { proveMessage } from "../../../web/src/features/explorer/proof/proveMessage";
import { proveChain } from "../../../web/src/features/explorer/proof/provenChain";
import { replayBatch } from "../../../web/src/features/explorer/proof/replayBatch";
import { serverProver } from "../../../web/src/features/explorer/proof/serverProver";
import { mined } from "../../../sdk/chain/mined";
import { ATTRIBUTE, PAYLOAD, deploy, signDigest, signRotation } from "../../support/contracts/crosschain";
import { FaultyEndpoint } from "../../support/endpoints/faultyEndpoint";
import {
  DELIVERER,
  EPOCH_LENGTH,
  addressOf,
  startIndexerScene,
  type IndexerScene,
} from "../../support/scenes/indexerScene";
import { player } from "../../support/layer2/ledger";
import { postPlayedBatches } from "../../support/layer2/playedBatch";
import { Layer2, bodyOf, commit } from "../../support/layer2/rollup";
import { runIndexer } from "../../support/scenes/runningIndexer";
import { until } from "../../support/until";

/** Changes that a lying server makes to its answers, in place. */
interface Lies {
  readonly message?: (message: WholeMessage) => unknown;
  readonly evidence?: (evidence: Evidence) => unknown;
  readonly batch?: (batch: IndexedBatch) => unknown;
  readonly replay?: (replay: Replay) => unknown;
  readonly eth_getBlockByNumber?: (response: { result: RpcHeader }, chainId: number) => unknown;
  readonly eth_getProof?: (response: { result: { storageProof: { proof: string[] }[] } }, chainId: number) => unknown;
  readonly eth_getCode?: (response: { result: string }) => unknown;
}

/** Changes the last digit. */
const changed = (hex: string): string => hex.slice(0, -1) + (hex.endsWith("0") ? "1" : "0");
const noTrust = (): Trust => ({ validators: {}, signers: {} });
/** The chain away has no votes, and nobody has compared the validators of home. */
const CONSISTENT = { kind: "consistent" };
const PHRASE = "test test test test test test test test test test test junk";

describe("Explorer: in-browser verification of indexer data", () => {
  let scene: IndexerScene;
  let first: string;
  let findings: Finding[];

  function proverOf(lies: Lies = {}, trust = noTrust(), origin = scene.indexer.url): Prover {
    findings = [];
    const chains = [scene.home, scene.remote].map(({ chainId, gateway }) => ({
      chainId,
      name: `${chainId}`,
      gateway: `${gateway.target}`,
    }));
    const site = { chainId: 31_337, rollup: `${scene.layer2.fixture.rollup.target}`, chains };
    const honest = serverProver(
      { origin, fetcher: fetch },
      { site, trust, report: (finding) => findings.push(finding) },
    );
    async function ask(path: string, body?: object): Promise<unknown> {
      const response = await honest.ask(path, body);
      const name = (body && "method" in body ? body.method : path.split("/").at(-1)) as keyof Lies;
      if ((response as { result?: unknown }).result !== null) {
        lies[name]?.(response as never, Number(path.split("/")[2]));
      }
      return response;
    }
    return { ...honest, ask, pause: () => scene.home.mine(1) };
  }
  async function prove(id: string, lies: Lies = {}, trust = noTrust()): Promise<Verdict> {
    const message = await scene.message(id);
    lies.message?.(message);
    return proveMessage(proverOf(lies, trust), message);
  }
  const checked = () => findings.flatMap((finding) => (finding.kind === "checked" ? [finding.text.split(":")[0]] : []));
  const start = () => findings.find(({ kind }) => kind === "start");

  before(async () => {
    scene = await startIndexerScene();
    first = await scene.exchange(DELIVERER, 7n);
    await scene.send(scene.home);
    await scene.deliver(await scene.send(scene.home, PAYLOAD.revert, [ATTRIBUTE.gasLimit(0x20000n)]), scene.home);
  });
  after(() => scene.stop());

  it("verifies executed, failed and pending messages in both directions, and lists the remaining trust assumptions", async () => {
    expect(await prove(first)).to.deep.equal(CONSISTENT);
    expect(checked()).to.deep.equal(["Votes", "Hash chain", "Signer set", "Signatures", "Storage"]);
    expect(start()).to.include({ chainId: 31_337, isRemembered: false });
    expect(findings.filter(({ kind }) => kind === "trusted")).to.have.length(2);
    expect(await prove(await scene.lastId(scene.home))).to.deep.equal(CONSISTENT);
    const back = await scene.send(scene.remote);
    await scene.settle();
    expect(await prove(back)).to.deep.equal(CONSISTENT);
    expect(checked()).to.deep.equal(["Votes", "Hash chain", "Storage"]);
    const { delivered } = await scene.message(first);
    expect(
      await prove(back, { message: (message) => Object.assign(message, { status: "executed", delivered }) }),
    ).to.include({ part: "result" });
    expect(await prove(back, { message: (message) => Object.assign(message, { acknowledged: delivered }) })).to.include(
      { kind: "unavailable" },
    );
    await scene.deliver(back, scene.remote);
    expect(await prove(back)).to.deep.equal(CONSISTENT);
  });

  it("detects a server that reports a failed message as refunded (reclaimed) although the message does not allow refunds", async () => {
    const failed = await scene.lastId(scene.home);
    expect(
      await prove(failed, {
        message: (message) => {
          message.status = "reclaimed";
        },
      }),
    ).to.include({
      part: "result",
    });
  });

  it("detects a server that reports a gas limit of 0x20000 as decimal 20000", async () => {
    const lies: Lies = { message: (message) => Object.assign(message, { gasLimit: "20000" }) };
    expect(await prove(await scene.lastId(scene.home), lies)).to.include({ part: "format" });
  });

  it("stops accepting a block as proof of current state after ten minutes on a chain with finality votes, or an hour on other chains", async () => {
    const id = await scene.send(scene.remote);
    await scene.settle();
    const waiting = await scene.message(id);
    const old = await scene.indexer.get<Evidence>(`/messages/${id}/evidence`);
    await scene.deliver(id, scene.remote);
    const stale = proverOf({ evidence: (evidence) => Object.assign(evidence, old) });
    const source = await proveChain(stale, old.source);
    const target = await proveChain(stale, old.target);
    expect(await proveMessage({ ...stale, now: target.time + 600 }, waiting)).to.deep.equal(CONSISTENT);
    expect(await proveMessage({ ...stale, now: target.time + 601 }, waiting)).to.include({ kind: "unavailable" });
    const withoutVotes = (age: number) =>
      proveChain({ ...stale, now: source.time + age }, old.source).catch((error: unknown) => error);
    expect(await withoutVotes(3_600)).to.include({ block: old.source.block });
    expect(await withoutVotes(3_601)).to.be.instanceOf(Unavailable);
  });

  it("detects a server that supplies BSC-style finality votes for a public chain that is known to have none", async () => {
    const { source } = await scene.indexer.get<Evidence>(`/messages/${first}/evidence`);
    const honest = proverOf();
    const ask: Prover["ask"] = (path, body) => honest.ask(path.replace("/204/", "/31337/"), body);
    const site = { ...honest.site, chains: [{ ...source, chainId: 204 }] };
    expect(await proveChain({ ...honest, site, ask }, { ...source, chainId: 204 }).catch((error: unknown) => error))
      .to.be.instanceOf(Lie)
      .and.include({ part: "votes" });
  });

  it("records the time of the first verification as the start of its trust in a BSC validator set, not a later block timestamp", async () => {
    const { source } = await scene.indexer.get<Evidence>(`/messages/${first}/evidence`);
    const trust = noTrust();
    const early = Math.floor(Date.now() / 1_000) - 86_400;
    for (const now of [early, early + 3_600]) {
      await proveChain({ ...proverOf({}, trust), now }, source);
      expect(trust.validators[31_337]?.time).to.equal(early);
    }
  });

  const withVotes = (bits: string): Lies => ({
    eth_getBlockByNumber(response, chainId) {
      const { extraData, number } = response.result as { extraData: string; number: string };
      if (chainId !== 31_337 || Number(number) % EPOCH_LENGTH === 0) return;
      const votes = dataSlice(extraData, 32, -65);
      if (votes === "0x") return;
      const [, ...rest] = decodeRlp(votes);
      response.result = {
        ...response.result,
        extraData: concat([dataSlice(extraData, 0, 32), encodeRlp([bits, ...rest]), dataSlice(extraData, -65)]),
      };
    },
  });
  const withStorage = (wanted: number): Lies => ({
    eth_getProof: ({ result }, chainId) =>
      chainId === wanted && result.storageProof.map(({ proof }) => proof.push(changed(proof.pop()!))),
  });
  const LIES: readonly (readonly [string, Part, Lies])[] = [
    [
      "an invalid signature",
      "signatures",
      {
        evidence: ({ signed }) => {
          signed!.signatures[0]!.signature = changed(signed!.signatures[0]!.signature);
        },
      },
    ],
    [
      "a signature counted twice",
      "signatures",
      {
        evidence: ({ signed }) => {
          signed!.signatures[0] = signed!.signatures[1]!;
        },
      },
    ],
    ["too few signatures", "signatures", { evidence: ({ signed }) => signed!.signatures.pop() }],
    [
      "an altered payload",
      "hash chain",
      { message: (message) => Object.assign(message, { payload: "0x", transfer: undefined }) },
    ],
    [
      "an altered transfer amount",
      "hash chain",
      {
        message: ({ transfer }) => {
          transfer!.amount = "8";
        },
      },
    ],
    [
      "a hex digit moved from the recipient address to the amount",
      "format",
      {
        message: ({ transfer }) =>
          Object.assign(transfer!, { to: DELIVERER.slice(0, -1), amount: `${(10n << 96n) + 7n}` }),
      },
    ],
    [
      "the same chain as source and target",
      "subject",
      {
        evidence: (evidence) => {
          evidence.target = evidence.source;
        },
      },
    ],
    [
      "a wrong source gateway address",
      "subject",
      {
        evidence: ({ source }) => {
          source.gateway = DELIVERER;
        },
      },
    ],
    [
      "a wrong target gateway address",
      "subject",
      {
        evidence: ({ target }) => {
          target.gateway = DELIVERER;
        },
      },
    ],
    ["a message omitted from the hash chain", "hash chain", { evidence: ({ leavesAfter }) => leavesAfter.shift() }],
    [
      "a replaced member of the signer set",
      "signer set",
      {
        evidence: ({ signed }) => {
          signed!.members[3] = DELIVERER;
        },
      },
    ],
    [
      "altered bytecode of the contract that stores the signer set",
      "storage",
      {
        eth_getCode: (response) => {
          response.result = changed(response.result);
        },
      },
    ],
    ["an altered storage proof from the source chain", "storage", withStorage(31_337)],
    ["an altered storage proof from the target chain", "storage", withStorage(31_338)],
    [
      "an executed message reported as failed",
      "result",
      {
        message: (message) => {
          message.status = "failed";
        },
      },
    ],
    [
      "a wrong payout address for the deliverer",
      "result",
      {
        message: ({ delivered }) => {
          delivered!.payout = changed(DELIVERER);
        },
      },
    ],
    ["too few BSC finality votes", "votes", withVotes("0x03")],
    ["BSC finality votes attributed to the wrong validators", "votes", withVotes("0x07")],
    [
      "a forged block header with a matching hash",
      "block",
      {
        eth_getBlockByNumber(response, chainId) {
          // The first epoch header is trusted by its hash; only the votes refute a later block.
          if (chainId !== 31_337 || start() === undefined) return;
          const header = { ...response.result, stateRoot: ZeroHash };
          response.result = { ...header, hash: headerHash(header) };
        },
      },
    ],
    [
      "an altered block header from a chain without finality votes",
      "block",
      {
        eth_getBlockByNumber: (response, chainId) => {
          if (chainId === 31_338) response.result = { ...response.result, stateRoot: ZeroHash };
        },
      },
    ],
  ];
  for (const [lie, part, lies] of LIES) {
    it(`detects a tampered server response for a message: ${lie}`, async () =>
      expect(await prove(first, lies)).to.include({ kind: "lie", part }));
  }

  it('returns the verdict "unavailable" if the RPC endpoint does not support eth_getProof', async () => {
    const endpoint = await FaultyEndpoint.before(scene.remote.node.url);
    endpoint.set({ kind: "noProofs" });
    const indexer = await runIndexer([scene.chains[0], { ...scene.chains[1], rpcUrls: [endpoint.url] }]);
    await scene.settle(indexer);
    const verdict = await proveMessage(proverOf({}, noTrust(), indexer.url), await scene.message(first));
    await indexer.stop();
    await endpoint.stop();
    expect(verdict).to.include({ kind: "unavailable" }).and.property("text").to.contain("eth_getProof");
  });

  it("verifies BSC validator set changes starting from the set saved in the browser, unless that set is over five days old", async () => {
    const trust = noTrust();
    await prove(first, {}, trust);
    const before = structuredClone(trust);
    await commandValidators(scene.home.node, { first: 10 });
    await scene.home.mine(3 * EPOCH_LENGTH);
    await scene.settle();
    expect(await prove(first, {}, trust)).to.deep.equal(CONSISTENT);
    const set = before.validators[31_337]!;
    expect(start()).to.deep.include({ isRemembered: true, set });
    expect(trust.validators[31_337]?.number).to.be.at.least(set.number + 3 * EPOCH_LENGTH);
    expect(
      await prove(
        first,
        {
          evidence: ({ source }) => {
            source.votes!.hash = ZeroHash;
          },
        },
        before,
      ),
    ).to.include({
      part: "votes",
    });
    expect(await prove(first, { evidence: ({ source }) => delete source.votes }, trust)).to.include({ part: "votes" });
    expect(
      await prove(first, {}, { signers: {}, validators: { 31_337: { ...set, time: set.time - 6 * 86_400 } } }),
    ).to.deep.equal(CONSISTENT);
    expect(start()).to.include({ isRemembered: false });
    expect(await proveMessage({ ...proverOf(), now: set.time + 6 * 86_400 }, await scene.message(first))).to.include({
      kind: "unavailable",
    });
  });

  it("verifies a remote chain's new signer set through rotation signatures from the previously trusted set", async () => {
    const { home, remote } = scene;
    const trust = noTrust();
    await prove(first, {}, trust);
    const rotation = {
      epoch: 2n,
      validUntil: BigInt(Math.floor(Date.now() / 1_000) + 86_400),
      signers: home.wallets.map(({ address }) => address),
    };
    for (const { gateway, target, wallets } of [home, remote]) {
      const { signers, signatures } = signRotation(wallets, rotation, target);
      await mined(gateway.rotate(rotation, signers, signatures));
    }
    const id = await scene.send(remote);
    await scene.deliver(id, remote);
    expect(await prove(id, {}, trust)).to.include({ kind: "unavailable" });
    const { target } = remote;
    scene.published.rotations.push(
      ...home.wallets.map((wallet) => ({
        rotation,
        target,
        signer: wallet.address,
        signature: signDigest(wallet, rotationDigest(rotation, target)),
      })),
    );
    expect(await prove(id, {}, trust)).to.deep.equal(CONSISTENT);
    expect(checked()).to.include("Signer epochs");
    const unlinked = () =>
      findings.filter((each) => each.kind === "trusted" && each.text.includes("not checked against"));
    expect(unlinked()).to.have.length(0);
    expect(
      await prove(first, {}, { ...trust, signers: { 31_338: { ...trust.signers[31_338]!, epoch: 2 } } }),
    ).to.deep.equal(CONSISTENT);
    expect(unlinked()).to.have.length(1);
    trust.signers[31_338] = { ...trust.signers[31_338]!, signers: [DELIVERER] };
    expect(
      await prove(
        id,
        {
          evidence: ({ source }) => {
            source.hasRegistry = true;
          },
        },
        trust,
      ),
    ).to.include({
      part: "signer set",
    });
  });

  it("verifies an old message against the next checkpoint, a hash that the gateway stores every 256 messages", async () => {
    const { home } = scene;
    const burst = await deploy<BurstSenderMock>("BurstSenderMock", [], home.admin);
    await mined(
      burst.send(home.gateway, interoperableAddress(31_338n, DELIVERER), "0x", [ATTRIBUTE.gasLimit(1n)], 260),
    );
    const last = await scene.lastId(home);
    await until("the last message is delivered", async () => {
      await scene.deliver(last, home);
      return (await scene.message(last)).status !== "sent";
    });
    expect((await scene.indexer.get<Evidence>(`/messages/${first}/evidence`)).leavesAfter).to.have.length(255);
    for (const id of [first, `${first.slice(0, -3)}100`, `${first.slice(0, -3)}101`]) {
      expect(await prove(id)).to.deep.equal(CONSISTENT);
    }
  });

  describe("rollup batches", () => {
    let hashes: string[];
    async function replay(hash: string, lies: Lies = {}, trust = noTrust()): Promise<Verdict> {
      await scene.settle();
      const batch = await scene.indexer.until<IndexedBatch>(
        "the batch is executed",
        `/batches/${hash}`,
        ({ execution }) => execution,
      );
      lies.batch?.(batch);
      return replayBatch(proverOf(lies, trust), batch);
    }
    before(async () => {
      hashes = (await postPlayedBatches(scene.layer2)).map(({ hash }) => hash);
    });

    it("uses the same storage slots and the same MAX_CLOCK_LAG constant as the Rollup contract", async () => {
      const { Rollup } = JSON.parse(readFileSync("tools/snapshots/layout.json", "utf8")) as Record<string, string[]>;
      for (const [name, slot] of Object.entries(ROLLUP_SLOT)) {
        expect(Rollup?.join("|")).to.contain(`|${slot}:0 ${name}:`);
      }
      expect(await scene.layer2.fixture.rollup.MAX_CLOCK_LAG()).to.equal(HALT_LOOKAHEAD_SECONDS);
    });

    it("re-executes batches with deposits, games and withdrawals, and finds them consistent", async () => {
      for (const hash of hashes) expect(await replay(hash)).to.deep.equal(CONSISTENT);
      expect(checked()).to.deep.equal(["Votes", "Batch", "Inputs", "Execution"]);
    });

    it("labels a valid batch as proven if the user has manually confirmed the BSC validator set, and only as consistent otherwise", async () => {
      const trust = noTrust();
      for (const hash of hashes) expect(await replay(hash, {}, trust)).to.deep.equal(CONSISTENT);
      trust.validators[31_337] = { ...trust.validators[31_337]!, isCompared: true };
      await scene.home.mine(2 * EPOCH_LENGTH);
      for (const hash of hashes) expect(await replay(hash, {}, trust)).to.deep.equal({ kind: "true" });
      expect(await prove(first, {}, trust)).to.deep.equal(CONSISTENT);
      trust.validators[31_337] = { ...trust.validators[31_337], time: 0 };
      expect(await replay(hashes[0]!, {}, trust)).to.deep.equal(CONSISTENT);
    });

    const elsewhere = (chainId: unknown): Lies => ({
      replay: ({ anchor }) => Object.assign(anchor, { chainId, name: "BSC", votes: undefined }),
    });
    const BATCH_LIES: readonly (readonly [string, number, Part, Lies])[] = [
      [
        "an altered transaction",
        1,
        "batch",
        {
          replay: ({ segments }) => {
            segments[0]!.body = changed(segments[0]!.body);
          },
        },
      ],
      ["a chain ID in hex, which would bypass the stored validator set", 1, "format", elsewhere("0x7a69")],
      ["a chain that is not in the site's configuration", 0, "subject", elsewhere(560)],
      [
        "a configured chain that does not host the rollup",
        0,
        "subject",
        {
          replay: ({ anchor }) =>
            Object.assign(anchor, {
              chainId: 31_338,
              gateway: addressOf(scene.remote.gateway),
              block: 1,
              votes: undefined,
            }),
        },
      ],
      [
        "a wrong rollup contract address",
        1,
        "subject",
        {
          replay: (data) => {
            data.rollup = DELIVERER;
          },
        },
      ],
      [
        "a wrong parent state root",
        1,
        "batch",
        {
          replay: ({ parent }) => {
            parent.state.root = ZeroHash;
          },
        },
      ],
      [
        "a timestamp that overflows 64 bits",
        1,
        "batch",
        {
          replay: ({ batch }) => {
            batch.time = `${BigInt(batch.time) + 2n ** 64n}`;
          },
        },
      ],
      [
        "an altered state tree leaf",
        1,
        "inputs",
        {
          replay: ({ leaves }) => {
            leaves[1]!.bytes = changed(leaves[1]!.bytes);
          },
        },
      ],
      [
        "a displayed transaction count that is one too high",
        1,
        "batch",
        { batch: ({ execution }) => execution!.transactions++ },
      ],
      ["a wrong displayed batch number", 1, "batch", { batch: (batch) => batch.number++ }],
      [
        "a wrong displayed state root",
        1,
        "batch",
        {
          batch: ({ execution }) => {
            execution!.root = ZeroHash;
          },
        },
      ],
      [
        "a wrong displayed batch poster",
        1,
        "batch",
        {
          batch: ({ execution }) => {
            execution!.poster = DELIVERER;
          },
        },
      ],
      [
        "a displayed segment count that is one too high",
        1,
        "batch",
        { batch: ({ execution }) => execution!.segments++ },
      ],
      [
        "a calldata batch reported as posted in blobs",
        1,
        "batch",
        {
          batch: ({ execution }) => {
            execution!.inBlobs = true;
          },
        },
      ],
      [
        "a valid batch reported as invalid",
        1,
        "batch",
        {
          batch: ({ execution }) => {
            execution!.invalidSegment = 0;
          },
        },
      ],
      [
        "missing state tree leaves",
        1,
        "inputs",
        {
          replay: (data) => {
            data.leaves = [];
          },
        },
      ],
      [
        "an altered deposit",
        0,
        "inputs",
        {
          replay: ({ entries }) => {
            entries[0] = changed(entries[0]!);
          },
        },
      ],
      [
        "altered bytecode of a game's rules contract",
        1,
        "storage",
        {
          eth_getCode: (response) => {
            response.result = changed(response.result);
          },
        },
      ],
    ];
    for (const [lie, batch, part, lies] of BATCH_LIES) {
      it(`detects a tampered server response for a batch: ${lie}`, async () =>
        expect(await replay(hashes[batch]!, lies)).to.include({ kind: "lie", part }));
    }

    const pay = (amount: bigint, nonce: bigint) =>
      bodyOf(scene.layer2, 0, [player(1).key, { kind: "Transfer", from: 2, to: 4, amount }, nonce]);

    it("identifies the segment of a batch whose posted state is wrong, and rejects the batch once a fraud proof has removed it from L1", async () => {
      const { layer2 } = scene;
      const { rollup, prover, other } = layer2.fixture;
      const lie = await layer2.post(Layer2.lie(await layer2.draft([pay(1n, 1n), pay(1n, 2n)]), 1));
      expect(await replay(lie.hash)).to.deep.equal({ kind: "false batch", segment: 1, isProven: false });
      await commit(layer2.fixture, lie, 1);
      await mined(rollup.proveFraud(layer2.proofOf(lie, 1, await prover.getAddress())));
      layer2.forgetFrom(lie);
      await mined(rollup.setSequencer(other, true));
      expect(await replay(lie.hash)).to.include({ kind: "lie", part: "batch" });
    });

    describe("posted in blobs", () => {
      let kzg: BlobKzg;
      let poster: HDNodeWallet;
      let hash: string;

      before(async () => {
        const { layer2, home } = scene;
        kzg = createKzg();
        poster = HDNodeWallet.fromPhrase(PHRASE, "", "m/44'/60'/0'/0/2").connect(home.provider);
        const idle = Array.from({ length: SLOTS_PER_BLOB - 1 }, () => Uint8Array.of(0));
        const draft = await layer2.draft([pay(2n, 1n), ...idle, pay(3n, 2n)]);
        const blobs = encodeBlobs(draft.segments);
        // A poster may fill bytes that belong to no segment: the highest of an element, and those after a body.
        for (const at of [0, BLOB_BYTES - 1]) blobs[0]![at] = 7;
        ({ hash } = await layer2.postBlobs(draft, poster, kzg, blobs));
      });

      it("verifies a batch that spans two blobs, and the indexer lists its transactions, even if unused blob bytes are not zero", async () => {
        expect(await replay(hash)).to.deep.equal(CONSISTENT);
        expect(checked()).to.deep.equal(["Votes", "Batch", "Inputs", "Blobs", "Execution"]);
        const { indexer } = scene;
        const { execution } = await indexer.get<IndexedBatch>(`/batches/${hash}`);
        expect(execution).to.include({ inBlobs: true, segments: SLOTS_PER_BLOB + 1, transactions: 2 });
        const { rows } = await indexer.get<Page<IndexedEvent>>(`/events?subject=batch:${hash}&name=Transfer`);
        expect(rows.map(({ args }) => `${args.amount} ${args.result}`)).to.deep.equal(["3 Applied", "2 Applied"]);
        expect(await indexer.get("/leaves/4")).to.nested.include({ "fields.amount": "65" });
        expect((await indexer.get<Replay>(`/batches/${hash}/replay`)).blobs[1]?.blob).to.have.length.below(1_000);
      });

      function forge({ blobs }: Replay): void {
        const blob = getBytes(changed(blobs[1]!.blob).padEnd(2 + 2 * BLOB_BYTES, "0"));
        const commitment = kzg.blobToKzgCommitment(blob);
        const proof = kzg.computeBlobKzgProof(blob, commitment);
        blobs[1] = { blob: hexlify(blob), commitment: hexlify(commitment), proof: hexlify(proof) };
      }
      const BLOB_LIES: readonly (readonly [string, Part, Lies["replay"] & object])[] = [
        [
          "a forged blob",
          "blob",
          ({ blobs }) => {
            blobs[1]!.blob = changed(blobs[1]!.blob);
          },
        ],
        ["a forged blob with a matching KZG commitment and proof", "batch", forge],
        [
          "the KZG proof of a different blob",
          "blob",
          ({ blobs }) => {
            blobs[0]!.proof = blobs[1]!.proof;
          },
        ],
        ["a missing blob", "batch", ({ blobs }) => blobs.pop()],
      ];
      for (const [lie, part, change] of BLOB_LIES) {
        it(`detects tampered blob data from the server: ${lie}`, async () =>
          expect(await replay(hash, { replay: change })).to.include({ kind: "lie", part }));
      }

      it("identifies the segment with a wrong posted state in a batch that has a game timeout forced via L1 while game moves are paused", async () => {
        const { layer2, home } = scene;
        const { rollup } = layer2.fixture;
        const from = (await layer2.now()) + (await rollup.CHALLENGE_SECONDS()) + (await rollup.HALT_NOTICE()) + 600n;
        await mined(rollup.setMovesHalt(from, from + 3_600n));
        await home.node.rpc("evm_mine", [Number(from) + 1]);
        await layer2.force(layer2.fixture.admin, encodeTransaction({ kind: "SessionTimeout", session: 6 }));
        const bodies = [bodyOf(layer2, 1), bodyOf(layer2, 0), bodyOf(layer2, 0)];
        const draft = await layer2.draft(bodies, { movesHalt: { from, to: from + 3_600n, before: 0n } });
        const lie = await layer2.postBlobs(Layer2.lie(draft, 1), poster, kzg);
        expect(await replay(lie.hash)).to.deep.equal({ kind: "false batch", segment: 1, isProven: false });
        expect(await scene.indexer.get(`/batches/${lie.hash}`)).to.nested.include({
          status: "invalid",
          "execution.invalidSegment": 1,
        });
      });
    });
  });
});
