import { dataLength, getBytes, type Provider } from "ethers";

const TRANSACTION_GAS = 21_000n;
const CREATION_GAS = 32_000n;
const CODE_BYTE_GAS = 200n;
const INIT_WORD_GAS = 2n;
/** EIP-7623: what data costs at least. */
const FLOOR_ZERO_BYTE_GAS = 10n;
const FLOOR_BYTE_GAS = 40n;
const ZERO_BYTE_GAS = 4n;
const BYTE_GAS = 16n;
/** Most gas that our constructors take: a dozen slots, and copies of the code. COS takes more, and can be estimated. */
const CONSTRUCTOR_GAS = 400_000n;
/** Gas that most of our constructors take. */
const USUAL_CONSTRUCTOR_GAS = 80_000n;
/** The proxy hashes the creation code, and copies it once more than a creation without it; its salt is data. */
const PROXY_WORD_GAS = 12n;
const PROXY_GAS = 700n;

/** The gas of one creation through the proxy. */
export interface CreationGas {
  /** Likely gas. */
  readonly expected: bigint;
  readonly max: bigint;
}

/** @param codeBytes What the chain will store. */
export async function creationGasOf(
  provider: Provider,
  deployer: string,
  initCode: string,
  codeBytes: number,
): Promise<CreationGas> {
  const max = maxGasOf(initCode, codeBytes);
  const words = BigInt(Math.ceil(dataLength(initCode) / 32));
  // Refused where a constructor calls what is yet to be created.
  const estimated = await provider.estimateGas({ from: deployer, data: initCode }).catch(() => undefined);
  if (estimated === undefined) return { expected: max - CONSTRUCTOR_GAS + USUAL_CONSTRUCTOR_GAS, max };
  const expected = estimated + words * PROXY_WORD_GAS + PROXY_GAS;
  return { expected, max: expected > max ? expected : max };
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
