import { PASSKEY_INPUT } from "../../../sdk/keys/recoveryWords";

/** A passkey with the 32 bytes that its PRF returns (WebAuthn Level 3, `prf`). */
export interface PasskeySecret {
  readonly credential: string;
  readonly prfOutput: Uint8Array;
}

const EXTENSIONS: AuthenticationExtensionsClientInputs = { prf: { eval: { first: Uint8Array.from(PASSKEY_INPUT) } } };
/** A new passkey that has not returned its secret yet. */
let unasked: string | undefined;
const ALGORITHMS = [-7, -257].map((alg) => ({ type: "public-key" as const, alg }));

/** True if this browser can create passkeys for this site: that needs a host name, and TLS or `localhost`. */
export const hasPasskeys = (): boolean =>
  typeof PublicKeyCredential === "function" && isSecureContext && !/^[\d.]+$|:/.test(location.hostname);

/**
 * Creates a passkey for a new player. Undefined if the device's passkeys have no PRF, which the key is derived from.
 * Rejects with `NotAllowedError` if the player declines.
 */
export async function createPasskey(): Promise<PasskeySecret | undefined> {
  if (unasked !== undefined) return askPasskey(unasked);
  const made = (await navigator.credentials.create({
    publicKey: {
      challenge: random(32),
      rp: { name: "COS GameNet" },
      user: { id: random(16), name: `Player, ${new Date().toLocaleDateString()}`, displayName: "Player" },
      pubKeyCredParams: ALGORITHMS,
      authenticatorSelection: { residentKey: "required", userVerification: "required" },
      extensions: EXTENSIONS,
    },
  })) as PublicKeyCredential;
  const found = secretOf(made);
  if (found !== undefined) return found;
  if (made.getClientExtensionResults().prf?.enabled !== true) return undefined;
  // Some devices return the PRF only when the passkey is used. If the player declines now, the next attempt reuses it.
  unasked = encode(made.rawId);
  return askPasskey(unasked);
}

/**
 * Prompts for a passkey: the given one, or any that the player has for this site. Undefined if it has no PRF.
 * Rejects with `NotAllowedError` if the player declines or has none.
 */
export async function askPasskey(credential?: string): Promise<PasskeySecret | undefined> {
  const allowed = credential === undefined ? [] : [{ type: "public-key" as const, id: decode(credential) }];
  const used = (await navigator.credentials.get({
    publicKey: {
      challenge: random(32),
      allowCredentials: allowed,
      userVerification: "required",
      extensions: EXTENSIONS,
    },
  })) as PublicKeyCredential;
  return secretOf(used);
}

function secretOf(credential: PublicKeyCredential): PasskeySecret | undefined {
  const first = credential.getClientExtensionResults().prf?.results?.first;
  if (first === undefined) return undefined;
  const bytes = ArrayBuffer.isView(first)
    ? new Uint8Array(first.buffer, first.byteOffset, first.byteLength)
    : new Uint8Array(first);
  return { credential: encode(credential.rawId), prfOutput: bytes };
}

const random = (bytes: number): Uint8Array<ArrayBuffer> => crypto.getRandomValues(new Uint8Array(bytes));
const encode = (bytes: ArrayBuffer): string => btoa(String.fromCharCode(...new Uint8Array(bytes)));
const decode = (text: string): Uint8Array<ArrayBuffer> => Uint8Array.from(atob(text), (char) => char.charCodeAt(0));
