import { expect } from "chai";
import fastify from "fastify";
import { FIRST_RATING } from "../../../protocol/progress/rating";
import { anonymousClient } from "../../../runtime/http/client";
import { RATING_MS, Ratings } from "../../../services/web/lobby/ratings";

describe("Lobby: Ratings cache", () => {
  it("caches a player's rating for five minutes, but does not cache the default that it uses when the indexer fails", async () => {
    let rating: number | undefined;
    let now = 0;
    const indexer = fastify({ forceCloseConnections: true });
    indexer.get("/api/players/:address", async (_request, reply) =>
      rating === undefined ? reply.status(503).send({}) : { ratings: [{ gameId: 1, versions: [1], rating }] },
    );
    const ratings = new Ratings(await indexer.listen({ host: "127.0.0.1", port: 0 }), { monotonic: () => now });
    const read = (gameId = 1): Promise<number> => ratings.of("0x01", gameId, anonymousClient("127.0.0.1"));
    try {
      expect(await read()).to.equal(FIRST_RATING);
      rating = 1_600;
      expect(await read()).to.equal(1_600);
      expect(await read(2)).to.equal(FIRST_RATING);
      rating = 1_700;
      expect(await read()).to.equal(1_600);
      now = RATING_MS;
      expect(await read()).to.equal(1_700);
    } finally {
      await indexer.close();
    }
  });
});
