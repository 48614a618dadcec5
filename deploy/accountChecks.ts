import { isError, type Provider } from "ethers";
import { SAFE_CONTROL } from "../protocol/abi/safeControl";
import { COS_TOKEN } from "../protocol/abi/cosToken";
import { SENTINEL } from "../protocol/safe";
import { throwInvalid } from "./deploymentError";
import type { DeploymentParameters } from "./parameters";
import type { AccountRules } from "./parameters/accounts";
import { BSC_CHAIN_ID } from "./parameters/localChain";
import { VESTING_GROUPS } from "./parameters/token";

/** What the configured accounts are on the chain, for the deployer to review before anything is sent. */
export interface AccountReport {
  /** One line for each setting, such as `MULTISIG 0x…: a Safe that needs 3 of 5 owners: …`. */
  readonly descriptions: readonly string[];
  /** Findings that may be intentional but are risky. */
  readonly cautions: readonly string[];
}

interface Safe {
  readonly kind: "safe";
  readonly owners: readonly string[];
  readonly threshold: bigint;
  readonly modules: readonly string[];
}

/**
 * What is at an address. A `delegated` account is an externally owned account (EOA) with an EIP-7702 delegation, which
 * its private key still controls. An `unused` address has no code and has sent no transaction, so nothing shows that
 * anyone controls it on this chain.
 */
type Account = Safe | { readonly kind: "eoa" | "delegated" | "unused" | "token" | "contract" };

/**
 * What a setting needs from its account:
 * - `multisig`: No single key may control it.
 * - `permanent`: It receives funds and can never be replaced.
 * - `replaceable`: A mistake can be corrected after the deployment.
 */
type Need = "multisig" | "permanent" | "replaceable";

interface Setting {
  readonly key: string;
  readonly address: string;
  readonly need: Need;
}

/** The code of an EOA with an EIP-7702 delegation starts with these bytes. */
const DELEGATION_PREFIX = "0xef0100";
const MAX_LISTED_MODULES = 10;

const KINDS = {
  eoa: "an externally owned account",
  delegated: "an externally owned account with an EIP-7702 delegation",
  unused: "an address that has no code and has never sent a transaction",
  token: "a token contract",
  contract: "a contract that is not a Safe",
} as const;

/**
 * Looks up every configured account on the chain, because roles and funds that go to an address that nobody controls
 * are lost. This catches mistakes, such as a Safe that exists only on another chain, but not a deliberate imitation.
 *
 * @throws DeploymentError if an account is not what its setting needs.
 */
export async function checkAccounts(
  provider: Provider,
  parameters: DeploymentParameters,
  rules: AccountRules,
): Promise<AccountReport> {
  const settings = settingsOf(parameters);
  const accounts = new Map<string, Account>();
  const [descriptions, cautions]: [string[], string[]] = [[], []];
  for (const setting of settings) {
    const { key, address } = setting;
    const isKnown = accounts.has(address);
    const account = accounts.get(address) ?? (await inspect(provider, address));
    accounts.set(address, account);
    if (account.kind === "safe") for (const owner of account.owners) rules.requireSecret(key, owner);
    const caution = judge(setting, account, parameters);
    if (caution !== undefined && !isKnown) cautions.push(`${key} ${address} ${caution}`);
    descriptions.push(`${key} ${address}: ${describe(account)}`);
  }
  return { descriptions, cautions: [...cautions, ...sharedOwners(parameters, accounts)] };
}

/** Lists the settings that name an account. Those with the strictest needs come first. */
function settingsOf({ multisig, council, guardian, token, registry, delegation, rollup }: DeploymentParameters) {
  const all = (need: Need, key: string, ...addresses: (string | undefined)[]): Setting[] =>
    addresses.flatMap((address) => (address === undefined ? [] : [{ key, address, need }]));
  return [
    ...all("multisig", "MULTISIG", multisig),
    ...all("multisig", "SECURITY_COUNCIL", council),
    ...VESTING_GROUPS.flatMap((group) => all("permanent", group.toUpperCase(), token?.vesting[group].beneficiary)),
    ...all("replaceable", "GUARDIAN", guardian),
    ...all("replaceable", "TREASURY", registry?.treasury),
    ...all("replaceable", "COMMUNITY", delegation?.community),
    ...all("replaceable", "SEQUENCER", rollup?.sequencer),
    ...all("replaceable", "POSTING_RECEIVER", rollup?.repaid),
    ...all("replaceable", "GENESIS_OPERATORS", ...(registry?.genesisOperators ?? [])),
  ];
}

