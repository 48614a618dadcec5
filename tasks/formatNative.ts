import { formatEther } from "ethers";
import { nativeSymbolOf } from "../protocol/chains";

/** Formats an amount of a chain's native token with its symbol. */
export const formatNative = (chainId: bigint, wei: bigint): string => `${formatEther(wei)} ${nativeSymbolOf(chainId)}`;
