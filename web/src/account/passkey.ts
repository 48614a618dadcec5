import { PASSKEY_INPUT } from "../../../sdk/keys/recoveryWords";
import type { Passkey } from "./remembered";
import { requireStorage } from "./requireStorage";

/** A passkey and the 32-byte output of its pseudo-random function (the `prf` extension of WebAuthn Level 3). */
export interface PasskeySecret {
  readonly passkey: Passkey;
  readonly prfOutput: Uint8Array;
  /** True if the user chose the passkey among their existing ones, and so expects an existing account. */
  readonly isChosen: boolean;
  /** Renames the passkey in the browser's list of passkeys, if the browser supports that. */
  rename(name: string): void;
}

/** WebAuthn's Signal API. */
interface Signals {
  signalCurrentUserDetails?(details: Record<"rpId" | "userId" | "name" | "displayName", string>): Promise<void>;
}

const EXTENSIONS: AuthenticationExtensionsClientInputs = { prf: { eval: { first: Uint8Array.from(PASSKEY_INPUT) } } };
const ALGORITHMS = [-7, -257].map((alg) => ({ type: "public-key" as const, alg }));
/**
 * ID of a newly created passkey whose first use the user declined. The next attempt reuses it instead of creating
 * another.
 */
let untried: string | undefined;

/**
 * Returns true if this browser can create passkeys for this site. That requires a host name instead of an IP address,
 * and either TLS or `localhost`.
 */
export const hasPasskeys = (): boolean =>
  typeof PublicKeyCredential === "function" && isSecureContext && !/^[\d.]+$|:/.test(location.hostname);

/**
 * Creates a passkey and immediately authenticates with it to get its secret. The secret returned at creation is not
 * used, because some devices later return a different one or none.
 * @returns Undefined if the passkey provides no secret.
 * @throws `NotAllowedError` if the user declines.
 */
export async function createPasskey(rpId: string): Promise<PasskeySecret | undefined> {
  requireStorage();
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
    // Some devices support the PRF without setting `enabled`, so a missing flag is not treated as a failure.
    const { prf } = made.getClientExtensionResults();
    if (prf === undefined || prf.enabled === false) return undefined;
    untried = encode(made.rawId);
  }
  const secret = await askPasskey(rpId, untried);
  untried = undefined;
  return secret;
}

/**
 * Prompts the user for the given passkey, or for any of their passkeys for this site.
 * @returns Undefined if the passkey does not support the PRF extension.
 * @throws `NotAllowedError` if the user declines or has no passkey.
 */
export async function askPasskey(rpId: string, credential?: string): Promise<PasskeySecret | undefined> {
  requireStorage();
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
  return { passkey: { credential: encode(used.rawId), rpId }, prfOutput, isChosen: credential === undefined, rename };
}

const random = (bytes: number): Uint8Array<ArrayBuffer> => crypto.getRandomValues(new Uint8Array(bytes));
const encode = (bytes: ArrayBuffer): string => btoa(String.fromCharCode(...new Uint8Array(bytes)));
const decode = (text: string): Uint8Array<ArrayBuffer> => Uint8Array.from(atob(text), (char) => char.charCodeAt(0));
