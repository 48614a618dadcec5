import { expect } from "chai";
import { Collector } from "../../../../relayer/cassini/attestor/collector";
import type { CassiniEvent } from "../../../../relayer/cassini/cassiniEvents";
import { opposite, targetOf } from "../../../../relayer/cassini/lane";
import { SignerSets } from "../../../../relayer/cassini/signerSets";
import type { AttestationPeer } from "../../../../runtime/ports";
import { Operator, attestationSigner, epochOf, realClock } from "../../../support/scenes/operators";
import { FakeChain, THERE } from "../support/fakeChain";

describe("Collector: fetching attestations from peer relayers", () => {
  let alice: Operator;

  beforeEach(() => {
    alice = new Operator("alice");
  });

  afterEach(() => alice.close());

  it("reports the peer and stores only the valid attestation if another has a forged signature", async () => {
    const epoch = epochOf(1n, ["alice", "bob", "carol"]);
    const source = new FakeChain(THERE, epoch);
    source.send();
    source.settle();
    const header = source.headerAt(source.head);
    const target = targetOf(THERE);
    const bob = attestationSigner("bob");
    const carol = attestationSigner("carol");
    const valid = { header, target, signer: bob.address, signature: bob.signHeader(header, target) };
    const forged = { ...valid, signer: carol.address };
    const peer: AttestationPeer = {
      publicUrl: "mallory",
      attestations: async () => [forged, valid],
      rotations: async () => [],
    };
    const store = await alice.open();
    const events: CassiniEvent[] = [];
    const collector = new Collector(THERE, peer, {
      store,
      sets: new SignerSets(new Map([[THERE.sourceChainId, source]]), realClock),
      emit: (event) => void events.push(event),
      clock: realClock,
      target: new FakeChain(opposite(THERE), epoch),
      onCollected: () => undefined,
    });

    await collector.step(new AbortController().signal);

    expect(events).to.deep.include({
      kind: "peer_misbehaved",
      lane: THERE,
      peer: "mallory",
      reason: "wrong_signature",
    });
    expect(await store.attestations.bySigner(THERE, carol.address, -1n, 10)).to.deep.equal([]);
    expect(await store.attestations.bySigner(THERE, bob.address, -1n, 10)).to.have.lengthOf(1);
  });
});
