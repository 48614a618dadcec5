/**
 * Returns the field that tells a peer that a page may be incomplete because of pruning. `prunedThrough` is the highest
 * pruned position, as a decimal string. The result is empty if the page starts after that position.
 * @param from The first position that the peer asked for.
 */
export async function prunedField(
  retention: { prunedThrough(series: string): Promise<bigint | undefined> },
  series: string,
  from: bigint,
): Promise<{ readonly prunedThrough?: string }> {
  const watermark = await retention.prunedThrough(series);
  return watermark === undefined || watermark < from ? {} : { prunedThrough: `${watermark}` };
}
