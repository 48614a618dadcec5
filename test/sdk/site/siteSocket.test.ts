import { expect } from "chai";
import { LOBBY_PATH } from "../../../protocol/api/lobby";
import { CHANGES_PATH } from "../../../protocol/api/siteNetwork";
import { subscribe, visitLobby } from "../../../sdk/site/siteSocket";
import { FakeSocket } from "../../support/fakeSocket";
import { until } from "../../support/until";

describe("SiteSocket: the connection that subscribers and matchmaking share", () => {
  it("takes its subscribers to the lobby and back, and ends a visit together with its connection", async () => {
    const paths: string[] = [];
    const sockets: FakeSocket[] = [];
    const events: string[] = [];
    const connect = (url: string): FakeSocket => {
      const socket = new FakeSocket();
      socket.readyState = 0;
      paths.push(new URL(url).pathname);
      sockets.push(socket);
      return socket;
    };
    const accept = (): void => void Object.assign(sockets.at(-1)!, { readyState: 1 }).emit("open");
    const server = { origin: "http://site", fetcher: async () => Response.json({}), connect };
    const subscription = subscribe(server, {
      maxTopics: 1,
      topics: () => ["table:7"],
      onOpen: () => events.push("open"),
      onDrop: () => events.push("drop"),
      onChange: () => undefined,
    });
    accept();
    const visit = await visitLobby(server, { onMessage: () => undefined, onClose: () => events.push("visit ended") });
    accept();
    sockets[1]?.close();
    await until("the subscriber reconnects", () => sockets.length === 3);
    accept();
    visit.send({ type: "hello" });
    visit.end(false);
    expect(paths).to.deep.equal([CHANGES_PATH, LOBBY_PATH, CHANGES_PATH]);
    expect(events).to.deep.equal(["open", "drop", "open", "visit ended", "drop", "open"]);
    const topics = '["table:7"]';
    expect(sockets.map(({ sent }) => sent)).to.deep.equal([[topics], ['{"type":"hello"}', topics], [topics]]);
    subscription.end();
    sockets[2]?.close();
  });
});
