import { expect } from "chai";
import { decodeSolidity } from "../../../sdk/rules/decodeSolidity";

describe("decodeSolidity", () => {
  it("decodes a file with a byte order mark or in UTF-16", () => {
    for (const encoding of ["utf8", "utf16le"] as const) {
      expect(decodeSolidity("A.sol", Buffer.from("\ufeffcontract A {}", encoding))).to.equal("contract A {}");
    }
  });

  it("accepts another encoding in comments, and rejects it in a string with the line", () => {
    const decode = (text: string): string => decodeSolidity("A.sol", Buffer.from(text, "latin1"));
    const comments = "// caf\xe9\r\n/* caf\xe9\r\n */\r\n";
    expect(decode(`${comments}contract A {}`)).to.contain("contract A {}");
    expect(() => decode(`${comments}string a = unicode"// caf\xe9";`)).to.throw(/A\.sol, line 4: .*UTF-8/);
  });
});
