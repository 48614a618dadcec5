import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { manifestSchema } from "../../../protocol/game/manifest";
import { CommandError } from "../../../sdk/command/commandError";
import { readGameFile, type GameSource } from "../../../sdk/command/gameFile";
import { savedForms } from "../../support/savedForms";
import { temporaryFolder } from "../../support/temporaryFolder";

const TEXTS = { name: "石子", line: "Take one." };
const ITEM = { ...TEXTS, number: 1, picture: "a.png", price: "0.02", stock: 3 };
const QUEST = { item: 1, claims: 1, until: "2030-12-31" };
const TABLE = { seats: 2, moves: 9 };
const GAME = { ...TEXTS, contract: "rules.json", picture: "a.png", board: "a.html", tables: [TABLE], rakeBps: 250 };

const textOf = (changes: object): string => JSON.stringify({ ...GAME, ...changes }, null, 2);

describe("readGameFile", () => {
  let folder: string;
  before(() => {
    folder = temporaryFolder("game-");
  });

  function read(content: string | Uint8Array): GameSource {
    writeFileSync(join(folder, "game.json"), content);
    return readGameFile(folder);
  }

  it("reads the same game with a byte order mark, in UTF-16 and with other line ends", () => {
    const text = textOf({ items: [ITEM], quests: [QUEST] });
    const expected = read(text);
    expect(expected).to.include({ name: "石子", rakeBps: 250 });
    for (const [form, bytes] of Object.entries(savedForms(text))) expect(read(bytes), form).to.deep.equal(expected);
  });

  it("says to save a file in GBK as UTF-8, and names the line", () => {
    const gbk = Buffer.from(textOf({ name: "\xd3\xce\xcf\xb7" }), "latin1");
    expect(() => read(gbk)).to.throw(CommandError, /game\.json, line 2: .*save this file as UTF-8/);
  });

  it("rejects an unknown key at every level, with its line and the nearest key", () => {
    const translations = { "zh-Hans": { ...TEXTS, Line: "" } };
    for (const [changes, key, nearest] of [
      [{ rakeBPS: 1 }, "rakeBPS", "rakeBps"],
      [{ Quests: [] }, "Quests", "quests"],
      [{ tables: [{ ...TABLE, move: 1 }] }, "move", "moves"],
      [{ translations }, "Line", "line"],
      [{ translations: { zh_hans: TEXTS } }, "zh_hans", "zh-Hans"],
      [{ items: [{ ...ITEM, modle: "" }] }, "modle", "model"],
      [{ items: [{ ...ITEM, translations }] }, "Line", "line"],
      [{ achievements: [{ ...TEXTS, translation: {} }] }, "translation", "translations"],
      [{ achievements: [{ ...TEXTS, translations }] }, "Line", "line"],
      [{ quests: [{ ...QUEST, Won: 1 }] }, "Won", "won"],
    ] as const) {
      const text = textOf(changes);
      const line = text.split("\n").findIndex((each) => each.includes(`"${key}"`)) + 1;
      expect(() => read(text), key).to.throw(CommandError, new RegExp(`line ${line}: \\S*${key}: .* ${nearest}\\?`));
    }
  });

  it("rejects a key that occurs twice", () => {
    expect(() => read(textOf({}).replace("{", '{ "rakeBps": 0,'))).to.throw(CommandError, "duplicate key");
  });

  it("rejects a rake above the registry's maximum of 10%", () => {
    expect(read(textOf({ rakeBps: 1_000 })).rakeBps).to.equal(1_000);
    expect(() => read(textOf({ rakeBps: 1_001 }))).to.throw(CommandError);
  });

  it("reads a price in any unambiguous form", () => {
    const priceOf = (price: unknown) => read(textOf({ items: [{ ...ITEM, price }] })).items[0]?.price;
    const prices = ["0.02", 0.02, "0,02 BNB\u200b", "1,234.5", "1.000"].map(priceOf);
    expect(prices).to.deep.equal(["0.02", "0.02", "0.02", "1234.5", "1"]);
    expect(() => priceOf("1,000")).to.throw(CommandError, "ambiguous");
    for (const price of ["5 COS", "0.0000000001", -1]) expect(() => priceOf(price)).to.throw(CommandError, "price");
  });

  it("reads the end of a quest, and rejects a day that does not exist or is ambiguous", () => {
    const endOf = (until: unknown) => read(textOf({ quests: [{ ...QUEST, until }] })).quests[0]?.until;
    const ends = ["2030-12-31", "2030/1/2", "2030-12-31 20:00 +08:00"].map(endOf);
    expect(ends).to.deep.equal(["2030-12-31", "2030-01-02", "2030-12-31T12:00:00Z"]);
    for (const until of ["2030-02-30", "01/02/2030", 20301231]) {
      expect(() => endOf(until)).to.throw(CommandError, "until");
    }
  });
});

describe("manifestSchema", () => {
  it("ignores keys that a later release has added to a published manifest", () => {
    const file = { cid: `bafkrei${"a".repeat(52)}`, size: 1 };
    const manifestWith = (more: object) => {
      const texts = { ...TEXTS, ...more };
      const translated = { ...texts, translations: { zh_hans: texts } };
      const items = [{ ...translated, number: 1, picture: file }];
      const tables = [{ ...TABLE, ...more }];
      return { ...translated, picture: file, board: file, tables, items, achievements: [translated] };
    };
    expect(manifestSchema.parse(manifestWith({ later: 1 }))).to.deep.equal(manifestSchema.parse(manifestWith({})));
  });
});
