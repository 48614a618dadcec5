import { SIDE, STEP, TICKS_PER_SECOND, TILE, distanceBetween, type Point, type World } from "./world";

/** A player's speed, in units per millisecond. */
const SPEED = (STEP * TICKS_PER_SECOND) / 1_000;
/** The time in which about two thirds of a correction are made up. */
const CORRECTION_MS = 80;

/** Adds an element with these classes, which `board.css` styles. */
export function add(parent: Element, className: string): HTMLElement {
  const element = document.createElement("div");
  element.className = className;
  return parent.appendChild(element);
}

/**
 * Moves a drawn position toward the player's position in the world. An ordinary step is spread over the frames of one
 * tick. Any further distance comes from a correction, and shrinks gradually, so the player never jumps.
 */
function follow(drawn: Point, target: Point, elapsedMs: number): Point {
  const distance = distanceBetween(drawn, target);
  const correction = Math.max(0, distance - STEP) * (1 - Math.exp(-elapsedMs / CORRECTION_MS));
  const travel = SPEED * elapsedMs + correction;
  if (travel >= distance) return target;
  const part = travel / distance;
  return { x: drawn.x + (target.x - drawn.x) * part, y: drawn.y + (target.y - drawn.y) * part };
}

/** Centers an element that is one tile wide on a point. */
function place(element: HTMLElement, { x, y }: Point): void {
  element.style.translate = `${(100 * x) / TILE - 50}% ${(100 * y) / TILE - 50}%`;
}

/** Shows the tiles, the bucket and the players. */
export class Floor {
  private readonly tiles: readonly HTMLElement[];
  private readonly bucket: HTMLElement;
  private readonly players: readonly HTMLElement[];
  private drawn: readonly Point[];
  private drawnAt = 0;

  constructor(
    element: HTMLElement,
    private world: World,
    ownSeat: number | null,
  ) {
    element.style.setProperty("--side", `${SIDE}`);
    this.tiles = world.owners.map(() => add(element, "tile"));
    this.bucket = add(element, "bucket");
    this.players = world.players.map((_, seat) => {
      const player = add(element, `player seat-${seat}`);
      player.classList.toggle("own", seat === ownSeat);
      player.textContent = `${seat + 1}`;
      return player;
    });
    this.drawn = world.players;
    requestAnimationFrame((now) => this.animate(now));
  }

  show(world: World): void {
    this.world = world;
    place(this.bucket, world.bucket);
    for (const [tile, owner] of world.owners.entries()) {
      const className = owner < 0 ? "tile" : `tile seat-${owner}`;
      if (this.tiles[tile].className !== className) this.tiles[tile].className = className;
    }
  }

  private animate(now: number): void {
    this.drawn = this.drawn.map((point, seat) => follow(point, this.world.players[seat], now - this.drawnAt));
    this.drawnAt = now;
    for (const [seat, point] of this.drawn.entries()) place(this.players[seat], point);
    requestAnimationFrame((next) => this.animate(next));
  }
}
