import { expect } from "chai";
import { mock } from "node:test";
import { encodeRefereeMessage, type RefereeMessage } from "../../../protocol/game/liveMessages";
import { MatchLink } from "../../../sdk/live/matchLink";
import { FakeSocket } from "../../support/fakeSocket";

const SNAPSHOT: RefereeMessage = { type: "snapshot", tick: 4, startsIn: 0, world: Uint8Array.of(1) };
const FRAME: RefereeMessage = { type: "frame", tick: 5, inputs: [1, 2], stamps: [5, 6] };

class RefereeSocket extends FakeSocket {
  deliver(message: RefereeMessage): void {
    this.emit("message", { data: encodeRefereeMessage(message).buffer });
  }
}

describe("MatchLink", () => {
  let sockets: RefereeSocket[];
  let response: { readonly status: number; readonly error?: string };
  let link: MatchLink;
  let queries: URLSearchParams[];
  const newest = (): RefereeSocket => sockets.at(-1)!;

  /** Lets the link's requests finish, and then advances its timers. */
  async function wait(milliseconds: number): Promise<void> {
    await new Promise((resolve) => setImmediate(resolve));
    mock.timers.tick(milliseconds);
  }

  async function failAttempts(count: number): Promise<void> {
    for (let attempt = 0; attempt < count; attempt++) {
      newest().close();
      await wait(2_999);
    }
  }

  beforeEach(() => {
    mock.timers.enable({ apis: ["setTimeout"] });
    sockets = [];
    queries = [];
    response = { status: 200 };
    const connect = (url: string): RefereeSocket => {
      queries.push(new URL(url).searchParams);
      sockets.push(new RefereeSocket());
      return newest();
    };
    const fetcher = async () => new Response(JSON.stringify(response), { status: response.status });
    link = new MatchLink({ origin: "http://site.example", fetcher, connect }, "0x01");
  });

  afterEach(() => {
    link.close();
    mock.timers.reset();
  });

  it("gives a late listener the last snapshot and the frames after it", () => {
    for (const message of [{ type: "waiting" } as const, SNAPSHOT, FRAME, SNAPSHOT, FRAME]) newest().deliver(message);
    const received: RefereeMessage[] = [];
    link.listen((message) => received.push(message));
    expect(received).to.deep.equal([SNAPSHOT, FRAME]);
  });

  it("reconnects at once after a close, and sends nothing until the referee has responded", async () => {
    newest().deliver(SNAPSHOT);
    newest().close();
    expect(link.status).to.equal("connecting");
    await wait(1);
    link.send(Uint8Array.of(1));
    newest().deliver(SNAPSHOT);
    link.send(Uint8Array.of(2));
    expect(sockets.map(({ sent }) => sent)).to.deep.equal([[], [Uint8Array.of(2)]]);
  });

  it("replaces a connection that has gone silent, and ignores what arrives on it later", async () => {
    newest().deliver(SNAPSHOT);
    await wait(3_000);
    await wait(1);
    sockets[0]!.deliver({ type: "replaced" });
    expect(sockets).to.have.lengthOf(2);
    expect(link.status).to.equal("connecting");
  });

  it("numbers its attempts, and gives them all the same page ID", async () => {
    await failAttempts(2);
    expect(queries.map((query) => query.get("attempt"))).to.deep.equal(["1", "2", "3"]);
    expect(new Set(queries.map((query) => query.get("page"))).size).to.equal(1);
  });

  it("allows more time for a handshake after each failure", async () => {
    for (const allowedMs of [3_000, 6_000, 9_000]) {
      const socket = newest();
      await wait(allowedMs - 1_001);
      expect(socket.readyState).to.equal(1);
      await wait(1_001);
      expect(socket.readyState).to.equal(3);
      await wait(1_000);
    }
  });

  it("does not reconnect by itself after another page has taken the seat", async () => {
    newest().deliver({ type: "replaced" });
    await wait(60_000);
    expect(link.status).to.equal("replaced");
    expect(sockets).to.have.lengthOf(1);
    link.connect();
    newest().deliver(SNAPSHOT);
    expect(link.status).to.equal("connected");
  });

  it("keeps trying while the referee is unreachable, and stops once it reports that the match is unknown", async () => {
    response = { status: 503 };
    await failAttempts(4);
    expect(link.status).to.equal("connecting");
    response = { status: 404, error: "UNKNOWN_MATCH" };
    await failAttempts(1);
    expect(link.status).to.equal("lost");
  });

  it("closes once the match has a result", async () => {
    newest().deliver({ type: "cancelled", reason: "OUT_OF_TIME" });
    await wait(60_000);
    expect(link.status).to.equal("closed");
    expect(sockets.map(({ readyState }) => readyState)).to.deep.equal([3]);
  });
});
