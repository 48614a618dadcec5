import { configError } from "../../../runtime/config/settings";
import { initDeliverer } from "./initDeliverer";
import type { RelayerInitOptions, RelayerRole } from "./initOptions";
import { initValidator } from "./initValidator";

/** The options that one role requires and that the other rejects. */
const ROLE_OPTIONS = [
  {
    key: "publicUrl",
    option: "--public-url",
    role: "validator",
    meaning: "the URL at which other relayers fetch its signatures",
  },
  { key: "remote", option: "--remote", role: "deliverer", meaning: "the path of the remote chain's deployment file" },
  { key: "remoteRpc", option: "--remote-rpc", role: "deliverer", meaning: "the RPC URLs of the remote chain" },
] as const;

/**
 * Implements the `relayer init` command, and returns the next steps as lines to print.
 * @throws CONFIG_INVALID, before anything is written, if an option does not fit the role or a check fails.
 */
export async function initRelayer(options: RelayerInitOptions, signal: AbortSignal): Promise<readonly string[]> {
  const { role = "validator", publicUrl = "", remote = "", remoteRpc = [] } = options;
  requireOptionsOf(role, options);
  if (role === "validator") return initValidator({ ...options, publicUrl }, signal);
  return initDeliverer({ ...options, remote, remoteRpc }, signal);
}

function requireOptionsOf(chosen: RelayerRole, options: RelayerInitOptions): void {
  const problems: string[] = [];
  for (const { key, option, role, meaning } of ROLE_OPTIONS) {
    const isGiven = options[key] !== undefined;
    if (role === chosen && !isGiven) problems.push(`${option}: A ${role} needs this option. Pass ${meaning}.`);
    if (role !== chosen && isGiven) {
      problems.push(`${option}: This option is only for a ${role}. Remove it, or pass --role ${role}.`);
    }
  }
  if (chosen !== "validator" && options.owner !== undefined) {
    problems.push("--owner: This option is only for a validator. Remove it, or pass --role validator.");
  }
  if (problems.length > 0) throw configError(problems);
}
