import { expect } from "chai";
import { pollIdOf } from "../../protocol/apps/polls/polls";
import { isSigned, proveKey, ringSecretOf, signBallot } from "../../protocol/apps/polls/ringSignature";
import { POLL_VECTORS as VECTORS } from "../support/pollVectors";

describe("Ring signatures", () => {
  const poll = { ...VECTORS, ring: VECTORS.registrations.map(({ key }) => key) };
  const secrets = VECTORS.registrations.map(({ material }) => ringSecretOf(material, poll));

  it("derive the vectors' poll, keys and proofs", () => {
    expect(pollIdOf(VECTORS.creator, VECTORS.terms)).to.equal(VECTORS.pollId);
    for (const [at, { member, key, challenge, response }] of VECTORS.registrations.entries()) {
      expect(proveKey(secrets[at] as bigint, poll, member)).to.deep.equal({ key, challenge, response });
    }
  });

  it("accept the vectors' ballots, and none that they refuse", () => {
    expect([...VECTORS.ballots, VECTORS.repeated].filter((ballot) => !isSigned(poll, ballot))).to.deep.equal([]);
    expect(VECTORS.refused.filter(({ ballot }) => isSigned(poll, ballot))).to.deep.equal([]);
  });

  it("share nothing but the tag between two ballots of a key, whatever the entropy", () => {
    const [first] = VECTORS.ballots;
    const others = [
      signBallot(secrets[2] as bigint, poll, { ...first, choice: 1 }, new Uint8Array()),
      signBallot(secrets[2] as bigint, poll, first, new Uint8Array(1)),
    ];
    expect(others.map((ballot) => ballot?.tag)).to.deep.equal([first.tag, first.tag]);
    expect(new Set([first, ...others].flatMap((ballot) => ballot?.responses)).size).to.equal(15);
  });

  it("are not made with a key outside the ring", () => {
    expect(signBallot(7n, poll, VECTORS.repeated, new Uint8Array())).to.equal(undefined);
  });
});
