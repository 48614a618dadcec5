import { expect } from "chai";
import { impatient } from "../../../sdk/site/impatient";

describe("impatient: a wrapper that stops a slow server read from holding up a running game", () => {
  function scene({ isHurried = true, hasNews = false }) {
    const responses: ((value: string) => void)[] = [];
    const { promise: late, resolve: onLate } = Promise.withResolvers<void>();
    const source = () => new Promise<string>((resolve) => responses.push(resolve));
    const { read, interrupt, finish } = impatient(source, {
      isHurried: () => isHurried,
      hasNews: () => hasNews,
      onLate,
    });
    return { responses, late, interrupt, finish, read: () => read().catch(() => "rejected") };
  }

  it("rejects a call that is interrupted, and returns that read's result to the next call without a second request", async () => {
    const { read, interrupt, responses, late } = scene({});
    const first = read();
    interrupt();
    responses[0]?.("posted");
    await late;
    expect([await first, await read(), responses.length]).to.deep.equal(["rejected", "posted", 1]);
  });

  it("rejects calls at once while a move is waiting to be shown, but still returns the read's result once it has arrived", async () => {
    const { read, responses, late } = scene({ hasNews: true });
    expect([await read(), await read()]).to.deep.equal(["rejected", "rejected"]);
    responses[0]?.("posted");
    await late;
    expect([await read(), responses.length]).to.deep.equal(["posted", 1]);
  });

  it("returns true from finish() once an interrupted read completes, and false if the server does not respond", async () => {
    const { read, interrupt, finish, responses } = scene({});
    expect(await finish()).to.equal(false);
    void read();
    interrupt();
    expect(await finish()).to.equal(false);
    const finished = finish();
    interrupt();
    responses[0]?.("posted");
    expect([await finished, await read(), responses.length]).to.deep.equal([true, "posted", 1]);
  });

  it("keeps waiting for a read despite an interruption if no game is running", async () => {
    const { read, interrupt, responses } = scene({ isHurried: false });
    const first = read();
    interrupt();
    responses[0]?.("posted");
    expect(await first).to.equal("posted");
  });
});
