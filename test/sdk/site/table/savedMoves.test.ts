import { expect } from "chai";
import { noteAfter, parseSavedMoves, withMove, type SavedMove } from "../../../../sdk/site/table/savedMoves";

const commit = (nonce: number, digit: string): SavedMove => ({
  nonce,
  move: `0x${digit.repeat(64)}`,
  note: `0x${digit}0`,
});

describe("withMove and noteAfter: storing a player's moves with private notes, such as the secret behind a commitment", () => {
  it("keeps the note for a commitment even if a malicious sequencer makes the player sign 200 more moves with any nonce", () => {
    let saved = withMove([], commit(5, "a"), 5);
    for (let nonce = 0; nonce < 200; nonce++) saved = withMove(saved, commit(nonce, "b"), 5);
    expect(noteAfter(saved, 6, `0x01${"a".repeat(64)}`)).to.equal("0xa0");
    expect(noteAfter(saved, 6, "0x01")).to.equal("0xb0");
  });

  it("keeps the latest note through 200 moves without one, and prunes old moves only once a newer note replaces it", () => {
    let saved = withMove([], commit(0, "a"), 0);
    for (let nonce = 1; nonce < 200; nonce++) saved = withMove(saved, { nonce, move: "0x01" }, nonce);
    expect([noteAfter(saved, 0, "0x"), noteAfter(saved, 200, "0x")]).to.deep.equal([null, "0xa0"]);
    expect(withMove(withMove(saved, commit(200, "b"), 200), commit(201, "c"), 201)).to.have.lengthOf(65);
  });
});

describe("parseSavedMoves", () => {
  it("throws DATA_TOO_NEW for moves that state a newer version", () => {
    expect(() => parseSavedMoves('{"version":2,"moves":[]}'))
      .to.throw()
      .with.property("code", "DATA_TOO_NEW");
  });
});
