import {
  Transaction,
  concat,
  getCreate2Address,
  keccak256,
  parseEther,
  toUtf8Bytes,
  type Provider,
  type Signer,
} from "ethers";
import { CREATE2_PROXY } from "../../protocol/chains";
import { hexToBytes } from "../../protocol/hex";
import { DeploymentError } from "../deploymentError";
import { LOCAL_POLL_MS, awaitReceipt } from "../../sdk/chain/awaitReceipt";
import { sendStep } from "./transactions";

/** The presigned transaction that deploys the proxy. Nobody has the private key of its sender. */
const PROXY_CREATION =
  "0xf8a58085174876e800830186a08080b853604580600e600039806000f350fe7fffffffffffffffffffffffffffffffffffffffffffffff" +
  "ffffffffffffffffe03601600081602082378035828234f58015156039578182fd5b8082525050506014600cf31ba0222222222222222222" +
  "2222222222222222222222222222222222222222222222a02222222222222222222222222222222222222222222222222222222222222222";

/**
 * Derives a contract's CREATE2 salt from the deployment's salt, the deployer and the contract's name. The name gives
 * different addresses to two contracts with the same code and arguments. The deployer gives each deployer its own
 * addresses, so that a contract from someone else's deployment is not mistaken for one of ours.
 */
export function saltOf(deployment: string, deployer: string, name: string): string {
  return keccak256(concat([deployment, deployer, toUtf8Bytes(name)]));
}

/**
 * Joins two hex strings. This is faster than ethers' `concat`, which would decode and re-encode a contract's entire
 * bytecode.
 */
export const joinHex = (first: string, second: string): string => first + second.slice(2);

export function create2Address(salt: string, initCode: string): string {
  return getCreate2Address(CREATE2_PROXY, salt, keccak256(hexToBytes(initCode)));
}

export function create2Call(salt: string, initCode: string): { readonly to: string; readonly data: string } {
  return { to: CREATE2_PROXY, data: joinHex(salt, initCode) };
}

/** Checks that the CREATE2 proxy exists. On a local chain, deploys it if it is missing. */
export async function ensureCreate2Proxy(signer: Signer, provider: Provider, live: boolean): Promise<void> {
  if ((await provider.getCode(CREATE2_PROXY)) !== "0x") return;
  const creator = Transaction.from(PROXY_CREATION).from as string;
  if (live) {
    throw new DeploymentError(
      `This chain has no deterministic deployment proxy at ${CREATE2_PROXY}. Fund its creator ${creator} ` +
        `with 0.01 native tokens, broadcast the proxy's published deployment transaction, then run the command again.`,
    );
  }
  const pollMs = LOCAL_POLL_MS;
  const value = parseEther("0.01");
  const isFunded = (await provider.getBalance(creator)) >= value;
  if (!isFunded) await sendStep(signer, "fund the proxy's creator", { to: creator, value }, { pollMs });
  const afterBlock = await provider.getBlockNumber();
  const { hash, from, nonce, to, data } = await provider.broadcastTransaction(PROXY_CREATION);
  await awaitReceipt(provider, { hash, from, nonce, to, data, value: 0n, afterBlock }, { pollMs });
}
