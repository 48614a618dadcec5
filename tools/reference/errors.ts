import { CONTRACT_ERRORS } from "../../protocol/allContractErrors";
import { REMEDIES } from "../../relayer/layer2/sequencer/rejections";
import { SDK_ERRORS } from "../../sdk/errors";
import { capital, code, pageOf } from "../docs/blocks";

/** Lists errors alphabetically. Each text is either a complete message, or clauses that each become a sentence. */
function errorList(errors: Readonly<Record<string, string | readonly (string | undefined)[]>>): string {
  return Object.entries(errors)
    .sort(([a], [b]) => a.localeCompare(b, "en"))
    .map(([name, text]) => {
      const message = typeof text === "string" ? text : text.map((clause = "") => `${capital(clause)}.`).join(" ");
      return `- ${code(name)}: ${message}`;
    })
    .join("\n");
}

/** Generates the page of error codes from the tables that the programs use for their own messages. */
export const errorsPage = (): string =>
  pageOf([
    "# Errors",
    "Each entry says what an error means and what to do about it.",
    "## SDK errors",
    "The SDK throws an `SdkError`, whose `code` property is one of these values.",
    errorList(SDK_ERRORS),
    "## Rejected layer 2 transactions",
    "The sequencer responds with one of these codes when it rejects a transaction.",
    errorList(REMEDIES),
    "## Contract errors",
    "The contracts revert with these custom errors. Each contract's page lists their parameters and selectors.",
    errorList(CONTRACT_ERRORS),
  ]);
