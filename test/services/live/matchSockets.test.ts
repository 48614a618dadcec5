import { once } from "node:events";
import type { AddressInfo } from "node:net";
import { expect } from "chai";
import { WebSocket, WebSocketServer } from "ws";
import { LIVE_PATH } from "../../../protocol/api/live";
import { ABSENT, TICK_MS } from "../../../protocol/game/live";
import { encodeInput } from "../../../protocol/game/liveMessages";
import { ask } from "../../../sdk/site/server";
import { CONNECTIONS, MAX_UNSENT_BYTES, MESSAGES, connectionOf } from "../../../services/live/matchSockets";
import { codeOf } from "../../support/failures";
import { MOCK_INPUTS } from "../../support/live/simulatedMatch";
import { startPlaySite } from "../../support/scenes/playScene";
import { until } from "../../support/until";
import { withReferee, type Page } from "./refereeScene";

/** Returns the HTTP status with which an upgrade is refused, or "connected". */
const refusalOf = (connecting: Promise<Page>): Promise<string | undefined> =>
  connecting.then(
    () => "connected",
    ({ message }: Error) => /\d{3}/.exec(message)?.[0],
  );

const INPUT = encodeInput({ stamp: 0, input: 0 });

const BAD_INPUT: Readonly<Record<string, (page: Page) => void>> = {
  "text of four bytes": ({ socket }) => socket.send("\0\0\0\0"),
  "an empty message": ({ socket }) => socket.send(new Uint8Array()),
  "three bytes": ({ socket }) => socket.send(new Uint8Array(3)),
  "five bytes": ({ socket }) => socket.send(new Uint8Array(5)),
  "fragments that add up to more than four bytes": ({ socket }) => {
    for (let sent = 0; sent < 2; sent++) socket.send(INPUT, { fin: false });
  },
  "a stamp 33 ticks ahead": (page) => page.send(0, page.tick + 33),
  "a flood of pings": ({ socket }) => {
    for (let sent = 0; sent < 2 * MESSAGES.burst; sent++) socket.ping();
  },
  "a flood of empty fragments": ({ socket }) => {
    for (let sent = 0; sent < 2 * MESSAGES.burst; sent++) socket.send(new Uint8Array(), { fin: false });
  },
};

