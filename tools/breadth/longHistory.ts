import { LongHistory } from "../../test/support/layer2/longHistory";
import { temporaryFolder } from "../../test/support/temporaryFolder";
import { clientCostOf, ratioOf } from "./costs";
import type { Fixture } from "./row";

const MAX_REPEATED = 1_000;

/** A follower without a snapshot on a simulated layer 1, of whose requests 1% fail. It is killed once on the way. */
export const longHistory: Fixture = {
  usual: 5_000,
  unit: "batches",
  async run({ size, seed, measure }) {
    const history = new LongHistory(size, seed);
    const directory = temporaryFolder("history-");
    history.failureRate = 0.01;
    const name = "layer 2 from its first batch, beside 1,000 repeated batches";
    await measure({ name, growth: "linear", budget: { ratio: 1 } }, async () => {
      const cost = await clientCostOf(history, async () => {
        await history.follow(directory, () => history.executed >= size / 2);
        if (!(await history.follow(directory))) throw new Error("The follower has not reached the latest batch.");
      });
      return { ...cost, ratio: ratioOf(history.executed - size, MAX_REPEATED) };
    });
  },
};
