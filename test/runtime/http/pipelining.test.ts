import { connect } from "node:net";
import { text } from "node:stream/consumers";
import { setImmediate as nextTurn } from "node:timers/promises";
import { expect } from "chai";
import fastify, { type FastifyInstance } from "fastify";
import { MAX_PIPELINED, serializePipelinedRequests } from "../../../runtime/http/pipelining";

describe("serializePipelinedRequests", () => {
  let app: FastifyInstance;
  beforeEach(() => {
    app = fastify({ forceCloseConnections: true });
    serializePipelinedRequests(app);
  });
  afterEach(() => app.close());

  /** Sends requests at once, and returns what arrives until the connection closes. */
  async function send(count: number): Promise<string> {
    const { port } = new URL(await app.listen({ host: "127.0.0.1", port: 0 }));
    const head = "POST / HTTP/1.1\r\nHost: a\r\nContent-Type: text/plain\r\nContent-Length: 4\r\n";
    const socket = connect(Number(port), "127.0.0.1");
    socket.write(`${`${head}\r\nbody`.repeat(count - 1)}${head}Connection: close\r\n\r\nbody`);
    return text(socket).catch(() => "");
  }

  it("handles all pipelined HTTP requests on a connection, one at a time", async () => {
    let running = 0;
    app.post("/", async ({ body }) => {
      running++;
      await nextTurn();
      return `${body} ${running--};`;
    });
    expect((await send(MAX_PIPELINED + 1)).match(/body 1;/g)).to.have.lengthOf(MAX_PIPELINED + 1);
  });

  it("closes the connection if too many pipelined requests are waiting", async () => {
    app.post("/", () => undefined);
    expect(await send(MAX_PIPELINED + 2)).to.equal("");
  });
});
