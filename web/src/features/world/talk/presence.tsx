import { effect, signal, type ReadonlySignal } from "@preact/signals";
import { PITCH_METRES } from "../../../../../protocol/files/scene";
import { bytesToHex } from "../../../../../protocol/hex";
import type { Pose } from "../../../../../protocol/nostr/nostr";
import { relayInfo, wornUri } from "../../../../../sdk/nostr/relayInfo";
import type { Visitor } from "../../../../../sdk/nostr/visitorTracker";
import { joinRelay, type Visit } from "../../../../../sdk/nostr/visit";
import type { Server } from "../../../../../sdk/site/server";
import { t } from "../../../ui/language";
import { ARRIVAL } from "../land/grid";
import type { Land } from "../land/land";
import type { Part } from "../models/readModels";
import type { Town } from "../view/town";
import { freePlace } from "./arrival";
import { ChatForm, ChatLog, ControlsHint, type Line } from "./Chat";
import { readWearable } from "./wearable";
import { playerName } from "../../../account/knownNames";

/** Maximum number of chat lines on screen. */
const MAX_LINES = 4;
/** How long a chat line stays visible. */
const LINE_MS = 30_000;
/** Minimum interval between lookups of the same visitor's wearable, because the relay rate-limits these requests. */
const LOOK_UP_MS = 15_000;
/**
 * Maximum number of cached wearables. The cache has one entry per visitor, so a visitor who keeps changing wearables
 * cannot fill it.
 */
const MAX_CACHED_WEARABLES = 64;

/** Time after arriving at a parcel during which a visitor makes room for those who are already there. */
const ARRIVING_MS = 5_000;

/** Returns this browser's alias, which gives its visitor the same name and color on every visit. */
function ownAlias(): string {
  const alias = localStorage.getItem("alias") ?? bytesToHex(crypto.getRandomValues(new Uint8Array(2))).slice(2);
  localStorage.setItem("alias", alias);
  return alias;
}

const nameOf = ({ key, account, alias = key.slice(0, 4) }: Omit<Visitor, "pose">): string =>
  account ? playerName(account) : t("Visitor {key}", { key: alias });

/** The parts of the world's state that chat and presence depend on. */
interface WorldState {
  readonly land: Land;
  readonly pose: ReadonlySignal<Pose>;
  readonly town: ReadonlySignal<Town | undefined>;
}

/** The account that a visitor reveals to others, and the item that their avatar wears. */
export type PublicProfile = Pick<Visitor, "account" | "wears">;

/**
 * Returns the first origin that runs a Nostr relay. If none responds, returns the first origin, in case it comes back
 * online.
 */
export async function relayAmong(origins: readonly string[]): Promise<string> {
  for (const origin of origins.length > 1 ? origins : []) {
    if (await relayInfo(origin).catch(() => undefined)) return origin;
  }
  return origins[0] as string;
}

/** Manages presence and chat in the world: the nearby visitors, their avatars and their messages. */
export class Presence {
  readonly visit: Visit;
  readonly others = signal<readonly Visitor[]>([]);
  readonly lines = signal<readonly Line[]>([]);
  readonly isConnected = signal(false);
  readonly profile = signal<PublicProfile>({});
  private readonly muted = new Set<string>();
  /** Each visitor's cached wearable. `loading` stays true until another lookup is allowed for that visitor. */
  private readonly wearables = new Map<
    string,
    { readonly wears: string; parts?: readonly Part[] | undefined; loading: boolean }
  >();
  private readonly wearablesVersion = signal(0);
  private readonly cleanups: (() => void)[];

  private readonly alias = ownAlias();
  /** The time at which the visitor last connected or arrived at a parcel. It is zero once they have walked. */
  private arrivedAt = 0;

  readonly Log = () => (
    <>
      <ChatLog chat={this} />
      <ControlsHint />
    </>
  );
  readonly Input = () => <ChatForm chat={this} />;

