import { once } from "node:events";
import { request } from "node:http";
import { createServer, type AddressInfo, type Socket } from "node:net";
import { expect } from "chai";
import fastify from "fastify";
import { addFileRoutes } from "../../../services/web/fileRoutes";

describe("An upload through the site", () => {
  it("smuggles no request in another's name into the service, by a body without a length [WEB-2]", async () => {
    const [service, app] = [createServer().listen(0, "127.0.0.1"), fastify({ forceCloseConnections: true })];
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
      socket.on("data", (chunk) => (received += chunk)).once("data", () => socket.end());
      await once(socket, "close");
      expect(received.match(/x-forwarded-for: .*/g)).to.deep.equal(["x-forwarded-for: 127.0.0.1"]);
    } finally {
      service.close();
      await app.close();
    }
  });
});
