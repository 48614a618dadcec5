import { rejects } from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { loadFixture, mine, setCode, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { N, SigningKey, concat, dataSlice, id, toBeHex, Wallet } from "ethers";
import { ethers, network } from "hardhat";
import { GATEWAY } from "../../../protocol/abi/gateway";
import { ROLLUP } from "../../../protocol/abi/rollup";
import { encodeDelivery } from "../../../protocol/crosschain/delivery";
import type { Header, Target } from "../../../protocol/crosschain/header";
import { sortSigners } from "../../../protocol/crosschain/quorum";
import { describeEvidence, exportEvidence } from "../../../relayer/app/status/evidenceStatus";
import { MARGIN_SECONDS, RETENTION_MS } from "../../../relayer/evidence/examiner";
import { TURN_MS } from "../../../relayer/evidence/reporter";
import { MAX_BACKLOG_BLOCKS } from "../../../relayer/evidence/scanners/chainScanner";
import { NEW_PER_RESPONSE } from "../../../relayer/evidence/scanners/peerScanner";
import { digestOf, type Content } from "../../../relayer/store/statement";
import { RemoteChain, proveQuorum, sendBurst, signRotation } from "../../support/contracts/crosschain";
import { OFFENCE } from "../../support/contracts/validators";
import { Layer2, bodyOf, commitmentOf } from "../../support/layer2/rollup";
import { accountOf } from "../../support/localAccounts";
import { namedWallet } from "../../support/namedWallet";
import { attesters, parts } from "../../support/scenes/deployment";
import { temporaryFolder } from "../../support/temporaryFolder";
import { busyLane } from "../../tasks/busyLane";
import { run } from "../../tasks/support";
import { EvidenceScene, HOME, REMOTE, UNLINKED, signed, type TestRelayer } from "./evidenceScene";

const FALSE = id("false");
/** Enough time for every relayer to have had a turn, with four validators. */
const ROUND_SECONDS = (9 * TURN_MS) / 1_000;
const [OFFENDER, SECOND, THIRD] = attesters() as [Wallet, Wallet, Wallet];

describe("Relayer: slashing evidence", () => {
  let lane: Awaited<ReturnType<typeof busyLane>>;
  let scene: EvidenceScene;

  beforeEach(async () => {
    lane = await loadFixture(busyLane);
    scene = await new EvidenceScene(lane.file, await lane.gateway.getAddress()).open();
  });
  afterEach(() => scene.close());

  const serve = (key: Wallet, ...contents: readonly Content[]): void =>
    void scene.served.push(...contents.map((content) => signed(key, content)));
  /** A header about the home chain, for a block that does not exist. */
  const outbound = (header: Header, change: Partial<Header>): Content => ({
    header: { ...header, sourceBlock: 2n ** 40n, ...change },
    target: REMOTE,
  });
  /** A header about the remote chain. */
  const inbound = (change: Partial<Header>): Content => ({
    header: { ...lane.remote.copy().header(), ...change },
    target: lane.remote.target,
  });
  const rotation = (target: Target, epoch = 2n, validUntil = 2n ** 40n): Content => ({
    rotation: { epoch, validUntil, signers: [REMOTE.gateway] },
    target,
  });
  const certificate = (batchHash: string, number: bigint) => ({
    certificate: { batchHash, number, epoch: 1n },
    target: { chainId: HOME, rollup: (lane.rollup.target as string).toLowerCase() },
  });

  async function punished(): Promise<readonly bigint[]> {
    const registry = lane.deployment.validatorRegistry!;
    return (await registry.queryFilter(registry.filters.OperatorSlashed())).map(({ args }) => args.offence);
  }

  async function report(relayer: TestRelayer): Promise<readonly bigint[]> {
    await scene.pass(ROUND_SECONDS);
    await relayer.run("evidence reporter");
    return punished();
  }

  async function submitByHand(lines: readonly string[]): Promise<void> {
    const file = join(temporaryFolder("evidence-"), "evidence.jsonl");
    writeFileSync(file, lines.join("\n"));
    await run(lane.file, "validator:slash", { file });
  }

  const sentBy = (account: number): Promise<number> => ethers.provider.getTransactionCount(accountOf(account).address);
  const statuses = async ({ store }: TestRelayer) => (await store.evidence.all()).map(({ status }) => status);
  const gauge = async ({ metrics }: TestRelayer) =>
    (await metrics.evidenceOpen.get()).values.map(({ labels, value }) => ({ ...labels, value }));

  /** Starts an RPC endpoint whose newest block can be held back. `stall` returns the number of that block. */
  async function laggingEndpoint() {
    let newest: { readonly number: string } | undefined;
    const { url } = await scene.startEndpoint((method, result, [tag]) =>
      method === "eth_getBlockByNumber" && tag === "latest" ? (newest ?? result) : result,
    );
    const stall = async (): Promise<bigint> => {
      newest = (await network.provider.send("eth_getBlockByNumber", ["latest", false])) as { readonly number: string };
      return BigInt(newest.number);
    };
    return {
      url,
      stall,
      resume: () => {
        newest = undefined;
      },
    };
  }

  /** Posts an invalid batch and a descendant. `refute` rolls both back. */
  async function invalidBatches() {
    const { rollup } = lane;
    const layer2 = await lane.layer2.copy();
    const lie = await layer2.post(Layer2.lie(await layer2.draft([bodyOf(layer2, 0)]), 0));
    const descendant = await layer2.run([bodyOf(layer2, 0)]);
    const refute = async (): Promise<void> => {
      const prover = await (await parts()).user.getAddress();
      await rollup.commitProof(commitmentOf(lie, 0, prover));
      await mine();
      await rollup.proveFraud(layer2.proofOf(lie, 0, prover));
    };
    return { lie, descendant, refute };
  }

  describe("from signatures that peers serve", () => {
    const offenses: readonly (readonly [string, bigint, () => readonly Content[]])[] = [
      ["conflicting_messages", OFFENCE.messages, () => [inbound({}), inbound({ sourceBlock: 999n, acc: FALSE })]],
      [
        "conflicting_acknowledgments",
        OFFENCE.results,
        () => [inbound({}), inbound({ sourceBlock: 999n, resAcc: FALSE })],
      ],
      ["conflicting_headers", OFFENCE.block, () => [inbound({}), inbound({ toSeq: 999n })]],
      ["conflicting_rotations", OFFENCE.rotations, () => [rotation(UNLINKED), rotation(UNLINKED, 2n, 7n)]],
      ["false_messages", OFFENCE.invalidHead, () => [outbound(lane.late, { toSeq: 999n })]],
      ["false_acknowledgments", OFFENCE.invalidResult, () => [outbound(lane.late, { ackSeq: 999n })]],
      ["false_rotation", OFFENCE.invalidRotation, () => [rotation(REMOTE)]],
      ["false_certificate", OFFENCE.invalidCertificate, () => [certificate(FALSE, 2n)]],
    ];

    for (const [offense, code, contents] of offenses) {
      it(`stores evidence of the offense "${offense}", and submits it after a restart with submitEvidence enabled [EVIDENCE-1]`, async () => {
        const relayer = await scene.startRelayer();
        const sent = await sentBy(9);
        serve(OFFENDER, ...contents());
        expect(await relayer.detect()).to.deep.equal([offense]);
        expect([await report(relayer), await sentBy(9)]).to.deep.equal([[], sent]);

        scene.served.length = 0;
        await relayer.start({ submitEvidence: true });
        await relayer.run("evidence examiner");
        const labels = { validator: await (await parts()).operators[0]!.getAddress(), offense, own: "false" };
        expect(await gauge(relayer)).to.deep.equal([{ ...labels, value: 1 }]);
        expect(await report(relayer)).to.deep.equal([code]);
        await relayer.examine();
        expect([await statuses(relayer), await gauge(relayer)]).to.deep.equal([["slashed"], [{ ...labels, value: 0 }]]);
      });
    }

    it("exports evidence of conflicting headers, conflicting rotations and invalid certificates in a format that validator:slash accepts", async () => {
      const relayer = await scene.startRelayer();
      serve(OFFENDER, inbound({}), inbound({ toSeq: 999n }));
      serve(SECOND, rotation(UNLINKED), rotation(UNLINKED, 2n, 7n));
      serve(THIRD, certificate(FALSE, 9n));
      await relayer.detect();
      const all = await relayer.store.evidence.all();
      expect(describeEvidence(all, relayer.config).needs).to.have.length(3);
      await submitByHand(exportEvidence(all, false));
      expect(await punished()).to.have.members([OFFENCE.block, OFFENCE.rotations, OFFENCE.invalidCertificate]);
      await relayer.examine();
      const { lines, needs } = describeEvidence(await relayer.store.evidence.all(), relayer.config);
      expect([lines.length, needs]).to.deep.equal([3, []]);
    });

    it("proves signed lane headers false once it has read the lane's history, even if messages are then added and old ones deleted", async () => {
      const relayer = await scene.startRelayer({ submitEvidence: true });
      const [first, second, third, fourth] = attesters() as [Wallet, Wallet, Wallet, Wallet];
      serve(first, outbound(lane.early, { acc: FALSE }));
      serve(second, outbound(lane.late, { acc: FALSE }));
      // This header ends in the middle of a delivered batch.
      serve(third, outbound(lane.early, { ackSeq: 3n }));
      serve(fourth, outbound(lane.late, { resAcc: FALSE }));
      expect(await relayer.detect()).to.deep.equal([]);
      await relayer.watch();
      await relayer.examine();

      await sendBurst(lane.gateway, 2);
      await relayer.watch();
      const { db } = relayer.store.engine;
      await db.deleteFrom("messages").where("seq", "<=", 259n).execute();
      for (const table of ["results", "attestations", "evidence_candidates"] as const) {
        await db.deleteFrom(table).execute();
      }
      const { invalidHead, invalidResult } = OFFENCE;
      expect([...(await report(relayer))].sort()).to.deep.equal([
        invalidHead,
        invalidHead,
        invalidResult,
        invalidResult,
      ]);
    });

    it("keeps one proof per offender, and stores nothing for keys that cannot be slashed [EVIDENCE-3]", async () => {
      const relayer = await scene.startRelayer();
      for (let index = 0; index < 3; index++) {
        serve(namedWallet(`stranger ${index}`), rotation(REMOTE), certificate(FALSE, 9n));
        serve(OFFENDER, rotation(REMOTE, 2n + BigInt(index)), certificate(FALSE, 9n + BigInt(index)));
      }
      // The peer names a validator as the signer of a stranger's signature.
      scene.served.push({ ...signed(namedWallet("stranger"), rotation(REMOTE)), signer: SECOND.address });
      expect(await relayer.detect()).to.have.length(1);
      expect(await relayer.store.evidence.signersToCheck(2n ** 62n, 2n ** 62n)).to.deep.equal([OFFENDER.address]);
    });

    it("verifies a limited number of new signatures from each peer response, and the rest at the next poll", async () => {
      const relayer = await scene.startRelayer();
      serve(OFFENDER, rotation(REMOTE));
      for (let index = 0; index < NEW_PER_RESPONSE; index++) serve(namedWallet(`stranger ${index}`), rotation(REMOTE));
      expect([await relayer.detect(), await relayer.detect()]).to.deep.equal([[], ["false_rotation"]]);
    });

    it("ignores a signature with a high s value, which the contracts would reject, so that it cannot shield its signer", async () => {
      // With the nonce 1, r is the generator's x coordinate, and the key for any s is (s - digest) / r.
      const content = rotation(REMOTE, 9n);
      const s = N / 2n + 1n;
      const r = dataSlice(SigningKey.computePublicKey(toBeHex(1, 32)), 1, 33);
      let secret = (s + 2n * N - BigInt(digestOf(content))) % N;
      let base = BigInt(r);
      for (let exponent = N - 2n; exponent > 0n; exponent /= 2n) {
        if (exponent % 2n === 1n) secret = (secret * base) % N;
        base = base ** 2n % N;
      }
      const key = new Wallet(toBeHex(secret, 32));
      const operator = (await parts()).operators[0]!;
      const registry = lane.deployment.validatorRegistry!.connect(operator);
      const consent = key.signingKey.sign(await registry.signerClaimDigest(operator, key.address)).compactSerialized;
      await registry.setSigner(key.address, consent);
      await scene.pass(await registry.RENEW_AFTER());
      await registry.publishEpoch();

      const relayer = await scene.startRelayer({ submitEvidence: true });
      scene.served.push({ ...content, signer: key.address, signature: concat([r, toBeHex(s, 32)]) });
      await relayer.scan();
      await relayer.run("evidence examiner");
      expect(await relayer.store.evidence.candidates(key.address, 2n ** 62n)).to.deep.equal([]);
      expect(await relayer.detect()).to.deep.equal([]);
      serve(key, rotation(REMOTE, 8n));
      await relayer.detect();
      expect(await report(relayer)).to.deep.equal([OFFENCE.invalidRotation]);
    });

    it("still reports the other offenders if one offender's stored evidence is corrupt", async () => {
      const [broken, other] = sortSigners([OFFENDER.address, SECOND.address]) as [string, string];
      const relayer = await scene.startRelayer({ submitEvidence: true });
      for (const key of [OFFENDER, SECOND]) serve(key, rotation(REMOTE));
      const { evidence, engine } = relayer.store;
      await relayer.scan();
      await engine.db
        .updateTable("evidence_candidates")
        .set({ statement: "{}" })
        .where("signer", "=", broken.toLowerCase())
        .execute();
      await rejects(relayer.examine());
      const found = await evidence.all();
      expect(found.map(({ statements }) => statements[0]!.signer)).to.deep.equal([other]);
      await evidence.add({ ...found[0]!, validator: broken, statements: [], foundAt: 0 });
      await rejects(report(relayer));
      expect(await punished()).to.deep.equal([OFFENCE.invalidRotation]);
    });

    it("detects an equivocation even if the home chain is not configured", async () => {
      const relayer = await scene.startRelayer({ hasHome: false });
      serve(OFFENDER, outbound(lane.late, {}), outbound(lane.early, {}));
      serve(SECOND, outbound(lane.late, {}));
      expect(await relayer.detect()).to.deep.equal(["conflicting_headers"]);
      await submitByHand(exportEvidence(await relayer.store.evidence.all(), false));
      expect(await punished()).to.deep.equal([OFFENCE.block]);
    });
  });

  describe("from signatures in transaction calldata", () => {
    /** Makes the remote chain accept a message that was never sent, under a header with the largest block number. */
    function forgeOnRemoteChain(): void {
      const header = { ...lane.late, sourceBlock: 2n ** 64n - 1n, toSeq: 999n };
      const delivery = encodeDelivery(new RemoteChain(REMOTE).delivery(attesters(), { header }));
      scene.remote.calls.push(GATEWAY.encodeFunctionData("deliver", [delivery]));
    }

    it("slashes the signers of a delivery that was forged while the relayer was stopped, which pauses the lanes", async () => {
      const relayer = await scene.startRelayer();
      forgeOnRemoteChain();
      await relayer.start({ submitEvidence: true });
      await relayer.detect();
      expect(await report(relayer)).to.deep.equal(Array(3).fill(OFFENCE.invalidHead));
      expect((await lane.gateway.laneState(REMOTE.chainId)).paused).to.equal(true);
    });

    it("searches only the newest blocks after a long outage", async () => {
      const relayer = await scene.startRelayer();
      const { calls } = scene.remote;
      forgeOnRemoteChain();
      const next = { epoch: 2n, validUntil: 7n, signers: [REMOTE.gateway] };
      const proof = signRotation(attesters(), next, REMOTE);
      calls.push(GATEWAY.encodeFunctionData("rotate", [next, proof.signers, proof.signatures]));
      scene.remote.finalized = async () => ({ number: MAX_BACKLOG_BLOCKS + 1n });
      expect(await relayer.detect()).to.deep.equal(Array(3).fill("false_rotation"));
      const candidates = relayer.store.engine.db.selectFrom("evidence_candidates").select("kind").distinct();
      expect(await candidates.execute()).to.deep.equal([{ kind: "rotation" }]);
    });

    it("pauses the lanes in a later transaction if the slashing transactions failed to pause them", async () => {
      const relayer = await scene.startRelayer({ submitEvidence: true });
      forgeOnRemoteChain();
      await relayer.detect();
      const manager = await lane.gateway.authority();
      const code = await ethers.provider.getCode(manager);
      // An access manager that returns nothing permits nothing.
      await setCode(manager, "0x00");
      await report(relayer);
      expect(await lane.deployment.validatorRegistry!.pauseDue()).to.equal(true);
      await setCode(manager, code);
      await report(relayer);
      expect((await lane.gateway.laneState(REMOTE.chainId)).paused).to.equal(true);
    });

    it("slashes the signers of a forged delivery to the home chain once they also sign the real lane header", async () => {
      const relayer = await scene.startRelayer({ submitEvidence: true });
      const forged = lane.remote.copy();
      const real = lane.remote.copy();
      forged.send({ recipient: REMOTE.gateway, reclaimable: true, deadline: 1n });
      real.send({ recipient: REMOTE.gateway });
      const delivery = forged.delivery(attesters(), { from: BigInt(forged.messages.length) });
      await lane.gateway.deliver(encodeDelivery(delivery));
      expect(await relayer.detect()).to.deep.equal([]);
      const header = real.header({ sourceBlock: 999n });
      for (const key of attesters()) serve(key, { header, target: real.target });
      await relayer.detect();
      expect(await report(relayer)).to.deep.equal(Array(3).fill(OFFENCE.messages));
    });

    it("slashes the signers of a rotation that the registry has not published", async () => {
      const relayer = await scene.startRelayer({ submitEvidence: true });
      await scene.pass(await lane.gateway.ROTATION_DELAY());
      const signers = sortSigners(attesters().map(({ address }) => address));
      const next = { epoch: 2n, validUntil: BigInt(await time.latest()) + 86_400n, signers };
      const proof = signRotation(attesters(), next, REMOTE);
      scene.remote.calls.push(GATEWAY.encodeFunctionData("rotate", [next, proof.signers, proof.signatures]));
      await relayer.detect();
      expect(await report(relayer)).to.deep.equal(Array(3).fill(OFFENCE.invalidRotation));
    });

    it("keeps each signer's newest batch certificate, and slashes the signers once a fraud proof shows the batch to be invalid", async () => {
      const relayer = await scene.startRelayer();
      const { lie, descendant, refute } = await invalidBatches();
      for (const { hash, batch } of [lie, descendant]) {
        const proof = proveQuorum(attesters(), await lane.rollup.certificateDigest(hash, batch.number, 1));
        await lane.rollup.certify(batch, 1, proof.signers, proof.signatures);
      }
      await relayer.scan();
      // Backdate the candidates, because the challenge period is too short to wait for the margin.
      await relayer.store.evidence.markSeen(BigInt(await time.latest()) - MARGIN_SECONDS);
      await relayer.run("evidence examiner");
      expect(await statuses(relayer)).to.deep.equal([]);
      const { db } = relayer.store.engine;
      expect(await db.selectFrom("evidence_candidates").select("signer").execute()).to.have.length(3);
      await relayer.start({ submitEvidence: true });
      await refute();
      await relayer.examine();
      expect(await report(relayer)).to.deep.equal(Array(3).fill(OFFENCE.invalidCertificate));
    });
  });

  describe("false positives [EVIDENCE-2]", () => {
    it("does not accuse a validator whose signatures are ahead of the relayer's own view of the chain", async () => {
      const lagging = await laggingEndpoint();
      const number = await lagging.stall();
      const relayer = await scene.startRelayer({ submitEvidence: true, rpcUrls: [lagging.url] });
      const registry = lane.deployment.validatorRegistry!;
      await scene.pass(await registry.RENEW_AFTER());
      await registry.publishEpoch();
      await sendBurst(lane.gateway, 1);
      const layer2 = await lane.layer2.copy();
      const batch = await layer2.run([bodyOf(layer2, 0)]);
      const { outSeq: toSeq, outAcc: acc } = await lane.gateway.laneState(REMOTE.chainId);
      const [validUntil, signers] = await registry.epochRecord(2);
      serve(OFFENDER, outbound(lane.late, { toSeq, acc }));
      serve(SECOND, { rotation: { epoch: 2n, validUntil, signers: [...signers] }, target: REMOTE });
      serve(THIRD, certificate(batch.hash, 3n));

      expect(await relayer.detect()).to.deep.equal([]);
      expect(await relayer.store.evidence.cursor(HOME)).to.equal(number);
      expect(await relayer.store.evidence.signersToCheck(2n ** 62n, 2n ** 62n)).to.have.length(3);
      lagging.resume();
      await relayer.examine();
      expect(await statuses(relayer)).to.deep.equal([]);
    });

    it("does not accuse a validator if one of three RPC endpoints returns false data", async () => {
      const { selector } = ROLLUP.getFunction("isCanonicalOrDiscarded");
      const liar = await scene.startEndpoint((method, result, [call]) =>
        method === "eth_call" && (call as { data: string }).data.startsWith(selector) ? toBeHex(0, 32) : result,
      );
      const rpcUrls = [liar.url, scene.endpoint.url, (await scene.startEndpoint()).url];
      const relayer = await scene.startRelayer({ rpcUrls });
      serve(OFFENDER, certificate(lane.layer2.latest.hash, 2n));
      expect(await relayer.detect()).to.deep.equal([]);
    });

    it("does not accuse a validator based on stored history that a reorg has replaced", async () => {
      const relayer = await scene.startRelayer();
      const { evidence, engine } = relayer.store;
      await relayer.watch();
      await engine.db.updateTable("messages").set({ acc: FALSE }).execute();
      await engine.db.updateTable("results").set({ acc: FALSE }).execute();
      serve(OFFENDER, outbound(lane.early, {}));
      expect(await relayer.detect()).to.deep.equal([]);
      expect(await evidence.candidates(OFFENDER.address, 2n ** 62n)).to.have.length(1);
    });

    it("does not accuse a validator for certifying a batch that this relayer also found valid", async () => {
      const relayer = await scene.startRelayer();
      const { lie, refute } = await invalidBatches();
      const { certificate: content, target } = certificate(lie.hash, 3n);
      const { signer, signature } = signed(SECOND, { certificate: content, target });
      await relayer.store.rollup.collect(target, [{ ...content, signer, signature }]);
      serve(OFFENDER, { certificate: content, target });
      await refute();
      expect(await relayer.detect()).to.deep.equal([]);
    });
  });

  describe("when evidence awaits submission", () => {
    beforeEach(() => serve(OFFENDER, rotation(REMOTE)));

    it("never submits evidence against its own validator, even for a key that it has replaced [EVIDENCE-4]", async () => {
      const key = namedWallet("replacement");
      const operator = (await parts()).operators[0]!;
      const registry = lane.deployment.validatorRegistry!.connect(operator);
      const consent = key.signingKey.sign(await registry.signerClaimDigest(operator, key.address)).compactSerialized;
      await registry.setSigner(key.address, consent);
      const relayer = await scene.startRelayer({ submitEvidence: true, key });
      await relayer.detect();
      expect(await report(relayer)).to.deep.equal([]);
      expect((await gauge(relayer))[0]).to.include({ own: "true", value: 1 });
      const all = await relayer.store.evidence.all();
      expect([exportEvidence(all, false).length, exportEvidence(all, true).length]).to.deep.equal([0, 1]);
    });

    it("submits evidence by default, but only once its own signing key is registered [EVIDENCE-4]", async () => {
      const relayer = await scene.startRelayer({ submitEvidence: "default", key: namedWallet("not registered yet") });
      await relayer.detect();
      expect(await report(relayer)).to.deep.equal([]);
      await relayer.start({ submitEvidence: "default", key: SECOND });
      expect(await report(relayer)).to.have.length(1);
    });

    it("does not submit evidence against its own validator that a process without the signing key stored [EVIDENCE-4]", async () => {
      const relayer = await scene.startRelayer();
      await relayer.detect();
      await relayer.start({ submitEvidence: true, key: OFFENDER });
      expect(await report(relayer)).to.deep.equal([]);
      expect((await relayer.store.evidence.all())[0]).to.include({ isOwn: true });
    });

    it("does not expire the evidence based on chain state that is older than the evidence", async () => {
      scene.served.length = 0;
      const relayer = await scene.startRelayer();
      const statements = [signed(OFFENDER, certificate(lane.layer2.latest.hash, 2n))];
      const evidence = { validator: OFFENDER.address, offense: "false_certificate", excerpt: undefined, isOwn: false };
      await relayer.store.evidence.add({ ...evidence, statements, foundAt: scene.now() + 100_000 });
      await relayer.examine();
      expect(await statuses(relayer)).to.deep.equal(["open"]);
      await relayer.examine();
      expect(await statuses(relayer)).to.deep.equal(["expired"]);
    });

    it("resends a slashing transaction that reverted on chain, but only after the other relayers have had their turn to send", async () => {
      let isTooLow = true;
      const { url } = await scene.startEndpoint((method, result) =>
        method === "eth_estimateGas" && isTooLow ? "0xc350" : result,
      );
      const relayer = await scene.startRelayer({ submitEvidence: true, rpcUrls: [url] });
      const sent = await sentBy(9);
      await relayer.detect();
      expect(await report(relayer)).to.deep.equal([]);
      isTooLow = false;
      await relayer.run("evidence reporter");
      expect([await sentBy(9), await statuses(relayer)]).to.deep.equal([sent + 1, ["open"]]);
      expect(await report(relayer)).to.deep.equal([OFFENCE.invalidRotation]);
      const { values } = await relayer.metrics.evidenceSubmissions.get();
      expect(values.map(({ labels }) => labels.outcome)).to.deep.equal(["reverted", "slashed"]);
    });

    it("takes turns with the other relayers, so that only one of them pays for gas", async () => {
      const relayers = [
        await scene.startRelayer({ submitEvidence: true, key: SECOND, sender: 9 }),
        await scene.startRelayer({ submitEvidence: true, key: THIRD, sender: 10 }),
      ];
      const sent = async (): Promise<number> => (await sentBy(9)) + (await sentBy(10));
      const before = await sent();
      const together = (part: Parameters<TestRelayer["run"]>[0]) => Promise.all(relayers.map((each) => each.run(part)));
      await together("evidence examiner");
      await scene.pass(TURN_MS / 1_000);
      await together("evidence examiner");
      for (let turn = 0; turn < attesters().length; turn++) {
        await together("evidence reporter");
        await scene.pass(TURN_MS / 1_000);
      }
      await together("evidence examiner");
      expect([await punished(), (await sent()) - before]).to.deep.equal([[OFFENCE.invalidRotation], 1]);
    });

    it("sends nothing if its simulation shows that someone else has already slashed the offender in a block that is not final yet", async () => {
      const lagging = await laggingEndpoint();
      const relayer = await scene.startRelayer({ submitEvidence: true, rpcUrls: [lagging.url] });
      await relayer.detect();
      await lagging.stall();
      await submitByHand(exportEvidence(await relayer.store.evidence.all(), false));
      const sent = await sentBy(9);
      await report(relayer);
      expect((await relayer.metrics.evidenceSubmissions.get()).values).to.deep.equal([
        { labels: { outcome: "skipped" }, value: 1 },
      ]);
      expect([await sentBy(9), await statuses(relayer)]).to.deep.equal([sent, ["open"]]);
    });

    it("deletes the evidence when the retention period after the slash has passed", async () => {
      const relayer = await scene.startRelayer({ submitEvidence: true });
      await relayer.detect();
      await report(relayer);
      await relayer.examine();
      await scene.pass(RETENTION_MS / 1_000);
      await relayer.examine();
      expect([await statuses(relayer), await gauge(relayer)]).to.deep.equal([[], []]);
    });
  });

  it("expires evidence of a false lane header if later messages make that header true, and still detects the signer's next offense", async () => {
    const relayer = await scene.startRelayer();
    const header = { ...lane.late, toSeq: 260n, acc: "" };
    const snapshot = await network.provider.send("evm_snapshot", []);
    await sendBurst(lane.gateway, 1);
    header.acc = (await lane.gateway.laneState(REMOTE.chainId)).outAcc;
    await network.provider.send("evm_revert", [snapshot]);
    serve(OFFENDER, outbound(header, {}));
    expect(await relayer.detect()).to.deep.equal(["false_messages"]);
    await sendBurst(lane.gateway, 1);
    await relayer.watch();
    await relayer.examine();
    expect(await statuses(relayer)).to.deep.equal(["expired"]);
    serve(OFFENDER, rotation(REMOTE));
    expect(await relayer.detect()).to.deep.equal(["false_rotation"]);
  });

  it("expires evidence once the offender has withdrawn its collateral", async () => {
    const relayer = await scene.startRelayer();
    serve(OFFENDER, rotation(REMOTE));
    await relayer.detect();
    const operator = (await parts()).operators[0]!;
    const registry = lane.deployment.validatorRegistry!.connect(operator);
    const nodes = await ethers.getContractAt("NodeStaking", await registry.NODES(), operator);
    const [position] = await nodes.depositOf(operator);
    await registry.revoke();
    await time.increase(await registry.RETURN_SECONDS());
    await registry.close(operator);
    await relayer.examine();
    expect(await statuses(relayer)).to.deep.equal(["open"]);
    await time.increase(3 * 365 * 86_400);
    await nodes.withdraw(position, operator);
    await relayer.examine();
    expect(await statuses(relayer)).to.deep.equal(["expired"]);
  });
});
