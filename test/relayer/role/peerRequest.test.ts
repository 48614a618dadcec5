import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { expect } from "chai";
import { HttpPeer } from "../../../relayer/cassini/attestor/httpPeer";
import { NodePeer } from "../../../relayer/layer2/peers/nodePeer";
import { PeerList } from "../../../relayer/role/peerList";
import { peerRequest, type PeerSettings } from "../../../relayer/role/peerRequest";
import { readResponseText } from "../../../runtime/http/httpRequest";
import { isPublicIp, publicLookup } from "../../../runtime/http/publicIp";

describe("peerRequest: SSRF protection for URLs that validators register", () => {
  const { signal } = new AbortController();
  const NONE = { peers: { static: [], fromRegistry: true }, api: { publicUrl: undefined }, chains: [] };
  let requests = 0;
  const server = createServer((_, reply) => reply.end(`${++requests}`));
  before(() => once(server.listen(0, "127.0.0.1"), "listening"));
  after(() => server.close().closeAllConnections());

  const urlOf = (host: string): string => `http://${host}:${(server.address() as AddressInfo).port}`;
  const outcome = (host: string, settings: Partial<PeerSettings> = {}): Promise<string> =>
    peerRequest({ ...NONE, ...settings })(new URL(urlOf(host)), signal)
      .then((response) => readResponseText(response, 100))
      .then(
        () => "reached",
        ({ name }: Error) => name,
      );

  it("throws PrivateIpError for every spelling of a loopback address, even if a connection to that host is already open", async () => {
    expect(await outcome("localhost", { api: { publicUrl: "http://localhost:1" } })).to.equal("reached");
    for (const host of ["localhost", "127.0.0.1", "2130706433", "0x7f.1", "0.0.0.0", "[::1]", "[::ffff:127.0.0.1]"]) {
      expect(await outcome(host), host).to.equal("PrivateIpError");
    }
  });

  it("allows the private host of a configured peer, and the private host of an RPC node only on a testnet", async () => {
    const url = "http://127.0.0.1:1";
    const nodeOf = (chainId: bigint) => ({ chains: [{ chainId, endpoints: [{ url, operator: "one", own: true }] }] });
    const settings = [{ peers: { static: [url], fromRegistry: true } }, nodeOf(97n), nodeOf(56n)];
    expect(await Promise.all(settings.map((each) => outcome("127.0.0.1", each)))).to.deep.equal([
      "reached",
      "reached",
      "PrivateIpError",
    ]);
  });

  it("allows a loopback peer if a test chain's RPC node is on this machine under another name", async () => {
    const chainAt = (chainId: bigint, url: string) => ({ chainId, endpoints: [{ url, operator: "one", own: false }] });
    const second = chainAt(31_340n, "http://localhost:1");
    const withHome = (chainId: bigint) => [chainAt(chainId, "https://rpc.one.invalid"), second];
    expect(await outcome("127.0.0.1", { chains: withHome(97n) })).to.equal("reached");
    expect(await outcome("127.0.0.1", { chains: withHome(56n) })).to.equal("PrivateIpError");
    expect(await outcome("127.0.0.1", { chains: withHome(97n).slice(0, 1) })).to.equal("PrivateIpError");
  });

  it("blocks private addresses for both HttpPeer and NodePeer", async () => {
    const list = new PeerList(NONE);
    list.announce([urlOf("127.0.0.1")]);
    const [attestor] = list.madeBy((...made) => new HttpPeer(...made))();
    const [node] = list.madeBy((...made) => new NodePeer(...made))();
    requests = 0;
    await Promise.allSettled([attestor!.rotations({ target: 1n, afterEpoch: 0n }, signal), node!.snapshot(signal)]);
    expect(requests).to.equal(0);
  });

  it("classifies public and private IPv4, IPv6 and NAT64 addresses correctly", async () => {
    const open = ["1.2.3.4", "2a00::1", "64:ff9b::102:304"];
    const closed = ["10.0.0.1", "172.16.0.1", "192.168.0.1", "169.254.0.1", "100.64.0.1", "fd00::1", "64:ff9b::a00:1"];
    expect([...open, ...closed].filter(isPublicIp)).to.deep.equal(open);
    const found = (all: boolean) => new Promise((done) => publicLookup("1.2.3.4", { all }, (_, each) => done(each)));
    expect([await found(false), await found(true)]).to.deep.equal(["1.2.3.4", [{ address: "1.2.3.4", family: 4 }]]);
  });
});