/** Throws if the account cannot serve for the setting. Otherwise returns a caution about it, if there is one. */
function judge({ key, address, need }: Setting, account: Account, parameters: DeploymentParameters) {
  const reject = (advice: string): never =>
    throwInvalid(key, `On chain ${parameters.chainId}, ${address} is ${describe(account)}. ${advice}`);
  if (account.kind === "token") reject("It could never use what it receives. Enter an account that you control.");
  if (need === "multisig") {
    if (account.kind === "contract") reject("Enter the address of a Safe.");
    if (account.kind !== "safe" || account.threshold < 2n) {
      if (parameters.allowEoaMultisig) return "is not a multisig, so one private key controls it.";
      reject(
        "Create a Safe with a threshold of at least 2 on this chain. On a test network, you can set " +
          "ALLOW_EOA_MULTISIG to true instead.",
      );
    }
  }
  if (account.kind === "unused") {
    if (need === "permanent" && parameters.chainId === BSC_CHAIN_ID)
      reject("It can never be replaced, so first create its Safe on this chain, or send a transaction from it.");
    return "has never been used on this chain. If it is a Safe, create it here first.";
  }
  if (account.kind === "contract") return "is a contract that is not a Safe. Check that it can send transactions.";
  if (account.kind === "safe" && account.modules.length > 0)
    return `has modules, which can act without the owners' signatures: ${account.modules.join(", ")}.`;
  return undefined;
}

/** Warns if the keys that control the multisig also count toward an account that is meant to check it. */
function sharedOwners({ multisig, council, guardian }: DeploymentParameters, accounts: ReadonlyMap<string, Account>) {
  const keysOf = (address: string): readonly string[] => {
    const account = accounts.get(address);
    return account?.kind === "safe" ? account.owners : [address];
  };
  const pairs = [
    ["SECURITY_COUNCIL", council, "MULTISIG", multisig],
    ["GUARDIAN", guardian, "MULTISIG", multisig],
    ["SECURITY_COUNCIL", council, "GUARDIAN", guardian],
  ] as const;
  return pairs.flatMap(([key, account, otherKey, other]) => {
    const shared = keysOf(account).filter((owner) => owner === other || keysOf(other).includes(owner));
    if (account === other || shared.length === 0) return [];
    return [`${key} and ${otherKey} are not independent, because they share these keys: ${shared.join(", ")}.`];
  });
}

function describe(account: Account): string {
  if (account.kind !== "safe") return KINDS[account.kind];
  return `a Safe that needs ${account.threshold} of ${account.owners.length} owners (${account.owners.join(", ")})`;
}

async function inspect(provider: Provider, to: string): Promise<Account> {
  const code = await provider.getCode(to);
  if (code === "0x") return { kind: (await provider.getTransactionCount(to)) === 0 ? "unused" : "eoa" };
  // A delegation to a Safe's code would answer like a Safe, so this check must come first.
  if (code.startsWith(DELEGATION_PREFIX)) return { kind: "delegated" };
  const safe = await readSafe(provider, to);
  if (safe !== undefined) return safe;
  const supply = await tryCall(provider, to, COS_TOKEN.encodeFunctionData("totalSupply"), (data) =>
    COS_TOKEN.decodeReturned("totalSupply", data),
  );
  return { kind: supply === undefined ? "contract" : "token" };
}

/** Returns undefined if the contract is not a Safe that has been set up. */
async function readSafe(provider: Provider, to: string): Promise<Safe | undefined> {
  const owners = await tryCall(provider, to, SAFE_CONTROL.encodeFunctionData("getOwners"), (data) =>
    SAFE_CONTROL.decodeReturned("getOwners", data),
  );
  const threshold = await tryCall(provider, to, SAFE_CONTROL.encodeFunctionData("getThreshold"), (data) =>
    SAFE_CONTROL.decodeReturned("getThreshold", data),
  );
  const firstPage = SAFE_CONTROL.encodeFunctionData("getModulesPaginated", [SENTINEL, MAX_LISTED_MODULES]);
  const page = await tryCall(provider, to, firstPage, (data) =>
    SAFE_CONTROL.decodeReturned("getModulesPaginated", data),
  );
  if (owners === undefined || threshold === undefined || page === undefined) return undefined;
  if (threshold === 0n || threshold > owners.length) return undefined;
  return { kind: "safe", owners: [...owners], threshold, modules: [...page.modules] };
}

/** Returns undefined if the call reverts or its result cannot be decoded. Other errors, such as timeouts, are thrown. */
async function tryCall<Value>(provider: Provider, to: string, data: string, decode: (returned: string) => Value) {
  const returned = await provider.call({ to, data }).catch((error: unknown) => {
    if (isError(error, "CALL_EXCEPTION") || /revert|invalid opcode/i.test(String(error))) return "0x";
    throw error;
  });
  try {
    return decode(returned);
  } catch {
    return undefined;
  }
}
