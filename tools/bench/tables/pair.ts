import { CELLS } from "./game";
import type { Seat, Visit } from "./seat";

/** How long to wait for a move before counting it as lost. */
const LOST_MS = 30_000;

/** Resolves to true when `isDone` returns true after a change of the seat, or to false on timeout. */
function reached(seat: Seat, isDone: () => boolean): Promise<boolean> {
  if (isDone()) return Promise.resolve(true);
  return new Promise((resolve) => {
    const timer = setTimeout(resolve, LOST_MS, false);
    seat.onChange = () => {
      if (!isDone()) return;
      clearTimeout(timer);
      resolve(true);
    };
  });
}

/** Two players who play one game after another against each other. */
export class Pair {
  /** The number of moves in the current game, or undefined before the first game. */
  moves: number | undefined;
  private seats: readonly Seat[] = [];
  private readonly left = new AbortController();

  constructor(
    private readonly visits: readonly Omit<Visit, "signal">[],
    private readonly takeSeat: (visit: Visit) => Promise<Seat>,
  ) {}

  /** Waits for the payout of the previous game, and starts the next one. */
  async sit(): Promise<void> {
    await Promise.all(this.seats.map((seat) => reached(seat, () => seat.isPaid)));
    const { signal } = this.left;
    const seats = await Promise.all(this.visits.map((visit) => this.takeSeat({ ...visit, signal })));
    await Promise.all(seats.map((seat) => reached(seat, () => seat.number !== undefined)));
    this.seats = seats.toSorted((a, b) => (a.number ?? 0) - (b.number ?? 0));
    this.moves = 0;
  }

  /** Makes the next move. Resolves to true when the opponent sees it, or to false if it is lost. */
  async move(): Promise<boolean> {
    const count = this.moves ?? 0;
    const mover = this.seats[count % 2] as Seat;
    const opponent = this.seats[1 - (count % 2)] as Seat;
    this.moves = count + 1;
    if (!(await reached(mover, () => mover.moves >= count))) return false;
    await mover.play(CELLS[count] as number);
    return reached(opponent, () => opponent.moves > count);
  }

  leave(): void {
    this.left.abort();
  }
}
