/** The two columns of a list that are used. */
export type Role = "account" | "amount";

const SUGGESTIVE: Readonly<Record<Role, RegExp>> = {
  account: /account|(?<!mail )add?res|wallet|recipient|receiver|payee|beneficiary|^to$|地址|钱包/,
  amount:
    /amount|value|balance|quantity|reward|airdrop|allocation|payout|prize|bonus|\b(?:cos|wei|tokens|qty|amt|sum|total)\b|数量|金额|奖励/,
};

const CONTRARY: Readonly<Record<Role, RegExp>> = {
  account: /token(?! holder)|contract|referr|sender|\bfrom\b|合约|代币/,
  amount:
    /\b(?:rank(?:ing)?|u?id|index|idx|pos(?:ition)?|place|row|line|serial|s\/n|year|date|time(?:stamp)?|block|phone|level|tier|score|points|weight|shares?)\b|(?:#|№|\b(?:no|nr|num|number))\.?$|序号|编号|排名/,
};

/** Returns a heading as lowercase words, so that `tokenId` and `TOKEN_ID` both give `token id`. */
export function wordsOf(heading: string): string {
  const spaced = heading.replace(/(?<=[a-z])(?=[A-Z])/g, " ");
  return spaced.toLowerCase().replace(/[\s_-]+/g, " ");
}

/** Returns a heading without its letter case and spacing, so that `Token Address` equals `token_address`. */
export const headingKey = (heading: string): string => heading.toLowerCase().replace(/[\s_-]/g, "");

/** Returns true if a heading suggests a role. That makes its column a candidate, but never chooses it over another. */
export const suggests = (heading: string, role: Role): boolean => SUGGESTIVE[role].test(wordsOf(heading));

/** Returns true if a heading names something that only looks like the role's values, such as a rank or a contract. */
export const contradicts = (heading: string, role: Role): boolean => CONTRARY[role].test(wordsOf(heading));
