import { Wallet, ZeroHash, id, type Signer } from "ethers";
import { ethers } from "hardhat";
import { consentData, pollIdOf, prepaymentOf, type Ballot, type PollTerms } from "../../../protocol/apps/polls/polls";
import { proveKey, ringKeyOf, ringSecretOf, signBallot } from "../../../protocol/apps/polls/ringSignature";
import type { Polls } from "../../../typechain-types";

export const REGISTRATION_SECONDS = 86_400;
export const VOTING_SECONDS = 6 * 86_400;
export const PAYEE = "0x000000000000000000000000000000000000bEEF";

const known = new Map<string, unknown>();

/** Computes a value once in a process: mutation testing runs the same tests hundreds of times. */
function once<Value>(name: readonly unknown[], compute: () => Value): Value {
  if (!known.has(name.join())) known.set(name.join(), compute());
  return known.get(name.join()) as Value;
}

export const deployPolls = (signer?: Signer): Promise<Polls> =>
  ethers.deployContract("Polls", [REGISTRATION_SECONDS, VOTING_SECONDS], signer);

/** Returns accounts without coins, in the order of their seats. */
export const membersOf = (count: number): Wallet[] =>
  Array.from({ length: count }, (_, at) => once([at], () => new Wallet(id(`member ${at}`)))).sort((a, b) =>
    BigInt(a.address) < BigInt(b.address) ? -1 : 1,
  );

export const termsOf = (members: readonly { readonly address: string }[], given: Partial<PollTerms> = {}) => ({
  question: "Shall we play on Friday?",
  choices: ["Yes", "No", "Later"],
  registrationPay: 3n,
  votePay: 100n,
  members: members.map(({ address }) => address),
  salt: ZeroHash,
  ...given,
});

/** Returns the acts of a poll's members, by their seats. The ring has the first `keys` of them, in that order. */
function actsOf(contract: string, pollId: string, members: readonly Wallet[], chainId = 31_337) {
  const place = { chainId, contract, pollId };
  const secretOf = (seat: number): bigint => ringSecretOf((members[seat] as Wallet).privateKey, place);
  const ringOf = (keys: number) =>
    members.slice(0, keys).map((_, seat) => once([secretOf(seat), "key"], () => ringKeyOf(secretOf(seat))));
  const registrationOf = (seat: number, { secret = secretOf(seat), payee = PAYEE } = {}) =>
    once([secretOf(seat), secret, payee], async () => {
      const member = members[seat] as Wallet;
      const proven = proveKey(secret, place, member.address);
      const { domain, types, message } = consentData(place, proven.key, payee);
      return { seat, ...proven, payee, consent: await member.signTypedData(domain, types, message) };
    });
  const ballotOf = (seat: number, choice: number, { keys = members.length, payee = PAYEE } = {}) =>
    once(
      [secretOf(seat), choice, keys, payee],
      () => signBallot(secretOf(seat), { ...place, ring: ringOf(keys) }, { choice, payee }, new Uint8Array()) as Ballot,
    );
  return { place, pollId, members, secretOf, ringOf, registrationOf, ballotOf };
}

/** Creates a poll from the first account, and registers the first `keys` members. */
export async function createPoll(polls: Polls, size: number, keys: number, given: Partial<PollTerms> = {}) {
  const members = membersOf(size);
  const terms = termsOf(members, given);
  const creation = await polls.create(terms, { value: prepaymentOf(terms) });
  const acts = actsOf(await polls.getAddress(), pollIdOf(creation.from, terms), members);
  for (let seat = 0; seat < keys; seat++) await polls.register(acts.pollId, await acts.registrationOf(seat));
  return { ...acts, terms, creation };
}
