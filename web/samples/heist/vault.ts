import * as Phaser from "phaser";
import { CREWS, HALF_THE_LOOT, type HeistPlayer, type HeistView } from "../../../sdk/games/heist";

const [WIDTH, HEIGHT] = [700, 500];
const [NIGHT, STEEL, GOLD, PALE] = [0x1b2140, 0x46527c, 0xf5c451, 0xecefe9];
/** The player's colour, and the opponent's. */
const COLOURS = [0xff8a57, 0x7fd3c6] as const;
const SAFE = { x: WIDTH / 2, y: 265 };
const ACT_MS = 450;

/** A table as it is drawn: the player's side comes first. */
export interface Drawn extends Pick<HeistView, "loot" | "safes"> {
  readonly sides: readonly HeistPlayer[];
  readonly names: readonly string[];
  readonly isOver: boolean;
}

/** Draws the safe and both crews. It renders only while something moves. */
export class Vault extends Phaser.Scene {
  private drawn: Drawn | undefined;
  private isReady = false;
  private restsAt = 0;

  static open(parent: HTMLElement): Vault {
    const scene = new Vault();
    new Phaser.Game({
      type: Phaser.CANVAS,
      parent,
      width: WIDTH,
      height: HEIGHT,
      backgroundColor: NIGHT,
      scene,
      banner: false,
      audio: { noAudio: true },
      input: false,
      autoFocus: false,
    });
    return scene;
  }

  create(): void {
    this.isReady = true;
    if (this.drawn) this.show(this.drawn);
  }

  override update(): void {
    if (performance.now() > this.restsAt && this.tweens.getTweens().length === 0) this.game.loop.sleep();
  }

  show(drawn: Drawn): void {
    const before = this.drawn;
    this.drawn = drawn;
    if (!this.isReady) return;
    this.restsAt = performance.now() + ACT_MS;
    this.game.loop.wake();
    const isNewSafe = before?.sides[0]?.thieves.length !== drawn.sides[0]?.thieves.length;
    // A commitment or an opening does not cut a scene short.
    if (!isNewSafe && before !== drawn && !drawn.isOver) return;
    this.tweens.killAll();
    this.children.removeAll(true);
    const moves = isNewSafe && !matchMedia("(prefers-reduced-motion: reduce)").matches;
    drawn.sides.forEach((side, at) => this.drawSide(drawn, side, at, moves));
    this.drawSafe(drawn, moves);
  }

  private label(x: number, y: number, text: unknown, size: number, colour = PALE): Phaser.GameObjects.Text {
    const color = Phaser.Display.Color.IntegerToColor(colour).rgba;
    return this.add.text(x, y, `${text}`, { font: `700 ${size}px system-ui, sans-serif`, color }).setOrigin(0.5);
  }

  private drawSafe({ loot, safes, isOver }: Drawn, moves: boolean): void {
    safes.forEach((value, at) => {
      const x = SAFE.x + 64 * (at - (safes.length - 1) / 2);
      this.add.rectangle(x, 440, 52, 52, STEEL).setRounded(8);
      this.label(x, 440, value, 32, GOLD);
    });
    if (isOver) return;
    const door = [
      this.add.rectangle(0, 0, 190, 190, STEEL).setRounded(20),
      this.add.circle(0, 0, 70, NIGHT).setStrokeStyle(8, GOLD),
    ];
    const safe = this.add.container(SAFE.x, SAFE.y, [...door, this.label(0, 0, loot, 84, GOLD)]);
    if (moves)
      this.tweens.add({
        targets: safe.setScale(0),
        scale: 1,
        delay: 2 * ACT_MS,
        duration: ACT_MS,
        ease: "Back.easeOut",
      });
  }

  private drawSide(
    { sides, names }: Drawn,
    { score, last, crew, thieves }: HeistPlayer,
    at: number,
    moves: boolean,
  ): void {
    const [x, colour] = [at === 0 ? 175 : WIDTH - 175, COLOURS[at] as number];
    this.label(x, 36, `${names[at]}  ${score}`, 40, colour);
    this.add.rectangle(x, 74, 300, 12, STEEL);
    this.add.rectangle(x - 150, 74, 300 * Math.min(1, score / (HALF_THE_LOOT + 1)), 12, colour).setOrigin(0, 0.5);
    CREWS[crew]?.forEach((strength, place) =>
      this.label(x + 42 * (place - 3), 112, strength, 32, thieves.includes(place) ? PALE : STEEL),
    );
    if (last === 0) return;
    const hasWon = last > (sides[1 - at]?.last ?? 0);
    const body = [
      this.add.rectangle(0, 40, 96, 100, colour).setRounded(28),
      this.add.circle(0, -42, 36, colour),
      this.add.rectangle(0, -46, 76, 20, NIGHT),
    ];
    const eyes = [-14, 14].map((eye) => this.add.circle(eye, -46, 5, PALE));
    const [place, edge] = at === 0 ? [120, -80] : [WIDTH - 120, WIDTH + 80];
    const thief = this.add.container(place, SAFE.y, [...body, ...eyes, this.label(0, 42, last, 64, NIGHT)]);
    const end = { scale: hasWon ? 1.15 : 0.8, alpha: hasWon ? 1 : 0.55 };
    if (!moves) return void thief.setScale(end.scale).setAlpha(end.alpha);
    const tweens = [
      { x: SAFE.x + (at === 0 ? -55 : 55), ease: "Cubic.easeIn" },
      { x: place, ...end, ease: "Back.easeOut" },
    ];
    this.tweens.chain({ targets: thief.setX(edge), tweens: tweens.map((each) => ({ ...each, duration: ACT_MS })) });
  }
}
