import { del, get, set } from "idb-keyval";
import { requireKnown } from "../../../ui/storedJson";

/** A draft's entry in IndexedDB. Its methods ignore failures, because a draft also works in memory alone. */
export interface DraftEntry<Saved> {
  readonly saved: Saved | undefined;
  save(draft: Saved): Promise<void>;
  discard(): Promise<void>;
}

const ignore = async (): Promise<void> => undefined;

/**
 * Reads a draft's entry. If that fails, as in some private windows, the new draft lasts only until the page is closed,
 * because saving it could replace an earlier one.
 * @throws UserFacingError `DATA_TOO_NEW` if a newer version of the web app saved the draft.
 */
export function openDraftEntry<Saved>(name: string): Promise<DraftEntry<Saved>> {
  return get<Saved>(name).then(
    (saved) => ({
      saved: requireKnown(saved),
      save: (draft) => set(name, draft).catch(ignore),
      discard: () => del(name).catch(ignore),
    }),
    () => ({ saved: undefined, save: ignore, discard: ignore }),
  );
}
