import { expect } from "chai";
import { getBytes, hexlify } from "ethers";
import {
  MAX_INPUT_BYTES,
  MAX_PLAYERS,
  MAX_STATE_BYTES,
  isInput,
  isPlayerCount,
  isState,
  readOutcome,
  readState,
  readTurn,
} from "../../../protocol/game/gameCall";
import { OUTCOMES, STATES, TURNS } from "../../support/games/returnDataCases";

describe("Decoding the return data of a game's rules contract", () => {
  for (const { title, returnData, state } of STATES) {
    it(`${state === undefined ? "rejects" : "accepts"} this return data as a game state: ${title}`, () => {
      const read = readState(getBytes(returnData));
      expect(read && hexlify(read)).to.equal(state);
    });
  }

  for (const { title, returnData, player } of TURNS) {
    it(`${player === undefined ? "rejects" : "accepts"} this return data as the index of the player to move: ${title}`, () => {
      expect(readTurn(getBytes(returnData))).to.equal(player);
    });
  }

  for (const { title, returnData, players, outcome } of OUTCOMES) {
    it(`${outcome === undefined ? "rejects" : "accepts"} this return data as a game outcome: ${title}`, () => {
      expect(readOutcome(getBytes(returnData), BigInt(players))).to.deep.equal(outcome);
    });
  }

  it("accepts states, inputs and player counts only within their size limits", () => {
    expect([0, 1, MAX_STATE_BYTES, MAX_STATE_BYTES + 1].map((size) => isState(new Uint8Array(size)))).to.deep.equal([
      false,
      true,
      true,
      false,
    ]);
    expect([0, MAX_INPUT_BYTES, MAX_INPUT_BYTES + 1].map((size) => isInput(new Uint8Array(size)))).to.deep.equal([
      true,
      true,
      false,
    ]);
    expect([0, 1, MAX_PLAYERS, MAX_PLAYERS + 1].map((count) => isPlayerCount(BigInt(count)))).to.deep.equal([
      false,
      true,
      true,
      false,
    ]);
  });
});
