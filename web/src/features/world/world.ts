import { computed, signal } from "@preact/signals";
import * as v from "valibot";
import { isSinglePlayer } from "../../../../protocol/api/hostedGames";
import type { Pose } from "../../../../protocol/nostr/nostr";
import { PITCH_METRES, whole, type Scene } from "../../../../protocol/files/scene";
import type { Server } from "../../../../sdk/site/server";
import { i18n, t } from "../../ui/language";
import { ARRIVAL, askFileServers, cellAt, isPlaza, keyOf, type Cell } from "./land/grid";
import { Land, type Content } from "./land/land";
import { ContentError } from "./models/contentError";
import type { Presence } from "./talk/presence";
import type { Town } from "./view/town";

const PLAZA: Cell = { x: 0, y: 0 };
/** Positions of the tables on the central plaza. They are assigned to the first listed games. */
const PLAZA_TABLES = [
  [-4.6, 3.2],
  [4.6, 3.2],
  [-4.6, -3.2],
  [4.6, -3.2],
] as const;
/** Maximum distance in metres from which a visitor can sit down at a table. */
const REACH_METRES = 3.5;
const GAMES_BYTES = 2_000_000;

const named = v.object({ name: v.string() });
const gamesSchema = v.array(
  v.object({
    id: whole(),
    versions: v.optional(v.array(whole())),
    manifest: v.object({
      ...named.entries,
      translations: v.record(v.string(), named),
      tables: v.optional(v.array(v.object({ seats: whole() })), []),
    }),
  }),
);

export interface TableSpot {
  readonly game: number;
  /** Name of the matchmaking room in which this table's players meet. */
  readonly room: string;
}

/** The state of a visit to the world. It works with or without the 3D view. */
export class World {
  readonly land: Land;
  /** Names of the listed games, keyed by game ID. */
  readonly games = signal<ReadonlyMap<number, string>>(new Map());
  hasGames = false;
  /** The 3D view. Undefined if WebGL is unavailable. */
  readonly town = signal<Town | undefined>(undefined);
  readonly pose = signal<Pose>([0, 0, 0, 0]);
  /** Chat and presence. Undefined until their code has been loaded. */
  readonly presence = signal<Presence | undefined>(undefined);
  /** The draft of the parcel that the visitor is editing. It is displayed instead of the parcel's published content. */
  readonly draft = signal<Content | undefined>(undefined);
  /** Keys of the parcels that are hidden because this device was too slow to render them. */
  private readonly slow = signal<ReadonlySet<string>>(new Set());
  private readonly placeholders = new WeakMap<Content, Content>();

  private readonly plaza = computed((): Content => {
    const ids = [...this.games.value.keys()].slice(0, PLAZA_TABLES.length);
    const tables = ids.map((game, at): Scene["tables"][number] => ({ game, at: [...(PLAZA_TABLES[at] ?? [0, 0])] }));
    return { cell: PLAZA, scene: { name: t("The plaza"), models: [], tables } };
  });

  /** The content to display for each parcel, keyed by `keyOf`. It includes the plaza and the current draft. */
  readonly contents = computed((): ReadonlyMap<string, Content> => {
    const all = new Map(this.land.contents.value);
    for (const own of [this.plaza.value, this.draft.value]) if (own) all.set(keyOf(own.cell), own);
    for (const [key, content] of all) {
      if (!this.slow.value.has(key)) continue;
      const hidden = this.placeholders.get(content) ?? { ...content, parts: [], problem: new ContentError("SLOW") };
      this.placeholders.set(content, hidden);
      all.set(key, hidden);
    }
    return all;
  });

  /** The content of the parcel on which the visitor stands. */
  readonly content = computed(() => this.contents.value.get(keyOf(this.land.here.value)));

  /**
   * The game tables on the current parcel. `nearTable` is the index of the one within reach, or -1 if there is none.
   */
  readonly tables = computed((): readonly TableSpot[] =>
    (this.content.value?.scene?.tables ?? []).map(({ game }, at) => ({
      game,
      room: `world ${keyOf(this.land.here.value)} ${at}`,
    })),
  );
  readonly nearTable = computed(() => {
    const { x, y } = this.land.here.value;
    const [east, , south] = this.pose.value;
    const metres = (this.content.value?.scene?.tables ?? []).map(({ at }) =>
      Math.hypot(x * PITCH_METRES + at[0] - east, y * PITCH_METRES + at[1] - south),
    );
    return metres.indexOf(Math.min(REACH_METRES, ...metres));
  });

  /**
   * Starts a visit at the parcel `start`.
   * @param origins Origins of the file servers, in the order in which they are tried.
   * @param server The site's connection, whose client token the chat uses. The standalone viewer has none.
   */
  constructor(
    origins: readonly string[],
    start: Cell,
    readonly server?: Server,
  ) {
    this.land = new Land(origins, start);
    this.travel(start);
  }

  async readGames(): Promise<void> {
    const games = await askFileServers(this.land.origins, "/games", GAMES_BYTES, gamesSchema);
    if (games === undefined) return;
    this.hasGames = true;
    // A table names its game's first version, so that it outlasts the later ones.
    const names = games
      .filter(({ manifest }) => !isSinglePlayer(manifest))
      .map(
        ({ id, versions, manifest }) =>
          [versions?.[0] ?? id, (manifest.translations[i18n.locale] ?? manifest).name] as const,
      );
    this.games.value = new Map(names.filter(([id]) => id > 0));
  }

  readonly gameName = (id: number): string => this.games.peek().get(id) ?? t("Game {id}", { id });

  /** Returns the name of the parcel on which the visitor stands. */
  placeName(): string {
    const here = this.land.here.value;
    const grid = this.land.grid.value;
    if (this.content.value?.scene?.name) return this.content.value.scene.name;
    if (this.content.value?.problem) return t("Hidden");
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
    else this.onMove([cell.x * PITCH_METRES, 0, (cell.y + ARRIVAL) * PITCH_METRES, 0]);
  }

  setHidden(cell: Cell, isHidden: boolean): void {
    const others = [...this.slow.peek()].filter((key) => key !== keyOf(cell));
    this.slow.value = new Set(isHidden ? [...others, keyOf(cell)] : others);
  }
}
