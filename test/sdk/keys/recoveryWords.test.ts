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

describe("Recovery phrase derivation", () => {
  it("uses a fixed passkey PRF input that matches the test vector [WEBAPP-1]", () => {
    expect(hexlify(PASSKEY_INPUT)).to.equal(vectors.input);
  });

  for (const { prfOutput, words, privateKey, address } of vectors.players) {
    it(`derives the test vector's phrase, private key and address ${address} from the passkey's output [WEBAPP-1]`, async () => {
      expect(await wordsOfPasskey(getBytes(prfOutput))).to.equal(words);
      expect(await keyOfWords(words)).to.equal(privateKey);
      expect(walletOf(getBytes(prfOutput))).to.deep.include({ address, privateKey });
    });
  }

  it("ignores case and whitespace in a typed phrase, and throws BAD_WORDS for a missing, wrong or reordered word", async () => {
    const [{ words, privateKey }] = vectors.players as [(typeof vectors.players)[number]];
    expect(await keyOfWords(`  ${words.toUpperCase().replaceAll(" ", "\n ")} `)).to.equal(privateKey);
    const swapped = words.split(" ").reverse().join(" ");
    for (const wrong of ["", words.split(" ").slice(1).join(" "), words.replace(/^\w+/, "wallet2"), swapped]) {
      const error = await keyOfWords(wrong).catch((thrown: unknown) => thrown);
      expect(error, wrong).to.be.instanceOf(SdkError).with.property("code", "BAD_WORDS");
    }
  });

  it("turns 16 bytes of entropy into the standard BIP-39 phrase, for accounts without a passkey", () => {
    expect(wordsOfEntropy(new Uint8Array(16))).to.equal(Mnemonic.fromEntropy(`0x${"00".repeat(16)}`).phrase);
  });
});
