import { CHALLENGE_SECONDS, type TokenChallenge, type TokenSolution } from "../../protocol/api/tokens";

/** The highest number of PBKDF2 iterations that a site may ask for, because an attempt cannot be interrupted. */
const MAX_COST = 100_000;

const bytesOf = (hex: string) => Uint8Array.from(hex.match(/../g) ?? [], (pair) => parseInt(pair, 16));

/**
 * Solves the proof of work that buys a client token. Web Crypto does the hashing outside of the calling thread.
 * @throws If the challenge is too expensive, or expires before it is solved.
 */
export async function solveChallenge({ parameters }: TokenChallenge): Promise<TokenSolution> {
  const { nonce, salt, cost, keyPrefix } = parameters;
  const password = bytesOf(`${nonce}00000000`);
  const until = Date.now() + 1_000 * CHALLENGE_SECONDS;
  const algorithm = { name: "PBKDF2", hash: "SHA-256", salt: bytesOf(salt), iterations: cost };
  for (let counter = 0; cost <= MAX_COST && Date.now() < until; counter++) {
    new DataView(password.buffer).setUint32(password.length - 4, counter);
    const key = await crypto.subtle.importKey("raw", password, "PBKDF2", false, ["deriveBits"]);
    const bytes = new Uint8Array(await crypto.subtle.deriveBits(algorithm, key, 256));
    const derivedKey = Array.from(bytes, (byte) => byte.toString(16).padStart(2, "0")).join("");
    if (derivedKey.startsWith(keyPrefix)) return { counter, derivedKey };
  }
  throw new Error("the site's challenge is too hard");
}
