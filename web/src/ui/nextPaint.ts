/** Resolves after the browser has painted the next frame. A hidden tab paints only once it is shown again. */
export const nextPaint = (): Promise<void> =>
  new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
