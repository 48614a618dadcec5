import { expect } from "chai";
import { StartError, awaitStart } from "../../devnet/awaitStart";

const MINUTE_MS = 60_000;

/** Waits on a clock that each poll moves by a minute. `stateAt` describes what is missing after that many minutes. */
async function wait(stateAt: (minutes: number) => string | undefined) {
  let minutes = 0;
  const lines: string[] = [];
  const clock = { monotonic: () => minutes * MINUTE_MS, sleep: async () => void minutes++ };
  const waiting = awaitStart("the site", async () => stateAt(minutes), { clock, say: (line) => lines.push(line) });
  const error: unknown = await waiting.catch((thrown: unknown) => thrown);
  return { minutes, lines, error };
}

describe("Waiting for a part of the local network to start", () => {
  it("waits for as long as the part reaches new states, and says what is missing", async () => {
    const states = ["starting", "syncing", "no balance"];
    const { minutes, lines, error } = await wait((now) => states[Math.floor(now / 9)]);
    expect({ minutes, error }).to.deep.equal({ minutes: 27, error: undefined });
    expect(lines.at(-1)).to.include("the site").and.include("no balance");
  });

  it("gives up with the last state if only a number changes, or if two states alternate", async () => {
    for (const stateAt of [(now: number) => `silent for ${now} min`, (now: number) => (now % 2 ? "down" : "up")]) {
      const { minutes, error } = await wait(stateAt);
      expect(minutes).to.be.within(10, 11);
      expect(error).to.be.instanceOf(StartError).with.property("message").that.includes(stateAt(minutes));
    }
  });
});
