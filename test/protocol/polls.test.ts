import { expect } from "chai";
import { pollIdOf } from "../../protocol/apps/polls/polls";
import { isSigned, proveKey, ringSecretOf, signBallot } from "../../protocol/apps/polls/ringSignature";
import { POLL_VECTORS as VECTORS } from "../support/pollVectors";

describe("Ring signatures for anonymous polls", () => {
  const poll = { ...VECTORS, ring: VECTORS.registrations.map(({ key }) => key) };
  const secrets = VECTORS.registrations.map(({ material }) => ringSecretOf(material, poll));

  it("derives the poll ID, keys and key proofs of the test vectors", () => {
    expect(pollIdOf(VECTORS.creator, VECTORS.terms)).to.equal(VECTORS.pollId);
    for (const [at, { member, key, challenge, response }] of VECTORS.registrations.entries()) {
      expect(proveKey(secrets[at] as bigint, poll, member)).to.deep.equal({ key, challenge, response });
    }
  });

  it("accepts the valid ballots of the test vectors and rejects the invalid ones", () => {
    expect([...VECTORS.ballots, VECTORS.repeated].filter((ballot) => !isSigned(poll, ballot))).to.deep.equal([]);
    expect(VECTORS.refused.filter(({ ballot }) => isSigned(poll, ballot))).to.deep.equal([]);
  });

  it("gives two ballots from one key the same tag, which exposes double voting, but no shared signature values, even without entropy", () => {
    const [first] = VECTORS.ballots;
    const others = [
      signBallot(secrets[2] as bigint, poll, { ...first, choice: 1 }, new Uint8Array()),
      signBallot(secrets[2] as bigint, poll, first, new Uint8Array(1)),
    ];
    expect(others.map((ballot) => ballot?.tag)).to.deep.equal([first.tag, first.tag]);
    expect(new Set([first, ...others].flatMap((ballot) => ballot?.responses)).size).to.equal(15);
  });

  it("returns no ballot if the signing key is not in the ring", () => {
    expect(signBallot(7n, poll, VECTORS.repeated, new Uint8Array())).to.equal(undefined);
  });
});
