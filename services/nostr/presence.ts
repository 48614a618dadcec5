import { SIGHT, type Card, type Pose } from "../../protocol/nostr/nostr";

/** Visitors are sorted by distance with an integer rank. This many low bits of a rank hold the visitor's index. */
const INDEX_BITS = 12;
/** The remaining bits of a rank hold the squared distance, in this many steps per square meter. */
const STEPS = 256;

/** The avatar of one connection in the world, with its position and what its client has already been sent. */
export class Avatar {
  x = 0;
  z = 0;
  /** This avatar's `pose` and `introduction`, serialized as JSON for the `NEAR` frames that other visitors receive. */
  pose = "";
  introduction = "";
  /** The introductions (`known`) and `poses` of nearby visitors, as last sent to this connection. */
  known = new Set<string>();
  poses = "";

  constructor(
    readonly number: number,
    readonly key: string,
    readonly send: (text: string) => void,
  ) {
    this.introduction = JSON.stringify([number, key, null]);
  }
}

/**
 * Sends each visitor the positions of the nearest other visitors, at most once per tick and only if something changed.
 * No timer runs while nobody moves.
 */
export class Presence {
  /** Avatars by public key. If a key has several connections, the one that moved last is shown. */
  private readonly avatars = new Map<string, Avatar>();
  private timer: NodeJS.Timeout | undefined;
  /** Earliest time of the next tick. */
  private tickAt = 0;

  /** Updates an avatar's pose. The caller must not add more than 4,096 avatars, which is what a rank can hold. */
  move(avatar: Avatar, pose: Pose): void {
    [avatar.x, , avatar.z] = pose;
    avatar.pose = `[${avatar.number},[${pose.map((part) => Math.round(100 * part) / 100).join()}]]`;
    this.avatars.set(avatar.key, avatar);
    this.schedule();
  }

  show(avatar: Avatar, card: Card | null): void {
    avatar.introduction = JSON.stringify([avatar.number, avatar.key, card]);
    this.schedule();
  }

  leave(avatar: Avatar): void {
    if (this.avatars.get(avatar.key) !== avatar) return;
    this.avatars.delete(avatar.key);
    this.schedule();
  }

  private schedule(): void {
    this.timer ??= setTimeout(() => this.tick(), Math.max(0, this.tickAt - performance.now())).unref();
  }

  private tick(): void {
    this.timer = undefined;
    this.tickAt = performance.now() + SIGHT.tickMs;
    const all = [...this.avatars.values()];
    const ranks = new Uint32Array(all.length);
    for (const viewer of all) {
      const near = nearest(viewer, all, ranks);
      const poses = near.map(({ pose }) => pose).join();
      const introductions = near.map(({ introduction }) => introduction);
      const updates = introductions.filter((introduction) => !viewer.known.has(introduction));
      if (poses === viewer.poses && updates.length === 0) continue;
      viewer.poses = poses;
      viewer.known = new Set(introductions);
      viewer.send(`["NEAR",[${poses}],[${updates.join()}]]`);
    }
  }
}

/**
 * Returns the nearest avatars within a viewer's range of sight, in the order of `all`. It sorts packed integers,
 * because they sort several times faster than objects.
 */
function nearest(viewer: Avatar, all: readonly Avatar[], ranks: Uint32Array): readonly Avatar[] {
  let count = 0;
  all.forEach((other, index) => {
    const squared = (other.x - viewer.x) ** 2 + (other.z - viewer.z) ** 2;
    if (other !== viewer && squared <= SIGHT.metres ** 2) ranks[count++] = ((squared * STEPS) << INDEX_BITS) | index;
  });
  const chosen = ranks.subarray(0, count).sort().subarray(0, SIGHT.visitors);
  return Array.from(chosen.map((rank) => rank % 2 ** INDEX_BITS).sort(), (index) => all[index] as Avatar);
}
