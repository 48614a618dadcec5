import { formatEther } from "ethers";

/** Formats wei of COS for the terminal. */
export const showCOS = (amount: bigint): string => `${formatEther(amount)} COS`;
