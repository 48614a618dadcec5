import { randomBytes } from "node:crypto";
import { existsSync, linkSync, mkdirSync, rmSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { createSigner, createVerifier } from "fast-jwt";
import { LRUCache } from "lru-cache";
import { keepOutOfGit } from "../../sdk/store/gitIgnore";
import { fileProblem } from "../../sdk/store/userFile";
import { configError } from "../config/settings";
import type { Clock } from "../ports";
import { systemClock } from "../systemClock";
import { readHexSecret } from "../secrets/secretFile";

/** The total size of the verified tokens to remember. A seat token is checked again for every message on its WebSocket. */
const CACHED_TOKEN_BYTES = 1_000_000;

interface Claims {
  readonly sub?: unknown;
  readonly exp?: unknown;
}

/**
 * Issues and verifies a site's client tokens and seat tokens. They are JSON Web Tokens (RFC 7519) signed with HS256, so
 * the reverse proxy can verify them with the same secret.
 */
export class Tokens {
  private readonly sign: (claims: object) => string;
  private readonly verify: (token: string) => Claims;
  private readonly verified = new LRUCache<string, Claims>({
    maxSize: CACHED_TOKEN_BYTES,
    sizeCalculation: (_claims, token) => token.length,
  });

  constructor(
    secret: string,
    private readonly clock: Pick<Clock, "now"> = systemClock,
  ) {
    this.sign = createSigner({ key: secret, algorithm: "HS256", noTimestamp: true });
    // The expiry is checked in `subjectOf`, because the library cannot be given a clock.
    this.verify = createVerifier({ key: secret, algorithms: ["HS256"], ignoreExpiration: true });
  }

  /** Returns a token for `subject` that expires after the given number of seconds. */
  issue(subject: string, seconds: number): string {
    return this.sign({ sub: subject, exp: Math.floor(this.clock.now() / 1_000) + seconds });
  }

  /** Returns the subject of a token, or undefined if the token is malformed, forged or expired. */
  subjectOf(token: string): string | undefined {
    try {
      const { sub, exp } = this.verified.get(token) ?? this.verifyAndCache(token);
      return typeof sub === "string" && typeof exp === "number" && 1_000 * exp > this.clock.now() ? sub : undefined;
    } catch {
      return undefined;
    }
  }

  private verifyAndCache(token: string): Claims {
    const claims = this.verify(token);
    // The key is a copy, because a substring would keep the whole header or URL of its request in memory.
    this.verified.set(Buffer.from(token).toString(), claims);
    return claims;
  }
}

/**
 * Reads the secret that signs a site's tokens, and creates the file if it does not exist. Processes that start at the
 * same time all get the same secret.
 * @throws CONFIG_INVALID if the file does not contain 64 hexadecimal digits.
 */
export const loadTokenSecret = (path: string): string => loadSecret("tokenSecretFile", path);

/** Does the same as `loadTokenSecret` for any secret. `setting` names it in errors, and `create` makes a new one. */
export function loadSecret(setting: string, path: string, create = () => randomBytes(32).toString("hex")): string {
  if (!existsSync(path)) createSecret(path, create());
  try {
    return readHexSecret(path);
  } catch (cause) {
    const remedy = "Restore it from a backup, or generate the secret of a new site with: openssl rand -hex 32";
    throw configError([`${setting}: ${path}: ${fileProblem(cause)} ${remedy}`], cause);
  }
}

/** Returns the tokens that are signed with the secret in a file, or undefined if no file is configured. */
export const tokensFrom = (secretFile: string | undefined): Tokens | undefined =>
  secretFile === undefined ? undefined : new Tokens(loadTokenSecret(secretFile));

function createSecret(path: string, secret: string): void {
  const draft = `${path}.${randomBytes(8).toString("hex")}`;
  keepOutOfGit(path);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(draft, `${secret}\n`, { mode: 0o600, flush: true });
  try {
    // Unlike a rename, a link fails if another process has created the file in the meantime.
    linkSync(draft, path);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "EEXIST") throw error;
  } finally {
    rmSync(draft);
  }
}
