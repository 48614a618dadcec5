import { ZeroAddress, getAddress, isAddress } from "ethers";
import { DeploymentError, throwInvalid } from "../deploymentError";

export type Environment = Readonly<Record<string, string | undefined>>;

/**
 * Reads settings from environment variables. Errors include the name of the missing or invalid setting. An empty value
 * counts as not set.
 */
export class EnvironmentReader {
  /** The error message for each required setting that is missing, keyed by the setting's name. */
  private readonly missing = new Map<string, string>();

  constructor(private readonly environment: Environment) {}

  optional(key: string): string | undefined {
    const value = this.environment[key]?.trim();
    return value === undefined || value === "" ? undefined : value;
  }

  required(key: string, purpose: string): string {
    const value = this.optional(key);
    if (value === undefined) throw new DeploymentError(missingValueMessage(purpose), { key });
    return value;
  }

  /** Reads a required address. If it is missing, this returns the zero address, and `requireAll` throws later. */
  address(key: string, purpose: string): string {
    const value = this.expected(key, purpose);
    return value === undefined ? ZeroAddress : parseAddress(key, value);
  }

  /**
   * Reads a required list of comma-separated addresses. If it is missing, this returns an empty list, and `requireAll`
   * throws later.
   */
  addresses(key: string, purpose: string): readonly string[] {
    const list = this.expected(key, `${purpose}, separated by commas`);
    return list?.split(",").map((entry) => parseAddress(key, entry.trim())) ?? [];
  }

  /**
   * Reads a non-negative integer.
   * @param unset Either the default value, or a description of the setting, which makes it required. If a required
   * setting is missing, this returns 0, and `requireAll` throws later.
   */
  integer(key: string, unset: bigint | string): bigint {
    const value = typeof unset === "string" ? this.expected(key, unset) : this.optional(key);
    if (value !== undefined) return parseInteger(key, value);
    return typeof unset === "string" ? 0n : unset;
  }

  /** Reads colon-separated integers, one for each of `names`. Returns undefined if the setting is not set. */
  integers<Name extends string>(key: string, ...names: Name[]): Readonly<Record<Name, bigint>> | undefined {
    const value = this.optional(key);
    if (value === undefined) return undefined;
    const numbers = value.split(":").map((part) => parseInteger(key, part.trim()));
    if (numbers.length !== names.length) throwInvalid(key, `"${value}" is not of the form ${names.join(":")}`);
    return Object.fromEntries(names.map((name, index) => [name, numbers[index]])) as Record<Name, bigint>;
  }

  /**
   * Throws one error that lists every missing required setting, so that the user can fix them all before the next run.
   */
  requireAll(): void {
    const [first, ...others] = this.missing;
    if (first === undefined) return;
    const [key, message] = first;
    throw new DeploymentError([message, ...others.map((each) => each.join(": "))].join("\n"), { key });
  }

  private expected(key: string, purpose: string): string | undefined {
    const value = this.optional(key);
    if (value === undefined) this.missing.set(key, missingValueMessage(purpose));
    return value;
  }

  flag(key: string, fallback: boolean): boolean {
    const value = this.optional(key);
    if (value === undefined) return fallback;
    if (value !== "true" && value !== "false") {
      throw new DeploymentError(`must be true or false, but is "${value}".`, { key });
    }
    return value === "true";
  }
}

function missingValueMessage(purpose: string): string {
  return `is missing: set it to ${purpose}`;
}

export function parseAddress(key: string, value: string): string {
  if (!isAddress(value)) {
    throw new DeploymentError(`"${value}" is not an address. Check that it has 40 hex digits and a valid checksum.`, {
      key,
    });
  }
  const address = getAddress(value);
  if (address === ZeroAddress) throw new DeploymentError("must not be the zero address.", { key });
  return address;
}

export function parseInteger(key: string, value: string): bigint {
  if (!/^\d+$/.test(value)) throw new DeploymentError(`"${value}" is not a whole number`, { key });
  return BigInt(value);
}
