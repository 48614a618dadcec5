import { mock } from "node:test";
import { setImmediate } from "node:timers/promises";
import { expect } from "chai";
import { ReconnectingSocket, type SocketOptions } from "../../../sdk/transport/reconnectingSocket";
import { FakeSocket } from "../../support/fakeSocket";

/** A client whose timer runs only when the test calls `elapse`. */
function client(options: Partial<SocketOptions> = {}) {
  const sockets: FakeSocket[] = [];
  const waits: number[] = [];
  const events: unknown[] = [];
  const timers = new Set<() => void>();
  const link = new ReconnectingSocket({
    backoff: { firstMs: 100, maxMs: 400, isExact: true },
    connect() {
      sockets.push(new FakeSocket());
      return sockets.at(-1);
    },
    after(work, milliseconds) {
      waits.push(milliseconds);
      timers.add(work);
      return () => timers.delete(work);
    },
    onOpen: () => events.push("open"),
    onMessage: (data) => events.push(data),
    onDrop: () => events.push("drop"),
    ...options,
  });
  const elapse = (): void => [...timers].forEach((work) => work());
  const fail = (times: number): void => {
    for (let count = 0; count < times; count++) {
      sockets.at(-1)?.close();
      elapse();
    }
  };
  link.open();
  return { link, sockets, waits, events, timers, elapse, fail };
}

describe("ReconnectingSocket", () => {
  afterEach(() => mock.restoreAll());

  it("doubles the pause up to its limit, and resets it only after a confirmed connection", () => {
    const { link, sockets, waits, fail } = client();
    fail(3);
    sockets.at(-1)?.emit("open");
    fail(1);
    link.confirm();
    fail(2);
    expect(waits).to.deep.equal([100, 200, 400, 400, 100, 200]);
  });

  it("keeps the backoff if a connection ends before it has lasted for the confirmed time", () => {
    let now = 0;
    mock.method(performance, "now", () => now);
    const { link, waits, fail } = client();
    fail(1);
    for (const lastedMs of [999, 1_000]) {
      link.confirm(1_000);
      now += lastedMs;
      fail(1);
    }
    expect(waits).to.deep.equal([100, 200, 100]);
  });

  it("shortens each pause by a random part", () => {
    mock.method(Math, "random", () => 0.8);
    const { waits, fail } = client({ backoff: { firstMs: 100, maxMs: 400 } });
    fail(2);
    expect(waits).to.deep.equal([80, 160]);
  });

  it("skips only the first pause if it retries at once", () => {
    const { waits, fail } = client({ retriesAtOnce: true });
    fail(3);
    expect(waits).to.deep.equal([0, 100, 200]);
  });

  it("drops a connection that misses its deadline, and ignores its later events", () => {
    const { link, sockets, events, elapse } = client({ handshakeMs: () => 50 });
    elapse();
    expect(link.send("lost")).to.equal(false);
    elapse();
    for (const type of ["open", "message", "error", "close"]) sockets[0]?.emit(type, { data: "late" });
    expect(events).to.deep.equal(["drop"]);
    expect(sockets.map(({ readyState }) => readyState)).to.deep.equal([3, 1]);
  });

  it("keeps a connection whose deadline was removed", () => {
    const { link, elapse } = client({ handshakeMs: () => 50 });
    link.setDeadline();
    elapse();
    expect(link.isOpen).to.equal(true);
  });

  it("does not change a pause when it is dropped or given a deadline without a connection", () => {
    const { link, waits } = client();
    link.drop();
    link.drop();
    link.setDeadline(5);
    expect(waits).to.deep.equal([100]);
  });

  it("tries again after a pause if no socket could be created", () => {
    const { waits, events, elapse } = client({ connect: () => undefined });
    elapse();
    expect([waits, events]).to.deep.equal([[100, 200], []]);
  });

  it("stays closed if it is closed during a pause, or while it prepares an attempt", async () => {
    const pausing = client();
    pausing.link.drop();
    pausing.link.close();
    const preparing = client({ prepare: () => Promise.resolve() });
    preparing.link.close();
    await setImmediate();
    expect([pausing.timers.size, preparing.sockets.length]).to.deep.equal([0, 0]);
  });

  it("throws if the first socket cannot be created, and treats a later exception as a failed attempt", () => {
    let isBroken = false;
    const connect = (): FakeSocket => {
      if (isBroken) throw new RangeError("no socket");
      return new FakeSocket();
    };
    const { link, elapse } = client({ connect });
    isBroken = true;
    expect(() => client({ connect })).to.throw(RangeError);
    link.drop();
    elapse();
    link.open();
    isBroken = false;
    elapse();
    expect(link.isOpen).to.equal(true);
  });
});
