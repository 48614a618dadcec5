import { say } from "../shell/mount";

/** The pips of each face, as cells of a grid of three by three. */
const PIPS = [[4], [0, 8], [0, 4, 8], [0, 2, 6, 8], [0, 2, 4, 6, 8], [0, 2, 3, 5, 6, 8]];

interface DieProps {
  /** Undefined if the viewer cannot see the face. */
  readonly face: number | undefined;
  /** True if the die shows the face of the bid. */
  readonly counts?: boolean;
  /** The die's place in its hand, which staggers the animations. */
  readonly place?: number;
}

export const Die = ({ face, counts, place = 0 }: DieProps) => (
  <svg
    viewBox="0 0 24 25.5"
    class={`die ${face === undefined ? "hidden" : counts ? "counts" : ""}`}
    style={{ "--place": place }}
    role="img"
    aria-label={`${face ?? say("hidden", "隐藏")}`}
  >
    <rect class="edge" y="1.5" width="24" height="24" rx="5.5" />
    <rect class="top" width="24" height="23.5" rx="5.5" />
    {PIPS[(face ?? 0) - 1]?.map((pip) => (
      <circle cx={6.2 + 5.8 * (pip % 3)} cy={6 + 5.8 * Math.floor(pip / 3)} r={face === 1 ? 3.2 : 2.2} />
    ))}
  </svg>
);

/** An upturned leather cup that shows how many dice it covers. */
export const Cup = ({ count }: { readonly count: number }) => (
  <svg viewBox="0 0 100 88" class="cup" aria-hidden="true">
    <path class="leather" d="M22 8q28-10 56 0l14 66H8z" />
    <path class="shine" d="M28 12l8-1.5-7 58H18z" />
    <ellipse class="base" cx="50" cy="8" rx="28" ry="6" />
    <path class="stitches" d="M21 19q29 9 58 0M12.5 62q37.5 11 75 0" />
    <path class="rim" d="M8 68q42 12 84 0l4 10q-46 16-92 0z" />
    <text x="50" y="55">
      {count}
    </text>
  </svg>
);
