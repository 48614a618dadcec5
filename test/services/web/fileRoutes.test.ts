import { once } from "node:events";
import { request } from "node:http";
import { connect, createServer, type AddressInfo, type Socket } from "node:net";
import { expect } from "chai";
import fastify from "fastify";
import { MAX_COMPRESSIONS, addFileRoutes } from "../../../services/web/fileRoutes";
import { listen } from "../../support/endpoints/loopback";
import { until } from "../../support/until";

describe("Web server: file downloads", () => {
  it("serves a file uncompressed while all gzip slots are in use, and compresses again once the connection holding them closes", async () => {
    const service = await listen(({ url }, response) =>
      url?.endsWith("endless") ? response.write("a") : response.end("a"),
    );
    const app = fastify({ forceCloseConnections: true });
    let compressed = 0;
    app.addHook("onSend", async (_request, reply) => {
      compressed += Number(reply.hasHeader("content-encoding"));
    });
    try {
      await addFileRoutes(app, { appDirectory: "", files: service.url });
      const origin = await app.listen({ host: "127.0.0.1", port: 0 });
      const path = "/ipfs/bafkqaaa?gzip";
      const encoding = async () => {
        const response = await fetch(origin + path);
        expect(await response.text()).to.equal("a");
        return response.headers.get("content-encoding");
      };
      // The second round needs every slot of the first, including those of responses that never got their turn.
      for (let round = 0; round < 2; round++) {
        compressed = 0;
        const socket = connect(Number(new URL(origin).port), "127.0.0.1");
        socket.write(
          `GET ${path}&endless HTTP/1.1\r\nhost: a\r\naccept-encoding: gzip\r\n\r\n`.repeat(MAX_COMPRESSIONS),
        );
        await until("all compression slots are taken", async () => compressed === MAX_COMPRESSIONS);
        expect(await encoding()).to.equal(null);
        socket.destroy();
        await until("a compression slot is free", async () => (await encoding()) === "gzip");
      }
    } finally {
      await Promise.all([app.close(), service.stop()]);
    }
  });
});

describe("Web server: file uploads", () => {
  it("prevents a chunked body from smuggling a request with a forged IP address into the file server [WEB-2]", async () => {
    const service = createServer().listen(0, "127.0.0.1");
    const app = fastify({ forceCloseConnections: true });
    await once(service, "listening");
    try {
      await addFileRoutes(app, {
        appDirectory: "",
        files: `http://127.0.0.1:${(service.address() as AddressInfo).port}`,
      });
      const origin = await app.listen({ host: "127.0.0.1", port: 0 });
      request(`${origin}/files/bafkqaaa`, { method: "PUT", headers: { "transfer-encoding": "chunked" } })
        .on("error", () => undefined)
        .end("GET /file-server HTTP/1.1\r\nhost: files\r\nx-forwarded-for: 203.0.113.7\r\n\r\n");
      const [socket] = (await once(service, "connection")) as [Socket];
      let received = "";
      socket
        .on("data", (chunk) => {
          received += chunk;
        })
        .once("data", () => socket.end());
      await once(socket, "close");
      expect(received.match(/x-forwarded-for: .*/g)).to.deep.equal(["x-forwarded-for: 127.0.0.1"]);
    } finally {
      service.close();
      await app.close();
    }
  });
});
