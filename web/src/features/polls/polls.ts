import { ZeroAddress, hexlify, randomBytes, toUtf8Bytes } from "ethers";
import { POLLS } from "../../../../protocol/abi/polls";
import * as format from "../../../../protocol/apps/polls/polls";
import { UserFacingError } from "../../ui/userFacingError";
import { resolveAddresses } from "../../chain/receiver";
import { nativeTokenOf, type Site } from "../../chain/site";
import { transact, type ConnectedAccount } from "../../chain/transact";
import { t } from "../../ui/language";
import { exactText, isSameAddress } from "../../ui/text";

/** Safety factor for the gas prepayment, which covers gas prices up to this multiple of the current price. */
const PRICE_MARGIN = 2n;

/** A poll's on-chain state. */
export interface Poll extends format.PollPlace {
  readonly stage: format.Stage;
  readonly creator: string;
  readonly question: string;
  readonly choices: readonly { readonly text: string; readonly count: number }[];
  readonly members: readonly { readonly address: string; readonly hasKey: boolean }[];
  readonly ring: readonly format.Point[];
  readonly votes: number;
  readonly registersUntil: bigint;
  readonly endsAt: bigint;
  readonly funds: bigint;
}

/** The user's input for a new poll. Members are given as names or addresses. */
export interface Draft {
  readonly question: string;
  readonly choices: readonly string[];
  readonly members: readonly string[];
}

export const pollsOf = (site: Site) => site.contract("Polls", POLLS);

/** Returns an account's index in the poll's member list, or -1 if it is not a member. */
export const seatOf = ({ members }: Poll, account: string): number =>
  members.findIndex(({ address }) => isSameAddress(address, account));

export const readStage = async (site: Site, pollId: string): Promise<format.Stage> =>
  format.STAGES[Number(await pollsOf(site).read("stageOf", [pollId]))] as format.Stage;

/**
 * Reads a poll from the chain. Returns null if it does not exist, or if its question or choices are not valid UTF-8.
 */
export async function readPoll(site: Site, pollId: string): Promise<Poll | null> {
  const contract = pollsOf(site);
  const [poll, stage] = await Promise.all([contract.read("pollOf", [pollId]), readStage(site, pollId)]);
  if (poll.creator === ZeroAddress) return null;
  try {
    const { creator, question, registersUntil, endsAt, funds, registered, counts } = poll;
    return {
      chainId: site.home.chainId,
      contract: contract.address,
      pollId,
      stage,
      votes: Number(poll.votes),
      creator,
      question,
      registersUntil,
      endsAt,
      funds,
      choices: [...poll.choices].map((text, at) => ({ text, count: Number(counts[at]) })),
      members: [...poll.members].map((address, seat) => ({
        address,
        hasKey: (registered >> BigInt(seat)) % 2n === 1n,
      })),
      ring: [...poll.ring].map(({ x, y }) => ({ x, y })),
    };
  } catch {
    // ethers throws when a string that it could not decode is accessed.
    return null;
  }
}

/**
 * Creates a poll, prepays its members' gas, and returns its ID.
 * @throws UserFacingError if the question, choices or members are invalid.
 */
export async function createPoll(user: ConnectedAccount, draft: Draft): Promise<string> {
  const { site, address } = user;
  const texts = textsOf(draft);
  const members = await membersOf(site, draft.members);
  const price = PRICE_MARGIN * BigInt(await site.home.rpc("eth_gasPrice"));
  const terms: format.PollTerms = {
    ...texts,
    members,
    salt: hexlify(randomBytes(32)),
    registrationPay: format.REGISTRATION_GAS * price,
    votePay: format.voteGas(members.length) * price,
  };
  const effect = t("Prepays gas for {count} members. You can reclaim what they do not use.", {
    count: members.length,
  });
  const call = pollsOf(site).call("create", [terms], format.prepaymentOf(terms));
  await transact(user, {
    label: t("Create poll"),
    call,
    terms: { effect, pays: { ...nativeTokenOf(site.home), amount: format.prepaymentOf(terms) } },
  });
  return format.pollIdOf(address, terms);
}

export async function reclaim(user: ConnectedAccount, { pollId, funds }: Poll): Promise<void> {
  const call = pollsOf(user.site).call("reclaim", [pollId, user.address]);
  const arrives = exactText(funds, nativeTokenOf(user.site.home));
  await transact(user, { label: t("Reclaim unused gas"), call, terms: { arrives } });
}

function textsOf(draft: Draft): Pick<format.PollTerms, "question" | "choices"> {
  const { questionBytes, choiceBytes, minChoices, maxChoices } = format.POLL_LIMITS;
  const question = draft.question.trim();
  const choices = [...new Set(draft.choices.map((choice) => choice.trim()))];
  const fits = (text: string, max: number): boolean => text !== "" && toUtf8Bytes(text).length <= max;
  if (!fits(question, questionBytes)) {
    throw new UserFacingError("BAD_QUESTION", t("Enter a question of up to 400 letters or 130 Chinese characters."));
  }
  if (choices.length < minChoices || choices.length > maxChoices || !choices.every((it) => fits(it, choiceBytes))) {
    throw new UserFacingError(
      "BAD_CHOICES",
      t("Enter 2 to 8 different choices, each up to 100 letters or 33 Chinese characters."),
    );
  }
  return { question, choices };
}

async function membersOf(site: Site, typed: readonly string[]): Promise<string[]> {
  const { minMembers, maxMembers } = format.POLL_LIMITS;
  const wrong = new UserFacingError(
    "BAD_MEMBERS",
    t("Enter 5 to 128 different members. With fewer, votes would not be anonymous."),
  );
  if (new Set(typed).size > maxMembers) throw wrong;
  const members = format.seated(await resolveAddresses(site, typed));
  if (members.length < minMembers) throw wrong;
  return members;
}
