import type { Args, FunctionName } from "../../../../protocol/contractAbi";
import { MUTUAL, type MutualAbi } from "../../../../protocol/abi/mutual";
import { emittedIn } from "../../chain/emitted";
import { UserFacingError } from "../../ui/userFacingError";
import { resolveAddresses } from "../../chain/receiver";
import type { Site, Token } from "../../chain/site";
import { spend } from "../../chain/spend";
import { transact, type Action, type ConnectedAccount } from "../../chain/transact";
import { t } from "../../ui/language";
import { exactText, isSameAddress } from "../../ui/text";
import { readAmount, readAmountOrZero } from "../../ui/typedAmount";
import { lesser, mutualOf, type Club, type OpenClaim } from "./clubs";
import { splitList } from "../../ui/splitList";

/*
 * The transactions of mutual cover clubs. Each action shows a transaction review and returns its button's label. It
 * throws `UserFacingError` if it cannot proceed.
 */

async function send<Name extends FunctionName<MutualAbi>>(
  user: ConnectedAccount,
  label: string,
  method: Name,
  args: Args<MutualAbi, Name>,
  terms: Action["terms"],
) {
  await transact(user, { label, call: mutualOf(user.site).call(method, args), terms });
  return label;
}

function upTo(max: bigint, text: string, token: Token): bigint {
  const amount = readAmount(text, token);
  if (amount <= max) return amount;
  throw new UserFacingError("BAD_AMOUNT", t("The maximum is {amount}.", { amount: exactText(max, token) }));
}

const capText = ({ cap, token }: Pick<Club, "cap" | "token">): string =>
  t("up to {amount}", { amount: exactText(cap, token) });

/** Returns the text that explains a member's maximum loss. */
export const riskOf = ({ cap, token }: Pick<Club, "cap" | "token">): string =>
  t(
    "Claims can take up to {cap} from you in any 30 days, however you vote. After you give notice, they can take at most {cap} more.",
    { cap: exactText(cap, token) },
  );

export const tokenWarning = (site: Site, { token }: Club): { readonly warning?: string } =>
  site.listedAt(token.address)
    ? {}
    : {
        warning: t(
          "The token {address} is not listed on this site. It may be fake, and you could lose everything you deposit.",
          { address: token.address },
        ),
      };

/**
 * Creates a club from the form's input and returns its ID. Returns undefined if the RPC endpoint does not have the
 * receipt yet.
 */
export async function createClub(
  user: ConnectedAccount,
  token: Token,
  typed: Readonly<Record<"name" | "cap" | "friends", string>>,
): Promise<bigint | undefined> {
  const { site } = user;
  const cap = upTo(2n ** 96n - 1n, typed.cap, token);
  const addresses = await resolveAddresses(site, splitList(typed.friends));
  const friends = addresses.filter((each) => !isSameAddress(each, user.address));
  const call = mutualOf(site).call("createClub", [token.address, cap, typed.name.trim(), friends]);
  const effect = `${t("Invites {count} friends. The invitations expire in 14 days.", { count: friends.length })} ${riskOf({ cap, token })}`;
  const entry = await transact(user, {
    label: t("Create club"),
    call,
    terms: { effect, amount: capText({ cap, token }) },
  });
  return emittedIn(entry, [call.to], MUTUAL, "ClubCreated")[0]?.args.clubId;
}

export const join = (user: ConnectedAccount, club: Club) =>
  send(user, t("Join club"), "join", [club.id], {
    effect: riskOf(club),
    amount: capText(club),
    ...tokenWarning(user.site, club),
  });

export const admit = (user: ConnectedAccount, club: Club, account: string) =>
  send(user, t("Vote to admit"), "admit", [club.id, account], {
    amount: null,
    effect: t("If a majority of the members agree within 7 days, {account} can join.", { account }),
  });

export const expel = (user: ConnectedAccount, club: Club, account: string) =>
  send(user, t("Vote to expel"), "expel", [club.id, account], {
    amount: null,
    effect: t(
      "If a majority of the members agree within 7 days, {account} loses their cover and leaves with their balance.",
      { account },
    ),
  });

export const giveNotice = (user: ConnectedAccount, { id, cap, token }: Club) =>
  send(user, t("Leave club"), "giveNotice", [id], {
    amount: capText({ cap, token }),
    effect: t(
      "Giving notice cannot be undone, and your cover ends immediately. Open claims can still take up to {cap}. You can withdraw the rest in 14 days.",
      { cap: exactText(cap, token) },
    ),
  });

export async function deposit(user: ConnectedAccount, club: Club, text: string): Promise<string> {
  const { token } = club;
  const label = t("Deposit");
  const amount = readAmount(text, club.token);
  const locked = t("Up to {cap} stays locked until 14 days after you give notice.", {
    cap: exactText(club.cap, token),
  });
  const terms = { effect: `${riskOf(club)} ${locked}`, ...tokenWarning(user.site, club) };
  await spend(user, {
    label,
    token,
    amount,
    terms,
    call: mutualOf(user.site).call("deposit", [club.id, amount]),
  });
  return label;
}

export async function withdraw(user: ConnectedAccount, { id, token }: Club, text: string): Promise<string> {
  const amount = readAmount(text, token);
  return send(user, t("Withdraw"), "withdraw", [id, amount, user.address], {
    arrives: exactText(amount, token),
  });
}

export async function openClaim(
  user: ConnectedAccount,
  { id, cap, token }: Club,
  text: string,
  document: string,
): Promise<string> {
  const asked = upTo(cap, text, token);
  if (document === "") throw new UserFacingError("NO_FILE", t("Choose a file as evidence of your loss."));
  return send(user, t("Submit claim"), "openClaim", [id, asked, document], {
    amount: exactText(asked, token),
    effect: t(
      "Requests {amount} from each covered member. Voting lasts 7 days. You then have 7 days to settle the claim before it expires.",
      { amount: exactText(asked, token) },
    ),
  });
}

export async function vote(user: ConnectedAccount, { token }: Club, claim: OpenClaim, text: string): Promise<string> {
  const amount = readAmountOrZero(text, token) === 0n ? 0n : upTo(claim.asked, text, token);
  return send(user, t("Submit vote"), "vote", [claim.id, amount], {
    amount: exactText(amount, token),
    effect: t(
      "You vote for each member to pay {amount} to {claimant}. You pay the amount that the majority approves, up to {asked}.",
      {
        amount: exactText(amount, token),
        claimant: claim.claimant,
        asked: exactText(claim.asked, token),
      },
    ),
  });
}

export const shortRoomText = ({ room, token }: Club): string =>
  t(
    "Only {room} per member is left under the cap. The claimant can accept that, or wait until earlier payments are 30 days old.",
    { room: exactText(room, token) },
  );

export function settle(
  user: ConnectedAccount,
  club: Club,
  { id, award, payers, claimant }: OpenClaim,
): Promise<string> {
  const amount = exactText(lesser(award, club.room), club.token);
  return send(user, t("Settle claim"), "settle", [id], {
    amount,
    effect: t("Transfers {amount} from each paying member ({count} in total) to the balance of {claimant}.", {
      amount,
      count: payers.length,
      claimant,
    }),
    ...(award > club.room && { warning: shortRoomText(club) }),
  });
}
