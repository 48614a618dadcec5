import { hkdfSync } from "node:crypto";
import { expect } from "chai";
import { HDNodeWallet, Mnemonic, getBytes, hexlify } from "ethers";
import { SdkError } from "../../../sdk/errors";
import { PASSKEY_INPUT, keyOfWords, wordsOfEntropy, wordsOfPasskey } from "../../../sdk/keys/recoveryWords";
import vectors from "../../vectors/recoveryWords.json";

/** Derives the same wallet with Node's HKDF and ethers, which share no code with the SDK. */
function walletOf(prfOutput: Uint8Array): HDNodeWallet {
  const entropy = hkdfSync("sha256", prfOutput, new Uint8Array(), "cos-gamenet/layer2/1", 16);
  return HDNodeWallet.fromMnemonic(Mnemonic.fromEntropy(hexlify(new Uint8Array(entropy))));
}

describe("Recovery words", () => {
  it("are asked of a passkey with an input that never changes [WEBAPP-1]", () => {
    expect(hexlify(PASSKEY_INPUT)).to.equal(vectors.input);
  });

  for (const { prfOutput, words, privateKey, address } of vectors.players) {
    it(`lead to ${address}, for ever [WEBAPP-1]`, async () => {
      expect(await wordsOfPasskey(getBytes(prfOutput))).to.equal(words);
      expect(await keyOfWords(words)).to.equal(privateKey);
      expect(walletOf(getBytes(prfOutput))).to.deep.include({ address, privateKey });
    });
  }

  it("are read as somebody types them, and refused with a typing error", async () => {
    const [{ words, privateKey }] = vectors.players as [(typeof vectors.players)[number]];
    expect(await keyOfWords(`  ${words.toUpperCase().replaceAll(" ", "\n ")} `)).to.equal(privateKey);
    const swapped = words.split(" ").reverse().join(" ");
    for (const wrong of ["", words.split(" ").slice(1).join(" "), words.replace(/^\w+/, "wallet2"), swapped]) {
      const error = await keyOfWords(wrong).catch((thrown: unknown) => thrown);
      expect(error, wrong).to.be.instanceOf(SdkError).with.property("code", "BAD_WORDS");
    }
  });

  it("stand for random bytes where no passkey keeps the key", () => {
    expect(wordsOfEntropy(new Uint8Array(16))).to.equal(Mnemonic.fromEntropy(`0x${"00".repeat(16)}`).phrase);
  });
});
