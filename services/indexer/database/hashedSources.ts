import { keccak256 } from "ethers";
import { APPS } from "../apps/apps";
import type { ChainContracts } from "../sources";

/*
 * A database of 3.0.0 records only a hash of its chains and contracts. If the configuration has grown since, the earlier
 * one is found by leaving additions out until the hash matches.
 */

/** Bounds the search to a few seconds. It covers any two additions, and several more if they are lockboxes or chains. */
const MAX_CANDIDATES = 10_000;

/** The chains and contracts that an operator may have added in one step, each in the form of {@link partOf}. */
type Addition = readonly string[];

const partOf = ({ chainId }: ChainContracts, id = ""): string => `${chainId}:${id}`;

function hashOf(chains: readonly ChainContracts[]): string {
  const followed = chains.map((chain) => [chain.chainId, chain.contracts, chain.external, chain.lockboxes]);
  return keccak256(Buffer.from(JSON.stringify(followed)));
}

/** Returns the configuration that has this hash, if it is the given one or a part of it. */
export function findHashed(hash: string, chains: readonly ChainContracts[]): readonly ChainContracts[] | undefined {
  for (const parts of combinations(additionsOf(chains)).take(MAX_CANDIDATES)) {
    const earlier = without(chains, new Set(parts));
    if (hashOf(earlier) === hash) return earlier;
  }
  return undefined;
}

/** Lists the possible additions, starting with the likeliest. */
function additionsOf(chains: readonly ChainContracts[]): readonly Addition[] {
  const ofChains = (groupsOf: (chain: ChainContracts) => readonly (readonly string[])[]): readonly Addition[] =>
    chains.flatMap((chain) => groupsOf(chain).map((ids) => ids.map((id) => partOf(chain, id))));
  const singles = (ids: readonly string[]): string[][] => ids.map((id) => [id]);
  // A deployment file lists its contracts and its lockboxes in the order of their creation.
  const tails = (ids: readonly string[]): string[][] => ids.map((_, at) => ids.slice(at)).slice(0, -1);
  const ofApps = ({ contracts }: ChainContracts): string[][] =>
    APPS.map((app) => Object.keys(app.contracts).filter((name) => name in contracts)).filter(
      ({ length }) => length > 1,
    );
  return [
    ...chains.slice(1).map((chain) => [partOf(chain), ...idsOf(chain).map((id) => partOf(chain, id))]),
    ...ofChains(({ lockboxes, external }) => [
      ...singles([...lockboxes, ...Object.keys(external)]),
      ...tails(lockboxes),
    ]),
    ...ofChains(ofApps),
    ...ofChains(({ contracts }) => tails(Object.keys(contracts).slice(1)).reverse()),
    ...ofChains(({ contracts }) => singles(Object.keys(contracts).slice(1)).reverse()),
  ];
}

const idsOf = ({ contracts, external, lockboxes }: ChainContracts): readonly string[] => [
  ...Object.keys(contracts),
  ...Object.keys(external),
  ...lockboxes,
];

/** Yields the unions of additions that do not overlap: first of none, then of one, and so on. */
function* combinations(additions: readonly Addition[]): Generator<Addition> {
  for (let count = 0; count <= additions.length; count++) yield* unions(additions, count);
}

function* unions(additions: readonly Addition[], count: number): Generator<Addition> {
  if (count === 0) return yield [];
  for (const [at, first] of additions.entries()) {
    const others = additions.slice(at + 1).filter((other) => !other.some((part) => first.includes(part)));
    for (const rest of unions(others, count - 1)) yield [...first, ...rest];
  }
}

function without(chains: readonly ChainContracts[], parts: ReadonlySet<string>): readonly ChainContracts[] {
  const kept = chains.filter((chain) => !parts.has(partOf(chain)));
  return kept.map((chain) => {
    const isKept = (id: string): boolean => !parts.has(partOf(chain, id));
    const keep = (named: ChainContracts["external"]): ChainContracts["external"] =>
      Object.fromEntries(Object.entries(named).filter(([name]) => isKept(name)));
    return {
      ...chain,
      contracts: { Gateway: chain.contracts.Gateway, ...keep(chain.contracts) },
      external: keep(chain.external),
      lockboxes: chain.lockboxes.filter(isKept),
    };
  });
}
