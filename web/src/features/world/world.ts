import { computed, signal } from "@preact/signals";
import * as v from "valibot";
import type { Pose } from "../../../../protocol/nostr/nostr";
import { PITCH_METRES, whole, type Scene } from "../../../../protocol/apps/world/scene";
import { i18n, t } from "../../ui/language";
import { askFileServers, cellAt, isPlaza, keyOf, type Cell } from "./land/grid";
import { Land, type Content } from "./land/land";
import { ContentError } from "./models/contentError";
import type { Talk } from "./talk/talk";
import type { Town } from "./view/town";

const PLAZA: Cell = { x: 0, y: 0 };
/** Places of the plaza's tables, which the first listed games get. */
const PLAZA_TABLES = [
  [-4.6, 3.2],
  [4.6, 3.2],
  [-4.6, -3.2],
  [4.6, -3.2],
] as const;
/** Metres within which a visitor can sit down. */
const REACH_METRES = 3.5;
const GAMES_BYTES = 2_000_000;

const named = v.object({ name: v.string() });
const gamesSchema = v.array(
  v.object({ id: whole(), manifest: v.object({ ...named.entries, translations: v.record(v.string(), named) }) }),
);

export interface TableSpot {
  readonly game: number;
  /** The name under which its players meet in the lobby. */
  readonly room: string;
}

/** The state of a visit, with or without a view in 3D. */
export class World {
  readonly land: Land;
  /** Names of the listed games, by their numbers. */
  readonly games = signal<ReadonlyMap<number, string>>(new Map());
  hasGames = false;
  /** Undefined without WebGL. */
  readonly town = signal<Town | undefined>(undefined);
  readonly pose = signal<Pose>([0, 0, 0, 0]);
  /** Undefined until its code is loaded. */
  readonly talk = signal<Talk | undefined>(undefined);
  /** The parcel that the visitor is building, in the place of its published content. */
  readonly draft = signal<Content | undefined>(undefined);
  /** Keys of the parcels that this device could not draw. */
  private readonly slow = signal<ReadonlySet<string>>(new Set());
  private readonly stand = new WeakMap<Content, Content>();

  private readonly plaza = computed((): Content => {
    const ids = [...this.games.value.keys()].slice(0, PLAZA_TABLES.length);
    const tables = ids.map((game, at): Scene["tables"][number] => ({ game, at: [...(PLAZA_TABLES[at] ?? [0, 0])] }));
    return { cell: PLAZA, scene: { name: t("The plaza"), models: [], tables } };
  });

  /** The parcels as they are shown, by `keyOf`. */
  readonly contents = computed((): ReadonlyMap<string, Content> => {
    const all = new Map(this.land.contents.value);
    for (const own of [this.plaza.value, this.draft.value]) if (own) all.set(keyOf(own.cell), own);
    for (const [key, content] of all) {
      if (!this.slow.value.has(key)) continue;
      const hidden = this.stand.get(content) ?? { ...content, parts: [], problem: new ContentError("SLOW") };
      this.stand.set(content, hidden);
      all.set(key, hidden);
    }
    return all;
  });

  /** The content of the parcel on which the visitor stands. */
  readonly content = computed(() => this.contents.value.get(keyOf(this.land.here.value)));

  /** All tables of that parcel, and the number of the one within reach, or -1. */
  readonly tables = computed((): readonly TableSpot[] =>
    (this.content.value?.scene?.tables ?? []).map(({ game }, at) => ({
      game,
      room: `world ${keyOf(this.land.here.value)} ${at}`,
    })),
  );
  readonly nearTable = computed(() => {
    const [{ x, y }, [east, , south]] = [this.land.here.value, this.pose.value];
    const metres = (this.content.value?.scene?.tables ?? []).map(({ at }) =>
      Math.hypot(x * PITCH_METRES + at[0] - east, y * PITCH_METRES + at[1] - south),
    );
    return metres.indexOf(Math.min(REACH_METRES, ...metres));
  });

  /** @param origins Hosts, in the order in which they are asked. */
  constructor(origins: readonly string[], start: Cell) {
    this.land = new Land(origins, start);
    this.travel(start);
  }

  async readGames(): Promise<void> {
    const games = await askFileServers(this.land.origins, "/games", GAMES_BYTES, gamesSchema);
    if (games === undefined) return;
    this.hasGames = true;
    const names = games.map(({ id, manifest }) => [id, (manifest.translations[i18n.locale] ?? manifest).name] as const);
    this.games.value = new Map(names.filter(([id]) => id > 0));
  }

  readonly gameName = (id: number): string => this.games.peek().get(id) ?? t("Game {id}", { id });

  /** Returns the name of the parcel on which the visitor stands. */
  placeName(): string {
    const [here, grid] = [this.land.here.value, this.land.grid.value];
    if (this.content.value?.scene?.name) return this.content.value.scene.name;
    if (grid === undefined || isPlaza(here)) return t("Loading…");
    return grid.has(keyOf(here)) ? t("Claimed") : t("Unclaimed land");
  }

  readonly onMove = (pose: Pose): void => {
    this.land.moveTo(cellAt({ x: pose[0], z: pose[2] }));
    this.pose.value = pose;
  };

  travel(cell: Cell): void {
    const town = this.town.peek();
    if (town) town.arriveAt(cell);
    else this.onMove([cell.x * PITCH_METRES, 0, (cell.y + 0.45) * PITCH_METRES, 0]);
  }

  setHidden(cell: Cell, isHidden: boolean): void {
    const others = [...this.slow.peek()].filter((key) => key !== keyOf(cell));
    this.slow.value = new Set(isHidden ? [...others, keyOf(cell)] : others);
  }
}
