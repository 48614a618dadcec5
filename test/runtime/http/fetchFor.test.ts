import { once } from "node:events";
import { createServer, type RequestListener } from "node:http";
import type { AddressInfo } from "node:net";
import { expect } from "chai";
import { serviceFetch } from "../../../runtime/http/fetchFor";

describe("serviceFetch", () => {
  /** Resolves to the body of the response, or to the error. */
  async function resultOf(listener: RequestListener, signal = new AbortController().signal): Promise<unknown> {
    const server = createServer(listener).listen(0, "127.0.0.1");
    await once(server, "listening");
    const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    return serviceFetch(url, { method: "GET", headers: {}, signal })
      .then((response) => response.text())
      .catch((error: unknown) => error)
      .finally(() => server.close().closeAllConnections());
  }

  it("decodes a character that is split between two chunks", async () => {
    const bytes = Buffer.from("棋");
    const split: RequestListener = (_, response) =>
      response.write(bytes.subarray(0, 1), () => response.end(bytes.subarray(1)));
    expect(await resultOf(split)).to.equal("棋");
  });

  it("rejects if the connection ends before the body does", async () => {
    expect(await resultOf((_, response) => response.write("a", () => response.destroy()))).to.be.instanceOf(Error);
  });

  it("rejects if the signal aborts before the request, or while the body is incomplete", async () => {
    expect(await resultOf((_, response) => response.end(), AbortSignal.abort())).to.be.instanceOf(Error);
    const late = new AbortController();
    const stalled: RequestListener = (_, response) => response.write("a", () => late.abort());
    expect(await resultOf(stalled, late.signal)).to.be.instanceOf(Error);
  });
});
