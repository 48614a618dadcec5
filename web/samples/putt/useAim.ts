import { useRef, useState } from "preact/hooks";
import type { Point } from "../../../sdk/games/putt";
import type { Aim } from "./art";

/** The distance of a pull at full power. It is short enough for a thumb. */
const FULL_PULL_PX = 140;
/** A weaker pull cancels the shot. */
const MIN_POWER = 0.08;
const STRAIGHT_UP: Aim = { angle: -Math.PI / 2, power: 0.5 };
/** How far each key turns the aim, in degrees, and how it changes the power. */
const KEYS: Readonly<Record<string, readonly [turn: number, push: number]>> = {
  ArrowLeft: [-2, 0],
  ArrowRight: [2, 0],
  ArrowUp: [0, 0.04],
  ArrowDown: [0, -0.04],
};

/**
 * Lets the player aim by pulling back with a pointer, or with the arrow keys.
 * @param shoot Called when the player lets go. It is false while the player cannot shoot.
 */
export function useAim(shoot: ((aim: Aim) => void) | false) {
  const [aim, setAim] = useState<Aim | undefined>(undefined);
  const from = useRef<Point | undefined>(undefined);
  const pulled = ({ clientX, clientY }: PointerEvent): Aim | undefined => {
    const [x, y] = from.current ?? [clientX, clientY];
    const power = Math.min(1, Math.hypot(x - clientX, y - clientY) / FULL_PULL_PX);
    return power < MIN_POWER ? undefined : { angle: Math.atan2(y - clientY, x - clientX), power };
  };
  const release = (shot: Aim | undefined): void => {
    from.current = undefined;
    setAim(undefined);
    if (shoot && shot) shoot(shot);
  };
  const handlers = {
    onPointerDown(event: PointerEvent & { readonly currentTarget: Element }): void {
      if (!event.isPrimary || event.button !== 0) return;
      from.current = [event.clientX, event.clientY];
      event.currentTarget.setPointerCapture(event.pointerId);
    },
    onPointerMove: (event: PointerEvent) => event.isPrimary && from.current && setAim(pulled(event)),
    onPointerUp: (event: PointerEvent) => event.isPrimary && release(pulled(event)),
    onPointerCancel: () => release(undefined),
    onKeyDown(event: KeyboardEvent): void {
      const { angle, power } = aim ?? STRAIGHT_UP;
      const step = KEYS[event.key];
      if (step !== undefined) {
        setAim({ angle: angle + (step[0] * Math.PI) / 180, power: Math.max(MIN_POWER, Math.min(1, power + step[1])) });
      } else if (event.key !== " " && event.key !== "Enter") return;
      else if (!event.repeat) release({ angle, power });
      event.preventDefault();
    },
  };
  return { aim: shoot ? aim : undefined, handlers };
}
