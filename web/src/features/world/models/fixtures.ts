import { GLOW, drawGlb } from "./drawGlb";

/* The built-in 3D models that the web app itself places in the world. */

export const CREAM = 0xfff1d8;
export const RUST = 0xd9552a;
export const TEAL = 0x1f7a70;
export const WOOD = 0x7a4f35;
export const GOLD = 0xf2b640;
export const STONE = 0xcfc4ae;
export const WATER = 0x5cc3d6;
export const LAMP = GLOW + 0xffd98a;

export const PLAZA = drawGlb(({ drum, ball }) => {
  drum(0xead9b8, [8, 8, 0.06], [0, 0, 0], 24);
  drum(0xe0c69a, [3.4, 3.4, 0.09], [0, 0, 0], 24);
  drum(STONE, [2.2, 2.4, 0.7]);
  drum(WATER, [1.9, 1.9, 0.74]);
  drum(STONE, [0.25, 0.45, 2]);
  drum(STONE, [1.1, 0.3, 0.4], [0, 1.8, 0]);
  drum(WATER, [0.95, 0.95, 0.04], [0, 2.2, 0]);
  ball(GLOW + GOLD, 0.45, [0, 2.9, 0]);
  for (const x of [-7, 7]) {
    for (const z of [-7, 7]) {
      drum(TEAL, [0.06, 0.1, 3.2], [x, 0, z], 6);
      ball(LAMP, 0.3, [x, 3.4, z]);
    }
  }
});

export const TABLE = drawGlb(({ drum, box }) => {
  drum(WOOD, [0.12, 0.3, 0.8]);
  drum(CREAM, [0.85, 0.85, 0.08], [0, 0.8, 0], 16);
  for (const side of [-1, 1]) {
    box(TEAL, [1, 0.02, 0.05], [0, 0.88, side / 6]);
    box(TEAL, [0.05, 0.02, 1], [side / 6, 0.88, 0]);
    drum(RUST, [0.3, 0.25, 0.5], [1.3 * side, 0, 0]);
  }
});

/** Placeholder that is displayed instead of a locked model. */
export const PADLOCK = drawGlb(({ box, drum }) => {
  drum(STONE, [0.7, 0.9, 0.6], [0, 0, 0], 8);
  box(GOLD, [1.2, 1, 0.5], [0, 0.6, 0]);
  box(WOOD, [0.16, 0.4, 0.54], [0, 0.85, 0]);
  for (const x of [-0.35, 0.35]) box(STONE, [0.16, 0.6, 0.16], [x, 1.6, 0]);
  box(STONE, [0.86, 0.16, 0.16], [0, 2.2, 0]);
});

export const HEAD_TOP = 1.8;

/** Returns the GLB model of a visitor's avatar in the given color, facing north. */
export const avatarModel = (paint: number): Uint8Array =>
  drawGlb(({ drum, ball, box }) => {
    drum(paint, [0.22, 0.38, 0.95], [0, 0.22, 0]);
    ball(CREAM, 0.33, [0, HEAD_TOP - 0.33, 0]);
    for (const side of [-1, 1]) {
      box(0x14211f, [0.07, 0.12, 0.05], [0.11 * side, 1.45, -0.3]);
      box(WOOD, [0.18, 0.22, 0.3], [0.15 * side, 0, -0.03]);
      ball(CREAM, 0.1, [0.42 * side, 0.7, 0]);
    }
  });
