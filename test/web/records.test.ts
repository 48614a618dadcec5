import { loadFixture } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { id } from "ethers";
import type { Fetch } from "../../sdk/transport/fetch";
import { Site } from "../../web/src/chain/site";
import { findByFile } from "../../web/src/records/records";
import { deployForHolder, holderScene } from "../support/scenes/holderScene";
import { recordScene } from "../support/scenes/recordScene";

describe("The check of a file, by the pages' code", () => {
  it("takes neither a hash, a writer, a certificate nor a consent from the index", async () => {
    const home = await loadFixture(deployForHolder);
    const { record, farm, stranger, write } = await recordScene(home);
    const document = id("file");
    const uids = [
      await write(farm, { kind: "notice", text: "Another file", document: id("other") }),
      await write(stranger, { kind: "credit", subject: farm, document }),
      id("never written"),
    ];
    const rows = uids.map((uid) => ({ uid, kind: "notice", document, writer: farm, isCertified: true }));
    const { server, network, chains, contracts } = holderScene({ ...home, record }).site;
    const fetcher: Fetch = async (url, init) =>
      url.includes("/api/records") ? Response.json({ rows }) : server.fetcher(url, init);
    const site = new Site({ ...server, fetcher }, network, { chains, contracts, tokens: [] });
    const { matches, marks } = await findByFile(site, document);
    expect(matches.map((each) => [each.record.writer, each.isWithheld])).to.deep.equal([[stranger, true]]);
    expect(marks.certified).to.deep.equal([]);
  });
});
