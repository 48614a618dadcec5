import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { SDK_ERRORS, SdkError, isSdkErrorCode, type SdkErrorCode } from "../../sdk/errors";

const SDK = join(__dirname, "../../sdk");
const CODES = Object.keys(SDK_ERRORS) as SdkErrorCode[];

describe("SdkError", () => {
  it("defines no error code that the SDK's sources never use", () => {
    const files = readdirSync(SDK, { recursive: true, encoding: "utf8" });
    const sources = files.filter((file) => file.endsWith(".ts") && file !== "errors.ts");
    const text = sources.map((file) => readFileSync(join(SDK, file), "utf8")).join("\n");
    expect(CODES.filter((code) => !text.includes(`"${code}"`))).to.deep.equal([]);
  });

  it("gives every error code a message and a remedy", () => {
    for (const code of CODES) {
      const error = new SdkError(code);
      expect(error.message, code).to.equal(`${code}: ${SDK_ERRORS[code][0]}`);
      expect(error.remedy, code).to.equal(SDK_ERRORS[code][1]);
    }
  });

  it("exposes the context and cause that it was created with", () => {
    const cause = new Error("of all");
    const error = new SdkError("CHAIN_FAILED", { context: { method: "statusOf" }, cause });
    expect([error.context, error.cause]).to.deep.equal([{ method: "statusOf" }, cause]);
  });

  it("includes the sequencer's rejection reason in its message", () => {
    const context = { error: "UNDERFUNDED", message: "the balance is below the amount", nonce: 7 };
    expect(new SdkError("L2_REJECTED", { context }).message).to.equal(
      "L2_REJECTED: the sequencer rejected the transaction (UNDERFUNDED: the balance is below the amount)",
    );
  });

  it('accepts only defined error codes in isSdkErrorCode, and not names such as "toString"', () => {
    expect(CODES.every(isSdkErrorCode)).to.equal(true);
    for (const text of ["", "NO", "toString", "constructor", "__proto__", "garbage"]) {
      expect(isSdkErrorCode(text), text).to.equal(false);
    }
  });
});
