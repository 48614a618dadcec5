import { bls12_381 } from "@noble/curves/bls12-381.js";
import { expect } from "chai";
import { hexlify, toBeHex } from "ethers";
import { testValidators, type TestValidator } from "../../../devnet/bsc/testValidators";
import { scheduleOf } from "../../../protocol/bsc/forks";
import { verifyLaterSet } from "../../../protocol/bsc/recovery";
import { headerHash } from "../../../protocol/proofs/blockHeader";
import { parseBlsKeys } from "../../../runtime/chain/finality/compiledBlsKeys";
import { at, carrierFor, epochHeader, outcome } from "./headers";

const trusted = testValidators(0, 21);
/** Validators of earlier verified sets, which are not in the trusted one. */
const others = testValidators(21, 13);
const keysOf = (validators: readonly TestValidator[]): string[] => validators.map(({ blsKey }) => hexlify(blsKey));

/** Verifies votes that `signers` signed for a later set. By default, the bitmap claims that all its members voted. */
function later(set: readonly TestValidator[], { signers = set, voters = set.length, before = trusted } = {}): string {
  // The bitmap follows the order of addresses.
  const members = set.map((member, index) => ({ ...member, address: toBeHex(index + 1, 20) }));
  const epoch = epochHeader(9_000, members);
  const final = { ...at(4045), number: toBeHex(9_100) };
  const votes = {
    epoch: { ...epoch, hash: headerHash(epoch) },
    final,
    carrier: carrierFor(final, signers, (1n << BigInt(voters)) - 1n),
  };
  const keys = { trusted: keysOf(before), known: new Set(keysOf([...before, ...others])) };
  return outcome(() => verifyLaterSet(votes, keys, parseBlsKeys, scheduleOf()));
}

/** A set of 21 that starts with this many trusted validators. */
const keeping = (count: number): readonly TestValidator[] => [...trusted.slice(0, count), ...others].slice(0, 21);

describe("verifyLaterSet: trusting a newer BSC validator set after a gap in finality votes", () => {
  it("accepts the new set if 15 of the 21 previously trusted keys voted, and rejects it if only 14 did [CHAIN-11]", () => {
    expect([21, 15, 14].map((count) => later(keeping(count)))).to.deep.equal(["accepted", "accepted", "UNTRUSTED_SET"]);
  });

  it("rejects a forged set that only 8 of the 21 previously trusted keys voted for [CHAIN-11]", () => {
    const attackers = trusted.slice(0, 8);
    expect(later(attackers)).to.equal("UNTRUSTED_SET");
    expect(later(keeping(8))).to.equal("UNTRUSTED_SET");
    expect(later(trusted, { signers: attackers })).to.equal("SIGNATURE_INVALID");
  });

  it("counts only the trusted keys that voted, not those that are merely members of the set", () => {
    const set = [...others.slice(0, 6), ...trusted.slice(0, 15)];
    expect(later(set, { signers: set.slice(0, 14), voters: 14 })).to.equal("UNTRUSTED_SET");
  });

  it("counts a key once even if the set lists it twice", () => {
    expect(later([...trusted.slice(0, 8), ...trusted.slice(0, 8)])).to.equal("UNTRUSTED_SET");
  });

  it("does not count a trusted validator that has no usable BLS key", () => {
    const keyless = { ...(trusted[20] as TestValidator), blsKey: new Uint8Array(48) };
    const signers = trusted.slice(0, 14);
    const before = [...trusted.slice(0, 20), keyless];
    expect(later([...signers, keyless], { signers, before })).to.equal("UNTRUSTED_SET");
  });

  it("rejects a set in which a rogue key cancels out the trusted keys, although the aggregate signature is valid [CHAIN-11]", () => {
    const [attacker] = testValidators(100, 1) as [TestValidator];
    const { Point } = bls12_381.G1;
    const victims = trusted.slice(0, 15);
    const rogue = victims.reduce(
      (sum, { blsKey }) => sum.subtract(Point.fromBytes(blsKey)),
      Point.fromBytes(attacker.blsKey),
    );
    const set = [...victims, { ...attacker, blsKey: rogue.toBytes() }];
    expect(later(set, { signers: [attacker] })).to.equal("UNTRUSTED_SET");
  });

  it("accepts a set that adds an unknown key if that key did not vote", () => {
    const signers = trusted.slice(0, 20);
    expect(later([...signers, ...testValidators(100, 1)], { signers, voters: 20 })).to.equal("accepted");
  });
});
