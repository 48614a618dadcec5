/** Hats from the weakest thieves to the strongest: a beanie, a cap, a fedora and a top hat. */
const HATS = [
  "M9 17a11 11 0 0 1 22 0zM20 1.5a2.7 2.7 0 1 0 .01 0z",
  "M9 17a11 10 0 0 1 22 -2.5h5a1.25 1.25 0 0 1 0 2.5z",
  "M4 17q0-3 6-3l2-9q4-1 8 1q4-2 8-1l2 9q6 0 6 3z",
  "M5 17v-3h6L10 0h20l-1 14h6v3z",
];

/** The face of a card. Stronger thieves have broader shoulders and grander hats. */
export function Thief({ strength }: { readonly strength: number }) {
  const half = 9 + 1.3 * strength;
  return (
    <>
      <b>{strength}</b>
      <svg viewBox="0 0 40 46" aria-hidden="true" class="thief">
        <path class="dark" d={`M${20 - half} 46v-5q0-10 10-10h${2 * half - 20}q10 0 10 10v5z`} />
        <path class="stripes" d={`M${22 - half} 38h${2 * half - 4}M${20.8 - half} 42.5h${2 * half - 1.6}`} />
        <circle class="skin" cx="20" cy="22" r="10.5" />
        <path class="dark" d={HATS[Math.min(3, (strength - 1) >> 1)]} />
        <rect class="dark" x="9" y="18.2" width="22" height="6.6" rx="3.3" />
        <path class="eyes" d="M15 21.5h1.5M23.5 21.5H25" />
        <path class="smile" d="M17.5 28q3.5 1.5 6-1" />
      </svg>
    </>
  );
}

/** The back of a card, which shows only a mask. */
export const Mask = () => (
  <svg viewBox="0 0 40 20" aria-hidden="true" class="mask">
    <path d="M2 6q9-6 18 0q9-6 18 0q0 12-11 11q-4 0-7-4q-3 4-7 4Q2 18 2 6M8 9q3 6 8 2q-3-5-8-2M32 9q-5-3-8 2q5 4 8-2" />
  </svg>
);

/** The coins of a pile, from the bottom row up, as percentages of the safe's interior. */
const PILE = [5, 4, 3, 2].flatMap((count, row) =>
  Array.from({ length: count }, (_, at) => ({ left: `${4 + 9 * row + 17.5 * at}%`, bottom: `${2 + 15 * row}%` })),
);

/** A safe whose dial shows its loot. The style sheet opens its door. */
export const Safe = ({ loot }: { readonly loot: number }) => (
  <>
    <div class="inside">
      {PILE.slice(0, loot).map((place) => (
        <i class="coin" style={place} />
      ))}
    </div>
    <div class="door">
      <svg viewBox="0 0 100 100" aria-hidden="true">
        <path class="bolts" d="M10 10h0M90 10h0M10 90h0M90 90h0" />
        <g class="dial">
          <path class="spokes" d="M50 9v82M14.5 29.5l71 41M14.5 70.5l71-41" />
          <circle class="rim" cx="50" cy="50" r="32" />
          <circle class="ticks" cx="50" cy="50" r="26.5" pathLength="48" />
        </g>
      </svg>
      <b>{loot || ""}</b>
    </div>
  </>
);
