import { expect } from "chai";
import type { Page } from "playwright-core";

/** Chromium draws on the processor where there is no GPU, but only when it is asked to. */
export const WEBGL = ["--enable-unsafe-swiftshader"];

/** Counts of a page's use of WebGL. */
export interface Drawing {
  readonly frames: number;
  /** Buffers and textures that exist. */
  readonly objects: number;
  /** Triangles of the last frame. */
  readonly triangles: number;
  /** Different viewports of the last frame. */
  readonly eyes: number;
}

/** Script that counts a page's calls of WebGL into `drawing`. */
export const COUNT_DRAWING = `{
  const [gl, viewports] = [WebGL2RenderingContext.prototype, new Set()];
  const counts = (globalThis.drawing = { frames: 0, objects: 0, triangles: 0, eyes: 0 });
  let viewport;
  const after = (name, count) => {
    const own = gl[name];
    gl[name] = function (...args) {
      count(...args);
      return own.apply(this, args);
    };
  };
  for (const kind of ["Buffer", "Texture"]) {
    after("create" + kind, () => counts.objects++);
    after("delete" + kind, () => counts.objects--);
  }
  after("viewport", (...box) => (viewport = box.join()));
  after("clear", () => (counts.frames++, (counts.triangles = 0), viewports.clear()));
  after("drawArrays", (_mode, _first, corners) => {
    counts.triangles += corners / 3;
    counts.eyes = viewports.add(viewport).size;
  });
}`;

export const drawingOf = (page: Page): Promise<Drawing> => page.evaluate("drawing");

/** Resolves to what is drawn, once the browser has offered thirty frames in a row and the page has used none. */
export async function atRest(page: Page): Promise<Drawing> {
  const rests = `(async () => {
    for (let left = 30, tries = 3000; tries > 0; tries--) {
      const before = drawing.frames;
      await new Promise(requestAnimationFrame);
      left = drawing.frames === before ? left - 1 : 30;
      if (left === 0) return true;
    }
  })()`;
  expect(await page.evaluate(rests), "the page rests").to.equal(true);
  return drawingOf(page);
}

/** Waits until the visitor stands on a parcel, such as `1,0`. */
export const standsAt = (page: Page, at: string): Promise<void> => page.locator(`.world[data-at="${at}"]`).waitFor();

/** Travels by the map. */
export async function travel(page: Page, x: number, y: number): Promise<void> {
  await page.getByRole("button", { name: "Map", exact: true }).click();
  await page.getByRole("button", { name: new RegExp(`^${x}, ${y}:`) }).click();
  await standsAt(page, `${x},${y}`);
}
