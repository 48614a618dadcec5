import { isMismatch } from "../../../runtime/backup/checkData";
import type { StoreLocation } from "../../../runtime/sql/sqlEngine";
import { Store } from "../../store/store";

/** The store that a diagnosis reads. */
export interface DiagnosisStore {
  readonly store: Store;
  /** Lines for the end of the report. They say why `store` is empty, if it stands in for the real one. */
  readonly problems: readonly string[];
}

/**
 * Opens a relayer's store read-only. If it has the version of another release, an empty store stands in for it, so that
 * the report still shows what the chains and peers say.
 */
export async function openForDiagnosis(location: StoreLocation): Promise<DiagnosisStore> {
  try {
    return { store: await Store.openReadOnly(location), problems: [] };
  } catch (error) {
    if (!isMismatch(error)) throw error;
    const problem = `! this report lacks everything that the relayer has stored. ${error.code}: ${error.message}`;
    return { store: await Store.open({ sqlite: ":memory:" }), problems: [problem] };
  }
}
