import { PUTT, type Point, type PuttView } from "../../../sdk/games/putt";

const { columns, rows } = PUTT;

export const at = ([x, y]: Point): string => `translate(${x} ${y})`;

/** Merges neighboring tiles of one kind into rectangles. The rules generate no other shapes. */
function areasOf(tiles: PuttView["tiles"], kind: string) {
  const is = (x: number, y: number): boolean => x >= 0 && x < columns && tiles[y * columns + x] === kind;
  return tiles.flatMap((_, tile) => {
    const area = { x: tile % columns, y: Math.floor(tile / columns), width: 1, height: 1 };
    const { x, y } = area;
    if (!is(x, y) || is(x - 1, y) || is(x, y - 1)) return [];
    while (is(x + area.width, y)) area.width++;
    while (is(x, y + area.height)) area.height++;
    return [area];
  });
}

/** The parts of a hole that never move. */
export const Course = ({ tiles, cup }: Pick<PuttView, "tiles" | "cup">) => (
  <>
    <defs>
      <pattern id="lawn" width="2" height="2" patternUnits="userSpaceOnUse">
        <path d="M0 0h2v2H0z" fill="#3f9f5b" />
        <path d="M0 0h1v2h1V1H0z" fill="#47a963" />
      </pattern>
      <pattern id="sand" width="0.5" height="0.5" patternUnits="userSpaceOnUse">
        <path d="M0 0h1v1H0z" fill="#f0d998" />
        <path d="M.1.1h.05v.05H.1zM.33.3h.05v.05H.33z" fill="#c9a95b" />
      </pattern>
      <pattern id="water" width="1" height="0.5" patternUnits="userSpaceOnUse">
        <path d="M0 0h1v1H0z" fill="#2b86cf" />
        <path d="M0 .25q.25-.2.5 0t.5 0" fill="none" stroke="#8fd0ff" stroke-width="0.05" />
      </pattern>
    </defs>
    <rect x="-0.3" y="-0.3" width={columns + 0.6} height={rows + 0.6} rx="0.45" fill="#9a5f30" />
    <rect width={columns} height={rows} rx="0.18" fill="url(#lawn)" />
    {areasOf(tiles, "sand").map((area) => (
      <rect {...area} rx="0.4" fill="url(#sand)" />
    ))}
    {areasOf(tiles, "water").map((area) => (
      <rect {...area} rx="0.12" fill="url(#water)" />
    ))}
    {areasOf(tiles, "wall").map((area) => (
      <>
        <rect {...area} y={area.y + 0.14} rx="0.12" fill="#0003" />
        <rect {...area} rx="0.12" fill="#84491f" />
        <rect {...area} height="0.82" rx="0.12" fill="#c98a4b" />
      </>
    ))}
    <g transform={at(cup)}>
      <circle r="0.8" fill="#fff2" />
      <circle r="0.38" fill="#10251a" stroke="#e8f5e4" stroke-width="0.06" />
      <path d="M0 0v-1.25" stroke="#fff" stroke-width="0.07" stroke-linecap="round" />
      <path d="m.03-1.27.75.27-.75.27z" fill="#f2542d" />
    </g>
  </>
);

export const Coin = ({ place }: { readonly place: Point }) => (
  <g transform={at(place)}>
    <circle r="0.29" cy="0.06" fill="#a86f0d" />
    <circle r="0.29" fill="#f7c548" />
    <path d="M0-.18.06-.06.18 0 .06.06 0 .18-.06.06-.18 0-.06-.06z" fill="#fff6d6" />
  </g>
);

/** The direction of a shot in radians, and its power from 0 to 1. */
export interface Aim {
  readonly angle: number;
  readonly power: number;
}

export function Arrow({ angle, power }: Aim) {
  const length = 0.6 + 3 * power;
  return (
    <g
      class="arrow"
      transform={`rotate(${(180 * angle) / Math.PI})`}
      stroke={`hsl(${60 - 45 * power} 100% ${95 - 25 * power}%)`}
    >
      <path d={`M.42 0H${length}`} stroke-dasharray="0 0.28" />
      <path d={`M${length - 0.05} -.22l.26 .22-.26 .22`} />
    </g>
  );
}