describe("Referee: players' sockets", () => {
  it(
    "refuses the upgrade for an unknown token, and responds to its plain request with UNKNOWN_MATCH",
    withReferee(async (scene) => {
      const { lock, tokens } = await scene.askForRoom();
      for (const token of ["", "%", lock, `${tokens[0]}x`]) {
        expect(await refusalOf(scene.connect(token))).to.equal("404");
        const response = await scene.request("GET", `${LIVE_PATH}?match=${token}`);
        expect(response).to.include({ status: 404, error: "UNKNOWN_MATCH" });
      }
      expect(await scene.knows(tokens[0])).to.equal(true);
    }),
  );

  it(
    "does not agree to compression",
    withReferee(async (scene) => {
      const page = await scene.connect((await scene.askForRoom()).tokens[0]);
      expect(page.socket.extensions).to.equal("");
    }),
  );

  it(
    "sends replaced to a seat's first socket and closes it, and gives the second one the world and the seat",
    withReferee(async (scene) => {
      const { tokens, pages } = await scene.start();
      const second = await scene.connect(tokens[0]);
      expect(await pages[0].closed()).to.deep.equal({ type: "replaced" });
      expect(second.messages[0]).to.include({ type: "snapshot", tick: pages[1].tick });
      await scene.play([second, pages[1]], [7, 8]);
      expect(second.all("frame").at(-1)?.inputs).to.deep.equal([7, 8]);
      await until("the referee counts two sockets", async () => (await scene.metric("live_sockets")) === 2);
    }),
  );

  it(
    "replaces a socket, and closes one that sends a wrong size, before the match has started too",
    withReferee(async (scene) => {
      const { tokens } = await scene.askForRoom();
      const first = await scene.connect(tokens[0]);
      const second = await scene.connect(tokens[0]);
      expect(await first.closed()).to.deep.equal({ type: "replaced" });
      second.socket.send(new Uint8Array(3));
      await second.closed();
    }),
  );

  it(
    "closes an abandoned attempt that arrives late, whichever connection has the seat by then",
    withReferee(async (scene) => {
      const { tokens, pages } = await scene.start();
      const pathOf = (page: string, attempt: number): string => `${tokens[0]}&page=${page}&attempt=${attempt}`;
      const expectClosed = async (page: string, attempt: number): Promise<void> => {
        const late = scene.open(pathOf(page, attempt));
        expect(await late.closed()).to.equal(undefined);
      };
      const ninth = await scene.connect(pathOf("a", 9));
      const tenth = await scene.connect(pathOf("a", 10));
      await ninth.closed();
      await expectClosed("a", 8);
      await expectClosed("a", 10);
      await scene.play([tenth, pages[1]], [7, 8]);
      expect(tenth.all("frame").at(-1)?.inputs).to.deep.equal([7, 8]);

      tenth.socket.close();
      await tenth.closed();
      await expectClosed("a", 7);

      const otherPage = await scene.connect(pathOf("b", 1));
      await expectClosed("a", 6);
      await scene.play([otherPage, pages[1]], [5, 8]);
      expect(otherPage.all("frame").at(-1)?.inputs).to.deep.equal([5, 8]);

      await scene.connect(tokens[0]);
      expect(await otherPage.closed()).to.deep.equal({ type: "replaced" });
    }),
  );

  for (const [title, misbehave] of Object.entries(BAD_INPUT)) {
    it(
      `closes a socket that sends ${title}, and continues the match without that seat`,
      withReferee(async (scene) => {
        const [offender, other] = (await scene.start()).pages;
        misbehave(offender);
        await offender.closed();
        await scene.play([other], [5]);
        expect(other.all("frame").at(-1)?.inputs).to.deep.equal([ABSENT, 5]);
      }),
    );
  }

  it(
    "accepts a stamp 32 ticks ahead, and counts an old or repeated stamp only as a sign of life",
    withReferee(async (scene) => {
      const { pages } = await scene.start();
      const [page, other] = pages;
      const stamp = page.tick + 32;
      page.send(3, stamp);
      for (let rounds = 0; rounds < 5; rounds++) {
        page.send(9, stamp - (rounds % 2));
        await scene.play([other]);
      }
      const inputs = page.all("frame").filter(({ tick }) => tick >= stamp - 1);
      expect(inputs.map((frame) => frame.inputs[0])).to.deep.equal([0, ...Array(inputs.length - 1).fill(3)]);
      expect(page.tick).to.be.above(stamp + 15);
    }),
  );

  it(
    "allows 60 messages a second after a burst of 200, and closes the socket at the next one, even on a new connection",
    withReferee(async (scene) => {
      const { tokens } = await scene.askForRoom();
      const page = await scene.connect(tokens[0]);
      const send = (count: number): void => {
        for (let sent = 0; sent < count; sent++) page.socket.send(INPUT);
      };
      send(200);
      await scene.advance(1_000);
      send(60);
      await scene.advance(0);
      expect(page.isOpen).to.equal(true);
      send(1);
      await page.closed();
      const again = await scene.connect(tokens[0]);
      again.socket.send(INPUT);
      await again.closed();
    }),
  );

  it(
    "refuses a player's upgrades with 429 after a burst of reconnections, without affecting the other player",
    withReferee(async (scene) => {
      const { tokens } = await scene.askForRoom();
      for (let count = 1; count < CONNECTIONS.burst; count++) await scene.connect(tokens[0]);
      const last = await scene.connect(tokens[0]);
      expect([await refusalOf(scene.connect(tokens[0])), last.isOpen]).to.deep.equal(["429", true]);
      expect(await refusalOf(scene.connect(tokens[1]))).to.equal("connected");
      await scene.advance(1_000);
      expect(await refusalOf(scene.connect(tokens[0]))).to.equal("connected");
    }),
  );

  // A match sends too little to fill the kernel's buffers, so this test sends large messages itself.
  it("closes a socket once more than 32 kB are unsent", async () => {
    const server = new WebSocketServer({ host: "127.0.0.1", port: 0 });
    await once(server, "listening");
    const page = new WebSocket(`ws://127.0.0.1:${(server.address() as AddressInfo).port}`);
    const [[socket]] = (await Promise.all([once(server, "connection"), once(page, "open")])) as [[WebSocket], unknown];
    try {
      page.pause();
      const connection = connectionOf(socket);
      let unsent = 0;
      for (let sent = 0; sent < 50_000 && socket.readyState === WebSocket.OPEN; sent++) {
        unsent = socket.bufferedAmount;
        connection.send(new Uint8Array(1_000));
      }
      expect(socket.readyState).not.to.equal(WebSocket.OPEN);
      expect(unsent).to.be.within(MAX_UNSENT_BYTES + 1, MAX_UNSENT_BYTES + 1_004);
    } finally {
      page.terminate();
      server.close();
    }
  });

  it(
    "writes no match token to its log or its metrics",
    withReferee(async (scene) => {
      const { tokens, pages } = await scene.start();
      await scene.request("GET", `${LIVE_PATH}/other?match=${tokens[0]}`);
      await scene.knows(tokens[0]);
      pages[1].socket.send(new Uint8Array(100));
      await scene.play([pages[0]], [MOCK_INPUTS.breakWorld]);
      await scene.advance(TICK_MS);
      const metrics = await (await fetch(`${scene.referee.address}/metrics`)).text();
      expect(scene.logged).to.contain("RULES_FAILED");
      for (const token of tokens) expect(scene.logged + metrics).not.to.contain(token.split(".")[2]);
    }),
  );

  it(
    "is reached through the web server on a site without the reverse proxy, which forwards no request for a room",
    withReferee(async (scene) => {
      const { server, close } = await startPlaySite(scene.layer2, { live: scene.referee.address });
      try {
        const { tokens } = await scene.askForRoom();
        const page = await scene.connect(tokens[0], server.origin);
        expect(page.messages).to.deep.equal([{ type: "waiting" }]);
        expect(await refusalOf(scene.connect("x", server.origin))).to.equal("502");
        expect(await codeOf(ask(server, `${LIVE_PATH}?match=${tokens[0]}`))).to.equal("done");
        expect(await codeOf(ask(server, `${LIVE_PATH}?match=x`))).to.equal("UNKNOWN_MATCH");
        for (const path of ["/rooms", `${LIVE_PATH}/..%2frooms`]) {
          expect(await codeOf(ask(server, path, {})), path).to.be.oneOf(["NOT_FOUND", "BAD_REQUEST"]);
        }
      } finally {
        await close();
      }
    }),
  );
});
