import { readFileSync } from "node:fs";
import type { Ballot, PollPlace, PollTerms, ProvenKey } from "../../protocol/apps/polls/polls";

interface PollVectors extends PollPlace {
  readonly creator: string;
  readonly terms: PollTerms;
  readonly registrations: readonly (ProvenKey & { readonly member: string; readonly material: string })[];
  readonly ballots: readonly [Ballot, ...Ballot[]];
  readonly counts: readonly number[];
  readonly repeated: Ballot;
  readonly refused: readonly { readonly fault: string; readonly error: string; readonly ballot: Ballot }[];
}

const isNumber = (name: string, value: unknown): boolean =>
  /^0x\w{64}$/.test(`${value}`) && !["pollId", "salt", "scope"].includes(name);

export const POLL_VECTORS = JSON.parse(readFileSync("test/vectors/polls.json", "utf8"), (name, value: unknown) =>
  isNumber(name, value) ? BigInt(value as string) : value,
) as PollVectors;
