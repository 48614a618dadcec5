import { expect } from "chai";
import { getBytes, id } from "ethers";
import { encrypt, getConversationKey } from "nostr-tools/nip44";
import { finalizeEvent, getPublicKey } from "nostr-tools/pure";
import { Lists } from "../../../sdk/chat/lists";

const SECRET = getBytes(id("ada"));
const FRIEND = getPublicKey(getBytes(id("bob")));

/** Returns lists whose latest list of friends has this content. */
function listsWith(content: string): Lists {
  const lists = new Lists(SECRET);
  const { kind, tags, created_at } = lists.listEvent("friends", []);
  lists.take(finalizeEvent({ kind, tags, created_at, content }, SECRET));
  return lists;
}

describe("Lists", () => {
  it("throws LIST_UNREADABLE instead of replacing a list that it cannot decrypt or parse", () => {
    const newer = encrypt('{"version":2}', getConversationKey(SECRET, getPublicKey(SECRET)));
    for (const content of ["another cipher", newer]) {
      const lists = listsWith(content);
      expect(() => lists.listEvent("friends", [FRIEND]))
        .to.throw()
        .with.property("code", "LIST_UNREADABLE");
      lists.take(lists.listEvent("blocked", [FRIEND]));
      expect(lists.entries.blocked).to.deep.equal([FRIEND]);
    }
  });

  it("replaces a list whose event has no content", () => {
    const lists = listsWith("");
    lists.take(lists.listEvent("friends", [FRIEND]));
    expect(lists.entries.friends).to.deep.equal([FRIEND]);
  });
});
