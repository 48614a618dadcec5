import { CHANNEL_ERRORS } from "../../protocol/contractErrors/channels";
import { GAME_ERRORS } from "../../protocol/contractErrors/games";
import { LAYER2_ERRORS } from "../../protocol/contractErrors/layer2";
import { TOKEN_ERRORS } from "../../protocol/contractErrors/tokens";
import { type ErrorExplanations, findExplanation } from "../../protocol/errorExplanations";

/** Errors of the contracts that this SDK calls. */
const CONTRACT_ERRORS: ErrorExplanations = { ...GAME_ERRORS, ...CHANNEL_ERRORS, ...LAYER2_ERRORS, ...TOKEN_ERRORS };

export interface ContractErrorExplanation {
  readonly means: string;
  readonly remedy: string;
}

/**
 * Returns the meaning and remedy of a contract error by its name, or `undefined` if the error is not in the catalogue.
 */
export function explainContractError(name: string): ContractErrorExplanation | undefined {
  const explanation = findExplanation(CONTRACT_ERRORS, name);
  return explanation === undefined ? undefined : { means: explanation[0], remedy: explanation[1] };
}
