import { Vector2 } from "three";

/** A pointer that moves less than this many pixels counts as a tap rather than a drag. */
const TAP_PIXELS = 8;
const RADIANS_PER_PIXEL = 1 / 200;
/**
 * VR thumbstick settings. `rest` is the dead zone. Pushing the stick beyond `turn` triggers one snap turn of `radians`.
 */
const STICK = { rest: 0.15, turn: 0.7, radians: Math.PI / 6 } as const;

const KEYS = {
  east: [["KeyD"], ["KeyA"]],
  south: [
    ["KeyS", "ArrowDown"],
    ["KeyW", "ArrowUp"],
  ],
  left: [
    ["ArrowLeft", "KeyQ"],
    ["ArrowRight", "KeyE"],
  ],
} as const;

/** Handles movement and camera input from the keyboard, the pointer and VR thumbsticks. */
export class Controls {
  /** View direction in radians. `yaw` is counterclockwise from north, and `pitch` is positive downwards. */
  yaw = 0;
  pitch = 0.16;
  private readonly keys = new Set<string>();
  private isTurning = false;

  /**
   * Starts listening for input, until `signal` aborts.
   * @param onTap Receives the tapped point in normalized device coordinates, from -1 to 1 on both axes.
   */
  constructor(canvas: HTMLCanvasElement, onChange: () => void, onTap: (point: Vector2) => void, signal: AbortSignal) {
    const options = { signal };
    const press = (event: KeyboardEvent): void => {
      const isForWalking = Object.values(KEYS)
        .flat(2)
        .some((code) => code === event.code);
      const isTaken = (event.target as Element).closest("input, select, textarea, dialog") !== null;
      if (!isForWalking || isTaken || event.ctrlKey || event.metaKey || event.altKey || !canvas.offsetParent) return;
      event.preventDefault();
      this.keys.add(event.code);
      onChange();
    };
    addEventListener("keydown", press, options);
    addEventListener("keyup", ({ code }) => this.keys.delete(code), options);
    addEventListener("blur", () => this.keys.clear(), options);

    let finger: { readonly id: number; readonly x: number; readonly y: number; readonly moved: number } | undefined;
    const down = ({ pointerId: id, x, y }: PointerEvent): void => {
      finger = { id, x, y, moved: 0 };
      canvas.setPointerCapture(id);
    };
    const move = ({ pointerId: id, x, y }: PointerEvent): void => {
      if (finger?.id !== id) return;
      this.yaw -= (x - finger.x) * RADIANS_PER_PIXEL;
      this.pitch = Math.max(-0.5, Math.min(1.2, this.pitch + (y - finger.y) * RADIANS_PER_PIXEL));
      finger = { id, x, y, moved: finger.moved + Math.hypot(x - finger.x, y - finger.y) };
      onChange();
    };
    const up = ({ offsetX, offsetY }: PointerEvent): void => {
      if (finger !== undefined && finger.moved < TAP_PIXELS) {
        onTap(new Vector2((2 * offsetX) / canvas.clientWidth - 1, 1 - (2 * offsetY) / canvas.clientHeight));
      }
      finger = undefined;
    };
    canvas.addEventListener("pointerdown", down, options);
    canvas.addEventListener("pointermove", move, options);
    canvas.addEventListener("pointerup", up, options);
    canvas.addEventListener(
      "pointercancel",
      () => {
        finger = undefined;
      },
      options,
    );
  }

  get isPressed(): boolean {
    return this.keys.size > 0;
  }

  /**
   * Applies any turning input to the view, and returns the movement input as a vector of length at most 1. Its x axis
   * points right, and its y axis points backwards.
   */
  read(seconds: number, session: XRSession | null): Vector2 {
    const axis = (name: keyof typeof KEYS): number => {
      const [plus, minus] = KEYS[name].map((codes) => Number(codes.some((code) => this.keys.has(code))));
      return (plus as number) - (minus as number);
    };
    const stick = (hand: XRHandedness): Vector2 => {
      const axes = [...(session?.inputSources ?? [])].find(({ handedness }) => handedness === hand)?.gamepad?.axes;
      return new Vector2(axes?.[2] ?? 0, axes?.[3] ?? 0);
    };
    const walk = stick("left");
    const turn = stick("right").x;
    // Use snap turning, because smooth turning causes motion sickness in VR.
    if (Math.abs(turn) > STICK.turn && !this.isTurning) this.yaw -= Math.sign(turn) * STICK.radians;
    this.isTurning = Math.abs(turn) > (this.isTurning ? STICK.rest : STICK.turn);
    this.yaw += 2 * seconds * axis("left");
    return (walk.length() > STICK.rest ? walk : new Vector2(axis("east"), axis("south"))).clampLength(0, 1);
  }
}
