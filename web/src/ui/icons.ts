/** The SVG path of each icon, on a grid of 24 by 24. */
export const ICONS = {
  play: "M7 4v16l13-8z",
  world: "M3 20h18M5 20v-9l5-5 5 5v9M15 13h4v7M10 20v-4",
  ticket: "M3 7h18v3a2 2 0 0 0 0 4v3H3v-3a2 2 0 0 0 0-4zM15 7v10",
  market: "M5 8h14l1 12H4zM9 11V7a3 3 0 0 1 6 0v4",
  earn: "M3 18l6-7 4 4 8-9M15 6h6v6",
  wallet: "M3 8h18v12H3zM3 8l13-4v4M16 14h1",
  explorer: "M11 4a7 7 0 1 0 0 14 7 7 0 0 0 0-14M16 16l5 5",
  swap: "M4 8h15l-4-4M20 16H5l4 4",
  back: "M20 12H4l6-6M4 12l6 6",
} as const;

export type IconName = keyof typeof ICONS;
