import { expect } from "chai";
import { SAMPLE_CALL_GAS } from "../../../../protocol/game/sampleCallGas";
import type { SessionLeaf } from "../../../../protocol/layer2/ledger/leaves";
import { encodeTransaction } from "../../../../protocol/layer2/transactions/transactions";
import { SubmissionRate } from "../../../../relayer/layer2/sequencer/api/submissionRate";
import { optionsOf } from "../../../../relayer/layer2/sequencer/runSequencer";
import { liarsDice } from "../../../../sdk/games/liarsDice";
import { simpleLiarsDice } from "../../../../sdk/games/simplePlayers";
import { RulesBookExecutor } from "../../../../sdk/rules/rulesExecutor";
import { memorySecrets, rulesOf } from "../../../support/games/boardGames";
import { DOMAIN, player as keysOf } from "../../../support/layer2/ledger";
import { balanceOf } from "../../../support/layer2/sequencer";
import { DEFAULTS, GAME_ID, LIVE_WORK, SequencerScene, tally } from "../../../support/layer2/sequencerScene";
import { Random } from "../../../support/random";

const TABLES = 50;
const PURSE = 0;
const SOURCE = "one address";

interface Table {
  readonly session: number;
  readonly guests: readonly number[];
}

describe("Sequencer: default quotas with 100 players at one IP address", () => {
  let scene: SequencerScene;

  afterEach(() => scene.stop());

  async function seat(guests: readonly number[]): Promise<Table> {
    let session = 0;
    for (const guest of guests) {
      const gift = { kind: "TransferToNew", from: balanceOf(PURSE), to: keysOf(guest).address, amount: 100n } as const;
      const balance = await scene.created(PURSE, gift, SOURCE);
      const opening = scene.opening(guest, { balance, stake: 100n, moveSeconds: 60 });
      if (session === 0) session = await scene.created(guest, opening, SOURCE);
      else await scene.created(guest, scene.joining(session, balance), SOURCE);
    }
    return { session, guests };
  }

  const secrets = memorySecrets();
  const dice = new Random(1);
  const random = (): number => dice.below(1_000) / 1_000;

  /** The moves of all who may move at a table, or its settlement. */
  async function due({ session, guests }: Table): Promise<readonly Uint8Array[]> {
    const view = liarsDice.read((scene.leaf(session) as SessionLeaf).state);
    if (view.phase === "over") return [encodeTransaction({ kind: "SessionSettle", session })];
    const moves = liarsDice.waitingFor(view).map(async (player) => {
      const move =
        (await liarsDice.followUp?.(view, player, secrets)) ??
        (await liarsDice.move(view, player, await simpleLiarsDice(view, player, { secrets, random }), secrets));
      return scene.sign(guests[player] as number, { kind: "SessionMove", session, player, move });
    });
    return Promise.all(moves);
  }

  for (const [name, sponsored] of Object.entries({ sponsored: [GAME_ID], "not sponsored": [] })) {
    it(`lets 50 concurrent Liar's Dice games finish at one move every two seconds if the game is ${name}`, async () => {
      const config = { ...DEFAULTS, quotas: { ...DEFAULTS.quotas, sponsored: new Set(sponsored) } };
      const rollup = { chainId: DOMAIN.chainId, rollup: DOMAIN.verifyingContract };
      const options = optionsOf({ config, ...rollup, pollMs: 5 }, { ...LIVE_WORK, openSeconds: 86_400n });
      const rules = await rulesOf("LiarsDice");
      const book = new RulesBookExecutor({ rulesAt: async () => rules });
      scene = await SequencerScene.open(
        1,
        { ...options, callRules: (call, meter) => book.execute(call, meter) },
        SAMPLE_CALL_GAS.LiarsDice,
      );
      const rate = new SubmissionRate(config.perClient, 4 * config.perClient, scene.clock);
      let tables: Table[] = [];
      for (let i = 0; i < TABLES; i++) tables.push(await seat([2 * i + 1, 2 * i + 2]));
      const all = tables;
      for (let seconds = 0; tables.length > 0; seconds += 2) {
        expect(seconds).to.be.below(1_000);
        await scene.pass(2);
        const sent = (await Promise.all(tables.map(due))).flat();
        rate.require({ id: SOURCE, address: SOURCE }, sent.length);
        const codes = await Promise.all(sent.map((bytes) => scene.submit(bytes, SOURCE)));
        expect(tally(codes), `second ${seconds}`).to.deep.equal({ taken: sent.length });
        tables = tables.filter(({ session }) => scene.leaf(session)?.kind === "Session");
      }
      expect(tally(all.map(({ session }) => `${scene.leaf(session)?.kind}`))).to.deep.equal({
        FinishedSession: TABLES,
      });
    });
  }
});
