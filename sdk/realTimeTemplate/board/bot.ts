import { TILE, centerOf, directionTo, distanceBetween, type Point, type World } from "./world";

/** The bot notices a new bucket only after this many ticks, and only within this distance, so a person can beat it. */
const REACTION_TICKS = 20;
const SIGHT = 4 * TILE;

/** Returns the input of the practice opponent. It runs to the bucket, or else to a nearby tile that it does not own. */
export function botInput(world: World, seat: number): number {
  const { bucket, players } = world;
  const own = players[seat];
  // Nobody paints a shared tile, so the bot avoids the other players.
  const isTaken = (point: Point) => players.some((other, at) => at !== seat && distanceBetween(other, point) < TILE);
  const seesBucket = world.ticks > world.splashTick + REACTION_TICKS && distanceBetween(own, bucket) < SIGHT;
  if (seesBucket && !isTaken(bucket)) return directionTo(own, bucket);

  let target = own;
  let lowestCost = Infinity;
  for (const [tile, owner] of world.owners.entries()) {
    const center = centerOf(tile);
    // Each seat prefers other tiles, so that two bots do not stay together. All prefer the way to the bucket.
    const preference = (tile * tile * (seat + 1)) % 13;
    const cost = distanceBetween(own, center) + distanceBetween(center, bucket) / 4 + preference;
    if (owner === seat || cost >= lowestCost || isTaken(center)) continue;
    target = center;
    lowestCost = cost;
  }
  return directionTo(own, target);
}
