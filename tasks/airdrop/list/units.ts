import { looksLikeAddress, quoted } from "./cells";
import { columnName, type Columns } from "./columns";
import { suggests, wordsOf } from "./headings";
import { Problems, listError } from "./listError";
import type { Table } from "./table";

/** The units in which a list can state its amounts. */
export const UNITS = { cos: { decimals: 18, symbol: "COS" }, wei: { decimals: 0, symbol: "wei" } } as const;

export type Unit = keyof typeof UNITS;

const OTHER_WORDS =
  "gwei|eth|ether|w?bnb|btc|b?usd[tc]?|dai|eur|gbp|cny|rmb|jpy|krw|inr|(?:dollar|euro|cent|thousand|million)s?|percent(?:age)?";
const OTHER_UNIT = new RegExp(`\\b(?:${OTHER_WORDS})\\b|\\$(?!cos)|[€£¥%元万]`);
const ONLY_A_UNIT = new RegExp(`^(?:cos|wei|${OTHER_WORDS}|[$€£¥%元万])$`, "i");
const UNIT_IN_TITLE = new RegExp(`\\bwei\\b|(?<=\\bin |\\()(?:${OTHER_WORDS})\\b(?! (?:smart )?chain)`);

/** Matches the place of a unit in a heading, as in `amount (k)` and `amount in CAKE`. */
const QUALIFIER = /(?<=[([]|\bin )[^)\]]+/g;
const TICKER = /(?<![A-Za-z])[A-Z]{3,5}(?![A-Za-z])/g;

const TOKEN_HEADING =
  /^(?:token|coin|asset|currency|symbol|ticker|contract|币种|代币)(?: (?:name|symbol|address|contract))?$/;
const UNIT_HEADING = /^(?:units?|denom(?:ination)?|单位)$/;
const CHAIN_HEADING = /chain|network/;

function mismatch(subject: string, stated: string, unit: Unit, remedy: string): string {
  const isSupported = Object.hasOwn(UNITS, stated);
  const fix = isSupported ? `If they are in ${stated}, use --unit ${stated}.` : "An airdrop pays only COS.";
  return `${subject} names another unit than ${UNITS[unit].symbol}, in which the amounts are read. ${fix} ${remedy}`;
}

/** Returns the supported unit that a heading states. `COS (wei)` states wei. */
function supportedUnitIn(heading: string): Unit | undefined {
  const words = wordsOf(heading);
  if (/\bwei\b/.test(words)) return "wei";
  return /\bcos\b/.test(words) ? "cos" : undefined;
}

function mayNameOtherUnit(heading: string, headings: readonly string[]): boolean {
  const words = wordsOf(heading);
  const hasLowercase = headings.some((each) => /[a-z]/.test(each));
  const tickers = hasLowercase ? (heading.match(TICKER) ?? []) : [];
  const qualifiers = words.match(QUALIFIER) ?? [];
  return OTHER_UNIT.test(words) || [...tickers, ...qualifiers].some((each) => !suggests(each, "amount"));
}

/**
 * Throws if the heading of the amounts or a title states another unit.
 * @param isNamed True if the user has named the column. That settles a doubt, but not a choice between COS and wei,
 * because the user may have had to name the column for another reason.
 */
export function requireUnitInHeadings(table: Table, at: number, unit: Unit, isNamed: boolean): void {
  const { line, cells } = table.headings ?? { line: 1, cells: [] };
  const heading = cells[at] ?? "";
  const subject = `the heading of column ${columnName(table, at)}`;
  const stated = supportedUnitIn(heading);
  if (stated !== undefined && stated !== unit) {
    throw listError(line, mismatch(subject, stated, unit, "If the heading is wrong, correct it."));
  }
  if (!isNamed && mayNameOtherUnit(heading, cells)) {
    const remedy = `Convert the amounts, or add --amount-column ${at + 1} if they are right as they are.`;
    throw listError(line, mismatch(subject, "", unit, remedy));
  }
  if (stated !== undefined) return;
  for (const title of table.titles) {
    const words = wordsOf(title.cells.join(" "));
    // Headings that do not line up with the columns count as a title.
    const mayBeHeadings = table.headings === undefined && suggests(words, "account");
    const match = UNIT_IN_TITLE.exec(words) ?? (mayBeHeadings ? OTHER_UNIT.exec(words) : null);
    const inTitle = match?.[0] ?? unit;
    if (inTitle === unit) continue;
    throw listError(title.line, mismatch("this title", inTitle, unit, "If the amounts are right, delete the title."));
  }
}

/** Returns true if a cell in a column that is not used gives its row another unit. */
function statesOtherUnit(cell: string, heading: string, unit: Unit): boolean {
  if (cell === "" || cell.toLowerCase() === unit) return false;
  if (TOKEN_HEADING.test(heading)) return !/^(?:\$?cos|contentos)$/i.test(cell) && !looksLikeAddress(cell);
  if (UNIT_HEADING.test(heading)) return true;
  // Wei is also a name.
  return ONLY_A_UNIT.test(cell) && cell !== "Wei" && !CHAIN_HEADING.test(heading);
}

/**
 * Checks the units and the tokens that the rows state beside their amounts.
 * @returns The address of the token that the rows name, if they name one.
 */
export function requireUnitInRows({ headings, rows }: Table, columns: Columns, unit: Unit): string | undefined {
  const words = headings?.cells.map(wordsOf) ?? [];
  const problems = new Problems();
  let token: string | undefined;
  for (const { line, cells } of rows) {
    for (const [at, cell] of cells.entries()) {
      if (at === columns.account || at === columns.amount) continue;
      const heading = words[at] ?? "";
      if (TOKEN_HEADING.test(heading) && looksLikeAddress(cell)) {
        token ??= cell;
        if (cell.toLowerCase() === token.toLowerCase()) continue;
        problems.add({ line, reason: "the list mixes tokens. An airdrop pays only COS, so remove the other rows." });
      } else if (statesOtherUnit(cell, heading, unit)) {
        const remedy = "Correct or remove the row, or delete the column if it is not about the amounts.";
        problems.add({ line, reason: mismatch(quoted(cell), cell.toLowerCase(), unit, remedy) });
      }
    }
  }
  problems.throwIfAny();
  return token;
}
