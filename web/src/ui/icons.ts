/** The SVG path of each icon, on a grid of 24 by 24. */
export const ICONS = {
  play: "M7 4v16l13-8z",
  world: "M3 20h18M5 20v-9l5-5 5 5v9M15 13h4v7M10 20v-4",
  ticket: "M3 7h18v3a2 2 0 0 0 0 4v3H3v-3a2 2 0 0 0 0-4zM15 7v10",
  market: "M5 8h14l1 12H4zM9 11V7a3 3 0 0 1 6 0v4",
  earn: "M3 18l6-7 4 4 8-9M15 6h6v6",
  wallet: "M3 8h18v12H3zM3 8l13-4v4M16 14h1",
  swap: "M4 8h15l-4-4M20 16H5l4 4",
  apps: "M4 4h6v6H4zM14 4h6v6h-6zM4 14h6v6H4zM14 14h6v6h-6z",
  bell: "M4 17h16l-2-3v-4a6 6 0 0 0-12 0v4zM10 20h4",
  trophy: "M7 4h10v6a5 5 0 0 1-10 0zM7 6H3q0 6 5 6M17 6h4q0 6-5 6M12 15v5M8 20h8",
  back: "M20 12H4l6-6M4 12l6 6",
} as const;

export type IconName = keyof typeof ICONS;
