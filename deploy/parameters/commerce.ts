import { DeploymentError } from "../deploymentError";
import { parseAddress, parseInteger, type EnvironmentReader } from "./environment";

/** The parts with contracts of their own, which a deployment may leave out. */
export const COMMERCE_PARTS = ["mining", "cover", "items", "tokens"] as const;
export type CommercePart = (typeof COMMERCE_PARTS)[number];

/** Standard contracts that others have deployed, with the values that name them. */
export const EXTERNAL_KEYS = { SwapRouter: "SWAP_ROUTER", EAS: "EAS" } as const;
export type ExternalName = keyof typeof EXTERNAL_KEYS;
export const EXTERNAL_NAMES = Object.keys(EXTERNAL_KEYS) as readonly ExternalName[];

/** The optional parts of a deployment, and the addresses of the external contracts that it uses. */
export interface CommerceParameters extends Readonly<Partial<Record<ExternalName, string>>> {
  readonly parts: readonly CommercePart[];
  /** On another chain than home: the only contract that can mint items there. */
  readonly itemLockbox?: { readonly chainId: bigint; readonly address: string };
}

/** Reads `COMMERCE`, and on the home chain `SWAP_ROUTER` and `EAS`. */
export function readCommerce(read: EnvironmentReader, isHome: boolean): CommerceParameters {
  const external = (isHome ? EXTERNAL_NAMES : []).flatMap((name) => {
    const value = read.optional(EXTERNAL_KEYS[name]);
    return value === undefined ? [] : [[name, parseAddress(EXTERNAL_KEYS[name], value)] as const];
  });
  const parts = read.optional("COMMERCE")?.split(",").map(parsePart) ?? [];
  const hasLockbox = !isHome && (parts.includes("items") || read.optional("ITEM_LOCKBOX") !== undefined);
  return { ...Object.fromEntries(external), ...(hasLockbox && { itemLockbox: readItemLockbox(read) }), parts };
}

function readItemLockbox(read: EnvironmentReader): NonNullable<CommerceParameters["itemLockbox"]> {
  const key = "ITEM_LOCKBOX";
  const [chainId, address, rest] = read.optional(key)?.split(":") ?? [];
  if (chainId === undefined || address === undefined || rest !== undefined) {
    throw new DeploymentError(
      "must be the home chain's ItemLockbox as chainId:address. Set it, or remove items from COMMERCE.",
      {
        key,
      },
    );
  }
  return { chainId: parseInteger(key, chainId), address: parseAddress(key, address) };
}

function parsePart(text: string): CommercePart {
  const part = COMMERCE_PARTS.find((each) => each === text.trim());
  if (part !== undefined) return part;
  throw new DeploymentError(`"${text}" is not a valid option. Choose from ${COMMERCE_PARTS.join(", ")}.`, {
    key: "COMMERCE",
  });
}

/** The white papers name no figure. */
export const MINING_COMMISSION_BPS = 100n;

export function readMiningCommission(read: EnvironmentReader): bigint {
  const key = "MINING_COMMISSION_BPS";
  const bps = read.integer(key, MINING_COMMISSION_BPS);
  if (bps === 0n || bps > 1_000n)
    throw new DeploymentError(`must be from 1 to 1000 basis points, but is ${bps}.`, { key });
  return bps;
}
