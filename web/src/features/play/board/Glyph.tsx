/** The SVG paths of the icons that only tables use, on a grid of 24 by 24. They stay out of the app shell. */
const PATHS = {
  sound: "M4 10v4h3l5 4V6l-5 4zM15.5 9.5a3.5 3.5 0 0 1 0 5M18 7a7 7 0 0 1 0 10",
  muted: "M4 10v4h3l5 4V6l-5 4zM16 9.5l5 5M21 9.5l-5 5",
  expand: "M4 9V4h5M15 4h5v5M20 15v5h-5M9 20H4v-5",
  shrink: "M9 4v5H4M20 9h-5V4M15 20v-5h5M4 15h5v5",
  person: "M12 5a3.5 3.5 0 1 0 0 7 3.5 3.5 0 0 0 0-7M5.5 19.5c1-6 12-6 13 0",
  bot: "M5 9h14v10H5zM12 9V5h2M9.5 13v1.5M14.5 13v1.5M2.5 13v2M21.5 13v2",
  play: "M8 5v14l11-7z",
  pause: "M8.5 5v14M15.5 5v14",
  previous: "M15 6l-6 6 6 6",
  next: "M9 6l6 6-6 6",
  close: "M6 6l12 12M18 6 6 18",
  share: "M12 15V4M8 8l4-4 4 4M5 13v7h14v-7",
  verify: "M12 3l7 3v6c0 4-3 7-7 9-4-2-7-5-7-9V6zM9 12l2 2 4-4",
} as const;

/** A decorative icon that looks like `Icon`. Use it next to text, or inside a control that has its own label. */
export const Glyph = ({ name }: { readonly name: keyof typeof PATHS }) => (
  <svg class="icon" viewBox="0 0 24 24" aria-hidden="true">
    <path d={PATHS[name]} />
  </svg>
);
