import { expect } from "chai";
import { setTimeout as delay } from "node:timers/promises";
import { headerDigest, type Header } from "../../../protocol/crosschain/header";
import { GATEWAY } from "../../../protocol/abi/gateway";
import { opposite, targetOf } from "../../../relayer/cassini/lane";
import type { CassiniChain, CassiniOptions } from "../../../relayer/cassini/cassiniRun";
import { orAborted } from "../../../runtime/async/abort";
import { RelayerError } from "../../../runtime/errors";
import type { AttestationPeer } from "../../../runtime/ports";
import { signDigest } from "../../support/contracts/crosschain";
import { until } from "../../support/until";
import { FAILING, FakeChain, RECIPIENT, THERE } from "./support/fakeChain";
import { Operator, StorePeer, attestationSigner, epochOf, walletOf } from "../../support/scenes/operators";
import { scaled } from "../../support/operationCount";

const BACK = opposite(THERE);
const LANES = [THERE, BACK];
const NAMES = ["alice", "bob", "carol", "dave"];

describe("Relayer messaging (runCassini): four relayers and two simulated chains", () => {
  let here: FakeChain;
  let there: FakeChain;
  let operators: Operator[];
  let peers: StorePeer[];

  beforeEach(async () => {
    here = new FakeChain(THERE, epochOf(1n, NAMES));
    there = new FakeChain(BACK, epochOf(1n, NAMES));
    operators = NAMES.map((name) => new Operator(name));
    await Promise.all(operators.map((operator) => operator.open()));
    peers = operators.map((operator) => new StorePeer(operator.name, LANES, () => operator.store));
  });

  afterEach(async () => {
    await Promise.all(operators.map((operator) => operator.close()));
  });

  function chainsOf(name: string): ReadonlyMap<bigint, CassiniChain> {
    const access = (chain: FakeChain): CassiniChain => ({
      reader: chain,
      txManager: chain.txManager(walletOf(`${name} sends`).address),
      startBlock: 0n,
      pollMs: 80,
      payout: walletOf(`${name} is paid`).address,
    });
    return new Map([
      [31337n, access(here)],
      [31338n, access(there)],
    ]);
  }

  async function start(
    operator: Operator,
    options: Partial<CassiniOptions> = {},
    others: readonly AttestationPeer[] = peers.filter(({ publicUrl }) => publicUrl !== operator.name),
  ): Promise<void> {
    const authority = { chainId: 31337n, gateway: here.gateway };
    await operator.start({ lanes: LANES, chains: chainsOf(operator.name), peers: () => others, authority }, options);
  }

  const startAll = (): Promise<void[]> => Promise.all(operators.map((operator) => start(operator)));

  const details = (): string => operators.join("\n");

  async function untilRelayed(): Promise<void> {
    const done = (): boolean =>
      [here, there].every((chain) => chain.state.knownAck === chain.state.toSeq) &&
      here.state.inSeq === there.state.toSeq &&
      there.state.inSeq === here.state.toSeq;
    await until("all messages are delivered and acknowledged", done, { details });
  }

  const sequence = (count: number): bigint[] => Array.from({ length: count }, (_, index) => BigInt(index) + 1n);

  it("delivers messages in both directions exactly once and in order, and acknowledges them", async () => {
    for (let index = 0; index < 5; index++) here.send();
    for (let index = 0; index < 3; index++) there.send();
    here.settle();
    there.settle();
    await startAll();
    await untilRelayed();
    for (let index = 0; index < 4; index++) here.send();
    here.settle();
    await untilRelayed();
    expect(there.executed).to.deep.equal(sequence(9));
    expect(here.executed).to.deep.equal(sequence(3));
  });

  it("plans deliveries from the target gateway's current state, not from a stale cached one", async () => {
    const first = await there.call(there.gateway, GATEWAY.encodeFunctionData("laneState", [31337n]));
    there.cachedCall = async (to, data) =>
      GATEWAY.parseTransaction({ data })?.name === "laneState" ? first : there.call(to, data);
    await startAll();
    for (let round = 0; round < 2; round++) {
      here.send();
      here.settle();
      await untilRelayed();
    }
    expect(there.executed).to.deep.equal(sequence(2));
  });

  it("reports LANE_MISMATCH and signs nothing while the target gateway's lane points to another gateway, then resumes [CASSINI-4]", async () => {
    there.leadsTo = RECIPIENT;
    here.send();
    here.settle();
    await startAll();
    const mismatches = (operator: Operator, part: string): number =>
      operator.events.filter(
        (event) =>
          event.kind === "failed" &&
          event.part === part &&
          event.error instanceof RelayerError &&
          event.error.code === "LANE_MISMATCH" &&
          event.error.context.gateway === THERE.targetGateway,
      ).length;
    await until(
      "every attestor and watcher reports a mismatch",
      () => operators.every((each) => mismatches(each, "attestor") > 0 && mismatches(each, "watcher") > 0),
      { details },
    );
    for (const { store, signer } of operators) {
      expect(await store.attestations.bySigner(THERE, signer.address, -1n, 10)).to.deep.equal([]);
    }
    there.leadsTo = undefined;
    await untilRelayed();
    expect(there.executed).to.deep.equal([1n]);
  });

  it("raises the gas limit of a delivery until it succeeds on a chain with higher gas costs [CASSINI-8]", async () => {
    there.surplusGas = 900_000n;
    here.send();
    here.settle();
    await Promise.all(operators.map((operator) => start(operator, { resubmissionTimeoutMs: 20 })));
    await untilRelayed();
    expect(there.executed).to.deep.equal([1n]);
  });

  it("finds a higher gas limit in simulation, without sending a delivery that runs out of gas [CASSINI-8]", async () => {
    there.requiredGas = 900_000n;
    here.send();
    here.settle();
    await Promise.all(operators.map((operator) => start(operator, { resubmissionTimeoutMs: 20 })));
    await untilRelayed();
    expect([there.executed, there.outOfGas]).to.deep.equal([[1n], 0]);
  });

  it("budgets for the target gateway's min gas, so that the first delivery attempt succeeds", async () => {
    there.minGas = 3_000_000n;
    there.requiredGas = 3_000_000n;
    here.send();
    here.settle();
    await Promise.all(operators.map((operator) => start(operator, { resubmissionTimeoutMs: 3_600_000 })));
    await untilRelayed();
    expect(there.executed).to.deep.equal([1n]);
    expect(operators.map((operator) => operator.count("delivery_failed"))).to.deep.equal([0, 0, 0, 0]);
  });

  it("relays the acknowledgment of a failed message back to the source chain", async () => {
    here.send();
    here.send({ payload: FAILING, reclaimable: true });
    here.settle();
    await startAll();
    await untilRelayed();
    expect([there.executed, there.failed]).to.deep.equal([[1n], [2n]]);
    const result = await operators[0]?.store.blocks.resultOf(BACK, 2n);
    expect(result?.failures).to.equal(1n << (2n - (result?.first ?? 0n)));
  });

  it("delivers messages while one of the four validators is offline", async () => {
    await Promise.all(operators.slice(0, 3).map((operator) => start(operator)));
    (peers[3] as StorePeer).down = true;
    for (let round = 0; round < 4; round++) {
      here.send();
      here.settle();
      await untilRelayed();
    }
    expect(there.executed).to.deep.equal(sequence(4));
  });

  it("sends no transaction if only two of the four validators sign", async () => {
    await Promise.all(operators.slice(0, 2).map((operator) => start(operator)));
    here.send();
    here.settle();
    await until(
      "the two running operators have signed",
      () => operators.slice(0, 2).every((operator) => operator.count("signed") === 1),
      { details },
    );
    expect(there.transactions).to.equal(0);
  });

  it("does not duplicate a delivery that another relayer has sent", async () => {
    // Long enough that no other turn begins before the first one's transaction.
    await Promise.all(operators.map((operator) => start(operator, { staggerMs: 10_000 })));
    const rounds = scaled(2, 5);
    for (let round = 0; round < rounds; round++) {
      here.send();
      here.settle();
      await untilRelayed();
    }
    // One delivery there and one acknowledgement back for each message.
    expect([there.transactions, here.transactions]).to.deep.equal([rounds, rounds]);
  });

  it("splits 300 messages under one lane header into a few delivery transactions", async () => {
    for (let index = 0; index < 300; index++) here.send({ gasLimit: 20_000n });
    here.settle();
    await Promise.all(operators.map((operator) => start(operator, { staggerMs: 10_000 })));
    await untilRelayed();
    expect(there.executed).to.deep.equal(sequence(300));
    expect(there.transactions).to.be.lessThan(8);
  });

  it("reports LOGS_INCOMPLETE and signs nothing while the RPC endpoint omits logs, then recovers [CASSINI-1]", async () => {
    const [alice] = operators as [Operator];
    here.tamper = (logs) => logs.slice(0, -1);
    here.send();
    here.settle();
    await startAll();
    const rejectedBy = (): readonly string[] =>
      alice.events.flatMap((event) =>
        event.kind === "failed" && event.error instanceof RelayerError ? [event.error.code] : [],
      );
    await until("the incomplete logs are rejected", () => rejectedBy().includes("LOGS_INCOMPLETE"), { details });
    const rejection = alice.events.find((event) => event.kind === "logs_rejected");
    expect(rejection).to.deep.include({ attempt: 0, lane: THERE });
    expect(alice.count("signed")).to.equal(0);
    expect(await alice.store.lanes.position(THERE)).to.equal(undefined);
    here.tamper = (logs) => logs;
    await untilRelayed();
    expect(there.executed).to.deep.equal([1n]);
  });

  it("queries other RPC endpoints if the first one withholds logs", async () => {
    here.tamper = (logs, attempt) => (attempt < 2 ? [] : logs);
    here.send();
    here.settle();
    await startAll();
    await untilRelayed();
    expect(operators[0]?.count("failed")).to.equal(0);
  });

  it("needs fewer than five storage proofs to catch up on 40 lane headers", async () => {
    for (let index = 0; index < 40; index++) {
      here.send();
      here.settle();
    }
    const [alice] = operators as [Operator];
    await start(alice, {}, []);
    await until("Alice has read the source chain", () => alice.count("watched") > 0, { details });
    // The newest state, the one before it, and the other lane's end.
    expect(here.proofs).to.be.lessThan(5);
    const headers = await alice.store.blocks.headers(THERE, -1n, 100);
    expect(headers).to.have.length(40);
    for (const { header } of headers) expect(header).to.deep.equal(here.headerAt(header.sourceBlock));
  });

  it("signs no lane header for a block that is not final", async () => {
    // Otherwise the delivery itself would finalize the chain.
    here.automine = false;
    await startAll();
    here.send();
    here.mine();
    there.send();
    there.settle();
    await until("the message from the other chain is delivered", () => here.state.inSeq === 1n, { details });
    const signed = operators.flatMap(({ events }) => events.filter((event) => event.kind === "signed"));
    expect(signed.every((event) => event.kind === "signed" && event.lane !== THERE)).to.equal(true);
  });

  it("refuses to sign a conflicting lane header after it loses its database, because peers return its earlier signatures [CASSINI-4]", async () => {
    const [alice, bob, carol] = operators as [Operator, Operator, Operator];
    here.automine = false;
    there.automine = false;
    await Promise.all([alice, bob, carol].map((operator) => start(operator)));
    here.send();
    here.settle();
    await until(
      "Bob has collected Alice's latest signature",
      async () => (await bob.store.attestations.lastBlockOf(THERE, alice.signer.address)) === here.head,
      { details },
    );
    const lost = await alice.store.attestations.bySigner(THERE, undefined, -1n, 10);
    await alice.close();

    // The backup is older than the signature, and this endpoint now shows another history.
    const restored = new Operator("alice");
    operators[0] = restored;
    const other = new FakeChain(THERE, epochOf(1n, NAMES));
    while (other.head <= here.head) other.settle();
    other.send({ payload: "0x9999" });
    other.settle();
    expect(other.state.toSeq).to.equal(here.state.toSeq);
    here = other;
    await start(restored);
    await until("the restored operator refuses to sign", () => restored.count("signing_rejected") > 0, { details });
    expect(restored.events.filter(({ kind }) => kind === "recovered").length).to.be.greaterThan(0);
    expect(await restored.store.attestations.bySigner(THERE, undefined, -1n, 10)).to.deep.equal(lost);
  });

  it("signs nothing at startup until enough peers have returned its earlier signatures [CASSINI-4]", async () => {
    const [alice, bob, carol] = operators as [Operator, Operator, Operator];
    for (const peer of peers) peer.down = true;
    here.send();
    here.settle();
    await start(alice);
    await until("Alice has tried to recover twice", () => alice.count("recovering") > 1, { details });
    expect(alice.events.find(({ kind }) => kind === "recovering")).to.deep.include({ responded: 0, needed: 2 });
    expect(alice.count("signed")).to.equal(0);
    for (const peer of peers) if ([bob.name, carol.name].includes(peer.publicUrl)) peer.down = false;
    await until("Alice signs", () => alice.count("signed") > 0, { details });
  });

  it("counts how many peers must return its earlier signatures from the proven signer set, not from an unverified RPC response", async () => {
    const [alice] = operators as [Operator];
    for (const peer of peers) peer.down = true;
    here.send();
    here.settle();
    const call = here.call.bind(here);
    here.call = async (to, data) =>
      data === GATEWAY.encodeFunctionData("currentEpoch")
        ? GATEWAY.dynamic.encodeFunctionResult("currentEpoch", [9n])
        : call(to, data);
    await start(alice);
    const told = () =>
      alice.events.find((event) => event.kind.startsWith("recover") && "lane" in event && event.lane === THERE);
    await until("Alice reports on her recovery", () => told() !== undefined, { details });
    expect(told()).to.deep.include({ kind: "recovering", responded: 0, needed: 2 });
  });

  it("signs even if an RPC endpoint falsely reports that its key is not in the signer set", async () => {
    const [alice, bob] = operators as [Operator, Operator];
    const { call } = here;
    here.call = async (to, data) =>
      data.startsWith(GATEWAY.getFunction("signersOf").selector)
        ? GATEWAY.dynamic.encodeFunctionResult("signersOf", [[bob.signer.address]])
        : call.call(here, to, data);
    here.send();
    here.settle();
    await start(alice);
    await until("Alice signs", () => alice.count("signed") > 0, { details });
  });

  it("recovers its signatures and signs even if one peer returns endless signatures and another never responds", async () => {
    const [alice] = operators as [Operator];
    here.send();
    here.settle();
    const ofAlice = (publicUrl: string, response: AttestationPeer["attestations"]): AttestationPeer => ({
      publicUrl,
      attestations: async (query, signal) => (query.signer === undefined ? [] : response(query, signal)),
      rotations: async () => [],
    });
    const endless = ofAlice("endless", async ({ after }) => {
      const header = { ...here.headerAt(here.head), sourceBlock: after + 1n };
      // Without a pause this peer alone would run, and block the test.
      await delay(1);
      return [{ header, target: targetOf(THERE), signer: alice.signer.address, signature: `0x${"11".repeat(64)}` }];
    });
    const unavailable = ofAlice("silent", (_, signal) => orAborted(new Promise<never>(() => undefined), signal));
    await start(alice, {}, [...peers.slice(1, 3), endless, unavailable]);
    await until("Alice signs", () => alice.count("signed") > 0, { details });
    expect(alice.events.find(({ kind }) => kind === "recovered")).to.deep.include({ responded: 2 });
  });

  it("stores evidence if a peer serves a signature by this relayer's own key that conflicts with one in the relayer's database", async () => {
    const [alice] = operators as [Operator];
    here.settle();
    const header = here.headerAt(here.head);
    const target = targetOf(THERE);
    const { attestations, evidence } = await alice.open();
    await attestations.sign(THERE, header, alice.signer);
    const twin = { ...header, sourceBlock: header.sourceBlock + 1n, acc: `0x${"11".repeat(32)}` };
    const signature = signDigest(walletOf("alice"), headerDigest(twin, target));
    const stolen = { header: twin, target, signer: alice.signer.address, signature };
    const witness: AttestationPeer = {
      publicUrl: "witness",
      attestations: async ({ signer, source, after }) =>
        signer !== undefined && source === twin.source && after < twin.sourceBlock ? [stolen] : [],
      rotations: async () => [],
    };
    await start(alice, {}, [witness]);
    await until(
      "Alice starts to recover the lane",
      () => alice.events.some((event) => event.kind === "recovering" && event.lane === THERE),
      { details },
    );
    await evidence.markSeen(0n);
    expect(await evidence.candidates(stolen.signer, 0n)).to.deep.equal([stolen]);
  });

  it("stores all signatures of an equivocation, even if a lane header conflicts with several earlier ones", async () => {
    const [alice] = operators as [Operator];
    here.send();
    here.settle();
    const header = here.headerAt(here.head);
    const later = { ...header, sourceBlock: header.sourceBlock + 1n };
    const twin = { ...header, sourceBlock: header.sourceBlock + 2n, acc: `0x${"11".repeat(32)}` };
    const mallory = attestationSigner("dave");
    const target = targetOf(THERE);
    // All come in one answer, and never again.
    const unsaid = [header, later, twin];
    const peer = peerThatSays("mallory", () => unsaid.splice(0).map(signedBy));
    const signedBy = (content: Header) => ({
      header: content,
      target,
      signer: mallory.address,
      signature: mallory.signHeader(content, target),
    });
    await start(alice, {}, [peer]);
    await until("Alice collects the signatures", () => alice.count("collected") > 0, { details });
    const kept = await alice.store.attestations.bySigner(THERE, mallory.address, -1n, 10);
    expect(kept.map((attestation) => headerDigest(attestation.header, target))).to.have.members(
      [header, later, twin].map((each) => headerDigest(each, target)),
    );
  });

  it("reports a peer that serves forged signatures or signatures for another lane, and stores none of them [CASSINI-7]", async () => {
    const [alice] = operators as [Operator];
    here.send();
    here.settle();
    const target = targetOf(THERE);
    const header = here.headerAt(here.head);
    const dave = attestationSigner("dave");
    const stranger = attestationSigner("stranger");
    const forged = { header, target, signer: dave.address, signature: stranger.signHeader(header, target) };
    const foreign = { header, target, signer: stranger.address, signature: stranger.signHeader(header, target) };
    const elsewhere = { ...forged, target: { ...target, chainId: 56n } };
    await start(alice, {}, [peerThatSays("mallory", () => [forged, foreign, elsewhere])]);
    const reasons = (): readonly string[] =>
      alice.events.flatMap((event) => (event.kind === "peer_misbehaved" ? [event.reason] : []));
    await until(
      "Alice reports the wrong signature and the wrong lane",
      () => reasons().includes("wrong_signature") && reasons().includes("wrong_lane"),
      { details },
    );
    for (const signer of [dave, stranger]) {
      expect(await alice.store.attestations.bySigner(THERE, signer.address, -1n, 10)).to.deep.equal([]);
    }
  });

  it("looks up only a few signer sets, even if a peer's attestations refer to 64 unknown epochs", async () => {
    const [alice] = operators as [Operator];
    const target = targetOf(THERE);
    const stranger = attestationSigner("stranger");
    const page = Array.from({ length: 64 }, (_, index) => {
      const header = { ...here.headerAt(1n), epoch: 1_000n + BigInt(index), sourceBlock: 1_000n + BigInt(index) };
      return { header, target, signer: stranger.address, signature: stranger.signHeader(header, target) };
    });
    const asked = new Set<string>();
    const { selector } = GATEWAY.getFunction("signersOf")!;
    const call = here.call.bind(here);
    here.call = async (to, data) => {
      if (data.startsWith(selector)) asked.add(data);
      return call(to, data);
    };
    await start(alice, {}, [peerThatSays("mallory", () => page)]);
    await until(
      "Alice's collector has failed three times",
      () => alice.events.filter((event) => event.kind === "failed" && event.part === "collector").length > 2,
      { details },
    );
    expect(asked.size).to.be.lessThan(6);
  });

  it("never delivers a lane header that it could not derive from the chain itself, even if a quorum signed it [CASSINI-3]", async () => {
    const [alice] = operators as [Operator];
    here.send();
    here.settle();
    const target = targetOf(THERE);
    const invented = {
      ...here.headerAt(here.head),
      sourceBlock: here.head + 1n,
      toSeq: 2n,
      acc: `0x${"22".repeat(32)}`,
    };
    const colluding = ["bob", "carol", "dave"].map((name) => {
      const signer = attestationSigner(name);
      return peerThatSays(name, () => [
        { header: invented, target, signer: signer.address, signature: signer.signHeader(invented, target) },
      ]);
    });
    await start(alice, {}, colluding);
    await until("Alice has collected three responses", () => alice.count("collected") >= 3, { details });
    expect(there.transactions).to.equal(0);
  });

  it("installs the next signer set on the remote chain and keeps delivering messages with it", async () => {
    await startAll();
    here.send();
    here.settle();
    await untilRelayed();
    const next = epochOf(2n, ["alice", "bob", "carol", "erin"], 2_000_100_000n);
    here.rotate(next);
    here.settle();
    await until("the other chain is at epoch 2", () => there.state.epoch === 2n, { details });
    there.settle();
    here.send();
    there.send();
    here.settle();
    there.settle();
    await untilRelayed();
    expect(there.executed).to.deep.equal([1n, 2n]);
  });

  function peerThatSays(
    publicUrl: string,
    say: () => Awaited<ReturnType<AttestationPeer["attestations"]>>,
  ): AttestationPeer {
    return {
      publicUrl,
      attestations: async (query) =>
        query.signer === undefined && query.source === THERE.sourceChainId
          ? say().filter(({ header }) => header.sourceBlock > query.after)
          : [],
      rotations: async () => [],
    };
  }
});
