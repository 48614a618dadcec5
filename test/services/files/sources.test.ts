import { expect } from "chai";
import { fileIdOf } from "../../../protocol/files/blocks";
import { indexerAt } from "../../../services/files/pinning/sources";
import { ALICE, BOB, CAROL, signal } from "../../support/fileServerScene";
import { listen } from "../../support/endpoints/loopback";

describe("File server: reading file listings from the indexer", () => {
  it("finds the files of the server's owner and of a large staker, even if a small staker has listed 1,000 files ahead of them", async () => {
    const listed = (account: string, count: number) =>
      Array.from({ length: count }, (_, at) => ({ account, ...fileIdOf(Buffer.from(`${at}`)) }));
    const files = [...listed(CAROL, 1_000), ...listed(BOB, 150), ...listed(ALICE, 1)];
    const indexer = await listen(({ url = "" }, response) => {
      const { pathname, searchParams } = new URL(url, "http://index");
      const only = searchParams.get("account");
      const from = Number(searchParams.get("before"));
      const all = pathname === "/api/files" ? files.filter(({ account }) => account === (only ?? account)) : [];
      const to = from + Number(searchParams.get("limit"));
      response.end(JSON.stringify({ rows: all.slice(from, to), next: to < all.length ? `${to}` : undefined }));
    });
    const stakes = new Map(Object.entries({ [CAROL]: 1n, [BOB]: 9n }));
    const { listings } = await indexerAt(indexer.url, ALICE, 2).lists(signal, stakes).finally(indexer.stop);
    const known = (holder: string) =>
      new Set(listings.flatMap(({ account, cid }) => (account === holder ? [cid] : [])));
    expect([ALICE, BOB, CAROL].map((holder) => known(holder).size)).to.deep.equal([1, 150, 200]);
  });
});
