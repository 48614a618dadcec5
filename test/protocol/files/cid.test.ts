import { expect } from "chai";
import { blocksOf, fileIdOf } from "../../../protocol/files/blocks";
import { CID, leavesOf } from "../../../protocol/files/cid";

/** Printed by Kubo 0.40.1 with the profile `unixfs-v1-2025`, for files whose byte `i` is `i` modulo 251. */
const KUBO = {
  1: "bafkreidogqfzz75tpkmjzjke425xqcrmpcib2p5tg44hnbirumdbpl5adu",
  1_048_576: "bafkreidddocae7lltzjlkooe5a3tmiwsgazn7logjvqk7bzttsidpzhxne",
  1_048_577: "bafybeidjogjfwuhbzwopgd4bn3skcf5m6oz72xshywcndzxgqb623nfclu",
  2_097_152: "bafybeihakzyqh6ih4iwgqily25hqovthaujdkbcfybornyhhbpoa63jwri",
  8_000_000: "bafybeifg22z5fo7dfizt763ydz6odtc4wzg3ttbuvhgasfqquhds5xnhuy",
};

const fileOf = (size: number): Uint8Array => new Uint8Array(size).map((_, at) => at % 251);

describe("IPFS CID computation", () => {
  it("computes the same CID as Kubo for files from 1 byte to 8 MB", () => {
    for (const [size, cid] of Object.entries(KUBO)) {
      expect(fileIdOf(fileOf(Number(size)))).to.deep.equal({ cid, size: Number(size) });
      expect(cid).to.match(CID);
    }
  });

  it("builds a root block that links to the leaf blocks of a file larger than 1 MiB", () => {
    const [first, second, root] = blocksOf(fileOf(1_048_577));
    expect(leavesOf(root!.bytes)).to.deep.equal([first?.cid, second?.cid]);
  });
});
