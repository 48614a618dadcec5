import { expect } from "chai";
import { HttpError } from "../../../runtime/http/httpError";
import { Lobby } from "../../../services/site/lobby";

const [HERE, THERE] = ["203.0.113.7", "203.0.113.8"];

describe("The lobby", () => {
  let now: number;
  let lobby: Lobby;

  beforeEach(() => {
    now = 0;
    lobby = new Lobby({ monotonic: () => now });
  });

  const keep = (session: number, from = HERE, game = "TicTacToe"): void => lobby.keep({ game, session }, from);

  it("names the tables of a game whose players have just said to wait for anybody", () => {
    keep(5);
    keep(6);
    keep(7, HERE, "LiarsDice");
    now = 20_000;
    keep(5);
    expect(lobby.open("TicTacToe")).to.deep.equal([5, 6]);
    now = 30_000;
    expect(lobby.open("TicTacToe")).to.deep.equal([5]);
    expect(lobby.open("LiarsDice")).to.deep.equal([]);
  });

  it("keeps a table, whatever strangers say of it", () => {
    keep(5);
    keep(5, THERE, "LiarsDice");
    expect(lobby.open("TicTacToe")).to.deep.equal([5]);
  });

  it("lets no address hide the table of another one", () => {
    keep(99, THERE);
    for (let session = 1; session <= 32; session++) keep(session);
    expect(lobby.open("TicTacToe").slice(0, 3)).to.deep.equal([32, 99, 31]);
  });

  it("takes 32 tables of one address, and leaves room for others", () => {
    for (let session = 1; session <= 32; session++) keep(session);
    expect(() => keep(33))
      .to.throw(HttpError)
      .with.property("code", "LOBBY_FULL");
    keep(32);
    keep(33, THERE);
    expect(lobby.open("TicTacToe")[0]).to.equal(33);
    now = 30_000;
    keep(34);
    expect(lobby.open("TicTacToe")).to.deep.equal([34]);
  });
});
