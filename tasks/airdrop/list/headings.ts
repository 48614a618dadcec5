/**
 * Words that suggest what a column holds. They never choose a column. They only tell the headings from a title, and
 * make the task ask if the column that they suggest holds something else.
 */
export const HEADING_WORDS = {
  account: /account|add?res|wallet|recipient|receiver|地址|钱包/i,
  amount: /amount|value|balance|quantity|数量|金额/i,
} as const;

/** Returns a heading without its letter case and spacing, so that `Token Address` equals `token_address`. */
export const headingKey = (heading: string): string => heading.toLowerCase().replace(/[\s_-]/g, "");
