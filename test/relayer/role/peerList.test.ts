import { expect } from "chai";
import { PeerList } from "../../../relayer/role/peerList";

describe("PeerList", () => {
  const api = { host: "127.0.0.1", port: 0, publicEndpoint: "https://own", channels: false, proxies: [] };
  const peers = { static: ["https://one"], fromRegistry: true };

  it("makes one peer for each endpoint but its own, and keeps it while the endpoint is listed", () => {
    const list = new PeerList({ api, peers, chains: [] });
    let made = 0;
    const present = list.madeBy((endpoint) => ({ endpoint, number: ++made }), ["https://more"]);
    const [one, more] = [
      { endpoint: "https://one", number: 1 },
      { endpoint: "https://more", number: 2 },
    ];
    expect(present()).to.deep.equal([one, more]);
    list.announce(["https://own", "https://two", "https://one"]);
    expect(present()).to.deep.equal([one, { endpoint: "https://two", number: 3 }, more]);
    list.announce([]);
    expect(present()).to.deep.equal([one, more]);
  });
});
