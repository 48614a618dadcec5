import { setImmediate as nextTurn } from "node:timers/promises";
import { expect } from "chai";
import { PeerList } from "../../../relayer/role/peerList";

describe("PeerList", () => {
  const api = { host: "127.0.0.1", port: 0, publicUrl: "https://own", channels: false, proxies: [] };
  const peers = { static: ["https://one"], fromRegistry: true };

  it("creates one peer for each URL except its own, and reuses it while the URL stays listed", () => {
    const list = new PeerList({ api, peers, chains: [] });
    let made = 0;
    const present = list.madeBy((publicUrl) => ({ publicUrl, number: ++made }), ["https://more"]);
    const one = { publicUrl: "https://one", number: 1 };
    const more = { publicUrl: "https://more", number: 2 };
    expect(present()).to.deep.equal([one, more]);
    list.announce(["https://own", "https://two", "https://one"]);
    expect(present()).to.deep.equal([one, { publicUrl: "https://two", number: 3 }, more]);
    list.announce([]);
    expect(present()).to.deep.equal([one, more]);
  });

  it("gives relayers that know each other evenly spaced turns", () => {
    const urls = ["https://d", "https://one", "https://a", "https://own"];
    const turns = urls.map((publicUrl) => {
      const list = new PeerList({ api: { ...api, publicUrl }, peers, chains: [] });
      list.announce(urls);
      return list.turn;
    });
    expect(turns).to.deep.equal([0.25, 0.5, 0, 0.75]);
  });

  it("ends a wait for a change only when the registered URLs differ", async () => {
    const list = new PeerList({ api, peers, chains: [] });
    const { signal } = new AbortController();
    list.announce(["https://two"]);
    await list.listed(signal);
    const changed = list.untilChanged(signal).then(() => "changed");
    list.announce(["https://two"]);
    expect(await Promise.race([changed, nextTurn("waiting")])).to.equal("waiting");
    list.announce([]);
    expect(await changed).to.equal("changed");
  });
});
