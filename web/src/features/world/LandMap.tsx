import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { GRID_RADIUS } from "../../../../protocol/api/grid";
import { t } from "../../ui/language";
import { around, distance, isClaimable, isPlaza, keyOf, readGrid, type Cell, type Grid } from "./land/grid";
import type { World } from "./world";

/** Radius of the map in parcels, from its center to its edge. The list of places covers a larger area. */
const RADIUS = 5;
const MAX_PLACES = 100;

const KINDS = {
  built: t("Built"),
  hidden: t("Hidden"),
  claimed: t("Claimed"),
  sale: t("For sale"),
  free: t("Available to claim"),
  wild: t("Not claimable yet"),
};

function kindOf(world: World, grid: Grid, cell: Cell): keyof typeof KINDS {
  const parcel = grid.get(keyOf(cell));
  if (parcel?.isBlocked) return "hidden";
  if (parcel?.isForSale) return "sale";
  if (world.contents.value.get(keyOf(cell))?.problem) return "hidden";
  if (parcel?.scene || isPlaza(cell)) return "built";
  return parcel ? "claimed" : isClaimable(grid, cell) ? "free" : "wild";
}

/**
 * Shows a map of the parcels around the visitor and a list of named or for-sale parcels. Selecting one teleports the
 * visitor there.
 */
export function LandMap({ world, onTravel }: { readonly world: World; readonly onTravel: () => void }) {
  const here = world.land.here.value;
  const grid = useSignal<Grid | undefined>(undefined);
  useEffect(() => {
    let isCurrent = true;
    void readGrid(world.land.origins, here, GRID_RADIUS).then((read) => {
      if (isCurrent) grid.value = read ?? grid.value;
    });
    return () => {
      isCurrent = false;
    };
  }, [here, world.land.grid.value]);
  const known = grid.value ?? new Map();
  const nameOf = (cell: Cell): string | undefined =>
    isPlaza(cell) ? t("The plaza") : grid.value?.get(keyOf(cell))?.name;
  const go = (cell: Cell) => (): void => {
    world.travel({ x: cell.x, y: cell.y });
    onTravel();
  };
  const places = [...(grid.value?.values() ?? [])].filter(({ name, isForSale }) => name || isForSale);
  places.sort((one, other) => distance(one, here) - distance(other, here));
  const cells = around(here, RADIUS);
  return (
    <section class="land-map" aria-label={t("Map")}>
      <div>
        <div class="cells" style={{ "--columns": cells.filter(({ y }) => y === here.y).length }}>
          {cells.map((cell) => (
            <button
              key={keyOf(cell)}
              data-kind={kindOf(world, known, cell)}
              aria-current={distance(cell, here) === 0 ? "location" : undefined}
              aria-label={`${cell.x}, ${cell.y}: ${nameOf(cell) ?? KINDS[kindOf(world, known, cell)]}`}
              // Only adjacent parcels are tab stops. Keyboard users reach others through the list.
              tabIndex={distance(cell, here) === 1 ? 0 : -1}
              onClick={go(cell)}
            />
          ))}
        </div>
        <ul class="legend">
          {Object.entries(KINDS)
            .slice(0, -1)
            .map(([kind, label]) => (
              <li key={kind}>
                <span data-kind={kind} /> {label}
              </li>
            ))}
        </ul>
      </div>
      <ul class="places" aria-label={t("Places")}>
        {[{ x: 0, y: 0, isForSale: false }, ...places.slice(0, MAX_PLACES)].map((cell) => (
          <li key={keyOf(cell)}>
            <button onClick={go(cell)}>
              <bdi>{nameOf(cell)}</bdi>{" "}
              <small>{`${cell.isForSale ? `${KINDS.sale} · ` : ""}${cell.x}, ${cell.y}`}</small>
            </button>
          </li>
        ))}
      </ul>
      {places.length > MAX_PLACES && (
        <p class="muted">{t("Only the {count} nearest places are listed.", { count: MAX_PLACES })}</p>
      )}
    </section>
  );
}
