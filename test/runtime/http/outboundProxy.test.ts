import { once } from "node:events";
import { createServer, type IncomingMessage, type Server } from "node:http";
import { createServer as createSecureServer } from "node:https";
import type { AddressInfo } from "node:net";
import type { Duplex } from "node:stream";
import { mock } from "node:test";
import tls, { getCACertificates, setDefaultCACertificates, type ConnectionOptions } from "node:tls";
import { expect } from "chai";
import {
  readResponseText,
  httpRequest,
  publicRequest,
  requestOnce,
  serverRequest,
  siteRequest,
  type HttpResponse,
} from "../../../runtime/http/httpRequest";
import { proxyFor } from "../../../runtime/http/outbound/outboundProxy";
import { PrivateIpError } from "../../../runtime/http/publicIp";
import { startWorker } from "../../../runtime/threads/startWorker";
import { ThreadLink } from "../../../runtime/threads/threadLink";
import { s3Client } from "../../../services/files/store/s3Client";
import { PROXIED_HOST, selfSignedCertificate } from "../../support/http/certificate";
import { type ClientCalls } from "../../support/http/clients";
import { startHttp2Server, type Http2Server } from "../../support/http/http2Server";

describe("Outbound HTTP proxy", () => {
  it("picks HTTPS_PROXY or HTTP_PROXY by the URL's scheme, unless NO_PROXY lists the host", () => {
    const both = { HTTPS_PROXY: "http://secure:1", http_proxy: "plain:2" };
    const plain = { HTTP_PROXY: "http://plain:2" };
    for (const [url, environment, host] of [
      ["https://rpc.example", both, "secure:1"],
      ["http://rpc.example", both, "plain:2"],
      ["https://rpc.example", plain, "plain:2"],
      ["https://localhost", both, undefined],
      ["http://[::1]", both, undefined],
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

  describe("with a proxy that connects every tunnel to one TLS server", () => {
    const environment = process.env;
    const { signal } = new AbortController();
    let server: Http2Server;
    let trusted: string[];
    const at = (host: string): URL => new URL(server.target.url.replace("127.0.0.1", host));
    const outcomeOf = (response: Promise<HttpResponse>): Promise<unknown> =>
      response.then(
        ({ status, body }) => body.toArray().then(() => status),
        (error: unknown) => error,
      );

    beforeEach(async () => {
      server = await startHttp2Server();
      trusted = getCACertificates();
      process.env = { HTTPS_PROXY: server.target.proxy, NODE_USE_ENV_PROXY: "1" };
      // A direct connection also leads to the server, whatever its host is. No name is resolved.
      const { connect } = tls;
      mock.method(tls, "connect", (options: ConnectionOptions) =>
        connect(options.socket === undefined ? { ...options, host: "127.0.0.1" } : options),
      );
    });
    afterEach(() => {
      mock.restoreAll();
      process.env = environment;
      setDefaultCACertificates(trusted);
      server.stop();
    });

    for (const [name, send, host, tunnels] of [
      ["httpRequest", httpRequest, PROXIED_HOST, 1],
      ["httpRequest", httpRequest, "127.0.0.1", 0],
      ["requestOnce", requestOnce, PROXIED_HOST, 1],
      ["requestOnce", requestOnce, "127.0.0.1", 0],
      ["serverRequest", serverRequest, PROXIED_HOST, 1],
      ["serverRequest", serverRequest, "10.0.0.2", 0],
      ["siteRequest", siteRequest, PROXIED_HOST, 0],
      ["siteRequest", siteRequest, "10.0.0.2", 0],
    ] as const) {
      it(`${name} reaches ${host} ${tunnels === 0 ? "directly" : "through the proxy"}`, async () => {
        setDefaultCACertificates([server.target.cert]);
        expect(await outcomeOf(send(at(host), signal))).to.equal(200);
        expect(server.tunnels).to.have.length(tunnels);
      });
    }

    it("reaches an object store at a private IP address directly, and another one through the proxy", async () => {
      setDefaultCACertificates([server.target.cert]);
      const send = s3Client({ region: "auto", accessKeyId: "id", secretAccessKey: "secret" });
      for (const host of ["10.0.0.2", PROXIED_HOST]) await send("GET", at(host).href);
      expect(server.tunnels).to.deep.equal([at(PROXIED_HOST).host]);
    });

    it("checks the server's certificate inside the tunnel, and shares no connection between credentials", async () => {
      const credentials = { ca: server.target.cert };
      expect(await outcomeOf(httpRequest(at(PROXIED_HOST), signal, undefined, credentials))).to.equal(200);
      expect(await outcomeOf(httpRequest(at(PROXIED_HOST), signal))).to.be.instanceOf(Error);
      const misnamed = await outcomeOf(httpRequest(at("other.invalid"), signal, undefined, credentials));
      expect(misnamed).to.have.property("code", "ERR_TLS_CERT_ALTNAME_INVALID");
    });

    it("publicRequest rejects a private address without asking the proxy, even if a connection to it is open", async () => {
      setDefaultCACertificates([server.target.cert]);
      await outcomeOf(httpRequest(at("127.0.0.1"), signal));
      for (const host of ["127.0.0.1", "10.0.0.2"]) {
        expect(await outcomeOf(publicRequest(at(host), signal))).to.be.instanceOf(PrivateIpError);
      }
      const named = new URL(`http://localhost:${at("localhost").port}`);
      expect(await outcomeOf(publicRequest(named, signal))).to.be.instanceOf(PrivateIpError);
      expect(server.tunnels).to.deep.equal([]);
    });

    it("checks the certificate of an HTTPS proxy against the proxy's own address", async () => {
      const credentials = selfSignedCertificate();
      const proxy = createSecureServer(credentials).listen(0, "127.0.0.1");
      proxy.on("connect", (_, socket) => socket.end("HTTP/1.1 407 No\r\n\r\n"));
      await once(proxy, "listening");
      setDefaultCACertificates([credentials.cert]);
      process.env = { https_proxy: `https://127.0.0.1:${(proxy.address() as AddressInfo).port}` };
      const outcome = await outcomeOf(httpRequest(at("other.invalid"), signal));
      proxy.close();
      expect(`${outcome}`).to.include("407");
    });

    it("uses no proxy for a call within the site in a thread that starts with NODE_USE_ENV_PROXY", async () => {
      const env = { NODE_USE_ENV_PROXY: "1", https_proxy: server.target.proxy };
      const worker = startWorker(require.resolve("../../support/http/clientThread"), { env });
      const link = new ThreadLink<ClientCalls>(worker, {});
      try {
        for (const name of ["fetchFor", "httpRequest", "the probe", "the web server's proxy"] as const) {
          await link.ask("open", name, server.target);
          await link.ask("send", signal);
        }
        expect(server.tunnels).to.deep.equal([]);
      } finally {
        await worker.terminate();
      }
    });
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

    it("fails and closes the tunnel if the proxy responds with 407, or if the signal aborts while the proxy has not responded", async () => {
      for (const act of [(socket: Duplex) => socket.write("HTTP/1.1 407 No\r\n\r\n"), () => end.abort()]) {
        const response = ask("http://other.example");
        const [, socket] = await tunnel();
        act(socket);
        const closing = once(socket.resume(), "end");
        expect(await response).to.be.instanceOf(Error);
        await closing;
        socket.destroy();
      }
    });
  });
});
