import { spawnSync } from "node:child_process";
import { delimiter } from "node:path";
import { RelayerError } from "./errors";
import { documentLink, installCommand } from "./hints";

/** Longest time for a program to print its version. */
const VERSION_MS = 30_000;

/** The versions of an external program that this project works with. */
interface Requirement {
  readonly title: string;
  /** The oldest supported version. */
  readonly from: string;
  /** Set if later major versions are known not to work. */
  readonly isOnlyMajor?: true;
  readonly remedy: () => string;
}

const seeProxyGuide = (): string => `See ${documentLink("docs/guides/operate/reverse-proxy.md#prerequisites")}.`;

/** The supported versions of every external program that the relayer, a site and the local network depend on. */
const REQUIREMENTS = {
  postgres: { title: "PostgreSQL", from: "14", remedy: () => "Upgrade the database server." },
  haproxy: { title: "HAProxy", from: "2.6", remedy: seeProxyGuide },
  // lego 5 has other options and another layout of its files.
  lego: {
    title: "lego",
    from: "4",
    isOnlyMajor: true,
    remedy: seeProxyGuide,
  },
  anvil: {
    title: "anvil",
    from: "1.7",
    remedy: () => `Run "${installCommand()} --include=optional", or install Foundry from https://getfoundry.sh.`,
  },
  // This is the first version with `req -addext`.
  openssl: { title: "OpenSSL", from: "1.1.1", remedy: () => "Install it with your system's package manager." },
} as const satisfies Record<string, Requirement>;

/** Runs a program with one argument, and returns its output. */
type Ask = (argument: string) => string;

const versionIn = (text: string): string | undefined => /\d+(\.\d+)+/.exec(text)?.[0];

/** How to find the version of each program that is started from the PATH. */
const VERSION_READERS = {
  haproxy: (ask) => versionIn(ask("-v")),
  // Debian's build reports the version "dev", so it is recognized by an option that lego 5 no longer has.
  lego: (ask) => versionIn(ask("--version")) ?? (ask("--help").includes("--http.port") ? "4" : undefined),
  anvil: (ask) => versionIn(ask("--version")),
  openssl: (ask) => versionIn(ask("version")),
} satisfies Record<string, (ask: Ask) => string | undefined>;

export type Program = keyof typeof VERSION_READERS;

/** Returns the PATH on which programs are found. Debian installs HAProxy outside an ordinary user's PATH. */
export const programPath = (env: NodeJS.ProcessEnv = process.env): string => `${env.PATH}${delimiter}/usr/sbin`;

function needed({ title, from, isOnlyMajor, remedy }: Requirement): string {
  return `${title} ${from}${isOnlyMajor ? "" : " or later"} is required. ${remedy()}`;
}

function isSupported({ from, isOnlyMajor }: Requirement, version: string): boolean {
  const found = version.split(".").map((part) => parseInt(part, 10));
  const differences = from.split(".").map((part, at) => (found[at] ?? 0) - Number(part));
  if (isOnlyMajor && differences[0] !== 0) return false;
  return (differences.find((difference) => difference !== 0) ?? 0) >= 0;
}

/**
 * Checks the version that a program has reported, and returns it.
 * @param version Such as `2.6.12`, or undefined if the program reported none.
 * @throws PROGRAM_UNSUPPORTED with the version that is needed.
 */
export function requireVersion(name: keyof typeof REQUIREMENTS, version: string | undefined): string {
  const requirement: Requirement = REQUIREMENTS[name];
  if (version !== undefined && isSupported(requirement, version)) return version;
  const found = version === undefined ? "an unknown version" : `version ${version}`;
  throw new RelayerError("PROGRAM_UNSUPPORTED", `${requirement.title} has ${found}, but ${needed(requirement)}`, {
    context: { program: name, version },
  });
}

/**
 * Checks that a supported version of a program is on the {@link programPath}, and returns that version.
 * @throws PROGRAM_MISSING if it cannot be started, or PROGRAM_UNSUPPORTED.
 */
export function requireProgram(name: Program, env: NodeJS.ProcessEnv = process.env): string {
  const options = { env: { ...env, PATH: programPath(env) }, encoding: "utf8", timeout: VERSION_MS } as const;
  const ask: Ask = (argument) => {
    const { error, stdout } = spawnSync(name, [argument], options);
    if (error === undefined) return stdout;
    const message = `Cannot run ${name} from the PATH (${error.message}). ${needed(REQUIREMENTS[name])}`;
    throw new RelayerError("PROGRAM_MISSING", message, { context: { program: name } });
  };
  return requireVersion(name, VERSION_READERS[name](ask));
}
