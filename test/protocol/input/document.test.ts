import { expect } from "chai";
import * as z from "zod";
import { parseAddress } from "../../../protocol/input/address";
import { parseAmount } from "../../../protocol/input/amount";
import { decodeText } from "../../../protocol/input/decodeText";
import { DocumentError, describeProblem, parseDocument, type DocumentFormat } from "../../../protocol/input/document";
import { fromText } from "../../../protocol/input/fromText";
import { savedForms } from "../../support/savedForms";

const OWNER = `0x${"12".repeat(20)}`;

const item = z.strictObject({ name: z.string(), price: fromText((text) => parseAmount(text, { decimals: 18 })) });
const schema = z.strictObject({
  owner: fromText(parseAddress).optional(),
  rakeBps: z.number().optional(),
  items: z.array(item).optional(),
  key: z.union([z.string(), z.strictObject({ keystore: z.string() }), z.strictObject({ rpc: z.string() })]).optional(),
  caps: z.partialRecord(z.enum(["bnb", "cos"]), z.number()).optional(),
});

function problemsOf(text: string, format: DocumentFormat = "yaml"): readonly string[] {
  try {
    parseDocument(text, schema, format);
  } catch (error) {
    if (error instanceof DocumentError) return error.problems.map(describeProblem);
    throw error;
  }
  return [];
}

describe("parseDocument", () => {
  const expected = { owner: OWNER, items: [{ name: "剑", price: 10n ** 11n }] };
  const yaml = `owner: ${OWNER}\nitems:\n  - name: 剑\n    price: 0.0000001\n`;
  const json = JSON.stringify({ owner: OWNER, items: [{ name: "剑", price: 1e-7 }] }, null, "\t");

  it("gives the same result for each way of saving a file", () => {
    const documents = { yaml, "yaml-text": yaml.replaceAll("  ", "\u00a0 "), json } as const;
    for (const [format, text] of Object.entries(documents) as [DocumentFormat, string][]) {
      for (const [form, bytes] of Object.entries(savedForms(text))) {
        expect(parseDocument(decodeText(bytes), schema, format), `${format}, ${form}`).to.deep.equal(expected);
      }
    }
  });

  it("keeps every digit of a long number", () => {
    const { items } = parseDocument('{"items": [{"name": "a", "price": 1234567.123456789012345678}]}', schema, "json");
    expect(items?.[0]?.price).to.equal(1_234_567_123_456_789_012_345_678n);
  });

  it("reads a list of IP addresses that has no spaces after its commas", () => {
    const list = z.strictObject({ proxies: z.array(z.string()) });
    const proxies = ["127.0.0.1", "192.168.100.200", "172.16.0.0/12", "10.0.0.2", "2001:db8::1"];
    expect(parseDocument(`proxies: [${proxies.join(",")}]`, list, "yaml")).to.deep.equal({ proxies });
    for (const number of ["3,2", "1,000.5", "1.000.000.000,5"]) {
      expect(() => parseDocument(`proxies: [${number}]`, list, "yaml"), number).to.throw(DocumentError);
    }
  });

  it("names the line of each unknown key, and the nearest known one", () => {
    const text = "rakeBPS: 250\nitems:\n  - name: a\n    price: 1\n    prcie: 2\nkey:\n  rpc: a\n  zebra: b\n";
    expect(problemsOf(`${text}caps: { BNB: 1 }`)).to.have.members([
      "line 1: rakeBPS: no such key. Did you mean rakeBps?",
      "line 5: items.0.prcie: no such key. Did you mean price?",
      "line 8: key.zebra: no such key. Remove it or correct its spelling.",
      "line 9: caps.BNB: no such key. Did you mean bnb?",
    ]);
  });

  it("rejects a value that did not decode, and ignores a comment that did not", () => {
    const latin1 = (text: string): string => decodeText(Buffer.from(text, "latin1"));
    expect(problemsOf(latin1("# Käse\nkey: a"))).to.deep.equal([]);
    const advice = "line 2: some characters cannot be decoded, so save this file as UTF-8.";
    expect(problemsOf(latin1("\nkey: Käse"))).to.deep.equal([advice]);
    expect(problemsOf(latin1('{\n"key": "\x95\\"\n}'), "json")).to.deep.equal([advice]);
    expect(problemsOf(decodeText(Buffer.from("key: a\nrakeBps: 1", "utf16le"))).join()).to.include("as UTF-8");
  });

  it("explains a Windows path in double quotes, and keeps the escapes of other text", () => {
    for (const text of ['key: "C:\\Users\\key.json"', 'key: "keys\\new.json"', '{ "key": "board\\board.ts"}']) {
      expect(problemsOf(text, text.startsWith("{") ? "json" : "yaml").join(), text).to.include("backslash");
    }
    expect(problemsOf('{ "key": "Two lines.\\nSee example.org"}', "json")).to.deep.equal([]);
  });

  it("hides a private key that a missing colon has turned into a key", () => {
    const secret = "4f".repeat(32);
    expect(problemsOf(`key: { rpc: a, keystore 0x${secret} }`).join())
      .to.include("(hidden)")
      .and.not.include(secret);
  });

  it("rejects a duplicate key and bad syntax without quoting the text", () => {
    expect(problemsOf('{\n"rakeBps": 1,\n"rakeBps": 0}', "json")[0]).to.match(/^line 3: duplicate key/);
    for (const text of ["key: [secret", "key: *secret", "https://secret/a: 1", "key: a\n---\nkey: secret"]) {
      expect(problemsOf(text).join(), text)
        .to.match(/^line \d+: /)
        .and.not.include("secret");
    }
  });
});

