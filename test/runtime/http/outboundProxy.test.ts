import { once } from "node:events";
import { createServer, type IncomingMessage, type Server } from "node:http";
import { Agent, get } from "node:https";
import type { AddressInfo } from "node:net";
import type { Duplex } from "node:stream";
import type { TLSSocket } from "node:tls";
import { expect } from "chai";
import { readResponseText, httpRequest } from "../../../runtime/http/httpRequest";
import { proxyFor, tunnelling, type Tunnelled } from "../../../runtime/http/outboundProxy";
import { startHttp2Server } from "../../support/http/http2Server";

describe("Outbound HTTP proxy", () => {
  it("picks HTTPS_PROXY or HTTP_PROXY by the URL's scheme, unless NO_PROXY lists the host", () => {
    const both = { HTTPS_PROXY: "http://secure:1", http_proxy: "plain:2" };
    const plain = { HTTP_PROXY: "http://plain:2" };
    for (const [url, environment, host] of [
      ["https://rpc.example", both, "secure:1"],
      ["http://rpc.example", both, "plain:2"],
      ["https://rpc.example", plain, "plain:2"],
      ["https://rpc.example", { https_proxy: "" }, undefined],
      ["https://rpc.example", { ...both, no_proxy: "*" }, undefined],
      ["https://rpc.example", { ...both, NO_PROXY: "other, .Example" }, undefined],
      ["https://rpc.example", { ...both, no_proxy: "rpc.example:443" }, undefined],
      ["https://rpc.example", { ...both, no_proxy: "pc.example,,rpc.example:80" }, "secure:1"],
    ] as const) {
      expect(proxyFor(new URL(url), environment)?.host, `${url} ${JSON.stringify(environment)}`).to.equal(host);
    }
    expect(() => proxyFor(new URL("http://rpc.example"), { http_proxy: "socks5://proxy" })).to.throw(Error);
  });

  it("gives a request its tunnel only after the TLS handshake, whose bytes Node would take for a stray response", async () => {
    const { target, stop } = await startHttp2Server();
    try {
      const route: Tunnelled = { tunnel: { proxy: new URL(target.proxy), signal: new AbortController().signal } };
      const request = get(target.url, { agent: tunnelling(new Agent()), ca: target.cert, ...route });
      const [socket] = (await once(request, "socket")) as [TLSSocket];
      const isSecure = socket.authorized;
      await once(request, "response");
      expect(isSecure).to.equal(true);
    } finally {
      stop();
    }
  });

  describe("httpRequest with http_proxy set", () => {
    const environment = process.env;
    let server: Server;
    let port: number;
    let end: AbortController;
    const ask = (url: string): Promise<unknown> =>
      httpRequest(new URL(url), end.signal)
        .then((response) => readResponseText(response, 100))
        .catch((error: unknown) => error);
    const tunnel = async () => (await once(server, "connect")) as [IncomingMessage, Duplex];

    beforeEach(async () => {
      end = new AbortController();
      server = createServer(({ url }, reply) => reply.end(url)).listen(0, "127.0.0.1");
      await once(server, "listening");
      ({ port } = server.address() as AddressInfo);
      process.env = { http_proxy: `http://user:p%40ss@127.0.0.1:${port}` };
    });
    afterEach(() => {
      process.env = environment;
      server.close().closeAllConnections();
    });

    it("tunnels requests through one authenticated proxy connection, and bypasses the proxy for loopback addresses", async () => {
      const response = ask("http://rpc.example/one");
      const [{ url, headers }, socket] = await tunnel();
      expect([url, headers["proxy-authorization"]]).to.deep.equal(["rpc.example:80", `Basic ${btoa("user:p@ss")}`]);
      socket.write("HTTP/1.1 200 OK\r\n\r\n");
      server.emit("connection", socket);
      expect(await response).to.equal("/one");
      expect([await ask("http://rpc.example/two"), await ask(`http://127.0.0.1:${port}/own`)]).to.deep.equal([
        "/two",
        "/own",
      ]);
    });

    it("uses TLS inside the tunnel to an HTTPS host, so the proxy cannot see the path", async () => {
      const response = ask("https://rpc.example/key");
      const [, socket] = await tunnel();
      socket.write("HTTP/1.1 200 OK\r\n\r\n");
      const [hello] = (await once(socket, "data")) as [Buffer];
      socket.destroy();
      expect([hello[0], hello.includes("rpc.example"), hello.includes("/key")]).to.deep.equal([0x16, true, false]);
      expect(await response).to.be.instanceOf(Error);
    });

    it("closes the tunnel if the signal aborts during the TLS handshake", async () => {
      const response = ask("https://rpc.example");
      const [, socket] = await tunnel();
      socket.write("HTTP/1.1 200 OK\r\n\r\n");
      await once(socket, "data");
      end.abort();
      await once(socket, "end");
      socket.destroy();
      expect(await response).to.be.instanceOf(Error);
    });

    it("fails if the proxy responds with 407, or if the signal aborts while the proxy has not responded", async () => {
      for (const act of [(socket: Duplex) => socket.write("HTTP/1.1 407 No\r\n\r\n"), () => end.abort()]) {
        const response = ask("http://other.example");
        const [, socket] = await tunnel();
        act(socket);
        expect(await response).to.be.instanceOf(Error);
        socket.destroy();
      }
    });
  });
});
