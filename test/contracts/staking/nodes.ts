import { KIND, LOCK, deployNodes, now, stakeNode, stream, type NodeFixture } from "../../support/contracts/staking";

/** A pool without stakes; 1 COS a second streams. */
export async function funded(): Promise<NodeFixture & { readonly start: bigint }> {
  const fixture = await deployNodes();
  return { ...fixture, start: await stream(fixture, fixture.pool) };
}

/** A cellular node of Alice, since `from`. */
export async function staked() {
  const fixture = await funded();
  const position = await stakeNode(fixture.pool, fixture.alice, KIND.cellular);
  const from = await now();
  return { ...fixture, position, from, end: from + LOCK };
}

/** A bound core node of the first genesis operator. */
export async function bound() {
  const fixture = await funded();
  const operator = fixture.operators[0]!;
  const position = await stakeNode(fixture.pool, operator, KIND.core);
  const from = await now();
  const pool = fixture.pool;
  await pool.connect(fixture.registry).bind(operator, position);
  return { ...fixture, operator, position, from, end: from + LOCK, byRegistry: pool.connect(fixture.registry) };
}

/** Bob takes all remaining cellular places. */
export async function fillCellular({ pool, bob }: NodeFixture): Promise<void> {
  for (let left = (await pool.CELLULAR_CAP()) - (await pool.nodeCount(KIND.cellular)); left > 0n; left--) {
    await stakeNode(pool, bob, KIND.cellular);
  }
}
