import { time } from "@nomicfoundation/hardhat-network-helpers";
import type { Table } from "../../../tasks/game/play";
import type { Scenario } from "../harness/scenario";
import { DAY, OTHER, onHome, type HomeStage } from "./home";

const TIC_TAC_TOE = { game: "1", stake: "0.5" };
const ROCK_PAPER_SCISSORS = { game: "2", stake: "0.5" };

async function opened({ run }: HomeStage, game = TIC_TAC_TOE): Promise<object> {
  const { sessionId } = await run<Table>("game:play", game);
  return { session: `${sessionId}` };
}

async function started(stage: HomeStage, game = TIC_TAC_TOE): Promise<object> {
  const table = await opened(stage, game);
  await stage.run("game:play", { ...table, from: OTHER });
  return table;
}

export const PLAY_TASKS: readonly Scenario[] = [
  onHome("game:play", { variant: "to open a session for COS", args: () => ({ ...TIC_TAC_TOE, token: "COS" }) }),
  onHome("game:play", {
    variant: "to join and commit to a choice",
    args: async (stage) => ({ ...(await opened(stage, ROCK_PAPER_SCISSORS)), move: "rock", from: OTHER }),
  }),
  onHome("game:play", {
    variant: "to leave and withdraw",
    args: async (stage) => ({ ...(await opened(stage)), leave: true, withdraw: true }),
  }),
  onHome("game:play", {
    variant: "to resolve a missed deadline",
    async args(stage) {
      const table = await started(stage);
      await time.increase(DAY);
      return { ...table, expire: true, from: OTHER };
    },
  }),
];
