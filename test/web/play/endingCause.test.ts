import { expect } from "chai";
import { artifacts } from "hardhat";
import { bytesToHex } from "../../../protocol/hex";
import { rulesOfCode } from "../../../sdk/rules/ruleBook";
import { causeBetween, causeIn } from "../../../web/src/features/play/table/cause/endingCause";

describe("Web app: how a game ended", () => {
  it("follows from the last two states and the nonce that has moved", async () => {
    const rules = await rulesOfCode((await artifacts.readArtifact("TicTacToe")).deployedBytecode, 1_000_000);
    const first = (await rules.start(new Uint8Array(), 2n)) as Uint8Array;
    const step = (state: Uint8Array | undefined, ...nonces: readonly bigint[]) => ({
      state: bytesToHex(state ?? new Uint8Array()),
      players: nonces.map((nonce) => ({ nonce })),
    });
    const after = (state: Uint8Array | undefined, ...nonces: readonly bigint[]) =>
      causeBetween(rules, step(first, 0n, 0n), step(state, ...nonces));
    expect(await after(await rules.expire(first), 0n, 0n)).to.equal("timeout");
    expect(await after(await rules.play(first, 0n, new Uint8Array()), 1n, 0n)).to.deep.equal({ resigned: 0 });
    expect(await after(await rules.play(first, 0n, Uint8Array.of(4)), 1n, 0n)).to.equal(undefined);
  });

  it("follows from the newest events, apart from the one that paid out the pot", () => {
    const move = (hex: string) => ({ name: "SessionMove", args: { move: hex, player: 1 } });
    const timeout = { name: "SessionTimeout", args: {} };
    const payout = { name: "SessionTimeout", args: { finished: {} } };
    expect(causeIn([payout, timeout, move("0x04")])).to.equal("timeout");
    expect(causeIn([payout, move("0x"), timeout])).to.deep.equal({ resigned: 1 });
    expect(causeIn([payout, move("0x04"), timeout])).to.equal(undefined);
  });
});
