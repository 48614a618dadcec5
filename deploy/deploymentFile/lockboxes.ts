import { ZeroHash } from "ethers";
import { interfaceOf, type ArtifactSource } from "../contracts";
import { create2Address, create2Call, joinHex } from "../transactions/create2";
import type { LockboxDeployment } from "./deploymentFile";

/** The constructor arguments of a lockbox, as described in `ILockbox`. Amounts are in the token's smallest unit. */
export interface LockboxTerms {
  readonly token: string;
  readonly gateway: string;
  readonly roles: {
    readonly admin: string;
    readonly adminDelay: bigint;
    readonly pauser: string;
    readonly linker: string;
  };
  readonly links: readonly {
    readonly chainId: bigint;
    readonly counterpart: string;
    readonly inbound: { readonly capacity: bigint; readonly window: bigint };
  }[];
}

export interface LockboxPlan {
  readonly address: string;
  readonly args: readonly unknown[];
  readonly initCode: string;
  /** The call to the CREATE2 proxy that creates the lockbox. It can only succeed once. */
  readonly call: { readonly to: string; readonly data: string };
}

/**
 * The CREATE2 salt of every lockbox. Because it is fixed, the address depends only on the code and the constructor
 * arguments, so a repeated deployment finds the existing lockbox.
 */
export const LOCKBOX_SALT = ZeroHash;

export async function planLockbox(
  { token, gateway, roles, links }: LockboxTerms,
  artifacts: ArtifactSource,
): Promise<LockboxPlan> {
  const { abi, bytecode } = await artifacts("Lockbox");
  const args = [token, gateway, roles, links];
  const initCode = joinHex(bytecode, interfaceOf(abi).encodeDeploy(args));
  return { address: create2Address(LOCKBOX_SALT, initCode), args, initCode, call: create2Call(LOCKBOX_SALT, initCode) };
}

/** Returns a lockbox's name for reports. It includes the address, because a token can have several lockboxes. */
export function lockboxName({ symbol, address }: LockboxDeployment): string {
  return `${symbol} lockbox ${address}`;
}
