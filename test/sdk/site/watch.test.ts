import { EventEmitter, once } from "node:events";
import { expect } from "chai";
import { watch } from "../../../sdk/site/watch";

describe("watch: live updates of a game table", () => {
  it("ignores malformed WebSocket messages from the site, and still delivers valid updates", async () => {
    const events = new EventEmitter();
    const ended = new AbortController();
    const pushed = [] as unknown[];
    const socket = {
      readyState: 1,
      send: () => undefined,
      close: () => undefined,
      addEventListener: (type: string, listener: (event: never) => void) => events.on(type, listener as () => void),
    };
    const table = {
      isTold: false,
      needs: ["moves"] as const,
      onNeeds: () => undefined,
      compare: () => undefined,
      follow: async (signal: AbortSignal) => void (await once(signal, "abort")),
      poll: (each: unknown) => pushed.push(each),
    };
    const server = { origin: "http://site", fetcher: fetch, connect: () => socket };
    const watching = watch(server, table, { index: 7, opening: 1n }, ended.signal);
    try {
      for (const data of ["<html>", "null", "{}", "[null]", '[["table:7", "state"]]']) events.emit("message", { data });
      expect(pushed).to.deep.equal(["state"]);
    } finally {
      ended.abort();
      await watching;
    }
  });
});
