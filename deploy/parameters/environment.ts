import { ZeroAddress, getAddress, isAddress } from "ethers";
import { throwInvalid } from "../deploymentError";
import type { Report } from "./problems";

export type Environment = Readonly<Record<string, string | undefined>>;

/** Reads settings from environment variables. An empty value counts as not set. */
export class EnvironmentReader {
  /**
   * @param report Receives each missing or malformed value, and throws a `DeploymentError` by default. If it returns,
   * the reader continues with the setting's default, or else with a placeholder such as the zero address.
   */
  constructor(
    private readonly environment: Environment,
    readonly report: Report = throwInvalid,
  ) {}

  /** Returns a reader for settings that matter only for some values of `choice`. It is silent if `choice` is invalid. */
  dependingOn(choice: string): EnvironmentReader {
    return new EnvironmentReader(this.environment, (key, message, dependsOn = []) =>
      this.report(key, message, [...dependsOn, choice]),
    );
  }

  optional(key: string): string | undefined {
    const value = this.environment[key]?.trim();
    return value === undefined || value === "" ? undefined : value;
  }

  /** Reads a required value. Its placeholder is the empty string. */
  required(key: string, purpose: string): string {
    const value = this.optional(key);
    // A value that the network file's parser has rejected is absent here, but the user did set it.
    if (value === undefined) this.report(key, `is missing: set it to ${purpose}`, [key]);
    return value ?? "";
  }

  /** Reads a required address. */
  address(key: string, purpose: string): string {
    const value = this.required(key, purpose);
    return value === "" ? ZeroAddress : this.parseAddress(key, value);
  }

  /** Reads a required list of comma-separated addresses. The result omits malformed entries. */
  addresses(key: string, purpose: string): readonly string[] {
    const list = this.required(key, `${purpose}, separated by commas`);
    const entries = list === "" ? [] : list.split(",");
    return entries.map((entry) => this.parseAddress(key, entry.trim())).filter((each) => each !== ZeroAddress);
  }

  /**
   * Reads a non-negative integer.
   * @param unset Either the default value, or a description of the setting, which makes it required.
   */
  integer(key: string, unset: bigint | string): bigint {
    const value = typeof unset === "string" ? this.required(key, unset) : this.optional(key);
    const parsed = value ? this.parseInteger(key, value) : undefined;
    return parsed ?? (typeof unset === "string" ? 0n : unset);
  }

  /** Reads colon-separated integers, one for each of `names`. Returns undefined if the setting is unset or malformed. */
  integers<Name extends string>(key: string, ...names: Name[]): Readonly<Record<Name, bigint>> | undefined {
    const value = this.optional(key);
    if (value === undefined) return undefined;
    const parts = value.split(":");
    if (parts.length !== names.length) {
      this.report(key, `"${value}" is not of the form ${names.join(":")}`);
      return undefined;
    }
    const numbers = parts.map((part) => this.parseInteger(key, part.trim()));
    if (numbers.includes(undefined)) return undefined;
    return Object.fromEntries(names.map((name, index) => [name, numbers[index]])) as Record<Name, bigint>;
  }

  flag(key: string, fallback: boolean): boolean {
    const value = this.optional(key);
    if (value === "true" || value === "false") return value === "true";
    if (value !== undefined) this.report(key, `must be true or false, but is "${value}".`);
    return fallback;
  }

  /** Parses an address that is part of the setting `key`. Returns the zero address if it is malformed. */
  parseAddress(key: string, value: string): string {
    if (!isAddress(value)) {
      this.report(key, `"${value}" is not an address. Check that it has 40 hex digits and a valid checksum.`);
      return ZeroAddress;
    }
    const address = getAddress(value);
    if (address === ZeroAddress) this.report(key, "must not be the zero address.");
    return address;
  }

  /** Parses a non-negative integer that is part of the setting `key`. Returns undefined if it is malformed. */
  parseInteger(key: string, value: string): bigint | undefined {
    if (/^\d+$/.test(value)) return BigInt(value);
    this.report(key, `"${value}" is not a whole number`);
    return undefined;
  }
}
