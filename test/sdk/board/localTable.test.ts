import { expect } from "chai";
import { SAMPLE_CALL_GAS } from "../../../protocol/game/sampleCallGas";
import { SAMPLE_RULES } from "../../../protocol/game/sampleRules";
import { choose, moveUnasked } from "../../../sdk/board/choices";
import { boardClient, type BoardTable } from "../../../sdk/board/connect";
import { BoardHost } from "../../../sdk/board/host";
import { LocalTable } from "../../../sdk/board/localTable";
import { liarsDice } from "../../../sdk/games/liarsDice";
import { simpleLiarsDice } from "../../../sdk/games/simplePlayers";
import { rulesOfCode } from "../../../sdk/rules/ruleBook";

describe("LocalTable", () => {
  it("does not mistake a duplicate Liar's Dice reveal for the next round's commitment", async () => {
    const shown: BoardTable[] = [];
    let now = 0;
    const hosts = [0, 1].map((seat) => {
      const receive = boardClient(
        (request) => void host.receive(request),
        (each) => {
          shown[seat] = each;
        },
      );
      const settings = { isBot: false, language: "en" };
      const host: BoardHost = new BoardHost(
        receive,
        (move) => table!.play(seat, move),
        settings,
        () => {
          now += 1_000;
          return now;
        },
      );
      return host;
    });
    const rules = await rulesOfCode(SAMPLE_RULES.LiarsDice, SAMPLE_CALL_GAS.LiarsDice);
    const table: LocalTable | undefined = await LocalTable.start(rules, [0n, 0n], (positions) =>
      positions.forEach((position, seat) => hosts[seat]?.show(position)),
    );
    const followUp = (each: BoardTable | undefined) => moveUnasked(liarsDice, each!, simpleLiarsDice);
    const bothFollowUp = async (): Promise<void> => {
      for (const seat of [0, 1]) await followUp(shown[seat]);
    };
    for (let step = 0; step < 2; step++) await bothFollowUp();
    await choose(liarsDice, shown[0]!, { quantity: 1, face: 2 });
    await choose(liarsDice, shown[1]!, "doubt");
    const beforeOpenings = shown[1];
    await bothFollowUp();
    await followUp(beforeOpenings);
    for (let step = 0; step < 2; step++) await bothFollowUp();
    expect(liarsDice.read(shown[1]!.state).phase).to.equal("bid");
  });
});
