import { expect } from "chai";
import { RelayerError } from "../../../../runtime/errors";
import { headerHash } from "../../../../protocol/proofs/blockHeader";
import { verifyHeader } from "../../../../runtime/chain/finality/verifyHeader";
import mainnet from "../../../vectors/ethereum-block-23535880.json";
import geth from "../../../vectors/geth-amsterdam.json";
import { shouldRehashBlocks } from "./nodeHeaders";
import { startInProcessNode } from "../../../support/endpoints/inProcessNode";

type Header = Record<string, unknown>;

function rejection(header: Header): unknown {
  try {
    return verifyHeader(header);
  } catch (error) {
    return error;
  }
}

describe("verifyHeader", () => {
  it("recomputes the hash of an Ethereum mainnet block", () => {
    const block = verifyHeader(mainnet);
    expect(block).to.include({ number: 23_535_880n, hash: mainnet.hash, stateRoot: mainnet.stateRoot });
    expect(headerHash(mainnet)).to.equal(mainnet.hash);
  });

  it("recomputes the hash of a geth block under the Amsterdam fork, including slotNumber and blockAccessListHash [CHAIN-12]", () => {
    expect(headerHash(geth.block)).to.equal(verifyHeader(geth.block).hash);
    for (const change of [{ slotNumber: "0x99" }, { blockAccessListHash: mainnet.hash }]) {
      const error = rejection({ ...geth.block, ...change });
      expect(error).to.have.property("code", "HEADER_HASH_MISMATCH");
      expect(error).to.have.property("message").that.does.not.include("update");
    }
  });

  it("suggests a software update only if the hash mismatches and the header has unknown fields, whose names it sanitizes", () => {
    const unknown = { ...mainnet, [`future\nRoot${"x".repeat(1_000)}`]: "0x1" };
    expect(verifyHeader(unknown).hash).to.equal(mainnet.hash);
    const error = rejection({ ...unknown, gasUsed: "0x1" });
    expect(error).to.include({ code: "HEADER_HASH_MISMATCH", alert: true });
    expect(error)
      .to.have.property("message")
      .that.matches(/\(future\?Rootx{29}\).*update this program/);
  });

  it("throws HEADER_HASH_MISMATCH if any header field is changed [CHAIN-1]", () => {
    for (const [name, value] of Object.entries(mainnet)) {
      const last = value.endsWith("1") ? "2" : "1";
      const error = rejection({ ...mainnet, [name]: value.slice(0, -1) + last });
      expect(error, name).to.be.instanceOf(RelayerError);
      expect(error, name).to.have.property("code", "HEADER_HASH_MISMATCH");
    }
  });

  it("rejects a header with a missing field", () => {
    for (const name of ["parentBeaconBlockRoot", "requestsHash", "baseFeePerGas"]) {
      expect(rejection({ ...mainnet, [name]: null }), name).to.have.property("code", "HEADER_HASH_MISMATCH");
    }
    expect(rejection({ ...mainnet, stateRoot: undefined })).to.have.property("code", "ENDPOINT_UNAVAILABLE");
  });

  it("ignores fields that are not part of the block hash, such as size", () => {
    expect(verifyHeader({ ...mainnet, size: "0x1", totalDifficulty: null }).hash).to.equal(mainnet.hash);
  });

  shouldRehashBlocks("a Hardhat node", startInProcessNode);
});
