import { expect } from "chai";
import { HttpError } from "../../../runtime/http/httpError";
import { Lobby } from "../../../services/site/lobby";

const [HERE, THERE] = ["203.0.113.7", "203.0.113.8"];

describe("The lobby", () => {
  let now: number;
  let given: string[];
  let lobby: Lobby;

  beforeEach(() => {
    now = 0;
    given = [];
    lobby = new Lobby({ monotonic: () => now }, async (leave) => void given.push(leave));
  });

  const keep = (
    session: number,
    rest: { isPrivate?: boolean; game?: string; leave?: `0x${string}` } = {},
    from = HERE,
  ): void => lobby.keep({ game: "TicTacToe", session, isPrivate: false, ...rest }, from);

  it("names the tables of a game whose players have just said to wait for anybody", () => {
    keep(5);
    keep(6);
    keep(7, { game: "LiarsDice" });
    keep(8, { isPrivate: true });
    now = 10_000;
    keep(5);
    expect(lobby.open("TicTacToe")).to.deep.equal([5, 6]);
    now = 15_000;
    expect(lobby.open("TicTacToe")).to.deep.equal([5]);
    expect(lobby.open("LiarsDice")).to.deep.equal([]);
  });

  it("gives a seat back by its player's signature once the player has gone, later where a friend is invited", async () => {
    keep(5, { leave: "0x05" });
    keep(6, { leave: "0x06", isPrivate: true });
    now = 179_999;
    await lobby.sweep();
    expect(given).to.deep.equal([]);
    now = 180_000;
    await lobby.sweep();
    expect(given).to.deep.equal(["0x05"]);
    now = 600_000;
    await lobby.sweep();
    await lobby.sweep();
    expect(given).to.deep.equal(["0x05", "0x06"]);
  });

  it("gives a seat back on behalf of the address that the player was last seen at", async () => {
    const addresses: string[] = [];
    lobby = new Lobby({ monotonic: () => now }, async (_, address) => void addresses.push(address));
    keep(5, { leave: "0x05" });
    keep(5, { leave: "0x05" }, THERE);
    now = 180_000;
    await lobby.sweep();
    expect(addresses).to.deep.equal([THERE]);
  });

  it("keeps a player's signature, whatever strangers say of the table, and however long the player is silent", async () => {
    keep(5, { leave: "0x05" });
    now = 100_000;
    keep(5, { leave: "0x66" }, THERE);
    expect(lobby.open("TicTacToe")).to.deep.equal([5]);
    now = 180_000;
    await lobby.sweep();
    expect(given).to.deep.equal(["0x05"]);
  });

  it("knows a player again whose network address has changed", async () => {
    keep(5, { leave: "0x05" });
    now = 100_000;
    keep(5, { leave: "0x05" }, THERE);
    now = 180_000;
    await lobby.sweep();
    expect(given).to.deep.equal([]);
  });

  it("takes 32 tables of one address, and leaves room for others", () => {
    for (let session = 1; session <= 32; session++) keep(session);
    expect(() => keep(33))
      .to.throw(HttpError)
      .with.property("code", "LOBBY_FULL");
    keep(32);
    keep(33, {}, THERE);
    expect(lobby.open("TicTacToe")[0]).to.equal(33);
  });
});
