import { getBytes, toBeHex } from "ethers";
import { ticTacToe } from "../../../sdk/games/ticTacToe";
import { findTable } from "../../../sdk/site/lobby";
import { memoryKeyStore } from "../../../sdk/site/playerAccount";
import { Table } from "../../../sdk/site/table/table";
import { forcingAt, watch } from "../../../sdk/site/watch";
import { CELLS } from "./game";
import type { Seat, Visit } from "./seat";

/** Finds a table and plays at it with the SDK, as the web app does. */
export async function takeSdkSeat({ server, player, network, rules, ticket, signal }: Visit): Promise<Seat> {
  const session = await findTable({ server, player, ticket, signal });
  if (session === undefined) throw new Error("the player left before a table was found");
  const table: Table = new Table({
    api: player.api,
    player,
    session,
    agreed: ticket,
    rules,
    store: memoryKeyStore(),
    forcing: forcingAt(server, network, session),
    onView: () => seat.onChange(),
  });
  const seat: Seat = {
    get number() {
      return table.view.phase === "waiting" ? undefined : table.view.seat;
    },
    get moves() {
      const { phase, session: shown } = table.view;
      if (phase !== "playing" || shown === undefined) return phase === "over" ? CELLS.length : 0;
      return ticTacToe.read(getBytes(shown.state)).cells.filter((mark) => mark !== undefined).length;
    },
    get isPaid() {
      return table.view.isPaid;
    },
    onChange: () => undefined,
    async play(cell) {
      const error = await table.play({ move: toBeHex(cell, 1) });
      if (error !== undefined) throw new Error(`the table rejected a move with ${error}`);
    },
  };
  void watch(server, table, session, signal);
  return seat;
}
