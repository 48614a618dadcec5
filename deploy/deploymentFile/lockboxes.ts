import { ZeroHash } from "ethers";
import { interfaceOf, type ArtifactSource } from "../contracts";
import { create2Address, create2Call, joinHex } from "../transactions/create2";
import type { LockboxDeployment } from "./deploymentFile";

/** Constructor arguments of a lockbox: see `ILockbox`. Amounts are in the token's smallest unit. */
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
  /** Creates it, once. */
  readonly call: { readonly to: string; readonly data: string };
}

/** Salt of every lockbox: its terms and its code alone decide its address, so that a repeated creation finds it. */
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

/** Name of a lockbox in reports: a token may have several. */
export function lockboxName({ symbol, address }: LockboxDeployment): string {
  return `${symbol} lockbox ${address}`;
}
