import { parseEther } from "ethers";
import * as z from "zod";

const WANTED = "expected an amount of the native token with at most 9 decimals, such as 0.001";

/** Schema for an amount of the native token. It parses to wei. */
export const nativeAmount = z
  .number(WANTED)
  .min(0, WANTED)
  .max(1_000_000, "must be at most 1,000,000")
  .refine((value) => Number(value.toFixed(9)) === value, WANTED)
  .transform((value) => parseEther(value.toFixed(9)));
