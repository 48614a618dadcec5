import type { KnownErrorName } from "../abi/all";
import type { ErrorExplanation } from "../errorExplanations";

/** Explanations, keyed by error name. The compiler rejects a name that no contract declares. */
export type ErrorCatalogue = Readonly<Partial<Record<KnownErrorName, ErrorExplanation>>>;
