import { expect } from "chai";
import { AbiCoder, hexlify } from "ethers";
import { MAX_INPUT_BYTES, MAX_MOVE_BYTES } from "../../protocol/game/gameCall";
import { WireWriter } from "../../protocol/layer2/wireFormat";
import { LocalTable } from "../../sdk/board/localTable";
import { decodeRecord } from "../../sdk/channel/record";
import { RuleBook, rulesOfCode } from "../../sdk/rules/ruleBook";
import { codeOf } from "../support/failures";
import { atVersion, clientsOf, table } from "../support/games/channelPlayers";
import { take } from "../support/games/countdown";
import { codeReturning } from "../support/games/gameRules";

const STATE = Uint8Array.of(1);
/** Code of rules that accept any setup and any move. */
const LENIENT_RULES = codeReturning(AbiCoder.defaultAbiCoder().encode(["bytes"], [STATE]));
const LONGEST = new Uint8Array(MAX_MOVE_BYTES);
const TOO_LONG = new Uint8Array(MAX_MOVE_BYTES + 1);

describe("MAX_MOVE_BYTES: size limit of a game move or setup", () => {
  it("equals the largest size that the L2 transaction format can encode", () => {
    expect(() => new WireWriter().write("bytes8", LONGEST)).not.to.throw();
    expect(() => new WireWriter().write("bytes8", TOO_LONG)).to.throw(RangeError);
  });

  it("is enforced by rulesOfCode, which developers use to test their game rules", async () => {
    const rules = await rulesOfCode(LENIENT_RULES);
    const call = (input: Uint8Array) =>
      Promise.all([rules.start(input, 2n), rules.startWithItems(input, [0n, 1n]), rules.play(STATE, 0n, input)]);
    expect(await call(LONGEST)).to.deep.equal([STATE, STATE, STATE]);
    expect(await call(TOO_LONG)).to.deep.equal([undefined, undefined, undefined]);
  });

  it("does not stop the SDK from replaying a longer move that L1 has accepted", async () => {
    const rules = await new RuleBook({ getCode: async () => LENIENT_RULES }).rulesAt(`0x${"11".repeat(20)}`, 100_000);
    expect(await rules.play(STATE, 0n, new Uint8Array(MAX_INPUT_BYTES))).to.deep.equal(STATE);
  });

  it("is enforced by LocalTable, which rejects a longer move as MALFORMED", async () => {
    const practice = await LocalTable.start(await rulesOfCode(LENIENT_RULES), [0n, 0n], () => undefined);
    expect(await practice?.play(0, { move: hexlify(TOO_LONG) })).to.equal("MALFORMED");
    expect(await practice?.play(0, { move: hexlify(LONGEST) })).to.equal(undefined);
  });

  it("is enforced by ChannelClient, which rejects a longer move or setup without storing it", async () => {
    const parties = await table(2);
    const [first, second] = clientsOf(parties);
    expect(await codeOf(first.begin({ stake: 1n, setup: hexlify(TOO_LONG) }))).to.equal("BAD_SETUP");
    expect(await codeOf(first.begin({ stake: -1n, setup: "0x04" }))).to.equal("BAD_SETUP");
    // In this round anyone may move, so the second player stores a request and sends it to the first.
    await first.begin({ stake: 1n, setup: "0x0401" });
    await atVersion([second], 1n);
    for (const move of [hexlify(new Uint8Array(1_000)), hexlify(TOO_LONG), "0x1"]) {
      expect(await codeOf(second.play(move))).to.equal("ILLEGAL_MOVE");
      expect(decodeRecord((await parties[1]?.store.load(second.id)) ?? "").request).to.equal(null);
    }
    await second.play(take(1));
  });
});
