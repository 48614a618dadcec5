import { bls12_381 } from "@noble/curves/bls12-381.js";
import { expect } from "chai";
import { hexlify, toBeHex } from "ethers";
import { headerHash, type RpcHeader } from "../../../protocol/proofs/blockHeader";
import { parseKeysInJavaScript } from "../../../protocol/bsc/blsKeys";
import { parseExtraData } from "../../../protocol/bsc/extraData";
import { BscFinality } from "../../../protocol/bsc/finality";
import { compiledKeys } from "../../../runtime/chain/finality/compiledBlsKeys";
import { testValidators, type TestValidator } from "../../../devnet/bsc/testValidators";
import recorded from "../../vectors/bsc-headers.json";
import { at, carrierFor, epochHeader, headers, outcome, tampered, votesOf, type RawVotes } from "./headers";

const compiled = compiledKeys();
const libraries = [
  ["@noble/curves", parseKeysInJavaScript] as const,
  ...(compiled ? [["@chainsafe/blst", compiled] as const] : []),
];

for (const [library, parseKeys] of libraries) {
  describe(`BscFinality: verifying BSC finality votes with ${library}`, () => {
    const trusting = (header: RpcHeader): BscFinality => new BscFinality(header, headerHash(header), parseKeys);

    /** A verifier that knows the validator sets of 3000 and 4000. */
    function followed(): BscFinality {
      const finality = trusting(at(3000));
      finality.follow(at(4000), at(4002));
      return finality;
    }

    it("proves from the votes in each recorded header that the block two before it is final, even as four validators become three", () => {
      const finality = followed();
      expect(parseExtraData(at(3000)).announcement?.validators).to.have.length(4);
      expect(parseExtraData(at(4000)).announcement?.validators).to.have.length(3);
      for (const carrier of headers.slice(1)) {
        const { number, hash } = finality.finalBy(carrier);
        expect(number).to.equal(Number(carrier.number) - 2);
        const final = headers.find((header) => Number(header.number) === number);
        if (final !== undefined) expect(hash).to.equal(final.hash);
      }
    });

    it("switches to a new validator set at the same block as a real BSC node", () => {
      const first = recorded.firstHeaderWithVotesOfNewSet;
      expect([BigInt(votesOf(at(first - 1)).bits), BigInt(votesOf(at(first)).bits)]).to.deep.equal([0b1111n, 0b111n]);
      const fourVotes = tampered(at(first), (votes) => {
        votes.bits = "0x0f";
      });
      expect(outcome(() => followed().finalBy(fourVotes))).to.equal("MALFORMED");
      const oldSignature = tampered(at(first), (votes) => {
        votes.signature = votesOf(at(first - 1)).signature;
      });
      expect(outcome(() => followed().finalBy(oldSignature))).to.equal("SIGNATURE_INVALID");
    });

    it("throws SIGNATURE_INVALID if the old validator set votes after a set change, or the new set votes before it", () => {
      const old = testValidators(0, 4);
      const next = testValidators(1, 4);
      const first = epochHeader(3000, old, 4);
      const second = epochHeader(4000, next, 4);
      const finality = trusting(first);
      finality.follow(second, carrierFor(second, old));
      const by = (source: number, voters: readonly TestValidator[]): string =>
        outcome(() => finality.finalBy(carrierFor({ ...at(4045), number: toBeHex(source) }, voters)));
      // Three turns of four blocks: 4012 is the first target of the new set.
      expect([by(4010, old), by(4010, next)]).to.deep.equal(["accepted", "SIGNATURE_INVALID"]);
      expect([by(4011, old), by(4011, next)]).to.deep.equal(["SIGNATURE_INVALID", "accepted"]);
    });

    it("throws SET_UNKNOWN for votes by a validator set that it has not verified, and takes a new set only from a finalized epoch header", () => {
      const finality = trusting(at(3000));
      expect(finality.finalBy(at(4048)).number).to.equal(4046);
      expect(outcome(() => finality.finalBy(at(4049)))).to.equal("SET_UNKNOWN");
      expect(outcome(() => finality.follow(at(4000), at(4001)))).to.equal("EARLIER_BLOCK");
      expect(outcome(() => finality.follow(at(3999), at(4001)))).to.equal("NOT_AN_EPOCH");
    });

    it("throws on construction unless the starting header is an epoch header with the trusted hash", () => {
      expect(outcome(() => new BscFinality(at(4000), String(at(3000).hash), parseKeys))).to.equal(
        "BLOCK_HASH_MISMATCH",
      );
      expect(outcome(() => trusting(at(4045)))).to.equal("NOT_AN_EPOCH");
    });

    it("rejects a rogue-key attack, because it reads BLS keys only from verified epoch headers", () => {
      const validators = testValidators(0, 21);
      const [prover] = testValidators(100, 1) as [TestValidator];
      // A rogue key: it cancels the others' keys in the sum, so the prover's signature alone passes as all 14.
      const others = validators.slice(0, 13);
      const rogue = others.reduce(
        (sum, { blsKey }) => sum.subtract(bls12_381.G1.Point.fromBytes(blsKey)),
        bls12_381.G1.Point.fromBytes(prover.blsKey),
      );
      const shown = epochHeader(4000, [...others, { ...prover, blsKey: rogue.toBytes() }]);
      const invented = carrierFor({ ...at(4045), number: toBeHex(4100) }, [prover], (1n << 14n) - 1n);
      expect(trusting(shown).finalBy(invented).number, "by the keys that the prover shows").to.equal(4100);
      expect(outcome(() => trusting(epochHeader(4000, validators)).finalBy(invented))).to.equal("SIGNATURE_INVALID");
      const carrier = carrierFor(shown, [prover], (1n << 14n) - 1n);
      expect(outcome(() => trusting(epochHeader(3000, validators)).follow(shown, carrier))).to.equal(
        "SIGNATURE_INVALID",
      );
    });

    it("does not count the vote of a validator without a BLS key", () => {
      const validators = testValidators(0, 4);
      const infinity = Uint8Array.from({ length: 48 }, (_, index) => (index === 0 ? 0xc0 : 0));
      const signedByTwo = (missing: Uint8Array | undefined): string => {
        const set = validators.map((one, index) => (missing && index >= 2 ? { ...one, blsKey: missing } : one));
        const source = { ...at(4045), number: toBeHex(3100) };
        const voters = missing ? validators.slice(0, 2) : validators;
        return outcome(() => trusting(epochHeader(3000, set)).finalBy(carrierFor(source, voters, 0b1111n)));
      };
      expect(signedByTwo(infinity)).to.equal("TOO_FEW_VOTES");
      expect(signedByTwo(new Uint8Array(48))).to.equal("TOO_FEW_VOTES");
      expect(signedByTwo(undefined)).to.equal("accepted");
    });

    it("proves an ancestor of a final block only through an unbroken chain of headers", () => {
      const finality = followed();
      const proven = (header: RpcHeader, ...descendants: RpcHeader[]): string =>
        outcome(() => finality.prove(header, at(4049), descendants));
      expect(proven(at(4046), at(4047))).to.equal("accepted");
      expect(proven(at(4045), at(4046), at(4047), at(4048))).to.equal("accepted");
      expect(proven(at(4046))).to.equal("BLOCK_HASH_MISMATCH");
      expect(proven(at(4045), at(4047))).to.equal("BLOCK_HASH_MISMATCH");
      expect(proven(at(4048))).to.equal("EARLIER_BLOCK");
      expect(proven({ ...at(4046), stateRoot: at(4045).stateRoot }, at(4047))).to.equal("BLOCK_HASH_MISMATCH");
    });

    it("requires the votes of 14 of 21 validators", () => {
      const validators = testValidators(0, 21);
      const finality = trusting(epochHeader(3000, validators));
      const by = (count: number): string =>
        outcome(() => finality.finalBy(carrierFor({ ...at(4045), number: toBeHex(3100) }, validators.slice(0, count))));
      expect([by(13), by(14)]).to.deep.equal(["TOO_FEW_VOTES", "accepted"]);
    });

    it("rejects a tampered header, signature, voter bitmap or vote data", () => {
      const finality = followed();
      const invented = { ...at(4045), stateRoot: at(4046).stateRoot };
      expect(outcome(() => finality.prove(at(4045), at(4047)))).to.equal("accepted");
      expect(outcome(() => finality.prove(invented, at(4047)))).to.equal("BLOCK_HASH_MISMATCH");
      const by = (change: (votes: RawVotes) => void): string =>
        outcome(() => finality.finalBy(tampered(at(4047), change)));
      expect(
        by((votes) => {
          votes.signature = votesOf(at(4046)).signature;
        }),
      ).to.equal("SIGNATURE_INVALID");
      expect(
        by((votes) => {
          votes.signature = "0x";
        }),
      ).to.equal("SIGNATURE_INVALID");
      expect(
        by((votes) => {
          votes.bits = "0x07";
        }),
      ).to.equal("SIGNATURE_INVALID");
      expect(
        by((votes) => {
          votes.bits = "0x1f";
        }),
      ).to.equal("MALFORMED");
      expect(
        by((votes) => {
          votes.bits = "0x03";
        }),
      ).to.equal("TOO_FEW_VOTES");
      expect(
        by((votes) => {
          votes.data[1] = String(invented.stateRoot);
        }),
      ).to.equal("SIGNATURE_INVALID");
      expect(
        by((votes) => {
          votes.data[0] = toBeHex(4044);
        }),
      ).to.equal("NOT_ADJACENT");
      expect(by((votes) => votes.data.splice(0, 4))).to.equal("NOT_ADJACENT");
    });

    it("throws NO_VOTES if a header's extraData has no votes, and MALFORMED if it cannot be parsed", () => {
      const by = (extraData: string): string => outcome(() => followed().finalBy({ ...at(4047), extraData }));
      expect(by(hexlify(new Uint8Array(97)))).to.equal("NO_VOTES");
      expect(by("0x")).to.equal("MALFORMED");
      expect(by(hexlify(new Uint8Array(120).fill(0xff)))).to.equal("MALFORMED");
    });
  });
}
