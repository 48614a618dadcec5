import { expect } from "chai";
import type * as FileNotes from "../../../web/src/features/world/files/fileNotes";
import { BrowserProfile } from "../../support/web/browserProfile";

const CID = "bafkreiabcdef";

describe("File notes", () => {
  let profile: BrowserProfile;
  const openPage = () => profile.open<typeof FileNotes>(["features/world/files/fileNotes"]);

  beforeEach(() => {
    profile = new BrowserProfile();
  });

  it("keeps a file's name across a reload, for its account only", () => {
    openPage().noteFile("0xA", CID, { name: "plan.txt" });
    openPage().noteFile("0xa", CID, { isPrivate: false });
    const { noteOf, downloadName } = openPage();
    expect(downloadName(CID, noteOf("0xa", CID))).to.equal("plan.txt");
    expect(noteOf("0xb", CID)).to.deep.equal({});
  });

  it("keeps a private file's name in the open page, and never stores it", () => {
    const { noteFile, noteOf, downloadName } = openPage();
    noteFile("0xa", CID, { name: "plan.txt", isPrivate: true });
    expect(downloadName(CID, noteOf("0xa", CID))).to.equal("plan.txt.encrypted");
    expect([...profile.items].join()).not.to.include("plan");
    expect(openPage().noteOf("0xa", CID)).to.deep.equal({ isPrivate: true });
  });

  it("names a file after the end of its CID if its note is damaged", () => {
    openPage().noteFile("0xa", CID, { name: "plan.txt" });
    for (const key of profile.items.keys()) profile.items.set(key, "{");
    const { noteOf, downloadName } = openPage();
    expect(downloadName(CID, noteOf("0xa", CID))).to.equal("file-abcdef");
  });
});
