import { deployedApps } from "../../chain/deployedApps";
import { useCachedQuery } from "../../chain/queries";
import type { InboxSource } from "../../chain/webApps";
import { INVITATIONS } from "../invitations/inbox";

/** The sources that every network has, by name. */
const CORE_SOURCES: Readonly<Record<string, InboxSource>> = { invitations: INVITATIONS };

/** Loads the inbox sources of the core and of the network's applications, each with its name. */
export function useInboxSources(): readonly (readonly [name: string, source: InboxSource])[] | undefined {
  const load = () =>
    Promise.all(
      deployedApps().flatMap(({ contract, inbox }) => inbox?.().then((source) => [contract, source] as const) ?? []),
    );
  const { value } = useCachedQuery("inbox sources", load);
  return value && [...Object.entries(CORE_SOURCES), ...value];
}
