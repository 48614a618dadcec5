import { readFileSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { crc32, gzipSync } from "node:zlib";
import { expect } from "chai";
import { SdkError } from "../../../sdk/errors";
import { FileStore } from "../../../sdk/store/fileStore";
import { decodeJournal, encodeLine } from "../../../sdk/store/journalFormat";
import { codeOf } from "../../support/failures";
import { temporaryFolder } from "../../support/temporaryFolder";

const JOURNAL = "channels.journal";
const ONE = encodeLine(1, "0xa", '{"name":"é 棋\u2028"}');
const SAMPLES = {
  "one line": ONE,
  "one batch": ONE + encodeLine(1, "0xb", "two words") + encodeLine(1, "0xc", "three"),
  "three batches": ONE + encodeLine(2, "0xb", "two words") + encodeLine(3, "0xa", "three"),
};

const CONVERSIONS: Readonly<Record<string, (text: string) => string>> = {
  "CRLF line ends": (text) => text.replaceAll("\n", "\r\n"),
  "CR line ends": (text) => text.replaceAll("\n", "\r"),
  "line ends that were converted twice": (text) => text.replaceAll("\n", "\r\r\n"),
  "one converted line end": (text) => text.replace("\n", "\r\n"),
  "a byte order mark": (text) => `\uFEFF${text}`,
  "no last line end": (text) => text.trimEnd(),
  "an empty line, and no last line end": (text) => `\n${text.trimEnd()}`,
  "empty lines at its end": (text) => `${text}\n\n`,
  "a byte order mark, CRLF and no last line end": (text) => `\uFEFF${text.trimEnd().replaceAll("\n", "\r\n")}`,
};

const UNREADABLE: Readonly<Record<string, (text: string) => string | Buffer>> = {
  "UTF-16 with a byte order mark": (text) => Buffer.from(`\uFEFF${text}`, "utf16le"),
  "little-endian UTF-16": (text) => Buffer.from(text, "utf16le"),
  "big-endian UTF-16": (text) => Buffer.from(text, "utf16le").swap16(),
  "UTF-32": (text) => Buffer.from(Uint32Array.from(text, (character) => character.charCodeAt(0)).buffer),
  "Latin-1": (text) => Buffer.from(text, "latin1"),
  gzip: (text) => gzipSync(text),
  "JSON without a line end": (text) => JSON.stringify({ records: text }),
  "text with an unknown header": (text) => `channels 2\n${text}`,
  "text with another kind of line": (text) => `${text}${crc32("delete").toString(16).padStart(8, "0")} delete\n`,
  "text with a note at its end": (text) => `${text}copied on Monday`,
  "text with spaces before its line ends": (text) => text.replaceAll("\n", " \n"),
};

function folderWith(content: string | Buffer): string {
  const folder = temporaryFolder("channels-");
  writeFileSync(join(folder, JOURNAL), content);
  return folder;
}

async function recordsIn(folder: string): Promise<readonly unknown[]> {
  const store = await FileStore.open(folder);
  const channels = await store.channels();
  return Promise.all(channels.map(async (id) => [id, await store.load(id)])).finally(() => store.close());
}

async function expectRefusal(content: string | Buffer, code: string): Promise<void> {
  const folder = folderWith(content);
  expect(await codeOf(FileStore.open(folder))).to.equal(code);
  expect(readFileSync(join(folder, JOURNAL))).to.deep.equal(Buffer.from(content));
  expect(readdirSync(folder)).to.deep.equal([JOURNAL]);
}

describe("FileStore's journal", () => {
  for (const [name, convert] of Object.entries(CONVERSIONS)) {
    it(`gives the same records, and is written with plain lines again, if it has ${name}`, async () => {
      for (const text of Object.values(SAMPLES)) {
        const expected = await recordsIn(folderWith(text));
        const folder = folderWith(convert(text));
        const store = await FileStore.open(folder);
        await store.save("0xd", "later");
        await store.close();
        expect(readFileSync(join(folder, JOURNAL), "utf8")).to.match(/^([0-9a-f]{8} [^\r\n]+\n)+$/);
        expect(await recordsIn(folder)).to.deep.equal([...expected, ["0xd", "later"]]);
        expect(readdirSync(folder)).to.deep.equal([JOURNAL]);
      }
    });
  }

  for (const [name, encode] of Object.entries(UNREADABLE)) {
    it(`is refused with STORE_CORRUPT, and left unchanged, if it is ${name}`, async () => {
      for (const text of Object.values(SAMPLES)) await expectRefusal(encode(text), "STORE_CORRUPT");
    });
  }

  it("is refused with DATA_TOO_NEW, and left unchanged, if its first line states a newer version", async () => {
    for (const header of ['{"version":2}', '{"version":2}\n', '\uFEFF{"version":10,"shards":4}\r\n']) {
      await expectRefusal(header, "DATA_TOO_NEW");
    }
    await expectRefusal(`{"version":2}\n${ONE}`, "DATA_TOO_NEW");
  });

  it("is refused if any one bit is flipped", () => {
    for (const text of Object.values(SAMPLES)) {
      for (let bit = 0; bit < 8 * Buffer.byteLength(text); bit++) {
        const damaged = Buffer.from(text);
        damaged[bit >> 3]! ^= 1 << (bit % 8);
        expect(() => decodeJournal(JOURNAL, damaged), `bit ${bit}`).to.throw(SdkError, "STORE_CORRUPT");
      }
    }
  });

  it("is refused if zeros replace a line that a later batch follows", async () => {
    await expectRefusal(SAMPLES["three batches"].replace("two words", "\0".repeat(9)), "STORE_CORRUPT");
  });

  it("keeps its whole lines if a crash ends it, or fills it with zeros, at any byte", () => {
    const whole = Buffer.from(SAMPLES["one batch"]);
    for (let length = 0; length < whole.length; length++) {
      const written = whole.subarray(0, length);
      const end = written.lastIndexOf("\n") + 1;
      expect(decodeJournal(JOURNAL, Buffer.from(whole).fill(0, length)).end).to.equal(end);
      expect(decodeJournal(JOURNAL, written).end).to.equal(whole[length] === 0x0a ? length : end);
    }
  });

  it("drops the last write if only its first byte, which ends a sector, did not reach the disk", () => {
    const first = encodeLine(1, "0xa", "x".repeat(495));
    const torn = Buffer.from(first + encodeLine(2, "0xa", "two")).fill(0, first.length, 512);
    expect(first).to.have.lengthOf(511);
    expect(decodeJournal(JOURNAL, torn).end).to.equal(511);
  });

  it("recovers from a torn write if its line ends were converted afterwards", async () => {
    const folder = folderWith(SAMPLES["three batches"].slice(0, -3).replaceAll("\n", "\r\n"));
    const expected = await recordsIn(folderWith(ONE + encodeLine(2, "0xb", "two words")));
    expect(await recordsIn(folder)).to.deep.equal(expected);
    expect(await recordsIn(folder)).to.deep.equal(expected);
  });
});
