/** The board. It shows the predicted world, and sets the seat's input. */
import { connect, type BoardTable } from "cos-gamenet/board";
import { botInput } from "./bot";
import { listenToControls } from "./controls";
import { Floor, add } from "./floor";
import { MATCH_TICKS, TICKS_PER_SECOND, readWorld, scoresOf, type World } from "./world";
import "./board.css";

/** The length of the countdown once all players are present. */
const COUNTDOWN_SECONDS = 3;
/** How long the board celebrates a splash. */
const SPLASH_TICKS = 20;

const bar = add(document.body, "bar");
const clock = add(bar, "clock");
const floorElement = add(document.body, "floor");
const message = add(document.body, "message");
message.role = "status";
let floor: Floor | undefined;
let labels: readonly HTMLElement[] = [];

connect((table) => {
  const world = readWorld(table.state);
  floor ??= setUp(table, world);
  floor.show(world);
  // In practice, a hidden copy of this board plays each other seat. Hidden frames get no animation frames, so act here.
  if (table.isBot && table.seat !== null) table.input(botInput(world, table.seat));

  const scores = scoresOf(world);
  for (const [seat, score] of scores.entries()) {
    setText(labels[seat], `${seat === table.seat ? "You" : `P${seat + 1}`} ${score}`);
  }
  setText(clock, `${Math.ceil((MATCH_TICKS - world.ticks) / TICKS_PER_SECOND)} s`);
  setText(message, messageOf(table, world));
  if (table.shares !== null) table.summarize({ scores });
});

function setUp(table: BoardTable, world: World): Floor {
  if (!table.isBot) listenToControls(table.input);
  labels = world.players.map((_, seat) => add(bar, `score seat-${seat}`));
  return new Floor(floorElement, world, table.seat);
}

function messageOf({ startsIn = 0, confirmedTick = 0, canPlay }: BoardTable, { splashTick }: World): string {
  if (!canPlay) return "The match is over.";
  if (startsIn > COUNTDOWN_SECONDS) return "Waiting for the other players…";
  if (startsIn > 0) return `Use the arrow keys or drag. Start in ${startsIn}…`;
  // A predicted splash can still be undone, so celebrate it only once the referee has confirmed its tick.
  const isCelebrating = splashTick > 0 && splashTick <= confirmedTick && confirmedTick < splashTick + SPLASH_TICKS;
  return isCelebrating ? "Splash!" : "Race to the bucket.";
}

/** Leaves an unchanged text alone, so that a screen reader does not repeat it 30 times a second. */
function setText(element: HTMLElement, text: string): void {
  if (element.textContent !== text) element.textContent = text;
}
