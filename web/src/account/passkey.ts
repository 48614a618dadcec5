import { PASSKEY_INPUT } from "../../../sdk/keys/recoveryWords";
import type { Passkey } from "./remembered";

/** A passkey with the 32 bytes that its PRF returns (WebAuthn Level 3, `prf`). */
export interface PasskeySecret {
  readonly passkey: Passkey;
  readonly prfOutput: Uint8Array;
  /** Gives it a name in the browser's list of passkeys, where browsers can. */
  rename(name: string): void;
}

/** WebAuthn's Signal API. */
interface Signals {
  signalCurrentUserDetails?(details: Record<"rpId" | "userId" | "name" | "displayName", string>): Promise<void>;
}

const EXTENSIONS: AuthenticationExtensionsClientInputs = { prf: { eval: { first: Uint8Array.from(PASSKEY_INPUT) } } };
const ALGORITHMS = [-7, -257].map((alg) => ({ type: "public-key" as const, alg }));
/** A new passkey whose first use was declined. The next attempt uses it, and creates no other. */
let untried: string | undefined;

/** True if this browser can create passkeys for this site: that needs a host name, and TLS or `localhost`. */
export const hasPasskeys = (): boolean =>
  typeof PublicKeyCredential === "function" && isSecureContext && !/^[\d.]+$|:/.test(location.hostname);

/**
 * Creates a passkey and uses it once: some devices give a secret at the creation, and another or none later. Undefined if
 * it gives none. Rejects with `NotAllowedError` if the player declines.
 */
export async function createPasskey(rpId: string): Promise<PasskeySecret | undefined> {
  if (untried === undefined) {
    const made = (await navigator.credentials.create({
      publicKey: {
        challenge: random(32),
        rp: { id: rpId, name: "COS GameNet" },
        user: { id: random(16), name: `Player, ${new Date().toLocaleString()}`, displayName: "Player" },
        pubKeyCredParams: ALGORITHMS,
        authenticatorSelection: { residentKey: "required", userVerification: "required" },
        extensions: EXTENSIONS,
      },
    })) as PublicKeyCredential;
    // Some devices that have a PRF do not say so.
    const { prf } = made.getClientExtensionResults();
    if (prf === undefined || prf.enabled === false) return undefined;
    untried = encode(made.rawId);
  }
  const secret = await askPasskey(rpId, untried);
  untried = undefined;
  return secret;
}

/**
 * Prompts for a passkey: the given one, or any that the player has for this site. Undefined if it has no PRF.
 * Rejects with `NotAllowedError` if the player declines or has none.
 */
export async function askPasskey(rpId: string, credential?: string): Promise<PasskeySecret | undefined> {
  const allowed = credential === undefined ? [] : [{ type: "public-key" as const, id: decode(credential) }];
  const used = (await navigator.credentials.get({
    publicKey: {
      challenge: random(32),
      rpId,
      allowCredentials: allowed,
      userVerification: "required",
      extensions: EXTENSIONS,
    },
  })) as PublicKeyCredential;
  const first = used.getClientExtensionResults().prf?.results?.first;
  if (first === undefined) return undefined;
  const prfOutput = ArrayBuffer.isView(first)
    ? new Uint8Array(first.buffer, first.byteOffset, first.byteLength)
    : new Uint8Array(first);
  if (prfOutput.length === 0) return undefined;
  const { userHandle } = used.response as AuthenticatorAssertionResponse;
  const rename = (name: string): void => {
    if (userHandle === null) return;
    const userId = encode(userHandle).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
    const details = { rpId, userId, name, displayName: name };
    (PublicKeyCredential as Signals).signalCurrentUserDetails?.(details).catch(() => undefined);
  };
  return { passkey: { credential: encode(used.rawId), rpId }, prfOutput, rename };
}

const random = (bytes: number): Uint8Array<ArrayBuffer> => crypto.getRandomValues(new Uint8Array(bytes));
const encode = (bytes: ArrayBuffer): string => btoa(String.fromCharCode(...new Uint8Array(bytes)));
const decode = (text: string): Uint8Array<ArrayBuffer> => Uint8Array.from(atob(text), (char) => char.charCodeAt(0));
