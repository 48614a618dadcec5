import { HDKey } from "@scure/bip32";
import { entropyToMnemonic, mnemonicToSeedWebcrypto, validateMnemonic } from "@scure/bip39";
import { wordlist } from "@scure/bip39/wordlists/english.js";
import { bytesToHex } from "../../protocol/hex";
import { SdkError } from "../errors";
import { hkdf } from "./hkdf";

const LABEL = "cos-gamenet/layer2/1";
const ENTROPY_BYTES = 16;
const PRF_BYTES = 32;
/** Path of a wallet's first account (BIP-44). */
const PATH = "m/44'/60'/0'/0/0";

/** Input of a passkey's PRF. Never change it or the derivation below: players would lose their keys. */
export const PASSKEY_INPUT: Uint8Array = new TextEncoder().encode(LABEL);

/**
 * Derives twelve recovery words (BIP-39, English) from a passkey: HKDF-SHA-256 without salt over the 32 bytes that its
 * PRF returns for {@link PASSKEY_INPUT}. The same passkey gives the same words on every device that it is synced to.
 */
export async function wordsOfPasskey(prfOutput: Uint8Array): Promise<string> {
  if (prfOutput.length !== PRF_BYTES) throw new RangeError(`a PRF answers ${PRF_BYTES} bytes, not ${prfOutput.length}`);
  return wordsOfEntropy(await hkdf(prfOutput, LABEL, ENTROPY_BYTES));
}

/** Encodes 16 random bytes as twelve recovery words, for a key without a passkey. */
export function wordsOfEntropy(entropy: Uint8Array): string {
  return entropyToMnemonic(entropy, wordlist);
}

/**
 * Derives the private key of recovery words, as 0x hex; any wallet derives it as its first account. Case and spaces do
 * not matter. Throws BAD_WORDS for words with a typing error.
 */
export async function keyOfWords(words: string): Promise<string> {
  const phrase = words.trim().toLowerCase().split(/\s+/).join(" ");
  if (!validateMnemonic(phrase, wordlist)) throw new SdkError("BAD_WORDS");
  const { privateKey } = HDKey.fromMasterSeed(await mnemonicToSeedWebcrypto(phrase)).derive(PATH);
  // Always present: only neutered keys have no private key.
  return bytesToHex(privateKey as Uint8Array);
}
