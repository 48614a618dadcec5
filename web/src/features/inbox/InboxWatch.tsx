import { useSignal } from "@preact/signals";
import { chatNote } from "../../account/chatAccount";
import { useDueEntries } from "../../account/dueEntries";
import { guest } from "../../account/remembered";
import { homeChain } from "../../chain/deployedApps";
import { SOON_MS, useCachedQuery } from "../../chain/queries";
import type { DueEntries, InboxSource } from "../../chain/webApps";
import { Lazy } from "../../ui/Lazy";
import { useInboxSources } from "./sources";

/** Maximum time between two reads of a source that expects a change, because much longer timer delays overflow. */
const MAX_SECONDS = 86_400;

const chatEntries = async () => (await import("../friends/ChatEntries")).ChatEntries;
const guestExit = async () => (await import("../invitations/GuestExit")).GuestExit;

export interface SourceProps {
  readonly name: string;
  readonly source: InboxSource;
  /** The signed-in account's address, in lower case. */
  readonly account: string;
}

/** Keeps `dueEntries` up to date on every page, and retires a guest that has signed in. It renders nothing. */
export const InboxWatch = ({ account }: Pick<SourceProps, "account">) => (
  <>
    {chatNote() !== null && <Lazy isQuiet load={chatEntries} props={{}} />}
    {guest.value && <Lazy isQuiet load={guestExit} props={{}} />}
    {useInboxSources()?.map(([name, source]) => (
      <Watch key={name} name={name} source={source} account={account} />
    ))}
  </>
);

function Watch({ name, source, account }: SourceProps) {
  const moreTopics = useSignal<DueEntries["topics"]>([]);
  const read = async () => {
    // A failure is not retried at once, because every open page would then poll a server that is already failing.
    const due = await source.due(account).catch(() => undefined);
    if (due !== undefined) moreTopics.value = due.topics;
    return due;
  };
  const { value } = useCachedQuery(`inbox ${name} ${account}`, read, {
    topics: [...source.topics(account, homeChain().optional ?? {}), ...(moreTopics.value ?? [])],
    everyMs: (due) => due?.nextSeconds && SOON_MS + 1_000 * Math.min(due.nextSeconds, MAX_SECONDS),
  });
  useDueEntries(name, value?.entries ?? []);
  return null;
}
