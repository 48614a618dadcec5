import { TOKEN_TRANSFER_ERRORS } from "../../protocol/abi/tokenTransferErrors";
import type { AnyAbi } from "../../protocol/contractAbi";
import { STAKING_ERRORS } from "../../protocol/contractErrors/staking";
import { TOKEN_ERRORS } from "../../protocol/contractErrors/tokens";
import { VALIDATOR_ERRORS } from "../../protocol/contractErrors/validators";
import type { KnownErrors } from "../chain/preparedCall";

/** Returns the errors of a staking contract, including those that it passes on from the COS token. */
export const stakingErrors = (abi: AnyAbi): KnownErrors => ({
  abis: [abi, TOKEN_TRANSFER_ERRORS],
  catalogue: { ...STAKING_ERRORS, ...VALIDATOR_ERRORS, ...TOKEN_ERRORS },
});
