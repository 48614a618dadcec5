import { expect } from "chai";
import { eventsSince } from "../../deploy/eventLogs";

describe("eventsSince", () => {
  const LAST = 1_000_000;
  const provider = { getBlockNumber: async () => LAST };

  /** Reads a chain with one event in each 1,000 blocks from an endpoint that refuses where `rejects` says so. */
  async function read(rejects: (question: number, blocks: number) => boolean) {
    let questions = 0;
    const found = await eventsSince(
      provider,
      1,
      async (from, to) => {
        questions += 1;
        if (rejects(questions, to - from + 1)) throw new Error("refused");
        const first = Math.ceil(from / 1_000);
        return Array.from({ length: Math.floor(to / 1_000) - first + 1 }, (_, index) => (first + index) * 1_000);
      },
      0,
    );
    return { found, questions };
  }

  const all = Array.from({ length: LAST / 1_000 }, (_, index) => (index + 1) * 1_000);

  it("reads everything at once where the endpoint lets it", async () => {
    expect(await read(() => false)).to.deep.equal({ found: all, questions: 1 });
  });

  it("asks for fewer blocks where it is refused, and for more again after a busy moment", async () => {
    const { found, questions } = await read((question) => question <= 13);
    expect(found).to.deep.equal(all);
    expect(questions).to.be.lessThan(120);
  });

  it("keeps to the endpoint's limit", async () => {
    const { found, questions } = await read((_, blocks) => blocks > 5_000);
    expect(found).to.deep.equal(all);
    expect(questions).to.be.lessThan(350);
  });

  it("says so where the endpoint serves no logs", async () => {
    expect((await read(() => true)).found).to.equal(undefined);
  });
});
