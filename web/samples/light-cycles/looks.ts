/** How one player's cycle is drawn. The emblem and the pattern tell players apart without their colors. */
export interface Look {
  /** The color in the light theme and in the dark theme. */
  readonly light: string;
  readonly dark: string;
  /** An SVG path around the origin, about two units wide. */
  readonly emblem: string;
  /** The pattern along the middle of the trail: its dashes and its width, in cells. */
  readonly dashes: readonly number[];
  readonly patternWidth: number;
}

const OWN: Look = {
  light: "#e02d6d",
  dark: "#ff6f9f",
  emblem: "M-1 0a1 1 0 1 0 2 0a1 1 0 1 0-2 0z",
  dashes: [],
  patternWidth: 0.2,
};
const RIVALS: readonly Look[] = [
  { light: "#00877a", dark: "#4fe3b8", emblem: "M0-1.2L1.2 0 0 1.2-1.2 0z", dashes: [0, 1], patternWidth: 0.36 },
  { light: "#b26a00", dark: "#ffd04d", emblem: "M-.88-.88h1.76v1.76h-1.76z", dashes: [1, 1], patternWidth: 0.24 },
  { light: "#5548e0", dark: "#a5a0ff", emblem: "M0-1.15L1.15.9h-2.3z", dashes: [], patternWidth: 0 },
];

/** Returns a seat's look. Players see their own cycle in the same look in every match. */
export function lookOf(seat: number, ownSeat: number): Look {
  if (seat === ownSeat) return OWN;
  return RIVALS[seat < ownSeat ? seat : seat - 1] ?? OWN;
}
