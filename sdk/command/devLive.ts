/* The preview of a real-time game. It runs the referee and every seat in the page. */
import { ABSENT, MAX_TICKS, sharesIn } from "../../protocol/game/live";
import { frameBoard, type Frame, type FramedBoard } from "../board/frame";
import { explainedLiveRules } from "../live/explainedLiveRules";
import { LocalMatch } from "../live/localMatch";
import type { MatchResult } from "../live/room";
import { add, menu, query, type Preview } from "./devControls";

const DELAY = "Round trip";
const DEFAULT_ROUND_TRIP_MS = 100;
const MAX_ROUND_TRIP_MS = 400;

interface Seat {
  readonly board: FramedBoard;
  readonly frame: HTMLIFrameElement;
  readonly player: string;
  readonly loaded: Promise<void>;
}

/** Shows each seat's board, and starts a match once all of them have loaded. */
export async function previewMatch(preview: Preview): Promise<void> {
  const { compiled, form, status, failure } = preview;
  const rules = await explainedLiveRules(compiled, (explain) => {
    failure.textContent ||= `The rules failed: ${explain()} Run npm run check to find inputs that cause this.`;
  });
  // A board sends no input before its first position, and so none before the match exists.
  const seats = Array.from({ length: preview.seats }, (_, seat) =>
    addSeat(preview, seat, (value) => match.input(seat, value)),
  );
  await Promise.all(seats.map(({ loaded }) => loaded));

  const names = seats.map((_, seat) => `Seat ${seat + 1}`);
  const match = new LocalMatch({
    rules,
    seats: seats.length,
    onPosition(seat, position) {
      seats[seat]?.board.show({ ...position, names });
      if (seat > 0 || !position.canPlay) return;
      status.textContent = `Showing tick ${position.tick}. The referee has confirmed tick ${position.confirmedTick}.`;
    },
    onResult(result) {
      status.textContent = describe(result);
      if (result.type !== "verdict") failure.textContent ||= `The match did not end within ${MAX_TICKS} ticks.`;
    },
  });
  for (const [seat, { player }] of seats.entries()) if (player === "absent") match.input(seat, ABSENT);

  const focusBoard = (): void => seats.find(({ player }) => player === "person")?.frame.focus();
  addDelayControl(form, match).onpointerup = focusBoard;
  focusBoard();
}

function addSeat({ manifest, language, main }: Preview, seat: number, input: (value: number) => void): Seat {
  const box = add(main, "section");
  const name = `Seat ${seat + 1}`;
  // The first choice is the default, so that one person can play at once.
  const players = seat > 0 && manifest.practice ? ["bot", "person", "absent"] : ["person", "bot", "absent"];
  const player = menu(
    box,
    name,
    players.map((each) => [each, each]),
  );
  const frame = Object.assign(document.createElement("iframe"), { title: name });
  const board = frameBoard(frame as Frame, {
    url: "/board",
    isBot: player === "bot",
    language,
    play: async () => "ILLEGAL",
    onInput: (value) => input(player === "absent" ? ABSENT : value),
  });
  const loaded = new Promise<void>((resolve) => frame.addEventListener("load", () => resolve()));
  box.append(frame);
  return { board, frame, player, loaded };
}

/** Adds a slider that changes the simulated delay without restarting the match. */
function addDelayControl(form: HTMLElement, match: LocalMatch): HTMLInputElement {
  const label = add(form, "label", `${DELAY} `);
  const slider = Object.assign(add(label, "input"), { type: "range", max: `${MAX_ROUND_TRIP_MS}`, step: "10" });
  const shown = add(label, "span");
  const apply = (): void => {
    match.roundTripMs = slider.valueAsNumber;
    shown.textContent = ` ${slider.value} ms`;
    query.set(DELAY, slider.value);
    history.replaceState(null, "", `?${query}`);
  };
  slider.value = query.get(DELAY) ?? `${DEFAULT_ROUND_TRIP_MS}`;
  slider.oninput = apply;
  apply();
  return slider;
}

function describe(result: MatchResult): string {
  if (result.type === "verdict") return `Match over, with shares ${sharesIn(result.move).join(" : ")}`;
  return "The match ended without a verdict. A site would refund it.";
}
