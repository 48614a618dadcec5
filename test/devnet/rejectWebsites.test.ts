import { once } from "node:events";
import { createServer, request, type IncomingMessage, type OutgoingHttpHeaders } from "node:http";
import type { AddressInfo } from "node:net";
import { expect } from "chai";
import { WebSocket, WebSocketServer } from "ws";
import { BscEndpoint } from "../../devnet/bsc/endpoint";
import { startHardhatNode, type LocalNode } from "../../devnet/nodes/nodes";
import { rejectWebsites } from "../../devnet/rejectWebsites.cjs";
import { accountOf } from "../support/localAccounts";

/** The headers with which a browser sends a website's POST request. None of these requests needs a preflight. */
const WEBSITES: Readonly<Record<string, OutgoingHttpHeaders>> = {
  "another site": { origin: "https://evil.example", "sec-fetch-site": "cross-site" },
  "a sandboxed frame": { origin: "null", "sec-fetch-site": "cross-site" },
  "a domain that starts like a loopback name": { origin: "http://localhost.evil.example" },
  "a domain that starts like a loopback address": { origin: "http://127.0.0.1.evil.example" },
  "a domain that was rebound to this machine": { origin: "http://evil.example:8545", host: "evil.example:8545" },
};

const LOCAL_CLIENTS: Readonly<Record<string, OutgoingHttpHeaders>> = {
  "a program": {},
  "a page on this machine": { origin: "http://localhost:5173" },
  "a wallet in Chrome": { origin: "chrome-extension://wallet" },
  "a wallet in Firefox": { origin: "moz-extension://wallet" },
  "the server's own page without a referrer": { origin: "null", "sec-fetch-site": "same-origin" },
};

async function statusOf(url: string, method: string, headers: OutgoingHttpHeaders, call?: object): Promise<unknown> {
  const sent = request(url, { method, headers: { "content-type": "text/plain", ...headers }, agent: false });
  sent.end(call && JSON.stringify({ jsonrpc: "2.0", id: 1, params: [], ...call }));
  const [response] = (await once(sent, "response")) as [IncomingMessage];
  return response.resume().statusCode;
}

async function opensSocket(url: string, origin: string): Promise<boolean> {
  const socket = new WebSocket(url.replace("http", "ws"), { origin });
  const isOpen = await once(socket, "open").then(
    () => true,
    () => false,
  );
  socket.terminate();
  return isOpen;
}

describe("The RPC servers of local chains", () => {
  let node: LocalNode;
  let endpoint: BscEndpoint;
  let urls: readonly string[];
  before(async () => {
    node = await startHardhatNode({ chainId: 31_340 });
    endpoint = await BscEndpoint.before(node.url);
    urls = [node.url, endpoint.url];
  });
  after(async () => {
    await endpoint.stop();
    await node.stop();
  });

  it("do not let a website send a transaction from the node's accounts", async () => {
    const { address } = accountOf(0);
    const call = { method: "eth_sendTransaction", params: [{ from: address, to: address }] };
    for (const headers of Object.values(WEBSITES)) await statusOf(node.url, "POST", headers, call);
    expect(await node.rpc("eth_getTransactionCount", [address, "pending"])).to.equal("0x0");
  });

  it("respond with 403 to a website's calls", async () => {
    for (const url of urls) {
      for (const [name, headers] of Object.entries(WEBSITES)) {
        expect(await statusOf(url, "POST", headers, { method: "eth_chainId" }), name).to.equal(403);
      }
    }
  });

  it("respond with 403 to a GET request for a rebound domain, which has no Origin header", async () => {
    for (const url of urls) expect(await statusOf(url, "GET", { host: "evil.example" })).to.equal(403);
  });

  it("accept a WebSocket from a page on this machine, but not from a website", async () => {
    expect(await opensSocket(node.url, "http://localhost:5173")).to.equal(true);
    for (const origin of ["https://evil.example", "null"]) expect(await opensSocket(node.url, origin)).to.equal(false);
  });

  it("serve programs, wallets and pages on this machine", async () => {
    for (const url of urls) {
      for (const [name, headers] of Object.entries(LOCAL_CLIENTS)) {
        expect(await statusOf(url, "POST", headers, { method: "eth_chainId" }), name).to.equal(200);
      }
    }
  });
});

describe("rejectWebsites: open paths", () => {
  const FROM_DISK = { origin: "null", "sec-fetch-site": "cross-site" };
  const server = createServer((_request, response) => response.end());
  let url: string;
  before(async () => {
    new WebSocketServer({ server });
    rejectWebsites(server, ["/open"]);
    await once(server.listen(0, "127.0.0.1"), "listening");
    url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  });
  after(() => server.close().closeAllConnections());

  it("accepts the requests and WebSockets of a page that was opened from disk", async () => {
    expect(await statusOf(`${url}/open`, "POST", FROM_DISK)).to.equal(200);
    expect(await opensSocket(`${url}/open?token=1`, "null")).to.equal(true);
  });

  it("rejects other paths, even if they contain an open path", async () => {
    for (const path of ["/", "/opened", "/open/", "/open/..%2Ffaucet", "/faucet/open", "/faucet?/open"]) {
      expect(await statusOf(url + path, "POST", FROM_DISK), path).to.equal(403);
      expect(await opensSocket(url + path, "null"), path).to.equal(false);
    }
  });

  it("rejects a domain that was rebound to this machine", async () => {
    expect(await statusOf(`${url}/open`, "POST", { host: "evil.example" })).to.equal(403);
  });
});