describe("parseDocument: limits", () => {
  const keys = (count: number): string => Array.from({ length: count }, (_, at) => `key${at}: 1\n`).join("");
  const EXCESSIVE: readonly (readonly [what: string, text: string, limit: string])[] = [
    ["nested brackets", "[".repeat(500_000) + "]".repeat(500_000), "64 levels"],
    ["nested braces", '{"a":'.repeat(100_000), "64 levels"],
    ["aliases", `a: &a 1\nb: [${"*a,".repeat(201)}]`, "200 aliases"],
    ["nested lists", "- ".repeat(100_000), "64 levels"],
    ["nested keys", Array.from({ length: 70 }, (_, at) => `${" ".repeat(at)}a:\n`).join(""), "64 levels"],
    ["keys", keys(50_000), "5,000 keys"],
    ["keys in braces", `{${keys(50_000).replaceAll("\n", ",")}}`, "5,000 keys"],
    ["blank lines", "\n".repeat(1_000_000), "300,000"],
  ];
  for (const [what, text, limit] of EXCESSIVE) {
    it(`names the limit if there are too many ${what}`, () => {
      for (const format of ["yaml", "json"] as const) {
        const problems = problemsOf(text, format);
        expect(problems).to.have.length(1);
        expect(problems[0]).to.contain(`limit of ${limit}`);
      }
    });
  }

  it("names the limits if an alias contains itself, or if aliases of aliases double the value each time", () => {
    const doubling = Array.from({ length: 40 }, (_, at) => `k${at + 1}: &k${at + 1} [*k${at}, *k${at}]\n`);
    for (const text of ["a: &a [*a]", `k0: &k0 1\n${doubling.join("")}`]) {
      expect(problemsOf(text, "yaml").join()).to.contain("limit of 300,000 values or 64 levels");
    }
  });

  it("reads a document at the limit of nesting", () => {
    const text = `${"[ ".repeat(64)}1${"]".repeat(64)}`;
    expect(parseDocument(text, z.unknown(), "json")).to.deep.equal(JSON.parse(text));
  });

  it("lists ten problems and counts the others, and shortens a long key", () => {
    const problems = problemsOf(`${"k".repeat(900)}: 1\n${keys(99)}`);
    expect(problems).to.have.length(11);
    expect(problems[0]?.length).to.be.below(200);
    expect(problems[10]).to.contain("90 more");
  });
});
