import { readFileSync } from "node:fs";
import { expect } from "chai";
import { ZeroAddress, ZeroHash, id, toUtf8Bytes } from "ethers";
import { fieldsOf } from "../../protocol/contractAbi";
import { EAS } from "../../protocol/abi/eas";
import { type RawAttestation } from "../../protocol/apps/eas/eas";
import {
  SCHEMAS,
  appliesFrom,
  encodeAttest,
  faultOf,
  decodeAttestation,
  type AttestationContent,
  type AttestationKind,
} from "../../protocol/apps/eas/attestations";
import { salted, unsalted } from "../../protocol/apps/eas/saltedFile";

interface Vector {
  readonly content: AttestationContent;
  readonly answer: string;
  readonly sdk: Record<"uid" | "attester" | "schema" | "calldata", string> & { time: number; values: unknown[] };
}

const { records } = JSON.parse(readFileSync("test/vectors/easSdk.json", "utf8")) as { records: Vector[] };
const decoded = (answer: string) => fieldsOf(EAS.decodeReturned("getAttestation", answer));
const sample = (kind: AttestationKind): RawAttestation =>
  decoded(records.find(({ content }) => content.kind === kind)!.answer);

describe("EAS attestation encoding", () => {
  it("encodes and decodes every attestation kind exactly as the official EAS SDK does [EAS-1]", () => {
    expect(new Set(records.map(({ content }) => content.kind))).to.have.keys(Object.keys(SCHEMAS));
    for (const { content, answer, sdk } of records) {
      const { text, encoded } = SCHEMAS[content.kind];
      expect([text, encoded.map((field) => content[field] ?? ZeroHash)]).to.deep.equal([sdk.schema, sdk.values]);
      expect(encodeAttest(content)).to.equal(sdk.calldata);
      expect(decodeAttestation(decoded(answer))).to.deep.equal({
        ...content,
        uid: sdk.uid,
        writer: sdk.attester.toLowerCase(),
        time: sdk.time,
      });
    }
  });

  it("ignores an attestation whose data, schema, recipient, expiry or reference does not match its kind [EAS-1]", () => {
    const { data } = sample("trace");
    const changes: readonly (readonly [AttestationKind, Partial<RawAttestation>])[] = [
      ...["0x", `${data}00`, data.slice(0, -64), `0x${"ff".repeat(224)}`].map(
        (each) => ["trace", { data: each }] as const,
      ),
      // "TEA" with a byte that is not UTF-8, and with a zero.
      ...["54ff41", "540041"].map((hex) => ["trace", { data: data.replace("544541", hex) }] as const),
      ["trace", { schema: id("other") }],
      ["trace", { expirationTime: 4_000_000_000n }],
      ["notice", { recipient: sample("credit").recipient }],
      ["notice", { refUID: id("earlier") }],
      ["credit", { recipient: ZeroAddress }],
      ["credit", { expirationTime: 2n ** 64n - 1n }],
      ["consent", { revocable: false }],
      ["consent", { refUID: ZeroHash }],
    ];
    expect(changes.filter(([kind, change]) => decodeAttestation({ ...sample(kind), ...change }))).to.deep.equal([]);
  });

  it("rejects text fields that are too long, empty or contain invisible characters", () => {
    const fault = (lot: string, text = "Done") => faultOf({ kind: "trace", lot, text });
    expect([fault("a".repeat(64), "a".repeat(200)), fault("茶 7", "a".repeat(201))]).to.deep.equal([undefined, "text"]);
    for (const lot of ["", "茶".repeat(22), "a ", "a  b", "a\u200b", "\u202ea", "\u001b[2J", "\ud800", "e\u0301"]) {
      expect(fault(lot), JSON.stringify(lot)).to.equal("lot");
    }
  });

  it("treats a notice as effective from its stated date, but never from before it was attested [EAS-5]", () => {
    const notice = decodeAttestation(sample("notice"))!;
    expect([appliesFrom(notice), appliesFrom({ ...notice, validFrom: 1 })]).to.deep.equal([4_000_000_000, notice.time]);
  });

  it("prepends a salt line to a file's content, and strips it again", () => {
    const content = toUtf8Bytes("Repaid");
    const salt = id("salt");
    expect(salted(content, salt)).to.deep.equal(toUtf8Bytes(`salt ${salt}\nRepaid`));
    expect([unsalted(salted(content, salt)), unsalted(content)]).to.deep.equal([content, undefined]);
  });
});
