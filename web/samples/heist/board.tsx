import { useEffect, useRef } from "preact/hooks";
import { CREWS, heist, type HeistPlayer } from "../../../sdk/games/heist";
import { simpleHeist } from "../../../sdk/games/simplePlayers";
import { mount, nameOf, say } from "../shell/mount";
import "./board.css";
import { Vault } from "./vault";

/** The note is the commitment, then the thief's place, then the salt. */
const PLACE_AT = 32;

// Phaser draws the scene. The thieves are buttons, so that a keyboard and a screen reader reach them.
mount(heist, simpleHeist, ({ table, view, choices, choose }) => {
  const [stage, vault] = [useRef<HTMLDivElement>(null), useRef<Vault | undefined>(undefined)];
  const seats = table.seat === 1 ? [1, 0] : [0, 1];
  const [own, other] = seats.map((seat) => view.players[seat]) as [HeistPlayer, HeistPlayer];
  const names = seats.map((seat) => nameOf(seat, table));
  useEffect(() => {
    vault.current ??= Vault.open(stage.current as HTMLElement);
    vault.current.show({ ...view, sides: [own, other], names, isOver: table.shares !== null });
  });
  const sent = own.commitment === undefined ? undefined : table.note?.[PLACE_AT];
  const strengths = (side: HeistPlayer): string => side.thieves.map((place) => CREWS[side.crew]?.[place]).join(" ");
  const scene = [own, other].map(
    (side, at) => `${names[at]} ${side.score}; ${say("thieves", "盗贼")} ${strengths(side)}.`,
  );
  const taker = names[own.last > other.last ? 0 : 1];
  const outcome = table.seat !== null && own.last > other.last ? "you win" : `${taker?.toLowerCase()} wins`;
  const last =
    own.last === other.last
      ? say(`${own.last} vs. ${other.last}: tie. `, `${own.last} 对 ${other.last}，平手。`)
      : say(`${own.last} vs. ${other.last}: ${outcome}. `, `${own.last} 对 ${other.last}，${taker}得手。`);
  return (
    <div class="heist">
      <div class="stage" ref={stage} role="img" aria-label={scene.join(" ")} />
      <p aria-live="polite">
        {own.last > 0 && last}
        {table.shares === null && say(`Next safe: ${view.loot}.`, `派谁去夺这 ${view.loot} 点？`)}
      </p>
      {table.seat !== null && table.shares === null && (
        <div class="crew">
          {CREWS[own.crew]?.map((strength, place) => (
            <button
              class={own.thieves.includes(place) ? "" : "gone"}
              aria-label={say(`Send ${strength}`, `派出 ${strength}`)}
              aria-disabled={!choices.includes(place)}
              aria-pressed={sent === place}
              onClick={() => choices.includes(place) && choose(place)}
            >
              {strength}
            </button>
          ))}
        </div>
      )}
    </div>
  );
});
