import { LIGHT_CYCLES, isGap, marginAt } from "../../../sdk/games/lightCycles";
import { lookOf, type Look } from "./looks";
import { Playback, type Point, type Pose, type Prediction } from "./playback";

const { size, shrinkSteps } = LIGHT_CYCLES;
/** The width of the rim that the canvas shows around the arena, in cells. */
const RIM = 0.5;
const TRAIL_WIDTH = 0.72;
const BURST_MS = 750;
const SPARKS = 22;

const THEMES = {
  light: { floor: "#fffaf0", dots: "#e2d3bd", rim: "#3b2a4d", edge: "#3b2a4d", warning: "#f0562b", glow: 0.13 },
  dark: { floor: "#251a38", dots: "#42335e", rim: "#0f0919", edge: "#8a76b8", warning: "#ff7a4d", glow: 0.17 },
} as const;

const darkTheme = matchMedia("(prefers-color-scheme: dark)");
const reducedMotion = matchMedia("(prefers-reduced-motion: reduce)");
const themeName = () => (darkTheme.matches ? "dark" : "light");

/** Returns the part of a trail that has been ridden, without its gaps. */
function trailOf({ cycle, distance, head }: Pose): Path2D {
  const path = new Path2D();
  const passed = Math.floor(distance);
  for (const [index, cell] of cycle.trail.slice(0, passed + 1).entries()) {
    if (isGap(index)) continue;
    if (index === 0 || isGap(index - 1)) path.moveTo(...cell);
    path.lineTo(...cell);
  }
  if (!isGap(passed) && !isGap(passed + 1)) path.lineTo(...head);
  return path;
}

/** Returns the direction in which a cycle is moving, in radians clockwise from the right. */
function angleOf({ cycle, distance }: Pose): number {
  const from = cycle.trail[Math.floor(distance)];
  const to = cycle.trail[Math.floor(distance) + 1];
  return from && to ? Math.atan2(to[1] - from[1], to[0] - from[0]) : ((cycle.heading - 1) * Math.PI) / 2;
}

/** Draws one round on a canvas. All lengths are in cells. */
export class Arena {
  private readonly playback: Playback;
  /** The time at which each wrecked seat's crash was first drawn. */
  private readonly burstAt = new Map<number, number>();

  constructor(
    private readonly context: CanvasRenderingContext2D,
    prediction: Prediction,
    private readonly seat: number,
  ) {
    this.playback = new Playback(prediction, seat, performance.now());
  }

  /** Takes a newer world of the same round. */
  update(prediction: Prediction): void {
    this.playback.update(prediction, performance.now());
  }

  /** Draws an animation frame. */
  draw(now: number): void {
    const poses = this.playback.posesAt(now);
    for (const [seat, { isWrecked }] of poses.entries()) {
      if (isWrecked && !this.burstAt.has(seat)) this.burstAt.set(seat, now);
    }
    this.fitCanvas(now);
    this.drawFloor();
    for (const [seat, pose] of poses.entries()) this.drawTrail(pose, lookOf(seat, this.seat));
    this.drawRim();
    for (const [seat, pose] of poses.entries()) {
      const look = lookOf(seat, this.seat);
      const burstAt = this.burstAt.get(seat);
      this.at(pose.head, () => {
        if (burstAt === undefined) this.drawCycle(pose, look, seat === this.seat);
        else this.drawWreck(look, (now - burstAt) / BURST_MS);
      });
    }
  }

  /** Matches the canvas to the screen's pixels, and scales it to cells. A crash shakes it briefly. */
  private fitCanvas(now: number): void {
    const { context } = this;
    const pixels = Math.round(context.canvas.clientWidth * Math.min(devicePixelRatio, 2));
    if (context.canvas.width !== pixels) {
      context.canvas.width = pixels;
      context.canvas.height = pixels;
    }
    const scale = pixels / (size + 2 * RIM);
    const sinceCrashMs = now - Math.max(...this.burstAt.values());
    const shake = reducedMotion.matches ? 0 : 0.3 * Math.exp(-sinceCrashMs / 110);
    context.setTransform(scale, 0, 0, scale, 0, 0);
    context.translate(RIM + 0.5 + shake * Math.sin(now / 13), RIM + 0.5 + shake * Math.cos(now / 17));
    context.lineCap = "round";
    context.lineJoin = "round";
  }

  private drawFloor(): void {
    const { context } = this;
    const { floor, dots } = THEMES[themeName()];
    context.fillStyle = floor;
    context.fillRect(-2, -2, size + 4, size + 4);
    context.fillStyle = dots;
    for (let y = 0; y < size; y++) {
      for (let x = 0; x < size; x++) context.fillRect(x - 0.07, y - 0.07, 0.14, 0.14);
    }
  }

