import { HDKey } from "@scure/bip32";
import { entropyToMnemonic, mnemonicToSeedWebcrypto, validateMnemonic } from "@scure/bip39";
import { wordlist } from "@scure/bip39/wordlists/english.js";
import { bytesToHex } from "../../protocol/hex";
import { SdkError } from "../errors";
import { hkdf } from "./hkdf";

const LABEL = "cos-gamenet/layer2/1";
const ENTROPY_BYTES = 16;
const PRF_BYTES = 32;
/** The BIP-44 derivation path of a wallet's first Ethereum account. */
const PATH = "m/44'/60'/0'/0/0";

/**
 * The input to evaluate with a passkey's WebAuthn PRF extension. Pass the output to `wordsOfPasskey`.
 *
 * Never change this value or the key derivation in this module, because players would lose access to their keys.
 */
export const PASSKEY_INPUT: Uint8Array = new TextEncoder().encode(LABEL);

/**
 * Derives a 12-word recovery phrase (BIP-39, English) from a passkey, using HKDF-SHA-256 without a salt. A passkey
 * gives the same phrase on every device that it is synced to.
 *
 * @param prfOutput The 32 bytes that the passkey's PRF returns for {@link PASSKEY_INPUT}.
 * @throws `RangeError` if `prfOutput` is not 32 bytes long.
 */
export async function wordsOfPasskey(prfOutput: Uint8Array): Promise<string> {
  if (prfOutput.length !== PRF_BYTES) {
    throw new RangeError(`the PRF output must be ${PRF_BYTES} bytes, got ${prfOutput.length}`);
  }
  return wordsOfEntropy(await hkdf(prfOutput, LABEL, ENTROPY_BYTES));
}

/**
 * Encodes random bytes as a recovery phrase (BIP-39, English), for an account that has no passkey.
 *
 * @param entropy 16 cryptographically random bytes, which give 12 words.
 */
export function wordsOfEntropy(entropy: Uint8Array): string {
  return entropyToMnemonic(entropy, wordlist);
}

/**
 * Derives the private key from a recovery phrase. It uses the path `m/44'/60'/0'/0/0`, so the key is the first account
 * that a standard wallet derives from the same phrase. Letter case and extra whitespace are ignored.
 *
 * @returns The private key, as 0x-prefixed hex.
 * @throws `BAD_WORDS` if the phrase has an unknown word, an invalid length or a wrong checksum.
 */
export async function keyOfWords(words: string): Promise<string> {
  const phrase = words.trim().toLowerCase().split(/\s+/).join(" ");
  if (!validateMnemonic(phrase, wordlist)) throw new SdkError("BAD_WORDS");
  const { privateKey } = HDKey.fromMasterSeed(await mnemonicToSeedWebcrypto(phrase)).derive(PATH);
  // The private key is always present, because only public-only (neutered) HD keys lack one.
  return bytesToHex(privateKey as Uint8Array);
}
