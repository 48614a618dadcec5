/*
 * The words of generated names. Each Chinese word means the same as the English word at its position. Changing a list
 * renames every player. English words have at most six letters, so that a name fits next to a clock on a phone.
 */
const ENGLISH = [
  "Bold Brave Shiny Calm Clever Cosmic Cozy Daring Eager Gentle Golden Happy Hardy Hearty Humble Jolly Kind Lively Loyal Lucky Mellow Mighty Nimble Noble Polite Quiet Silver Snowy Steady Sunny Swift Witty",
  "Badger Beaver Bee Bison Camel Cat Crane Deer Dove Dragon Eagle Falcon Finch Gecko Gull Heron Hippo Horse Koala Lark Lemur Lion Lynx Magpie Moose Orca Otter Panda Parrot Seal Swan Tiger",
];
const CHINESE = [
  "大胆 勇敢 闪亮 冷静 聪明 宇宙 惬意 无畏 热切 温柔 金色 快乐 坚韧 爽朗 谦逊 欢快 善良 活泼 忠诚 幸运 温和 强大 灵巧 高贵 礼貌 安静 银色 雪白 稳重 阳光 迅捷 风趣",
  "獾 河狸 蜜蜂 野牛 骆驼 猫 鹤 鹿 鸽子 龙 鹰 隼 燕雀 壁虎 海鸥 苍鹭 河马 马 考拉 云雀 狐猴 狮子 猞猁 喜鹊 驼鹿 虎鲸 水獭 熊猫 鹦鹉 海豹 天鹅 老虎",
];

/**
 * Returns the name of a player who has not registered one, such as `Brave Otter 42`. It comes from the end of the
 * address, because vanity addresses share their start.
 *
 * A registered name is always shown with an at sign, and can contain neither a space nor a Chinese character, so the
 * two kinds cannot be confused. There are only about 92,000 generated names, and anyone can find a key for any of them.
 * Never use one to identify the recipient of funds or authority.
 *
 * @param language A BCP 47 tag. Any language other than Chinese gives the English name.
 */
export function generatedName(address: string, language: string): string {
  const isChinese = language.startsWith("zh");
  const seed = Number.parseInt(address.slice(-8), 16);
  const words = (isChinese ? CHINESE : ENGLISH).map((list, at) => list.split(" ")[(seed >>> (5 * at)) % 32]);
  return `${words.join(isChinese ? "的" : " ")} ${10 + ((seed >>> 10) % 90)}`;
}

/** Returns true if a text spells a generated name in either language, ignoring case, spaces and punctuation. */
export function spellsGeneratedName(text: string): boolean {
  const letters = text.normalize("NFKC").replace(/[^\p{L}\d]/gu, "");
  return [ENGLISH, CHINESE].some((lists) => {
    const words = lists.map((list) => `(${list.replaceAll(" ", "|")})`);
    return new RegExp(`^${words.join("的?")}\\d\\d$`, "i").test(letters);
  });
}
