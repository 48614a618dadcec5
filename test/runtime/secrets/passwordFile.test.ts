import { expect } from "chai";
import { readNewPassword } from "../../../runtime/secrets/passwordFile";
import { askNewPassword } from "../../../runtime/secrets/passwordPrompt";
import { codeOf } from "../../support/expectError";
import { savedForms, secretFile } from "../../support/savedSecrets";

const read = (content: string | Uint8Array): string => readNewPassword(secretFile(content), "KEYSTORE_INVALID");

describe("a new password", () => {
  it("keeps its own characters, however its file is saved", () => {
    const password = '"Größe"  密码！\t#1';
    for (const bytes of savedForms(password)) expect(read(bytes)).to.equal(password);
  });

  for (const [flaw, content, cause] of [
    ["no text", "\r\n \r\n", /is empty/],
    ["a second line of text", "hunter2\n\nhunter3\n", /line 3: .*one line/],
    ["the space that cmd.exe appends", "hunter2 \r\n", /line 1: .*space/],
    ["a leading tab", "\n\thunter2", /line 2: .*space/],
    ["a zero-width space", "hunter\u200b2", /invisible/],
    ["Windows-1252 bytes", Buffer.from("hunter2é", "latin1"), /save this file as UTF-8/],
    ["UTF-16 without a byte order mark", Buffer.from("hunter2\r\n", "utf16le"), /save this file as UTF-8/],
  ] as const) {
    it(`is refused, without being quoted, if its file has ${flaw}`, () => {
      expect(() => read(content))
        .to.throw(cause)
        .with.property("message")
        .that.does.not.contain("hunter");
    });
  }

  it("is refused at the prompt if its repetition differs, or if it did not decode", async () => {
    const ask = (...answers: string[]) => askNewPassword(async () => answers.shift() ?? "", "", "KEYSTORE_INVALID");
    expect(await ask("one", "one")).to.equal("one");
    expect(await codeOf(ask("one", "two"))).to.equal("KEYSTORE_INVALID");
    expect(await codeOf(ask("\ufffd", "\ufffd"))).to.equal("KEYSTORE_INVALID");
  });
});
