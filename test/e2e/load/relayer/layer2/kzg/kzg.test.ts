import { expect } from "chai";
import { hexlify } from "ethers";
import { pointOf } from "../../../../../../protocol/layer2/batches/blobs";
import { createJavaScriptKzg, createKzg } from "../../../../../../relayer/layer2/kzg/kzg";
import { blobOf } from "../../../../../support/layer2/kzgVectors";
import { Random } from "../../../../../support/random";

describe("createKzg and createJavaScriptKzg", () => {
  it("return the same commitment and proofs for a random blob", () => {
    const random = new Random(4844);
    const blob = blobOf(() => BigInt(hexlify(random.bytes(31))));
    const responses = [createJavaScriptKzg(), createKzg()].map((kzg) => {
      const commitment = kzg.blobToKzgCommitment(blob);
      return { commitment, blobProof: kzg.computeBlobKzgProof(blob, commitment), ...kzg.prove(blob, pointOf(77)) };
    });
    for (const each of responses) expect(each).to.deep.equal(responses[0]);
    expect(responses[0]?.value).to.deep.equal(blob.slice(32 * 77, 32 * 78));
  });
});