  constructor(
    private readonly world: WorldState,
    private readonly relay: string,
    server?: Server,
  ) {
    this.visit = joinRelay(relay, {
      server,
      alias: this.alias,
      onNear: (visitors) => {
        this.others.value = visitors;
        this.makeRoom(visitors);
      },
      onChat: (key, text) => this.addLine(this.others.peek().find((each) => each.key === key) ?? { key }, text),
      onState: (isConnected) => {
        this.isConnected.value = isConnected;
      },
    });
    const { visit, profile, others, wearablesVersion } = this;
    this.cleanups = [
      effect(() => {
        const [, height, south, heading] = world.pose.value;
        const hasArrived =
          height === 0 && heading === 0 && Math.abs(south / PITCH_METRES - world.land.here.peek().y - ARRIVAL) < 1e-4;
        this.arrivedAt = hasArrived && this.isConnected.value ? Date.now() : 0;
        visit.move(world.pose.value);
      }),
      effect(() => visit.show(profile.value.account ? { wears: profile.value.wears } : undefined)),
      effect(() => {
        void wearablesVersion.value;
        const avatars = others.value.map((visitor) => ({ ...this.appearanceOf(visitor), pose: visitor.pose }));
        world.town.value?.updateAvatars(
          this.appearanceOf({ key: visit.key, alias: this.alias, ...profile.value }),
          avatars,
        );
      }),
      () => visit.close(),
    ];
  }

  async say(text: string): Promise<void> {
    this.addLine({ key: this.visit.key }, text);
    const near = this.others.peek().length;
    if ((await this.visit.say(text)) < near) {
      this.addLine({ key: this.visit.key }, t("(Some people did not receive that. Wait a moment.)"));
    }
  }

  /**
   * Hides a visitor's messages for the rest of the session. If the visitor has revealed their account, the mute also
   * applies to any new key that they use with it.
   */
  mute(key: string): void {
    this.muted.add(key).add(this.others.peek().find((each) => each.key === key)?.account ?? key);
    this.lines.value = this.lines.peek().filter((line) => line.key !== key);
  }

  close(): void {
    for (const cleanup of this.cleanups) cleanup();
  }

  /** Moves a visitor who has just arrived to a free place, if someone else is standing at theirs. */
  private makeRoom(others: readonly Visitor[]): void {
    const { pose, town, land } = this.world;
    if (Date.now() > this.arrivedAt + ARRIVING_MS) return;
    const east = freePlace(
      pose.peek(),
      others.map((other) => other.pose),
    );
    if (east !== undefined) town.peek()?.arriveAt(land.here.peek(), east);
  }

  private addLine(speaker: Omit<Visitor, "pose">, text: string): void {
    const { key, account } = speaker;
    if (this.muted.has(key) || this.muted.has(account ?? key)) return;
    const name = key === this.visit.key ? t("Me") : nameOf(speaker);
    const line = { key, name, text };
    this.lines.value = [...this.lines.peek(), line].slice(-MAX_LINES);
    setTimeout(() => {
      this.lines.value = this.lines.peek().filter((each) => each !== line);
    }, LINE_MS);
  }

  private appearanceOf(visitor: Omit<Visitor, "pose">) {
    const { key, account, wears, alias = key.slice(0, 4) } = visitor;
    const chatText = this.lines.value.findLast((line) => line.key === key)?.text;
    return {
      key,
      chatText,
      alias,
      name: account || key !== this.visit.key ? nameOf(visitor) : undefined,
      wearable: account && wears ? this.wearableOf(key, account, wears) : undefined,
    };
  }

  private wearableOf(key: string, account: string, wears: string): readonly Part[] | undefined {
    const known = this.wearables.get(key);
    if (known?.wears === wears || known?.loading) return known.parts;
    if (this.wearables.size >= MAX_CACHED_WEARABLES) {
      this.wearables.delete(this.wearables.keys().next().value as string);
    }
    const entry: NonNullable<typeof known> = { wears, loading: true };
    this.wearables.set(key, entry);
    const isOwn = key === this.visit.key;
    const settle = (found: Partial<typeof entry>): void => {
      Object.assign(entry, found);
      this.wearablesVersion.value++;
    };
    void wornUri(this.relay, account, wears)
      .then(async (uri = "") => settle({ parts: (await readWearable(this.world.land, uri))?.parts }))
      .then(
        () => (isOwn ? 0 : LOOK_UP_MS),
        () => {
          settle({ wears: "" });
          return LOOK_UP_MS;
        },
      )
      .then((pause) => setTimeout(() => settle({ loading: false }), pause));
    return undefined;
  }
}
