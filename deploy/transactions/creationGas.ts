import { dataLength, getBytes, type Provider } from "ethers";

const TRANSACTION_GAS = 21_000n;
const CREATION_GAS = 32_000n;
const CODE_BYTE_GAS = 200n;
const INIT_WORD_GAS = 2n;
/** The minimum gas cost of a zero and a nonzero calldata byte, from EIP-7623. */
const FLOOR_ZERO_BYTE_GAS = 10n;
const FLOOR_BYTE_GAS = 40n;
const ZERO_BYTE_GAS = 4n;
const BYTE_GAS = 16n;
/**
 * An upper bound on the gas that our constructors use, for about a dozen storage slots and for copying code. The COS
 * token's constructor uses more, but its gas can be estimated.
 */
const CONSTRUCTOR_GAS = 400_000n;
/** Gas that most of our constructors take. */
const USUAL_CONSTRUCTOR_GAS = 80_000n;
/**
 * The overhead of deploying through the CREATE2 proxy, per word of creation code and in total. Compared with a direct
 * creation, the code is hashed and copied once more, and the salt adds calldata.
 */
const PROXY_WORD_GAS = 12n;
const PROXY_GAS = 700n;

/** Creation code that deploys `PROBE_BYTES` zero bytes: `PUSH2 0x1000, PUSH1 0, RETURN`. */
const PROBE = "0x6110006000f3";
const PROBE_BYTES = 4_096;

/**
 * Returns how many times more it costs to create state on this chain than the constants in this file assume, rounded
 * up. The factor is 1 unless a hard fork has raised the price, as EIP-8037 does.
 */
export async function repricingFactorOf(provider: Provider, deployer: string): Promise<bigint> {
  const assumed = maxGasOf(PROBE, PROBE_BYTES) - CONSTRUCTOR_GAS;
  const estimated = await provider.estimateGas({ from: deployer, data: PROBE }).catch(() => assumed);
  // An excess of up to a quarter is ignored, because nodes overestimate.
  return estimated <= assumed ? 1n : (estimated + (assumed * 3n) / 4n) / assumed;
}

/** The gas needed to create one contract through the CREATE2 proxy. */
export interface CreationGas {
  /** The gas that the creation is likely to use. */
  readonly expected: bigint;
  readonly max: bigint;
  /** False if the node could not run the constructor, so that the gas is computed from the size of the code. */
  readonly isSimulated: boolean;
}

/**
 * Estimates the gas needed to create a contract through the CREATE2 proxy.
 * @param codeBytes The size of the contract's runtime code.
 * @param factor The chain's {@link repricingFactorOf}.
 */
export async function creationGasOf(
  provider: Provider,
  deployer: string,
  initCode: string,
  codeBytes: number,
  factor = 1n,
): Promise<CreationGas> {
  const max = maxGasOf(initCode, codeBytes) * factor;
  const words = BigInt(Math.ceil(dataLength(initCode) / 32));
  // The estimate fails if the constructor calls a contract that has not been deployed yet.
  const estimated = await provider.estimateGas({ from: deployer, data: initCode }).catch(() => undefined);
  if (estimated === undefined) {
    return { expected: max - (CONSTRUCTOR_GAS - USUAL_CONSTRUCTOR_GAS) * factor, max, isSimulated: false };
  }
  const expected = estimated + words * PROXY_WORD_GAS + PROXY_GAS;
  return { expected, max: expected > max ? expected : max, isSimulated: true };
}

function maxGasOf(initCode: string, codeBytes: number): bigint {
  const bytes = getBytes(initCode);
  const zeros = BigInt(bytes.filter((byte) => byte === 0).length);
  const others = BigInt(bytes.length) - zeros;
  const words = BigInt(Math.ceil(bytes.length / 32));
  const executed =
    zeros * ZERO_BYTE_GAS +
    others * BYTE_GAS +
    CREATION_GAS +
    words * INIT_WORD_GAS +
    BigInt(codeBytes) * CODE_BYTE_GAS +
    CONSTRUCTOR_GAS;
  const floor = zeros * FLOOR_ZERO_BYTE_GAS + others * FLOOR_BYTE_GAS;
  return TRANSACTION_GAS + (executed > floor ? executed : floor);
}
