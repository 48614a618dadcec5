import { createDecipheriv, createHash, hkdfSync } from "node:crypto";
import { expect } from "chai";
import { MAX_ADDED_BYTES, decryptFile, encryptFile, fileKeyOf } from "../../../sdk/files/privateFile";

const OWNER = "0x0101";
const OTHER = "0x0202";
const FILE = { name: "日记.txt", content: new TextEncoder().encode("Dear diary") };

describe("encryptFile and decryptFile: private files", () => {
  it("writes the documented format: a magic prefix, a salt and AES-256-GCM ciphertext", async () => {
    const file = Buffer.from(await encryptFile(OWNER, FILE));
    const plain = Buffer.from(`\n${FILE.name}Dear diary`);
    const derive = (purpose: string, salt: Buffer): Buffer =>
      Buffer.from(hkdfSync("sha256", Buffer.of(1, 1), salt, `cos-gamenet/file/${purpose}/1`, 32));
    const salt = derive("salt", createHash("sha256").update(plain).digest());
    expect(file.subarray(0, 40)).to.deep.equal(Buffer.concat([Buffer.from("COSPRIV1"), salt]));
    const cipher = createDecipheriv("aes-256-gcm", derive("key", salt), Buffer.alloc(12)).setAuthTag(
      file.subarray(-16),
    );
    expect(Buffer.concat([cipher.update(file.subarray(40, -16)), cipher.final()])).to.deep.equal(plain);
  });

  it("decrypts a file only with that file's key, and not if it was truncated [WORLD-10]", async () => {
    const file = await encryptFile(OWNER, FILE);
    const second = await encryptFile(OWNER, { ...FILE, name: "b" });
    const key = await fileKeyOf(OWNER, file);
    expect(await decryptFile(key, file)).to.deep.equal(FILE);
    const opened = [
      decryptFile(key, second),
      decryptFile(await fileKeyOf(OTHER, file), file),
      decryptFile(key, file.slice(0, -1)),
      decryptFile(key, FILE.content),
    ];
    expect(await Promise.all(opened)).to.deep.equal([undefined, undefined, undefined, undefined]);
  });

  it("truncates a long file name from the start, keeping its extension", async () => {
    const file = await encryptFile(OWNER, { ...FILE, name: `${"a".repeat(300)}.pdf` });
    expect(file.length).to.equal(FILE.content.length + MAX_ADDED_BYTES);
    expect((await decryptFile(await fileKeyOf(OWNER, file), file))?.name).to.match(/^a{251}\.pdf$/);
  });
});
