import { expect } from "chai";
import { keccak256 } from "ethers";
import type { GameSummary, HostMessage } from "../../../protocol/game/tableProtocol";
import { BoardHost, type Move } from "../../../sdk/board/host";

describe("BoardHost", () => {
  let now = 0;
  let sent = [] as HostMessage[];
  let played = [] as Move[];
  let host: BoardHost;

  beforeEach(() => {
    now = 0;
    sent = [];
    played = [];
    host = new BoardHost(
      (message) => sent.push(message),
      async (move) => void played.push(move),
      { isBot: false, language: "en" },
      () => now,
    );
  });

  it("forwards valid move and hash requests from a game's UI, and responds with MALFORMED to invalid ones", async () => {
    const bytes = (count: number): string => `0x${"11".repeat(count)}`;
    for (const request of [
      { type: "transfer", to: 1 },
      { type: "play", move: bytes(256) },
      { type: "play", move: "0x1" },
      { type: "play", move: [1] },
      { type: "play", move: "0x", note: bytes(1_025) },
      { type: "hash", data: bytes(2_049) },
    ]) {
      await host.receive({ ...request, id: 1 });
    }
    for (const junk of [null, undefined, "play", 7, { type: "play", move: "0x01" }]) await host.receive(junk);
    expect(sent).to.deep.equal(Array(6).fill({ type: "response", id: 1, error: "MALFORMED" }));
    await host.receive({ type: "play", id: 2, move: bytes(255), note: bytes(1_024), seat: 1, session: 9 });
    await host.receive({ type: "hash", id: 3, data: "0x01" });
    expect(played).to.deep.equal([{ move: bytes(255), note: bytes(1_024), reveals: false }]);
    expect(sent.at(-1)).to.deep.equal({ type: "response", id: 3, hash: keccak256("0x01") });
  });

  it("forwards any number of inputs from 0 to 65,535 without a response, and ignores other values", async () => {
    const inputs: number[] = [];
    const options = { isBot: false, language: "en", onInput: (value: number) => void inputs.push(value) };
    host = new BoardHost(
      (message) => sent.push(message),
      async () => "BUSY",
      options,
      () => now,
    );
    const valid = [0, 65_535, ...Array<number>(100).fill(7)];
    for (const value of [-1, 65_536, 2 ** 32, 1.5, NaN, "1", null, ...valid]) {
      await host.receive({ type: "input", value });
    }
    expect(inputs).to.deep.equal(valid);
    expect(sent).to.deep.equal([]);
    await host.receive({ type: "hash", id: 1, data: "0x01" });
    expect(sent).to.deep.equal([{ type: "response", id: 1, hash: keccak256("0x01") }]);
  });

  it("forwards a game summary only if its scores, rounds and animation time are within their limits", async () => {
    const summaries: GameSummary[] = [];
    const options = { isBot: false, language: "en", onSummary: (each: GameSummary) => void summaries.push(each) };
    host = new BoardHost(
      (message) => sent.push(message),
      async () => undefined,
      options,
      () => {
        now += 1_000;
        return now;
      },
    );
    const invalid = [
      ...["15:13", ["Enter your recovery phrase"], [1.5], [NaN], [1e6], Array(2), Array(9).fill(0)].map((scores) => ({
        scores,
      })),
      ...["3", [null], Array(1), [{ par: 3 }], [{ par: "Sign in", attempts: 1 }], [{ par: 3, attempts: 100 }]].map(
        (rounds) => ({ rounds }),
      ),
      { rounds: Array(10).fill({ par: 3, attempts: 3 }) },
      ...[5_001, -1, NaN, Infinity, "1"].map((animationMs) => ({ animationMs })),
    ];
    for (const summary of invalid) await host.receive({ type: "summary", id: 1, ...summary });
    expect(sent).to.deep.equal(invalid.map(() => ({ type: "response", id: 1, error: "MALFORMED" })));
    await host.receive({ type: "summary", id: 2, scores: [15, -3], animationMs: 5_000, title: "You won" });
    const rounds = [{ par: 3, attempts: 9 }];
    await host.receive({ type: "summary", id: 3, rounds });
    expect(summaries).to.deep.equal([
      { scores: [15, -3], animationMs: 5_000 },
      { scores: undefined, animationMs: 0, rounds },
    ]);
  });

  it("accepts at most ten requests per second from a game's UI", async () => {
    for (now = 0; now < 2_000; now += 10) await host.receive({ type: "play", id: now, move: "0x01" });
    expect(played).to.have.lengthOf(20);
  });
});
