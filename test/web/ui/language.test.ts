import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { CONTRACT_ERRORS } from "../../../protocol/allContractErrors";
import { CONDITIONS } from "../../../services/indexer/api/queries/conditions";
import { CHINESE_ERRORS } from "../../../web/src/chain/chineseErrors";
import { plural, rich, setLanguage, t } from "../../../web/src/ui/language";
import { dayText, durationText } from "../../../web/src/ui/text";
import { SOURCES, findTexts } from "../../support/web/texts";
import { translationFaults } from "../../support/web/translationFaults";
import { applicationOf } from "../../../tools/lint/applications";

const placeholdersOf = (text: string): string => [...new Set(text.match(/\{\w+\}/g))].sort().join();

describe("Web app: translations", () => {
  const catalogues = readdirSync(SOURCES, { recursive: true, encoding: "utf8" }).filter((file) =>
    file.endsWith("zh.json"),
  );
  const translationsIn = (file: string) =>
    Object.entries(JSON.parse(readFileSync(join(SOURCES, file), "utf8")) as Record<string, string>);
  const chinese = [...catalogues.flatMap(translationsIn), ...Object.entries(CHINESE_ERRORS)];
  const errorClauses = Object.values(CONTRACT_ERRORS).flatMap(([means, remedy]) => [means, remedy]);
  let texts: ReturnType<typeof findTexts>;
  before(() => {
    texts = findTexts();
  });
  afterEach(() => setLanguage("en-GB", {}));

  it("has exactly one Chinese translation with matching placeholders for every text, and no untranslated text in markup", () => {
    const { marked, bare } = texts;
    const used = new Set([
      ...marked.map(([, text]) => text),
      ...Object.values(CONDITIONS).flatMap(([, meaning, template]) => [meaning, template]),
      ...errorClauses,
    ]);
    const ids = chinese.map(([id]) => id);
    expect(
      [...used].filter((text) => !ids.includes(text)),
      "missing",
    ).to.deep.equal([]);
    expect(
      ids.filter((id, at) => !used.has(id) || ids.indexOf(id) !== at),
      "unused or twice",
    ).to.deep.equal([]);
    expect(chinese.filter(([id, text]) => placeholdersOf(id) !== placeholdersOf(text))).to.deep.equal([]);
    expect(bare.filter(([file]) => !file.endsWith("ComponentsPage.tsx"))).to.deep.equal([]);
  });

  it("loads a translation on demand only if nothing but a contract error uses it", () => {
    const early = texts.marked.filter(([, text]) => Object.hasOwn(CHINESE_ERRORS, text));
    expect(early).to.deep.equal([]);
  });

  it("keeps a text's translation in an optional application's folder exactly when only that application uses the text", () => {
    const ownerOf = (file: string): string => applicationOf(`web/src/${file}`) ?? "core";
    const owners = new Map<string, string>();
    for (const [file, text] of texts.marked) {
      owners.set(text, (owners.get(text) ?? ownerOf(file)) === ownerOf(file) ? ownerOf(file) : "core");
    }
    const misplaced = catalogues.flatMap((file) =>
      translationsIn(file)
        .filter(([text]) => (owners.get(text) ?? ownerOf(file)) !== ownerOf(file))
        .map(([text]) => `${file} has a text of ${owners.get(text)}: ${text}`),
    );
    expect(misplaced).to.deep.equal([]);
  });

  it("keeps the numbers, units, negations, glossary terms and sentences of every text in its translation", () => {
    const faults = chinese.flatMap(([id, text]) =>
      translationFaults(id, text).map((fault) => `“${fault}” differs: ${id} → ${text}`),
    );
    expect(faults).to.deep.equal([]);
  });

  it("finds each kind of difference in a wrong translation", () => {
    const english = "You cannot withdraw 5 BNB for seven days. Your wager is safe.";
    const faultsOf = (text: string) => translationFaults(english, text);
    expect(faultsOf("七天内无法提现 5 BNB。你的赌注是安全的。")).to.deep.equal([]);
    expect(faultsOf("七天内无法提现 50 BNB。你的赌注是安全的。")).to.deep.equal(["5", "50"]);
    expect(faultsOf("三小时内无法提现 5 COS。你的赌注是安全的。")).to.deep.equal(["7", "days", "BNB"]);
    expect(faultsOf("七天内可以提现 5 BNB。你的押金是安全的。")).to.deep.equal(["cannot", "wager"]);
    expect(faultsOf("七天内无法提现 5 BNB 赌注。")).to.deep.equal(["a sentence"]);
  });

  it("leaves backslash escapes in an untrusted placeholder value unchanged", () => {
    expect(t("For {purpose}", { purpose: "\\u202e \\x41" })).to.equal("For \\u202e \\x41");
  });

  it("uses the singular for a count of one in English, and a single form in Chinese", () => {
    const items = (count: bigint | number): string =>
      plural(count, "{count} item for {name}", "{count} items for {name}", { name: "Ada" });
    expect([0, 1, 1n, 1_200n].map(items)).to.deep.equal([
      "0 items for Ada",
      "1 item for Ada",
      "1 item for Ada",
      "1,200 items for Ada",
    ]);
    setLanguage("zh-Hans", { "{count} items for {name}": "给 {name} 的 {count} 件物品" });
    expect([1, 2].map(items)).to.deep.equal(["给 Ada 的 1 件物品", "给 Ada 的 2 件物品"]);
  });

  it("localizes word order, durations and dates, and never expands a placeholder inside a value", () => {
    expect(t("Send {what} to {chain}", { what: "{chain} $&", chain: "Away" })).to.equal("Send {chain} $& to Away");
    setLanguage("zh-Hans", Object.fromEntries(chinese));
    const link = { element: "a" };
    expect(rich<unknown>("{link} on {chain}", { link, chain: "BSC" })).to.deep.equal(["", "BSC", " 上的 ", link, ""]);
    expect([durationText(900), dayText(1_860_840_000).slice(0, 8)]).to.deep.equal(["15分钟", "2028年12月"]);
  });
});