  /** Covers the cells that the arena has lost, and marks those that it loses next. */
  private drawRim(): void {
    const { rim, edge, warning } = THEMES[themeName()];
    const step = this.playback.steps + 1;
    const margin = marginAt(step);
    const isShrinking = marginAt(step + shrinkSteps) > margin;
    const urgency = (step % shrinkSteps) / shrinkSteps;
    // The rim slides over the marked cells during the step before they close.
    const inset = Math.min(size / 2, margin + (marginAt(step + 1) > margin ? step % 1 : 0)) - 0.5;

    if (isShrinking) this.fill(this.outside(margin + 0.5), warning, 0.15 + 0.45 * urgency);
    this.fill(this.outside(inset), rim, 0.93);
    const border = new Path2D();
    border.rect(inset - 0.08, inset - 0.08, size - 0.84 - 2 * inset, size - 0.84 - 2 * inset);
    this.stroke(border, isShrinking ? warning : edge, 0.16);
  }

  /** Returns the area around the centered square whose top left corner is at `inset`. */
  private outside(inset: number): Path2D {
    const area = new Path2D();
    const side = Math.max(0, size - 1 - 2 * inset);
    area.rect(-2, -2, size + 4, size + 4);
    area.rect(inset, inset, side, side);
    return area;
  }

  private drawTrail(pose: Pose, look: Look): void {
    const { floor, glow } = THEMES[themeName()];
    const color = look[themeName()];
    const trail = trailOf(pose);
    if (!pose.isWrecked) this.stroke(trail, color, 1.5, glow);
    this.stroke(trail, color, TRAIL_WIDTH, pose.isWrecked ? 0.6 : 1);
    if (look.patternWidth === 0) return;
    this.context.setLineDash([...look.dashes]);
    this.stroke(trail, look.dashes.length === 0 ? "#fff" : floor, look.patternWidth, 0.85);
    this.context.setLineDash([]);
  }

  private drawCycle(pose: Pose, look: Look, isOwn: boolean): void {
    const { context } = this;
    const color = look[themeName()];
    const angle = angleOf(pose);
    const beam = context.createRadialGradient(0, 0, 0.5, 0, 0, 3.4);
    beam.addColorStop(0, `${color}a0`);
    beam.addColorStop(1, `${color}00`);
    const cone = new Path2D();
    cone.moveTo(0, 0);
    cone.arc(0, 0, 3.4, angle - 0.36, angle + 0.36);
    this.fill(cone, beam);

    if (isOwn) this.stroke(circleOf(1.15), color, 0.14, 0.9);
    context.scale(0.6, 0.6);
    const emblem = new Path2D(look.emblem);
    this.stroke(emblem, color, 0.6);
    this.fill(emblem, color);
    context.scale(0.72, 0.72);
    this.fill(emblem, "#fff");
  }

  /** @param age The time since the crash, from 0 to 1 while its sparks fly. */
  private drawWreck(look: Look, age: number): void {
    const color = look[themeName()];
    const cross = new Path2D("M-.45-.45l.9.9m0-.9l-.9.9");
    this.stroke(cross, THEMES[themeName()].floor, 0.7);
    this.stroke(cross, color, 0.34);
    if (age >= 1 || reducedMotion.matches) return;

    const spread = 1 - (1 - age) ** 3;
    this.fill(circleOf(1.8 * (1 - spread)), "#fff");
    this.stroke(circleOf(4.5 * spread), color, 0.5 * (1 - age), 1 - age);
    const sparks = new Path2D();
    for (let spark = 0; spark < SPARKS; spark++) {
      // The golden angle scatters the sparks evenly without a visible pattern.
      const angle = 2.4 * spark;
      const far = spread * (2 + (4.5 * spark) / SPARKS);
      const near = far * (0.6 + 0.4 * age);
      sparks.moveTo(near * Math.cos(angle), near * Math.sin(angle));
      sparks.lineTo(far * Math.cos(angle), far * Math.sin(angle));
    }
    this.stroke(sparks, color, 0.36 * (1 - age));
  }

  /** Runs `draw` with the origin at a point. */
  private at(point: Point, draw: () => void): void {
    this.context.save();
    this.context.translate(...point);
    draw();
    this.context.restore();
  }

  private stroke(path: Path2D, color: string, width: number, opacity = 1): void {
    const { context } = this;
    context.globalAlpha = opacity;
    context.strokeStyle = color;
    context.lineWidth = width;
    context.stroke(path);
    context.globalAlpha = 1;
  }

  private fill(path: Path2D, style: string | CanvasGradient, opacity = 1): void {
    const { context } = this;
    context.globalAlpha = opacity;
    context.fillStyle = style;
    context.fill(path, "evenodd");
    context.globalAlpha = 1;
  }
}

function circleOf(radius: number): Path2D {
  const path = new Path2D();
  path.arc(0, 0, radius, 0, 2 * Math.PI);
  return path;
}

/** Returns where a coordinate in cells lies on the canvas, from 0 to 1. */
export const fractionOf = (coordinate: number): number => (coordinate + 0.5 + RIM) / (size + 2 * RIM);
