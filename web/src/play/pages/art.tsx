/** Small pictures of the games, for tiles. */

export function TicTacToeArt() {
  return (
    <svg viewBox="0 0 120 80" class="art" aria-hidden="true">
      <path class="grid" d="M50 12V68M70 12V68M32 30H88M32 50H88" />
      <path class="cross" d="M35 16 45 26M45 16 35 26M55 35 65 45M65 35 55 45M75 54 85 64M85 54 75 64" />
      <circle class="ring" cx="60" cy="21" r="5.5" />
      <circle class="ring" cx="40" cy="59" r="5.5" />
    </svg>
  );
}

export function RockPaperScissorsArt() {
  return (
    <svg viewBox="0 0 120 80" class="art" aria-hidden="true">
      <path class="ring" d="M16 46 19 34 28 28 38 32 41 43 35 51 22 52Z M28 28 27 38 19 34 M27 38 35 51" />
      <path class="grid" d="M51 24H64L69 29V54H51Z M64 24V29H69 M55 36H65M55 41H65M55 46H61" />
      <path
        class="cross"
        d="M83 26 95 44M99 26 87 44 M87 48a4 4 0 1 1-8 0a4 4 0 1 1 8 0 M103 48a4 4 0 1 1-8 0a4 4 0 1 1 8 0"
      />
    </svg>
  );
}

export function LiarsDiceArt() {
  return (
    <svg viewBox="0 0 120 80" class="art" aria-hidden="true">
      <path class="grid" d="M22 58 28 22H56L62 58Z M20 58H64" />
      <rect class="cross" x="72" y="38" width="20" height="20" rx="4" transform="rotate(-8 82 48)" />
      <circle class="pip" cx="77.5" cy="44" r="1.8" />
      <circle class="pip" cx="82" cy="48" r="1.8" />
      <circle class="pip" cx="86.5" cy="52" r="1.8" />
      <path class="ring" d="M38 35a4.5 4.5 0 1 1 6.5 4c-1.600 .9-2.300 1.700-2.300 3.500M42.200 47v.1" />
    </svg>
  );
}
