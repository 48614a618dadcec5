/** The words for small numbers, from two up. "One" is left out, because both languages also use it as an article. */
const NUMBER_WORDS = ["two", "three", "four", "five", "six", "seven", "eight", "nine", "ten"];
const NUMERALS = ["[二两双]", "三", "四", "五", "六", "七", "八", "九", "十"];

/** English wording, and what a Chinese text must contain if the English one has that wording. */
type Rule = readonly [english: RegExp, chinese: RegExp];

const UNITS: readonly Rule[] = [
  [/\bseconds\b/, /秒/],
  [/\bminutes?\b/, /分钟/],
  [/\bhours?\b/, /小时/],
  [/\bdays?\b/, /[天日]/],
  [/\bweeks?\b/, /周/],
  [/\byears?\b/, /年/],
  [/\bbytes?\b/, /字节/],
  [/\bthirds?\b(?!-)/, /三分之/],
];

const QUALIFIERS: readonly Rule[] = [
  [/\b(not|cannot|never|no|nobody|nothing|neither|without)\b|n’t\b/, /[不无未没勿非否别免失才]/],
  [/\bat least\b/, /至少|年满/],
  [/\b(at most|(?<!add )up to(?! date))\b/, /最多|最大|不超过|上限|以内|限额内|截至/],
  [/\bpermanently\b/, /永久/],
  [/\bonly\b/, /[只仅才]/],
];

const GLOSSARY: readonly Rule[] = [
  [/\brecovery phrase/, /助记词/],
  [/\bpasskey/, /通行密钥/],
  [/\bgame server/, /游戏服务器/],
  [/\bgame balance/, /游戏余额/],
  [/\bspending limit/, /支出上限/],
  [/\bwager/, /赌注|下注/],
  [/\bvalidator/, /验证者/],
  [/\bsequencer/, /排序器/],
  [/\bindexer/, /索引器/],
  [/\breferee/, /裁判/],
  [/\blayer 1/, /一层/],
  [/\blayer 2/, /二层/],
  [/\bslash/, /罚没/],
  [/\b(un|re)?stak(e|ed|es|ing)\b/, /质押/],
  [/\bcollateral/, /押金/],
  [/\binbound limit/, /入链限额/],
  [/\bbots?\b/, /机器人|人机/],
];

/** Symbols and abbreviations, which a translation repeats as they are. */
const SYMBOLS = /%|\b(BNB|COS|BSC|MiB|MB|CID|API|RPC|IP)\b/g;

/** Removes placeholders, and abbreviations whose period does not end a sentence. */
const wordsOf = (text: string): string => text.replace(/\{\w+\}|\b(Est|excl|incl|vs)\.|, no\./g, " ");
const digitsOf = (text: string): readonly string[] => text.match(/\d+(?:[.,]\d+)*/g) ?? [];
const sentencesOf = (text: string): number => text.match(/[.?!](?=[”)]?( |$))|[。？！]/g)?.length ?? 0;

/** Returns the numbers of an English text that its translation lacks, and those that the translation adds. */
function numberFaults(english: string, chinese: string): readonly string[] {
  const words = NUMBER_WORDS.flatMap((word, at) => (new RegExp(`\\b${word}\\b`).test(english) ? [`${at + 2}`] : []));
  const numbers = [...digitsOf(english), ...words];
  const isTranslated = (number: string): boolean => {
    const numeral = ["一", ...NUMERALS][Number(number) - 1];
    return digitsOf(chinese).includes(number) || (numeral !== undefined && new RegExp(numeral).test(chinese));
  };
  return [
    ...numbers.filter((number) => !isTranslated(number)),
    ...digitsOf(chinese).filter((number) => !numbers.includes(number)),
  ];
}

/**
 * Returns the differences between an English text and its Chinese translation that a program can find: numbers, units,
 * symbols, negations and other qualifiers, glossary terms, and omitted sentences.
 */
export function translationFaults(englishText: string, chineseText: string): readonly string[] {
  const english = wordsOf(englishText);
  const chinese = wordsOf(chineseText);
  const lowerCase = english.toLowerCase();
  const broken = [...UNITS, ...QUALIFIERS, ...GLOSSARY].filter(([, translation]) => !translation.test(chinese));
  // Chinese often joins two sentences with a comma, so every clause counts as a sentence.
  const clauses = sentencesOf(chinese) + (chinese.match(/[，：；]/g)?.length ?? 0);
  return [
    ...numberFaults(lowerCase, chinese),
    ...broken.flatMap(([wording]) => wording.exec(lowerCase)?.[0] ?? []),
    ...(english.match(SYMBOLS) ?? []).filter((symbol) => !chinese.includes(symbol)),
    ...(clauses < sentencesOf(english) ? ["a sentence"] : []),
  ];
}
