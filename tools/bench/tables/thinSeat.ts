import { RESULT_TOPIC } from "../../../protocol/api/siteNetwork";
import { TOKEN_PARAMETER } from "../../../protocol/api/tokens";
import { bytesToHex } from "../../../protocol/hex";
import { tableName } from "../../../protocol/layer2/tableName";
import { encodeSigned } from "../../../protocol/layer2/transactions/transactions";
import type { L2Session } from "../../../sdk/layer2/sequencerApi";
import { findTable } from "../../../sdk/site/lobby";
import { progressOf } from "../../../sdk/site/postedApi";
import type { ConfirmedSeat } from "../../../sdk/site/seatToken";
import { socketAt } from "../../../sdk/site/server";
import { subscribe } from "../../../sdk/site/siteSocket";
import type { SocketLike } from "../../../sdk/transport/reconnectingSocket";
import { CELLS } from "./game";
import type { Seat, Visit } from "./seat";

interface Message {
  readonly events?: readonly Message[];
  readonly move?: { readonly nonces: readonly string[] };
  readonly session?: { readonly players: readonly { readonly nonce: string }[] } | null;
  readonly finished?: object;
  readonly results?: readonly { readonly error?: string }[];
  readonly error?: string;
}

/**
 * A seat that exchanges the same messages as the SDK's `Table`, but runs no rules, validates nothing and never retries.
 * That keeps the CPU time of a thousand tables small enough to share a machine with the site.
 */
class ThinSeat implements Seat {
  number: number | undefined;
  moves = 0;
  isPaid = false;
  onChange = (): void => undefined;
  private readonly session: L2Session;
  private readonly socket: SocketLike;
  private count = 0;

  constructor(
    { server, signal }: Visit,
    { token, session }: ConfirmedSeat,
    private readonly seat: number,
    private readonly signed: readonly string[],
  ) {
    this.session = session;
    this.socket = socketAt(server, `/rollup/ws?${TOKEN_PARAMETER}=${token}`);
    this.socket.addEventListener("open", () => this.send({ subscribe: { sessions: [session.index] } }));
    this.socket.addEventListener("message", ({ data }) => this.receive(JSON.parse(String(data)) as Message));
    this.socket.addEventListener("error", () => this.socket.close());
    this.socket.addEventListener("close", () => {
      if (!this.isPaid && !signal.aborted) throw new Error(`a seat's socket was closed after ${this.moves} moves`);
    });
    const result = RESULT_TOPIC + tableName(session);
    const end = (): void => {
      subscription.end();
      this.socket.close();
    };
    const subscription = subscribe(server, {
      maxTopics: 1,
      topics: () => [result],
      onOpen: () => undefined,
      onDrop: end,
      onChange: (topic) => {
        if (topic === result) end();
      },
    });
    signal.addEventListener("abort", end);
  }

  async play(): Promise<void> {
    this.send({ submit: [this.signed[Math.floor(this.moves / 2)]] });
  }

  private send(request: object): void {
    this.count += 1;
    this.socket.send(JSON.stringify({ id: this.count, ...request }));
  }

  private receive(message: Message): void {
    const error = message.error ?? message.results?.[0]?.error;
    if (error !== undefined) {
      throw new Error(`the sequencer rejected a request after ${this.moves} moves with ${error}`);
    }
    const before = this.moves;
    for (const { move, session, finished } of [...(message.events ?? []), message]) {
      const nonces = move?.nonces ?? session?.players.map(({ nonce }) => nonce);
      if (nonces !== undefined) {
        this.moves = nonces.reduce((sum, nonce) => sum + Number(nonce), -Number(progressOf(this.session.players)));
      }
      if (finished === undefined) continue;
      this.moves = CELLS.length;
      this.isPaid = true;
    }
    this.number = this.seat;
    const hasMovedLast = before < CELLS.length && this.moves === CELLS.length && this.number === (CELLS.length - 1) % 2;
    if (hasMovedLast) {
      const transaction = { kind: "SessionSettle", session: this.session.index } as const;
      this.send({ submit: [bytesToHex(encodeSigned({ transaction, signature: undefined }))] });
    }
    this.onChange();
  }
}

/** Finds a table with the SDK, and plays at it with as little work as possible. */
export async function takeThinSeat(visit: Visit): Promise<Seat> {
  const table = await findTable(visit);
  if (table?.seat === undefined) throw new Error("matchmaking ended without a seat token");
  const { account } = visit.player;
  const { session } = table.seat;
  const seat = session.players.findIndex((player) => player.account === account.index);
  // The moves are known in advance, and signing them in a row is several times faster than signing each on its turn.
  const signing = CELLS.filter((_, count) => count % 2 === seat).map((cell, earlier) => {
    const players = session.players.map((player) => ({ ...player, nonce: player.nonce + BigInt(earlier) }));
    return account.signMove({ ...session, players }, seat, Uint8Array.of(cell));
  });
  return new ThinSeat(visit, table.seat, seat, (await Promise.all(signing)).map(bytesToHex));
}
